package io.github.raftns.application;

import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.apache.rocketmq.client.exception.MQClientException;
import org.apache.rocketmq.client.producer.DefaultMQProducer;
import org.apache.rocketmq.common.message.Message;
import org.apache.rocketmq.common.message.MessageQueue;
import org.apache.rocketmq.remoting.RPCHook;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;

/** Stores a message in an empty queue of one broker just before the consumer asks for that queue's end. */
final class FirstMessageSender implements RPCHook {
    private static final int GET_MAX_OFFSET = 30;

    /** Some consumers ask twice, and start where the second answer says. */
    private static final int REQUEST_NUMBER = Integer.getInteger("lab.sendBeforeRequestNumber", 1);

    private final String broker;
    private final Map<String, Integer> requestsByQueue = new ConcurrentHashMap<>();
    private final DefaultMQProducer producer = new DefaultMQProducer("lab-first-messages");

    private FirstMessageSender(String broker) throws MQClientException {
        this.broker = broker;
        producer.setNamesrvAddr(Settings.NAME_SERVERS);
        producer.setInstanceName(Report.newId()); // so that its own requests do not pass this hook
        producer.setSendMsgTimeout(60_000);
        producer.start();
    }

    /** Returns the hook that a consumer gets, or null for none. */
    static RPCHook orSigner() throws MQClientException, ReflectiveOperationException {
        String broker = System.getProperty("lab.sendFirstMessagesTo");
        return broker == null ? Settings.signer() : new FirstMessageSender(broker);
    }

    @Override
    @SuppressWarnings("IllegalCatch") // the client's exceptions have no common type
    public void doBeforeRequest(String address, RemotingCommand request) {
        if (request.getCode() == GET_MAX_OFFSET) {
            try {
                String topic = Fields.of(request.readCustomHeader(), "topic");
                Integer queueId = Fields.of(request.readCustomHeader(), "queueId");
                if (requestsByQueue.merge(address + " " + topic + " " + queueId, 1, Integer::sum) == REQUEST_NUMBER) {
                    sendIfEmpty(new MessageQueue(topic, broker, queueId));
                }
            } catch (Exception failed) {
                throw new IllegalStateException(failed);
            }
        }
    }

    @Override
    public void doAfterResponse(String address, RemotingCommand request, RemotingCommand response) {}

    private synchronized void sendIfEmpty(MessageQueue queue) throws Exception {
        if (producer.fetchPublishMessageQueues(queue.getTopic()).contains(queue) && producer.maxOffset(queue) == 0) {
            String id = Report.newId();
            long start = System.currentTimeMillis();
            producer.send(new Message(queue.getTopic(), id.getBytes(StandardCharsets.UTF_8)), queue);
            while (producer.maxOffset(queue) == 0) {
                TimeUnit.MILLISECONDS.sleep(5);
            }
            Report.sent(id, queue.getTopic(), start, broker);
        }
    }
}
