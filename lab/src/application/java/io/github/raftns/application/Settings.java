package io.github.raftns.application;

import java.lang.reflect.Method;
import org.apache.rocketmq.client.ClientConfig;
import org.apache.rocketmq.client.producer.DefaultMQProducer;
import org.apache.rocketmq.common.consumer.ConsumeFromWhere;
import org.apache.rocketmq.remoting.RPCHook;

/** Applies the system properties that {@code ApplicationSpec} sets. What old clients lack is reached by reflection. */
final class Settings {
    static final String NAME_SERVERS = System.getProperty("lab.nameServers");

    static final ConsumeFromWhere FROM_WHERE = Boolean.getBoolean("lab.fromTheEnd")
            ? ConsumeFromWhere.CONSUME_FROM_LAST_OFFSET
            : ConsumeFromWhere.CONSUME_FROM_FIRST_OFFSET;

    /** These two hold for the clients that start next. Clients with different unit names share nothing. */
    static String unitName;

    static String firstNameServer = System.getProperty("lab.firstNameServer", NAME_SERVERS);

    private Settings() {}

    static void apply(ClientConfig client) throws ReflectiveOperationException {
        client.setNamesrvAddr(firstNameServer);
        client.setUnitName(unitName);
        client.setPollNameServerInterval(Integer.getInteger(
                "lab.pollMillis", Integer.getInteger("lab.timerMillis", client.getPollNameServerInterval())));
        client.setHeartbeatBrokerInterval(Integer.getInteger("lab.timerMillis", client.getHeartbeatBrokerInterval()));
        String namespace = System.getProperty("lab.namespace");
        if (namespace != null) {
            ClientConfig.class.getMethod("setNamespace", String.class).invoke(client, namespace);
        }
    }

    /** The detector came with 5.1.4, and the limit for one attempt with 5.3.3. */
    static void applyRemediesIfAsked(DefaultMQProducer producer) throws ReflectiveOperationException {
        if (!Boolean.getBoolean("lab.stockRemedies")) {
            return;
        }
        producer.setSendLatencyFaultEnable(true);
        for (Method setter : DefaultMQProducer.class.getMethods()) {
            if (setter.getName().equals("setStartDetectorEnable")) {
                setter.invoke(producer, true);
            } else if (setter.getName().equals("setSendMsgMaxTimeoutPerRequest")) {
                setter.invoke(producer, 1_000);
            }
        }
    }

    /** Nothing is batched here, but two threads of each 5.x producer would wake every 5 ms. */
    static void slowBatchTimers(DefaultMQProducer producer) throws ReflectiveOperationException {
        for (Method setter : DefaultMQProducer.class.getMethods()) {
            if (setter.getName().equals("batchMaxDelayMs")) {
                setter.invoke(producer, 30_000);
            }
        }
    }

    /** Returns RocketMQ's hook that signs requests, or null without a key. */
    static RPCHook signer() throws ReflectiveOperationException {
        String key = System.getProperty("lab.accessKey");
        if (key == null) {
            return null;
        }
        Class<?> credentials = Class.forName("org.apache.rocketmq.acl.common.SessionCredentials");
        return (RPCHook) Class.forName("org.apache.rocketmq.acl.common.AclClientRPCHook")
                .getConstructor(credentials)
                .newInstance(credentials
                        .getConstructor(String.class, String.class)
                        .newInstance(key, System.getProperty("lab.secret")));
    }

    static void startAgentIfAsked() throws ReflectiveOperationException {
        if (Boolean.getBoolean("lab.startAgent")) {
            Class.forName("io.github.raftns.agent.RaftnsAgent")
                    .getMethod("start")
                    .invoke(null);
        }
    }
}
