package io.github.raftns.application;

import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.rocketmq.client.producer.DefaultMQProducer;
import org.apache.rocketmq.client.producer.LocalTransactionState;
import org.apache.rocketmq.client.producer.MessageQueueSelector;
import org.apache.rocketmq.client.producer.SendCallback;
import org.apache.rocketmq.client.producer.SendResult;
import org.apache.rocketmq.client.producer.SendStatus;
import org.apache.rocketmq.client.producer.TransactionListener;
import org.apache.rocketmq.client.producer.TransactionMQProducer;
import org.apache.rocketmq.common.message.Message;
import org.apache.rocketmq.common.message.MessageExt;

/** Sends at a fixed rate with one producer. Sends overlap, so one that hangs does not delay the next. */
final class Sender {
    private static final ScheduledExecutorService TIMER = Executors.newSingleThreadScheduledExecutor();
    private static final ExecutorService CALLERS = Executors.newCachedThreadPool();
    private static final MessageQueueSelector BY_KEY =
            (queues, message, key) -> queues.get((Integer) key % queues.size());

    private final DefaultMQProducer producer;
    private final String mode;
    private final String topic;
    private final int perSecond;
    private final AtomicInteger keys = new AtomicInteger();

    Sender(String group, String mode, String topic, int perSecond) throws Exception {
        this.mode = mode;
        this.topic = topic;
        this.perSecond = perSecond;
        producer = mode.equals("TRANSACTIONAL")
                ? committingProducer(group)
                : new DefaultMQProducer(group, Settings.signer());
        Settings.apply(producer);
        producer.setSendMsgTimeout(Integer.getInteger("lab.sendMillis", producer.getSendMsgTimeout()));
        Settings.applyRemediesIfAsked(producer);
        if (Settings.unitName != null) { // one of many in this process
            Settings.slowBatchTimers(producer);
        }
        producer.start();
    }

    void begin() {
        TIMER.scheduleAtFixedRate(() -> CALLERS.execute(this::send), 0, 1_000_000 / perSecond, TimeUnit.MICROSECONDS);
    }

    @SuppressWarnings("IllegalCatch") // whatever an application would see as a failed send is reported as one
    private void send() {
        Outcome outcome = new Outcome();
        Message message = new Message(topic, outcome.id.getBytes(StandardCharsets.UTF_8));
        try {
            switch (mode) {
                case "ASYNC":
                    producer.send(message, outcome);
                    break;
                case "ORDERED":
                    outcome.onSuccess(producer.send(message, BY_KEY, keys.getAndIncrement()));
                    break;
                case "ORDERED_ASYNC":
                    producer.send(message, BY_KEY, keys.getAndIncrement(), outcome);
                    break;
                case "BATCH":
                    outcome.onSuccess(producer.send(Collections.singletonList(message)));
                    break;
                case "TRANSACTIONAL":
                    outcome.onSuccess(producer.sendMessageInTransaction(message, null));
                    break;
                default:
                    outcome.onSuccess(producer.send(message));
            }
        } catch (Exception failure) {
            outcome.onException(failure);
        }
    }

    private static DefaultMQProducer committingProducer(String group) throws ReflectiveOperationException {
        TransactionMQProducer producer = new TransactionMQProducer(group, Settings.signer());
        producer.setTransactionListener(new TransactionListener() {
            @Override
            public LocalTransactionState executeLocalTransaction(Message message, Object argument) {
                return LocalTransactionState.COMMIT_MESSAGE;
            }

            @Override
            public LocalTransactionState checkLocalTransaction(MessageExt message) {
                return LocalTransactionState.COMMIT_MESSAGE;
            }
        });
        return producer;
    }

    private final class Outcome implements SendCallback {
        final String id = Report.newId();
        private final long startMillis = System.currentTimeMillis();

        @Override
        public void onSuccess(SendResult result) {
            if (result.getSendStatus() == SendStatus.SEND_OK) {
                Report.sent(id, topic, startMillis, result.getMessageQueue().getBrokerName());
            } else {
                Report.failed(id, topic, startMillis, result.getSendStatus());
            }
        }

        @Override
        public void onException(Throwable failure) {
            Report.failed(id, topic, startMillis, failure);
        }
    }
}
