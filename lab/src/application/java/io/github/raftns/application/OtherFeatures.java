package io.github.raftns.application;

import java.nio.charset.StandardCharsets;
import org.apache.rocketmq.client.consumer.DefaultMQPushConsumer;
import org.apache.rocketmq.client.consumer.listener.ConsumeConcurrentlyStatus;
import org.apache.rocketmq.client.consumer.listener.MessageListenerConcurrently;
import org.apache.rocketmq.client.exception.MQBrokerException;
import org.apache.rocketmq.client.exception.MQClientException;
import org.apache.rocketmq.client.producer.DefaultMQProducer;
import org.apache.rocketmq.client.producer.LocalTransactionState;
import org.apache.rocketmq.client.producer.TransactionListener;
import org.apache.rocketmq.client.producer.TransactionMQProducer;
import org.apache.rocketmq.client.utils.MessageUtil;
import org.apache.rocketmq.common.consumer.ConsumeFromWhere;
import org.apache.rocketmq.common.message.Message;
import org.apache.rocketmq.common.message.MessageExt;
import org.apache.rocketmq.remoting.exception.RemotingException;

/**
 * Uses the features of the client that {@link Main} lacks, on the topic of its argument, which also names its groups.
 * The body of each message names its feature, and is reported when the feature has worked.
 */
public final class OtherFeatures {
    private static final int TIMEOUT_MILLIS = 60_000;

    private final String topic;
    private final DefaultMQProducer producer;

    private OtherFeatures(String topic) throws Exception {
        this.topic = topic;
        this.producer = start(new DefaultMQProducer(topic));
    }

    public static void main(String[] arguments) throws Exception {
        Report.endWithParent();
        WarmUp.run();
        OtherFeatures features = new OtherFeatures(arguments[0]);
        features.consume();
        features.send();
        features.sendTransactions();
        Report.print("READY");
    }

    private void consume() throws Exception {
        DefaultMQPushConsumer consumer = new DefaultMQPushConsumer(topic);
        Settings.apply(consumer);
        consumer.setConsumeFromWhere(ConsumeFromWhere.CONSUME_FROM_FIRST_OFFSET);
        consumer.setMaxReconsumeTimes(1);
        consumer.subscribe(topic, "*");
        consumer.registerMessageListener((MessageListenerConcurrently) (messages, context) -> handle(messages.get(0)));
        consumer.start();
    }

    private ConsumeConcurrentlyStatus handle(MessageExt message) {
        String feature = featureOf(message);
        if (feature.equals("dead-letter") || (feature.equals("retry") && message.getReconsumeTimes() == 0)) {
            return ConsumeConcurrentlyStatus.RECONSUME_LATER;
        }
        if (feature.equals("request")) {
            try {
                producer.send(
                        MessageUtil.createReplyMessage(message, message("reply").getBody()));
            } catch (MQClientException | RemotingException | MQBrokerException | InterruptedException failed) {
                Report.failed("reply", topic, message.getBornTimestamp(), failed);
            }
        }
        Report.received(message.getBody(), topic, message.getBrokerName());
        return ConsumeConcurrentlyStatus.CONSUME_SUCCESS;
    }

    private void send() throws Exception {
        Message keyed = message("keyed");
        keyed.setKeys("keyed");
        Report.status("uniqueKey", producer.send(keyed).getMsgId());
        producer.send(message("retry"));
        producer.send(message("dead-letter"));
        producer.sendOneway(message("one-way"));
        Message delayed = message("delayed");
        delayed.setDelayTimeLevel(1);
        producer.send(delayed);

        DefaultMQProducer vip = new DefaultMQProducer(topic + "-vip");
        vip.setVipChannelEnabled(true);
        start(vip).send(message("vip-channel"));

        // A producer tells the brokers where its replies go only if its first use of a topic is a request.
        Message reply = start(new DefaultMQProducer(topic + "-requests")).request(message("request"), TIMEOUT_MILLIS);
        Report.received(reply.getBody(), topic, "any");
    }

    private void sendTransactions() throws Exception {
        TransactionMQProducer transactions = new TransactionMQProducer(topic + "-transactions");
        transactions.setTransactionListener(new TransactionListener() {
            @Override
            public LocalTransactionState executeLocalTransaction(Message message, Object outcome) {
                return (LocalTransactionState) outcome;
            }

            @Override
            public LocalTransactionState checkLocalTransaction(MessageExt message) {
                return featureOf(message).equals("check")
                        ? LocalTransactionState.COMMIT_MESSAGE
                        : LocalTransactionState.UNKNOW;
            }
        });
        start(transactions);
        transactions.sendMessageInTransaction(message("rollback"), LocalTransactionState.ROLLBACK_MESSAGE);
        transactions.sendMessageInTransaction(message("commit"), LocalTransactionState.COMMIT_MESSAGE);
        transactions.sendMessageInTransaction(message("check"), LocalTransactionState.UNKNOW);
    }

    private static DefaultMQProducer start(DefaultMQProducer producer) throws Exception {
        Settings.apply(producer);
        producer.setSendMsgTimeout(TIMEOUT_MILLIS);
        producer.start();
        return producer;
    }

    private Message message(String feature) {
        return new Message(topic, feature.getBytes(StandardCharsets.UTF_8));
    }

    private static String featureOf(Message message) {
        return new String(message.getBody(), StandardCharsets.UTF_8);
    }
}
