package io.github.raftns.e2e.failover;

import io.github.raftns.lab.rocketmq.StockCredentials;
import java.util.EnumSet;
import java.util.Map;
import java.util.Set;

/**
 * Lists the ways in which a schedule may differ from one server and a pair of brokers with {@code
 * allAckInSyncStateSet=true}. Each holds under stock's controller and under raftns alike.
 */
enum Setting {
    THREE_SERVERS,
    THREE_REPLICAS,
    /** Needs three replicas, or a group would take no messages while one broker is down. */
    TWO_IN_SYNC_REPLICAS,
    SLOW_HEARTBEATS,
    ROCKSDB_STORE,
    SPLIT_REGISTRATION,
    SKIP_PRE_ONLINE,
    ACTING_MASTER,
    NO_NOTICES,
    ACCESS_CONTROL,
    /** The servers cannot open connections to the brokers. */
    FIREWALL,
    /** Each broker has a proxy on its host, through which it is called and calls the servers that its file lists. */
    PROXY,
    /** The third replica copies the log, but never joins the SyncStateSet. */
    ASYNC_LEARNER,
    /** The master acknowledges without its slaves. No seed has this, since timing would decide what a kill loses. */
    MASTER_ACKNOWLEDGES_ALONE;

    static final Set<Setting> OF_SEEDS = EnumSet.complementOf(EnumSet.of(MASTER_ACKNOWLEDGES_ALONE));

    /** Returns the keys for a broker of a group with that many replicas. */
    Map<String, String> brokerProperties(int replicas) {
        return switch (this) {
            case THREE_SERVERS, THREE_REPLICAS, NO_NOTICES, FIREWALL, ASYNC_LEARNER -> Map.of();
            case PROXY -> Map.of("bindAddress", SideNetwork.BEHIND_PROXY);
            case TWO_IN_SYNC_REPLICAS ->
                replicas == 1 ? Map.of() : Map.of("allAckInSyncStateSet", "false", "inSyncReplicas", "2");
            case MASTER_ACKNOWLEDGES_ALONE -> Map.of("allAckInSyncStateSet", "false");
            case SLOW_HEARTBEATS -> Map.of("brokerHeartbeatInterval", "4000");
            case ROCKSDB_STORE -> Map.of("storeType", "defaultRocksDB");
            case SPLIT_REGISTRATION -> Map.of("enableSplitRegistration", "true");
            case SKIP_PRE_ONLINE -> Map.of("skipPreOnline", "true", "brokerId", "0");
            case ACTING_MASTER -> Map.of("enableSlaveActingMaster", "true", "brokerId", "0");
            case ACCESS_CONTROL ->
                Map.of(
                        "authenticationEnabled", "true",
                        "initAuthenticationUser",
                                "{\"username\":\"%s\",\"password\":\"%s\"}"
                                        .formatted(
                                                StockCredentials.SAMPLE.accessKey(), StockCredentials.SAMPLE.secret()),
                        "innerClientAuthenticationCredentials", StockCredentials.json(StockCredentials.SAMPLE));
        };
    }

    Map<String, String> serverProperties() {
        return switch (this) {
            case ACTING_MASTER -> Map.of("supportActingMaster", "true");
            case NO_NOTICES -> Map.of("notifyBrokerRoleChanged", "false");
            default -> Map.of();
        };
    }
}
