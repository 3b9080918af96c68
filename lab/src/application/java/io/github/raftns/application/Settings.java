package io.github.raftns.application;

import org.apache.rocketmq.client.ClientConfig;
import org.apache.rocketmq.remoting.RPCHook;

/** Applies the system properties that {@code ApplicationSpec} sets. What old clients lack is reached by reflection. */
final class Settings {
    static final String NAME_SERVERS = System.getProperty("lab.nameServers");

    private Settings() {}

    static void apply(ClientConfig client) throws ReflectiveOperationException {
        client.setNamesrvAddr(System.getProperty("lab.firstNameServer", NAME_SERVERS));
        client.setPollNameServerInterval(Integer.getInteger("lab.timerMillis", client.getPollNameServerInterval()));
        client.setHeartbeatBrokerInterval(Integer.getInteger("lab.timerMillis", client.getHeartbeatBrokerInterval()));
        String namespace = System.getProperty("lab.namespace");
        if (namespace != null) {
            ClientConfig.class.getMethod("setNamespace", String.class).invoke(client, namespace);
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
