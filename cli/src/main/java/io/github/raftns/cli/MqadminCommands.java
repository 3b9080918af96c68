package io.github.raftns.cli;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Tells a user who has typed a command of RocketMQ's {@code mqadmin} which {@code ns} command to run instead. */
final class MqadminCommands {
    private static final Map<String, String> EQUIVALENTS = Map.ofEntries(
            Map.entry("clusterList", "ns brokers"),
            Map.entry("topicList", "ns topics"),
            Map.entry("topicRoute", "ns route <TOPIC>"),
            Map.entry("topicClusterList", "ns route <TOPIC>"),
            Map.entry("wipeWritePerm", "ns drain <NAME>"),
            Map.entry("addWritePerm", "ns undrain <NAME>"),
            Map.entry("updateKvConfig", "ns kv put <NAMESPACE> <KEY> <VALUE>"),
            Map.entry("deleteKvConfig", "ns kv delete <NAMESPACE> <KEY>"),
            Map.entry("updateOrderConf", "ns kv put ORDER_TOPIC_CONFIG <TOPIC> <VALUE>"),
            Map.entry("getNamesrvConfig", "ns config"),
            Map.entry("updateNamesrvConfig", "ns config set <KEY> <VALUE>"),
            Map.entry("getControllerConfig", "ns config"),
            Map.entry("updateControllerConfig", "ns config set <KEY> <VALUE>"),
            Map.entry("getControllerMetaData", "ns status"),
            Map.entry("getSyncStateSet", "ns failover status"),
            Map.entry("electMaster", "ns failover elect <NAME> <REPLICA>"));

    /** Says where an equivalent does something else than a user of mqadmin would expect. */
    private static final Map<String, String> DIFFERENCES = Map.of(
            "wipeWritePerm", ", which lasts over restarts of the broker",
            "getNamesrvConfig", ", which shows only the cluster settings",
            "getControllerConfig", ", which shows only the cluster settings");

    /** The other commands of RocketMQ 4.7.1 to 5.5.1. Most are sent to brokers. */
    private static final List<String> OTHERS = List.of("""
            addBroker allocateMQ brokerConsumeStats brokerStatus checkMsgSendRT checkRocksdbCqWriteProgress
            cleanBrokerMetadata cleanExpiredCQ cleanUnusedTopic cloneGroupOffset clusterAclConfigVersion clusterRT
            consumeMessage consumer consumerConnection consumerProgress consumerStatus copyAcl copyUser createAcl
            createUser deleteAccessConfig deleteAcl deleteAclConfig deleteExpiredCommitLog deleteSubGroup deleteTopic
            deleteUser dumpCompactionLog exportConfigs exportMetadata exportMetadataInRocksDB exportMetrics
            exportPopRecord getAccessConfigSubCommand getAcl getAclConfig getBrokerConfig getBrokerEpoch
            getBrokerLiteInfo getColdDataFlowCtrInfo getConsumerConfig getConsumerStatus getLiteClientInfo
            getLiteGroupInfo getLiteTopicInfo getParentTopicInfo getUser haStatus listAcl listUser printMsg
            printMsgByQueue producer producerConnection queryCq queryMsgById queryMsgByKey queryMsgByOffset
            queryMsgByUniqueKey queryMsgTraceById remappingStaticTopic removeBroker removeColdDataFlowCtrGroupConfig
            resetMasterFlushOffset resetOffsetByTime resetOffsetByTimeOld rocksDBConfigToJson sendMessage sendMsgStatus
            setCommitLogReadAheadMode setConsumeMode skipAccumulatedMessage startMonitoring statsAll switchTimerEngine
            topicStatus triggerLiteDispatch updateAcl updateAclConfig updateBrokerConfig
            updateColdDataFlowCtrGroupConfig updateGlobalWhiteAddr updateStaticTopic updateSubGroup updateSubGroupList
            updateTopic updateTopicList updateTopicPerm updateUser
            """.strip().split("\\s+", -1));

    private MqadminCommands() {}

    /** Returns the hint, or nothing if mqadmin lacks this command too. Case is ignored, as in mqadmin. */
    static Optional<String> answer(String typed) {
        return Stream.concat(EQUIVALENTS.keySet().stream(), OTHERS.stream())
                .filter(typed::equalsIgnoreCase)
                .findFirst()
                .map(name -> "'" + typed + "' is a command of mqadmin; "
                        + (EQUIVALENTS.containsKey(name)
                                ? "here, run '" + EQUIVALENTS.get(name) + "'" + DIFFERENCES.getOrDefault(name, "")
                                : "ns has no equivalent, so use mqadmin, which works with these nodes"));
    }
}
