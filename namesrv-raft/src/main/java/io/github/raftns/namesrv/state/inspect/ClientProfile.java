package io.github.raftns.namesrv.state.inspect;

import io.github.raftns.rpc.message.BrokerUse;
import io.github.raftns.rpc.message.Language;
import io.github.raftns.rpc.message.LookupRouteRequest;
import io.github.raftns.rpc.message.Request;
import io.github.raftns.rpc.message.RequestCode;
import io.github.raftns.rpc.message.RequestHeader;
import io.github.raftns.rpc.model.TopicName;
import io.github.raftns.rpc.wire.ClientGroup;
import java.util.regex.Pattern;

/**
 * Holds what the requests of one connection have shown about the program that sent them. The program reports all of
 * this itself, so it must not be used for access control.
 *
 * @param language of the first request; null until there is one
 * @param version the number in the header of the first request
 * @param agent the version of the Java agent; empty if no request has named one
 * @param proxy the mode of RocketMQ's proxy; empty if no request has shown it to be one
 * @param broker it has sent a request that only brokers send
 * @param extended it has sent an extended or a native request, which no stock program does by itself
 * @param brokers the latest report of its agent
 * @param parts the parts that its agent has last named as active; empty if it has named none
 */
public record ClientProfile(
        String host,
        Language language,
        int version,
        String agent,
        String proxy,
        boolean broker,
        boolean extended,
        BrokerUse brokers,
        String parts) {
    /** Describes a connection that has sent no request. */
    public static final ClientProfile UNUSED = new ClientProfile("", null, 0, "", "", false, false, BrokerUse.NONE, "");

    private static final int AGENT_LENGTH_MAX = 32;
    private static final Pattern PARTS = Pattern.compile("[a-z,]{1,64}");
    private static final String CLUSTER_MODE = "cluster";
    private static final String LOCAL_MODE = "local";

    /** Proxies in cluster mode share the heartbeats of their consumers through this topic. */
    private static final TopicName PROXY_TOPIC = new TopicName("DefaultHeartBeatSyncerTopic");

    /** Returns the profile after one more request. That is this very object unless the request shows something new. */
    public ClientProfile after(String from, RequestHeader request, Request content) {
        if (isUnused()) {
            return new ClientProfile(
                            from, request.language(), request.version(), "", "", false, false, BrokerUse.NONE, "")
                    .after(from, request, content);
        }
        String nextAgent = agent.isEmpty() ? agentOf(request) : agent;
        String nextProxy = proxyAfter(request, content);
        boolean nextBroker = broker || isFromBroker(request.code());
        // Nodes send each other native requests without the field {@code raftns}. NODE_STATUS has the lowest native
        // code.
        boolean nextExtended = extended || request.extended() || request.code() >= RequestCode.NODE_STATUS;
        return nextAgent.equals(agent) && nextProxy.equals(proxy) && nextBroker == broker && nextExtended == extended
                ? this
                : new ClientProfile(
                        host, language, version, nextAgent, nextProxy, nextBroker, nextExtended, brokers, parts);
    }

    public ClientProfile withBrokers(BrokerUse report) {
        return new ClientProfile(host, language, version, agent, proxy, broker, extended, report, parts);
    }

    /** Returns a copy with the agent's active parts, unless the text is not a short list of lowercase words. */
    public ClientProfile withParts(String active) {
        return PARTS.matcher(active).matches()
                ? new ClientProfile(host, language, version, agent, proxy, broker, extended, brokers, active)
                : this;
    }

    private static String agentOf(RequestHeader request) {
        String named = request.extended() ? request.extensions().agent() : null;
        return named == null ? "" : named.substring(0, Math.min(named.length(), AGENT_LENGTH_MAX));
    }

    private String proxyAfter(RequestHeader request, Request content) {
        if (request.extended()) {
            String mode = request.extensions().proxy();
            return CLUSTER_MODE.equals(mode) || LOCAL_MODE.equals(mode) ? mode : proxy;
        }
        return proxy.isEmpty()
                        && content instanceof LookupRouteRequest lookup
                        && lookup.topic().equals(PROXY_TOPIC)
                ? CLUSTER_MODE
                : proxy;
    }

    private static boolean isFromBroker(int code) {
        return code == RequestCode.REGISTER_BROKER
                || code == RequestCode.UNREGISTER_BROKER
                || code == RequestCode.QUERY_DATA_VERSION
                || code == RequestCode.HEARTBEAT;
    }

    boolean isUnused() {
        return language == null;
    }

    boolean isApplication() {
        return !isUnused() && !broker && !isRaftns();
    }

    boolean isApplicationWithAgent() {
        return isApplication() && !agent.isEmpty();
    }

    boolean staysOnHungNode() {
        return isApplication() && agent.isEmpty() && ClientVersions.staysOnHungNode(language, version);
    }

    private boolean isRaftns() {
        return extended && agent.isEmpty();
    }

    /** Returns the group under which a used connection is listed, without the number of its connections. */
    ClientGroup group(String shownHost) {
        return ClientGroup.newBuilder()
                .setHost(shownHost)
                .setKind(kind())
                .setLanguage(language.name())
                .setVersion(release())
                .setAgent(agent)
                .setAgentParts(parts)
                .setProxy(isApplication() ? proxy : "")
                .setStaysOnHungNode(staysOnHungNode())
                .build();
    }

    /** Returns RocketMQ's release. It is empty for raftns, whose releases all send the same number. */
    public String release() {
        return isRaftns() ? "" : ClientVersions.name(language, version);
    }

    private String kind() {
        if (broker) {
            return "broker";
        }
        return isRaftns() ? "raftns" : "application";
    }
}
