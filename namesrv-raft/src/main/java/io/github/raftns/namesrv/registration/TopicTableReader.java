package io.github.raftns.namesrv.registration;

import io.github.raftns.namesrv.view.GroupView;
import io.github.raftns.namesrv.view.RouteView;
import io.github.raftns.rpc.codec.BodyException;
import io.github.raftns.rpc.codec.RegistrationBody;
import io.github.raftns.rpc.codec.RegistrationBodyDecoder;
import io.github.raftns.rpc.codec.SkippedTopic;
import io.github.raftns.rpc.codec.TopicChecksums;
import io.github.raftns.rpc.message.RegisterBrokerRequest;
import io.github.raftns.rpc.model.LogIndex;
import io.github.raftns.rpc.model.Registration;
import io.github.raftns.rpc.model.ReportedTopic;
import io.github.raftns.rpc.model.TopicName;
import io.github.raftns.rpc.model.TopicTable;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Parses the topic table in a registration's body, either in full or only the topics whose bytes differ from the
 * broker's last fully applied table. Runs on workers.
 */
public final class TopicTableReader {
    /**
     * Holds a registration as far as it was parsed.
     *
     * @param isWhole whether all of its topics were parsed
     * @param checksums the checksums of all topics in the body, parsed or not
     * @param skipped the topics in the body that cannot be stored
     */
    record Report(Registration registration, boolean isWhole, TopicChecksums checksums, List<SkippedTopic> skipped) {
        /** For an unchanged registration, returns whether its table has every topic that the view has for its name. */
        boolean hasAllTopics(RouteView view) {
            return checksums.size() >= view.group(registration.broker().name()).topicCount();
        }
    }

    private final RegistrationBodyDecoder decoder;
    private final SkippedTopics skippedTopics;
    private final TopicChecksumCache checksumCache = new TopicChecksumCache(TopicChecksumCache.TOPICS_MAX);

    public TopicTableReader(RegistrationBodyDecoder decoder, SkippedTopics skippedTopics) {
        this.decoder = decoder;
        this.skippedTopics = skippedTopics;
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
        return report(request, table, true, body);
    }

    /**
     * Parses only the topics that may differ from the view, or returns empty if the whole table must be parsed. The
     * result may include topics that are unchanged after all. It must include every topic that changed in the view
     * since the checksums were cached, usually through the same registration arriving at another node. Otherwise an
     * equal checksum would not prove that a topic matches the view.
     */
    Optional<Report> readChanges(PendingRegistration pending, RouteView view) throws BodyException {
        RegisterBrokerRequest request = pending.request();
        GroupView group = view.group(request.broker().name());
        // A new data version alone can bring a deleted topic back.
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
                .filter(body -> hasKnownSkippedTopics(view, pending, body))
                .map(body -> report(request, body.table(), false, body));
    }

    /** Only a fully parsed table can change what {@link SkippedTopics} knows. */
    private boolean hasKnownSkippedTopics(RouteView view, PendingRegistration pending, RegistrationBody body) {
        return Set.copyOf(body.skipped()).equals(Set.copyOf(skippedTopics.of(view.member(pending.broker()))));
    }

    /** Records which topics a successful registration has skipped. The view must include the registration. */
    void recordSkipped(RouteView view, Report report) {
        if (report.isWhole()) {
            skippedTopics.record(view, report.registration(), report.skipped());
        }
    }

    private static Set<TopicName> names(TopicTable table) {
        return table.topics().stream().map(ReportedTopic::name).collect(Collectors.toSet());
    }

    /** Records that the whole table is applied as of this revision, the last change to its broker name. */
    void markApplied(LogIndex revision, Report report) {
        // The state may hold nothing of a slave's table.
        if (report.registration().broker().id().isMaster()) {
            checksumCache.remember(revision, report.registration().broker().key(), report.checksums());
        }
    }

    private static Report report(
            RegisterBrokerRequest request, TopicTable table, boolean isWhole, RegistrationBody body) {
        return new Report(
                new Registration(
                        request.broker(),
                        request.haServerAddress(),
                        request.heartbeatTimeoutMillis(),
                        request.actingMaster(),
                        request.zone(),
                        table),
                isWhole,
                body.imprint(),
                body.skipped());
    }
}
