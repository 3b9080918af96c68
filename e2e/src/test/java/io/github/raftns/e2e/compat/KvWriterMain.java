package io.github.raftns.e2e.compat;

import io.github.raftns.client.NameServerClient;
import io.github.raftns.client.api.NameServerException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * Runs as a child process that writes numbered items with one native client, and prints {@code WROTE n} or {@code FAILED
 * n reason} for each. Its arguments are the NameServers and the namespace. It uses only the released API of the client,
 * so that it also runs with the jars of a former release.
 */
public final class KvWriterMain {
    private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

    private KvWriterMain() {}

    public static void main(String[] args) {
        try (NameServerClient client = NameServerClient.connect(args[0])) {
            for (int number = 1; number < Integer.MAX_VALUE; number++) {
                String key = Integer.toString(number);
                try {
                    client.putKv(args[1], key, key);
                    System.out.println("WROTE " + key);
                } catch (NameServerException failure) {
                    System.out.println("FAILED " + key + " " + failure.getMessage());
                }
                LockSupport.parkNanos(PAUSE_NANOS);
            }
        }
    }
}
