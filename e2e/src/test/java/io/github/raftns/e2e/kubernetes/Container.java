package io.github.raftns.e2e.kubernetes;

import io.github.raftns.lab.network.LabNetwork;
import io.github.raftns.lab.process.ChildProcess;
import io.github.raftns.lab.process.Command;
import io.github.raftns.rpc.model.HostPort;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * Gives a test access to a container that {@link Image} has started.
 *
 * @param asUser the words that run a program with the container's user, directory and environment
 */
record Container(ChildProcess process, LabNetwork.Host network, List<String> asUser) {
    private static final HttpClient HTTP = HttpClient.newBuilder()
            .version(HttpClient.Version.HTTP_1_1)
            .proxy(HttpClient.Builder.NO_PROXY)
            .build();

    HostPort address(int port) {
        return new HostPort(network.address(), port);
    }

    /** Runs a command that must succeed in the container, as {@code kubectl exec} does, and returns its output. */
    String exec(String... command) throws InterruptedException {
        List<String> words =
                new ArrayList<>(List.of("nsenter", "-t", Long.toString(process.pid()), "-m", "-n", "-u", "-r"));
        words.addAll(asUser);
        words.addAll(List.of(command));
        return Command.run(words);
    }

    HttpResponse<String> get(int port, String path, Duration timeout) throws IOException, InterruptedException {
        URI uri = URI.create("http://" + address(port) + path);
        return HTTP.send(HttpRequest.newBuilder(uri).timeout(timeout).build(), HttpResponse.BodyHandlers.ofString());
    }
}
