package io.github.raftns.application;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import javax.management.JMException;
import javax.management.MBeanAttributeInfo;
import javax.management.MBeanServer;
import javax.management.ObjectName;

/** Prints what the application did, and ends it when nobody reads that any more. */
public final class Report {
    private static final String PROCESS = UUID.randomUUID().toString().substring(0, 8);
    private static final AtomicLong MESSAGES = new AtomicLong();
    private static final Map<String, String> STATUS = new ConcurrentHashMap<>();

    private Report() {}

    /** Returns a message body that no other process uses. */
    public static String newId() {
        return PROCESS + "-" + MESSAGES.incrementAndGet();
    }

    public static void sent(String id, String topic, long startMillis, String broker) {
        print("SENT", id, topic, startMillis, System.currentTimeMillis(), broker);
    }

    public static void failed(String id, String topic, long startMillis, Object reason) {
        print(
                "FAILED",
                id,
                topic,
                startMillis,
                System.currentTimeMillis(),
                reason.toString().replaceAll("\\s+", " "));
    }

    public static void received(byte[] body, String topic, String broker) {
        print("RECEIVED", new String(body, StandardCharsets.UTF_8), topic, broker, System.currentTimeMillis());
    }

    /** Also names the attempt of the send that has stored the message. */
    public static void received(byte[] body, String topic, String broker, Object messageId, long bornMillis) {
        String id = new String(body, StandardCharsets.UTF_8);
        print("RECEIVED", id, topic, broker, System.currentTimeMillis(), messageId, bornMillis);
    }

    public static void unacknowledged(byte[] body, String topic, String broker, Object reason) {
        print(
                "UNACKNOWLEDGED",
                new String(body, StandardCharsets.UTF_8),
                topic,
                broker,
                System.currentTimeMillis(),
                reason);
    }

    /** Prints the attributes of the agent's MBean that have changed, and returns all. */
    public static Map<String, String> agentBean() throws JMException {
        MBeanServer server = ManagementFactory.getPlatformMBeanServer();
        ObjectName name = new ObjectName("io.github.raftns:type=Agent");
        if (server.isRegistered(name)) {
            for (MBeanAttributeInfo attribute : server.getMBeanInfo(name).getAttributes()) {
                Object value = server.getAttribute(name, attribute.getName());
                status(attribute.getName(), value instanceof Object[] ? Arrays.toString((Object[]) value) : value);
            }
        }
        return STATUS;
    }

    /** Prints a value if it has changed. */
    public static void status(String name, Object value) {
        if (!value.toString().equals(STATUS.put(name, value.toString()))) {
            print("STATUS", name, value);
        }
    }

    /** Writes a line together with its newline, so that no line of standard error can come between them. */
    public static void print(Object... words) {
        System.out.print(Arrays.stream(words).map(String::valueOf).collect(Collectors.joining(" ", "", "\n")));
    }

    /** Halts this JVM when its standard input closes, which happens however the test ends. */
    public static void endWithParent() {
        Thread reader = new Thread(() -> {
            try {
                System.in.read();
            } catch (IOException broken) {
                broken.printStackTrace();
            }
            Runtime.getRuntime().halt(1);
        });
        reader.setDaemon(true);
        reader.start();
    }
}
