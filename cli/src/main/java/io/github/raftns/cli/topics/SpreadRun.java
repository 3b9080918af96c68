package io.github.raftns.cli.topics;

import io.github.raftns.cli.topics.SpreadResult.Outcome;
import io.github.raftns.rpc.message.RouteQueues;
import io.github.raftns.rpc.model.TopicName;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Carries out a plan. A consumer that meets a new queue may start at its end, so the queues stay empty until that is
 * harmless: stopped groups have offset 0, and running consumers, some of which ignore the broker's offsets, have had
 * the time to take the queues.
 *
 * <p>If the target refuses a topic or group, only the topics that depend on it are held back. Any other failure ends
 * the run at once. The run stores no record of its progress, because the next plan finds the unopened copies.
 */
final class SpreadRun {
    /** A consumer stores its offsets every 5 s. */
    private static final Duration OFFSETS_RETURN_WITHIN = Duration.ofSeconds(10);

    private static final int OFFSET_ROUNDS_MAX = 6;

    private final NameServers servers;
    private final MasterPair masters;
    private final Broker source;
    private final Broker target;
    private final SpreadFacts planned;
    private final Progress progress;
    private final SpreadPlan plan;
    private final SortedSet<TopicName> remaining;
    private final SpreadReport report;

    /** The groups that the user has excluded, or the target has refused. */
    private final Set<String> leftOutGroups;

    /** The remaining topics as the target has them, once they are created. */
    private final Map<TopicName, TopicSettings> copies = new HashMap<>();

    SpreadRun(
            NameServers servers,
            MasterPair masters,
            SpreadFacts planned,
            SpreadPlan plan,
            Set<String> excludedGroups,
            Progress progress) {
        this.servers = servers;
        this.masters = masters;
        this.source = masters.source;
        this.target = masters.target;
        this.planned = planned;
        this.plan = plan;
        this.remaining = new TreeSet<>(plan.topicsToOpen());
        this.report = new SpreadReport(target.name);
        this.leftOutGroups = new HashSet<>(excludedGroups);
        this.progress = progress;
    }

    SpreadResult run(Duration wait) {
        try {
            masters.requireUnchanged();
            // Groups come first, or the broker would create them with its defaults for the first heartbeat.
            copyGroups();
            if (!remaining.isEmpty()) {
                createCopies(wait);
            }
            if (!remaining.isEmpty() || !plan.offsets().isEmpty()) {
                awaitSlavesHaveCopies();
                repeatUntilOffsetsHold();
                openCopies();
            }
            // This covers the topics of an earlier run too, which may have ended here.
            awaitSlaves(() -> {
                Set<TopicName> opened = writableAt(target);
                opened.retainAll(planned.source().topics().keySet());
                opened.removeIf(planned.placement()::isSystem);
                return slave -> writableAt(slave).containsAll(opened);
            });
            return report.result();
        } catch (TopicsFailure failed) {
            return report.endedBy(failed);
        }
    }

    private void copyGroups() {
        ConsumerSetup setup = consumerSetup();
        setup.copyGroups().forEach((group, refusal) -> {
            leftOutGroups.add(group);
            Optional<Set<String>> read = setup.topicsOf(group);
            List<TopicName> heldBack = remaining.stream()
                    .filter(topic -> read.isEmpty() || read.get().contains(topic.value()))
                    .toList();
            heldBack.forEach(topic -> end(topic, Outcome.HELD_BACK));
            report.groupRefused(group, refusal, heldBack, read.isPresent());
        });
    }

    private void createCopies(Duration wait) {
        dropChangedAtTarget();
        masters.forEach(
                "creating topics read-only", remaining, this::dropChangedAtTarget, ifRemaining(this::createReadOnly));
        prepareConsumers();
        awaitRoutes(
                remaining,
                this::dropDeletedAndChanged,
                (topic, queues) -> queues.permission().isReadable()
                        && queues.readQueues() == copies.get(topic).readQueues());
        if (!remaining.isEmpty()) {
            masters.pause("waiting for consumers to take the new queues", wait);
        }
    }

    private void openCopies() {
        masters.requireUnchanged();
        target.requireMaster();
        Set<TopicName> writable = new TreeSet<>(remaining);
        masters.forEach("opening topics", remaining, this::dropDeletedAndChanged, ifRemaining(this::open));
        boolean closed = servers.isClosed(target.name);
        awaitRoutes(
                writable,
                () -> writable.retainAll(writableAt(target)),
                (topic, queues) -> closed || queues.permission().isWritable());
    }

    private Consumer<TopicName> ifRemaining(Consumer<TopicName> action) {
        return topic -> {
            if (remaining.contains(topic)) {
                action.accept(topic);
            }
        };
    }

    private void dropChangedAtTarget() {
        target.topics().forEach((topic, present) -> {
            if (remaining.contains(topic)
                    && !present.isUnfinishedCopy()
                    && !present.equals(planned.target().topics().get(topic))) {
                end(topic, Outcome.CHANGED);
            }
        });
    }

    /** The request that creates a topic would also overwrite one, so both brokers are checked just before it. */
    private void createReadOnly(TopicName topic) {
        TopicSettings copy = original(topic).asUnfinishedCopy();
        TopicSettings present = planned.target().topics().get(topic);
        if (!source.has(topic.value())) {
            withdraw(topic, present);
        } else if (target.has(topic.value()) != (present != null)) {
            end(topic, present == null ? Outcome.CHANGED : Outcome.DELETED);
        } else if (!copy.equals(present)) {
            write(topic, present == null ? copy : copy.asChangeOf(present));
        }
    }

    /** Writes the topic to the target, and returns whether the target has accepted it. */
    private boolean write(TopicName topic, TopicSettings settings) {
        try {
            target.write(topic, settings);
            return true;
        } catch (TopicsFailure failed) {
            if (!failed.isRefusal()) {
                throw failed;
            }
            target.requireMaster(); // A master that has become a slave refuses everything.
            end(topic, Outcome.REFUSED);
            report.topicRefused(failed.getMessage());
            return false;
        }
    }

    private ConsumerSetup.Stored prepareConsumers() {
        dropDeletedAndChanged();
        copyGroups();
        return consumerSetup().storeOffsets(progress);
    }

    /** Stores offsets until none is missing. This also covers the groups that have appeared since the plan. */
    private void repeatUntilOffsetsHold() {
        ConsumerSetup.Stored stored = prepareConsumers();
        for (int round = 0; round < OFFSET_ROUNDS_MAX && !stored.subscriptions().isEmpty(); round++) {
            if (stored.anyWasBeyondTheEnd()) {
                masters.pause("waiting for consumers to forget their former offsets", OFFSETS_RETURN_WITHIN);
            }
            stored = prepareConsumers();
        }
        for (Subscription subscription : stored.subscriptions()) {
            ifRemaining(topic -> end(topic, Outcome.HELD_BACK)).accept(new TopicName(subscription.topic()));
        }
        report.offsetsDoNotLast(stored.subscriptions());
    }

    private void dropDeletedAndChanged() {
        Map<TopicName, TopicSettings> atSource = source.topics();
        Map<TopicName, TopicSettings> atTarget = target.topics();
        for (TopicName topic : List.copyOf(remaining)) {
            TopicSettings copy = atTarget.get(topic);
            if (copy == null) {
                end(topic, Outcome.DELETED);
            } else if (!copy.isUnfinishedCopy()) {
                end(topic, Outcome.CHANGED);
            } else if (!atSource.containsKey(topic)) {
                withdraw(topic, copy);
            } else if (!original(topic).equals(atSource.get(topic))) {
                end(topic, Outcome.CHANGED);
            } else {
                copies.put(topic, copy);
            }
        }
    }

    private void open(TopicName topic) {
        if (!source.has(topic.value())) {
            withdraw(topic, copies.get(topic));
        } else if (!target.has(topic.value())) {
            end(topic, Outcome.DELETED);
        } else if (write(topic, original(topic).asOpenedCopy().asChangeOf(copies.get(topic)))) {
            end(topic, Outcome.OPENED);
        }
    }

    /** Deletes the copy of a deleted topic, if there is one, since it would keep the topic in the routes. */
    private void withdraw(TopicName topic, TopicSettings copy) {
        if (copy != null
                && copy.isUnfinishedCopy()
                && target.store().ranges(topic.value(), copy.queues()).stream().allMatch(queue -> queue.end() == 0)) {
            target.delete(topic);
        }
        end(topic, Outcome.DELETED);
    }

    private void end(TopicName topic, Outcome outcome) {
        remaining.remove(topic);
        copies.remove(topic);
        report.ended(topic, outcome);
    }

    /** A slave that is elected before it has the copies would hold messages of a topic that it does not know. */
    private void awaitSlavesHaveCopies() {
        awaitSlaves(() -> {
            dropDeletedAndChanged();
            ConsumerSetup setup = consumerSetup();
            return slave -> slave.topics().keySet().containsAll(remaining) && setup.isCopiedIn(slave.consumers());
        });
    }

    private static Set<TopicName> writableAt(Broker broker) {
        Map<TopicName, TopicSettings> topics = broker.topics();
        topics.values().removeIf(settings -> !settings.permission().isWritable());
        return topics.keySet();
    }

    /** @param refresh drops the topics that were deleted or changed meanwhile, whose routes would never match */
    private void awaitRoutes(Set<TopicName> topics, Runnable refresh, BiPredicate<TopicName, RouteQueues> wanted) {
        masters.await(
                "waiting for the routes",
                () -> {
                    refresh.run();
                    return servers.findOutdatedRoute(topics, target.name, wanted, progress);
                },
                "check that " + target.name + " registers there, and what 'ns explain' says");
    }

    private void awaitSlaves(Supplier<Predicate<Broker>> isUpToDate) {
        masters.await(
                "waiting for the slaves",
                () -> masters.findOutdatedSlave(isUpToDate),
                "check in its broker.log that it copies from its master, or stop it");
    }

    private ConsumerSetup consumerSetup() {
        return new ConsumerSetup(masters, copies, plan.offsets(), leftOutGroups);
    }

    private TopicSettings original(TopicName topic) {
        return planned.source().topics().get(topic);
    }
}
