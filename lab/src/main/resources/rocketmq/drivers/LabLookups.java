package io.github.raftns.lab.driver;

import java.util.concurrent.ExecutorService;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.apache.rocketmq.client.producer.DefaultMQProducer;

/**
 * A stock client that looks topics up at a steady pace, whatever becomes of the lookups before.
 * Arguments: NameServer list, lookups a second, topics. It begins with the first NameServer; a stock client keeps the one it has for as
 * long as that answers, and which one it draws first is chance.
 * Each lookup goes to the NameServer (fetchPublishMessageQueues keeps nothing) on a thread of its own, since it blocks.
 * Prints READY once it has had an answer, then a line for each lookup when it ends: LOOKUP number us, or LOOKUP number us reason when it
 * failed; numbers begin at 0, and the time in microseconds is from the moment when it was due. Goes on until it is killed.
 * Compiled at run time against the RocketMQ version it runs on.
 */
public final class LabLookups {
    private static final int THREADS_MAX = 3_000;
    private static final int WARM_UP_LOOKUPS_MAX = 100;

    private LabLookups() {}

    public static void main(String[] args) throws Exception {
        int perSecond = Integer.parseInt(args[1]);
        DefaultMQProducer client = new DefaultMQProducer("lab-lookups");
        client.setNamesrvAddr(args[0].split(";", 2)[0]);
        client.start();
        warmUp(client, args[2]);
        // as it does itself when the list that it polls has changed
        client.getDefaultMQProducerImpl()
                .getMqClientFactory()
                .getMQClientAPIImpl()
                .updateNameServerAddressList(args[0]);
        System.out.println("READY");
        ExecutorService threads =
                new ThreadPoolExecutor(0, THREADS_MAX, 10, TimeUnit.SECONDS, new SynchronousQueue<>());
        long due = System.nanoTime();
        for (int number = 0; true; number++) {
            awaitTurn(due);
            String topic = args[2 + number % (args.length - 2)];
            long since = due;
            int lookup = number;
            threads.execute(() -> {
                String failure = lookUp(client, topic);
                long micros = (System.nanoTime() - since) / 1_000;
                System.out.println("LOOKUP " + lookup + " " + micros + (failure.isEmpty() ? "" : " " + failure));
            });
            due += 1_000_000_000L / perSecond;
        }
    }

    /** Its code is slow at first, which is no fault of the servers. */
    private static void warmUp(DefaultMQProducer client, String topic) {
        String failure = "";
        for (int number = 0; number < WARM_UP_LOOKUPS_MAX; number++) {
            failure = lookUp(client, topic);
        }
        if (!failure.isEmpty()) {
            throw new IllegalStateException("no topic could be looked up: " + failure);
        }
    }

    /** parkNanos may return early, hence the loop. */
    private static void awaitTurn(long turnNanos) {
        long left = turnNanos - System.nanoTime();
        while (left > 0) {
            LockSupport.parkNanos(left);
            left = turnNanos - System.nanoTime();
        }
    }

    /** Returns why the lookup failed, or an empty text. */
    @SuppressWarnings("IllegalCatch") // whatever an application would see as a failed lookup is one
    private static String lookUp(DefaultMQProducer client, String topic) {
        try {
            return client.fetchPublishMessageQueues(topic).isEmpty() ? "no queues" : "";
        } catch (Exception failure) {
            Throwable cause = failure.getCause() == null ? failure : failure.getCause();
            return cause.getClass().getSimpleName();
        }
    }
}
