package io.github.raftns.bench.scenario;

import io.github.raftns.bench.load.BrokerPorts;
import io.github.raftns.bench.load.BrokerTable;
import io.github.raftns.rpc.message.OutgoingRequest;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;

/**
 * Describes the topics of a set of brokers.
 *
 * @param each how many topics a broker has, besides the one of its own name
 * @param shared whether all brokers have the same ones; otherwise no two have one in common
 */
public record Topics(int brokers, int each, boolean shared) {
    BrokerTable table(int broker, BrokerPorts ports) {
        return BrokerTable.realistic(broker, prefix(broker), each, ports.open());
    }

    List<BrokerTable> tables(BrokerPorts ports) {
        return IntStream.range(0, brokers)
                .mapToObj(broker -> table(broker, ports))
                .toList();
    }

    /** Returns as many lookups as a broker has topics, for all brokers in turn. */
    List<OutgoingRequest> lookups() {
        return IntStream.range(0, each)
                .mapToObj(number -> BrokerTable.lookup(topic(number % brokers, number)))
                .toList();
    }

    String topic(int broker, int number) {
        return BrokerTable.topic(prefix(broker), number);
    }

    /** The names are equally long either way, so that the two kinds differ only in what is shared. */
    private String prefix(int broker) {
        return shared ? "topic" : String.format(Locale.ROOT, "t%04d", broker);
    }

    @Override
    public String toString() {
        return String.format(Locale.ROOT, "%d x %,d %s", brokers, each, shared ? "shared" : "unshared");
    }
}
