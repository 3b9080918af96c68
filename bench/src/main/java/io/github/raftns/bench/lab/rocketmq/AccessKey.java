package io.github.raftns.bench.lab.rocketmq;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Holds the key with which a stock program signs its requests, and writes it in the forms that those programs read. */
public record AccessKey(String name, String secret) {
    /** The public key in the {@code conf/tools.yml} that RocketMQ ships. */
    public static final AccessKey SAMPLE = new AccessKey("rocketmq2", "12345678");

    /** Returns the value of a broker's {@code innerClientAuthenticationCredentials}. */
    public String json() {
        return "{\"accessKey\":\"%s\",\"secretKey\":\"%s\"}".formatted(name, secret);
    }

    /** Writes a file like {@code tools.yml}, which {@code ns --credentials} reads too. */
    public Path writeTo(Path file) {
        try {
            return Files.writeString(file, "accessKey: " + name + "\nsecretKey: " + secret + "\n");
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }
}
