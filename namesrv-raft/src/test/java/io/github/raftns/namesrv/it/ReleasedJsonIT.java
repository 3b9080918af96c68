package io.github.raftns.namesrv.it;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.json.JsonFactory;

/** Repeats the commands and HTTP requests whose JSON the last release has recorded, on that release's data. */
@Timeout(180)
class ReleasedJsonIT {
    private static final String RELEASE = "release-0.7.0";

    @Test
    void everyFieldIsStillThereWithItsType(@TempDir Path directory) throws IOException {
        List<String> lines;
        try (InputStream file = getClass().getResourceAsStream("/" + RELEASE + "/json-output.txt")) {
            lines = new String(file.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .toList();
        }
        try (Cluster cluster = Cluster.prepare(directory, 1, Map.of())) {
            cluster.files().unset(1, "raft.clusterId");
            cluster.disk(1).unpack(RELEASE + "/single-node");
            RecordedGroups.enableFailover(cluster, 1);
            cluster.start(1);
            cluster.awaitReady(1);

            assertThat(lines).hasSize(66);
            for (int line = 0; line < lines.size(); line += 2) {
                String request = lines.get(line);
                Set<String> released = fields(lines.get(line + 1));
                Cluster.await(Cluster.WAIT_LIMIT)
                        .untilAsserted(() -> assertThat(fields(ask(cluster, request)))
                                .as(request)
                                .containsAll(released));
            }
        }
    }

    /** Returns the JSON, without the warnings that {@code ns} prints beside it. */
    private static String ask(Cluster cluster, String request) {
        String[] kindAndRest = request.split(" ", 2);
        if (kindAndRest[0].equals("GET")) {
            return cluster.page(1, kindAndRest[1]);
        }
        String[] arguments = new Operator(cluster).arguments((kindAndRest[1] + " --json").split(" "));
        String output = CommandLine.nsInThisJvm(arguments).output();
        return output.lines()
                .filter(line -> !line.startsWith("ns: "))
                .findFirst()
                .orElseThrow(() -> new AssertionError(request + " printed no JSON, but " + output));
    }

    /** Returns the path and the type of each value that is not null. The elements of an array share one path. */
    private static Set<String> fields(String text) {
        Set<String> fields = new TreeSet<>();
        try (JsonParser json = new JsonFactory().createParser(ObjectReadContext.empty(), text)) {
            for (JsonToken token = json.nextToken(); token != null; token = json.nextToken()) {
                if (token.isStructStart() || (token.isScalarValue() && token != JsonToken.VALUE_NULL)) {
                    String path = json.streamReadContext().pathAsPointer().toString();
                    fields.add(path.replaceAll("/\\d+", "/*") + " " + (token.isBoolean() ? "boolean" : token));
                }
            }
        }
        return fields;
    }
}
