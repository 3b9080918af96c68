package io.github.raftns.lab.rocketmq;

import io.github.raftns.rpc.auth.Credentials;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Writes credentials in the forms that stock programs read. */
public final class StockCredentials {
    /** The sample credentials in the {@code conf/tools.yml} that RocketMQ ships. */
    public static final Credentials SAMPLE = new Credentials("rocketmq2", "12345678");

    private StockCredentials() {}

    /** Returns the value of a broker's {@code innerClientAuthenticationCredentials}. */
    public static String json(Credentials key) {
        return "{\"accessKey\":\"%s\",\"secretKey\":\"%s\"}".formatted(key.accessKey(), key.secret());
    }

    /** Writes a file like {@code tools.yml}, which {@code ns --credentials} reads too. */
    public static Path write(Credentials key, Path file) {
        try {
            return Files.writeString(file, "accessKey: " + key.accessKey() + "\nsecretKey: " + key.secret() + "\n");
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }
}
