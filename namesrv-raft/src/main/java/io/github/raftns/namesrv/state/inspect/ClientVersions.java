package io.github.raftns.namesrv.state.inspect;

import io.github.raftns.rpc.message.Language;

/**
 * Interprets the version number in a request header. In RocketMQ's Java programs it is an ordinal of {@code
 * MQVersion.Version}. Clients in other languages send numbers that do not tell their release.
 */
final class ClientVersions {
    private static final int V4_0_0_SNAPSHOT = 212;
    private static final int V4_9_1 = 395;
    private static final int V5_9_9 = 611;

    private ClientVersions() {}

    /** Returns a release such as {@code 4.7.1}, or a text such as {@code #317} if the number names none. */
    static String name(Language language, int number) {
        if (!namesRelease(language, number)) {
            return "#" + number;
        }
        if (number < V4_0_0_SNAPSHOT) {
            return "3.x";
        }
        // Each version from 4.0.0 to 5.9.9 has two numbers, the first for its snapshot. Both get the same name,
        // because the releases 4.1.0 and 4.2.0 send the number of their snapshot.
        int digits = 400 + (number - V4_0_0_SNAPSHOT) / 2;
        return (digits / 100) + "." + (digits / 10 % 10) + "." + (digits % 10);
    }

    /** Returns whether the client is known to keep using a NameServer whose requests time out. */
    static boolean staysOnHungNode(Language language, int number) {
        return namesRelease(language, number) && number < V4_9_1;
    }

    /** A header without a version has the number 0. */
    private static boolean namesRelease(Language language, int number) {
        return language == Language.JAVA && number > 0 && number <= V5_9_9;
    }
}
