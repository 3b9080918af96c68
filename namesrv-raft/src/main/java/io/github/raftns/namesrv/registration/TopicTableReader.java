package io.github.raftns.namesrv.registration;

import io.github.raftns.namesrv.view.GroupView;
import io.github.raftns.namesrv.view.RouteView;
import io.github.raftns.rpc.codec.BodyException;
import io.github.raftns.rpc.codec.RegistrationBody;
import io.github.raftns.rpc.codec.RegistrationBodyDecoder;
import io.github.raftns.rpc.codec.TopicChecksums;
import io.github.raftns.rpc.message.RegisterBrokerRequest;
import io.github.raftns.rpc.model.LogIndex;
import io.github.raftns.rpc.model.Registration;
import io.github.raftns.rpc.model.ReportedTopic;
import io.github.raftns.rpc.model.TopicName;
import io.github.raftns.rpc.model.TopicTable;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Reads what registrations say: their whole tables, or only the topics that a broker writes otherwise than when the state
 * was last known to have all of them. Workers.
 */
public final class TopicTableReader {
    /**
     * A registration as far as it was read.
     *
     * @param isWhole whether it has all its topics
     * @param checksums how its whole table is written
     */
    record Report(Registration registration, boolean isWhole, TopicChecksums checksums) {
        /** Of a registration that changes nothing in the view: whether its table has all topics that the view has of it. */
        boolean hasAllTopics(RouteView view) {
            return checksums.size() >= view.group(registration.broker().name()).topicCount();
        }
    }

    private final RegistrationBodyDecoder decoder;
    private final TopicChecksumCache checksumCache = new TopicChecksumCache(TopicChecksumCache.TOPICS_MAX);

    public TopicTableReader(RegistrationBodyDecoder decoder) {
        this.decoder = decoder;
    }

    Report readWhole(PendingRegistration pending) throws BodyException {
        RegisterBrokerRequest request = pending.request();
        RegistrationBody body = decoder.decode(
                pending.body(),
                request.compressed(),
                pending.context().header().version(),
                request.bodyCrc32(),
                pending.permit()::grow);
        TopicTable table = ChunkMappings.attach(
                pending.context().refreshView(), request.broker().name(), body);
        return report(request, table, true, body.imprint());
    }

    /**
     * The registration without the topics that the view has as it says; empty when that takes the whole table. Those that
     * are left may be in the view as well. What the view got since this node last knew it to have the whole table, most
     * likely the same news by way of another node, must be among them: else the text of a topic says nothing about it.
     */
    Optional<Report> readChanges(PendingRegistration pending, RouteView view) throws BodyException {
        RegisterBrokerRequest request = pending.request();
        GroupView group = view.group(request.broker().name());
        // a topic that was deleted may come back by a new data version alone
        if (group == null || group.tombstoneCount() > 0 || request.compressed()) {
            return Optional.empty();
        }
        Optional<TopicChecksumCache.Known> former = checksumCache.of(pending.broker());
        Optional<Set<TopicName>> since = former.flatMap(table -> group.topicsChangedSince(table.revision()));
        if (since.isEmpty()) {
            return Optional.empty();
        }
        return decoder.decodeChanges(
                        pending.body(),
                        pending.context().header().version(),
                        request.bodyCrc32(),
                        former.get().checksums(),
                        pending.permit()::grow)
                .filter(body -> names(body.table()).containsAll(since.get()))
                .map(body -> report(request, body.table(), false, body.imprint()));
    }

    private static Set<TopicName> names(TopicTable table) {
        return table.topics().stream().map(ReportedTopic::name).collect(Collectors.toSet());
    }

    /** The state has all of that table since this entry, the last one that changed its broker's group. */
    void markApplied(LogIndex revision, Report report) {
        // of another member's table the state may have nothing
        if (report.registration().broker().id().isMaster()) {
            checksumCache.remember(revision, report.registration().broker().key(), report.checksums());
        }
    }

    private static Report report(
            RegisterBrokerRequest request, TopicTable table, boolean isWhole, TopicChecksums checksums) {
        return new Report(
                new Registration(
                        request.broker(),
                        request.haServerAddress(),
                        request.heartbeatTimeoutMillis(),
                        request.actingMaster(),
                        request.zone(),
                        table),
                isWhole,
                checksums);
    }
}
