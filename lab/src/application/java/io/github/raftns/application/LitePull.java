package io.github.raftns.application;

import org.apache.rocketmq.client.consumer.DefaultLitePullConsumer;

/** Runs a lite pull consumer. It has a file of its own, which is compiled only for the clients that have one. */
final class LitePull {
    private LitePull() {}

    static void start(String topic, String group) throws Exception {
        DefaultLitePullConsumer consumer = new DefaultLitePullConsumer(group, FirstMessageSender.orSigner());
        Settings.apply(consumer);
        consumer.setConsumeFromWhere(Settings.FROM_WHERE);
        consumer.subscribe(topic, "*");
        consumer.start();
        new Thread(() -> {
                    while (true) {
                        consumer.poll()
                                .forEach(message -> Report.received(message.getBody(), topic, message.getBrokerName()));
                    }
                })
                .start();
    }
}
