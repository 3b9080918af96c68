package io.github.raftns.cli.command.brokers;

import io.github.raftns.cli.command.NsContext;
import io.github.raftns.cli.command.Table;
import io.github.raftns.cli.node.Answer;
import io.github.raftns.rpc.wire.BrokerRow;
import io.github.raftns.rpc.wire.RegisteredBrokers;
import io.github.raftns.rpc.wire.SkippedTopicRow;
import java.util.List;

/** Collects and prints, for {@code ns brokers}, the topics that brokers report but that cannot be stored. */
final class BrokerSkippedTopics {
    private BrokerSkippedTopics() {}

    /** Adds the skipped topics that other nodes report. Only a node that has parsed a registration knows them. */
    static RegisteredBrokers merge(RegisteredBrokers table, List<Answer<RegisteredBrokers>> others) {
        List<BrokerRow> elsewhere = others.stream()
                .filter(Answer::given)
                .flatMap(answer -> answer.value().getBrokersList().stream())
                .filter(row -> row.getSkippedTopicsCount() > 0)
                .toList();
        RegisteredBrokers.Builder merged = table.toBuilder();
        for (BrokerRow.Builder row : merged.getBrokersBuilderList()) {
            elsewhere.stream()
                    .filter(other -> other.getEpoch() == row.getEpoch()
                            && other.getAddress().equals(row.getAddress()))
                    .flatMap(other -> other.getSkippedTopicsList().stream())
                    .distinct()
                    .filter(topic -> !row.getSkippedTopicsList().contains(topic))
                    .forEach(row::addSkippedTopics);
        }
        return merged.build();
    }

    /** Prints an empty line and a table of the skipped topics, or nothing if there are none. */
    static void print(NsContext ns, RegisteredBrokers brokers) {
        if (brokers.getBrokersList().stream().allMatch(row -> row.getSkippedTopicsCount() == 0)) {
            return;
        }
        Table table = new Table("BROKER", "ID", "SKIPPED TOPIC", "WHY");
        for (BrokerRow row : brokers.getBrokersList()) {
            for (SkippedTopicRow topic : row.getSkippedTopicsList()) {
                table.row(row.getName(), row.getId(), '"' + topic.getName() + '"', topic.getReason());
            }
        }
        ns.print("");
        table.printTo(ns.out());
    }
}
