package io.github.raftns.application;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Paths;
import java.util.concurrent.locks.LockSupport;

/**
 * Starts clients at the times that files give, so that clients in different processes poll their routes at the same
 * moments. {@code PlannedClient} in the lab writes the lines, and describes their fields.
 */
final class Plan {
    /** Holds one line of a plan. */
    static final class Client {
        final long startMillis;
        final String role;
        final String group;
        final String instance;
        final String server;
        final String topic;
        final long intervalFromMillis;
        final long intervalUntilMillis;
        final long stopMillis;

        private Client(String line) {
            String[] words = line.split(" ");
            startMillis = Long.parseLong(words[0]);
            role = words[1];
            group = words[2];
            instance = words[3];
            server = words[4];
            topic = words[5];
            intervalFromMillis = Long.parseLong(words[6]);
            intervalUntilMillis = Long.parseLong(words[7]);
            stopMillis = Long.parseLong(words[8]);
        }
    }

    /** Starts a client, and returns when it runs. */
    interface Starter {
        void start(Client client) throws Exception;
    }

    private static final int STARTS_MAX = 5;

    private Plan() {}

    /** Takes the files in turn, and waits for each to appear. */
    static void run(String[] files, Starter starter) throws IOException {
        Report.endWithParent();
        for (String file : files) {
            while (Files.notExists(Paths.get(file))) {
                waitUntil(System.currentTimeMillis() + 100);
            }
            for (String line : Files.readAllLines(Paths.get(file))) {
                new Thread(() -> start(new Client(line), starter)).start();
            }
        }
    }

    private static void start(Client client, Starter starter) {
        waitUntil(client.startMillis);
        for (int attempt = 1; attempt <= STARTS_MAX; attempt++) {
            if (starts(client, starter)) {
                Report.status("start-of-" + client.role + "-" + client.instance, System.currentTimeMillis());
                return;
            }
        }
    }

    /** A consumer's start fails if its first lookup times out, as it may while the JVM loads its classes. */
    @SuppressWarnings("checkstyle:IllegalCatch") // each client has exceptions of its own
    private static boolean starts(Client client, Starter starter) {
        try {
            starter.start(client);
            return true;
        } catch (Exception failure) {
            new IllegalStateException(client.instance + " did not start", failure).printStackTrace();
            return false;
        }
    }

    static void waitUntil(long millis) {
        while (System.currentTimeMillis() < millis) {
            LockSupport.parkUntil(millis);
        }
    }
}
