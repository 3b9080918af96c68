package io.github.raftns.bench.interfaces;

import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Describes brokers in clusters of 25, their topics, and the key-value items.
 *
 * @param everywhere how many topics all brokers have
 * @param ofCluster how many more each cluster has
 * @param ofFour how many more each set of four brokers has
 * @param own how many more each broker has alone
 */
public record Deployment(String name, int brokers, int everywhere, int ofCluster, int ofFour, int own, int items) {
    static final String TOPIC = "all-1";
    static final String NAMESPACE = "N";
    private static final int CLUSTER_SIZE = 25;

    /** @param shrink divides the sizes */
    public static List<Deployment> all(int shrink) {
        return List.of(
                new Deployment("small", 4, 200, 0, 0, 0, 10),
                new Deployment("large", 100, 2_000 / shrink, 2_500 / shrink, 320 / shrink, 0, 10_000 / shrink),
                new Deployment("unshared", 100, 10, 0, 0, 4_800 / shrink, 10_000 / shrink),
                new Deployment("tenfold", 100, 20_000 / shrink, 25_000 / shrink, 3_200 / shrink, 0, 100_000 / shrink));
    }

    static String clusterOf(int broker) {
        return "C" + broker / CLUSTER_SIZE;
    }

    Stream<String> topicsOf(int broker) {
        return Stream.of(
                        numbered("all-", everywhere),
                        numbered("%RETRY%" + clusterOf(broker) + "-group-", ofCluster),
                        numbered("few-" + broker / 4 + "-", ofFour),
                        numbered("own-" + broker + "-", own))
                .flatMap(topics -> topics);
    }

    private static Stream<String> numbered(String prefix, int count) {
        return IntStream.range(0, count).mapToObj(number -> prefix + number);
    }
}
