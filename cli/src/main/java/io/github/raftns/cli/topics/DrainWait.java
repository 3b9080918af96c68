package io.github.raftns.cli.topics;

import io.github.raftns.cli.node.BrokerConnector;
import io.github.raftns.cli.topics.Remainder.Effect;
import io.github.raftns.cli.topics.Remainder.Kind;
import io.github.raftns.rpc.message.RouteGroup;
import io.github.raftns.rpc.model.BrokerId;
import io.github.raftns.rpc.model.BrokerName;
import io.github.raftns.rpc.model.NearNames;
import io.github.raftns.rpc.model.ShellText;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Waits until a drained broker may stop. Messages move between its topics, such as from the delay topic to a retry
 * topic, and each move is a write. So a count of zero is trusted only if the broker has stored nothing since an earlier
 * count. After a failover, the wait continues with the new master, and the quiet time starts again.
 */
public final class DrainWait {
    private static final Duration POLL = Duration.ofSeconds(2);

    /** This allows for a restart of the broker, or an election. */
    private static final Duration UNREACHABLE_MAX = Duration.ofSeconds(150);

    private final NameServers servers;
    private final BrokerConnector connector;
    private final BrokerName name;
    private final Options options;
    private final Progress progress;
    private final List<Remainder> fixedRemainders = new ArrayList<>();
    private final Optional<AbsentGroups> absentGroups;
    private final Map<Subscription, Boolean> elsewhere = new HashMap<>();

    private Optional<Broker> master = Optional.empty();
    private OptionalLong activity = OptionalLong.empty();
    private Supplier<Duration> untilQuiet;
    private boolean hasJustStored;
    private Duration countTime = Duration.ZERO;

    /**
     * Holds the options of the wait.
     *
     * @param quietTime for how long no message may have arrived
     * @param absentFor leaves out a subscription without consumers once a message has waited this long for it
     */
    public record Options(
            Duration quietTime,
            Optional<Duration> waitMax,
            Set<Kind> ignored,
            Set<String> excludedGroups,
            Optional<Duration> absentFor) {}

    /**
     * Holds the result of counting the broker's messages once.
     *
     * @param waived what the options leave out
     * @param isQuiet whether no message has arrived for the quiet time
     */
    public record Count(List<Remainder> left, List<Remainder> waived, boolean isQuiet) {
        public boolean has(Effect effect) {
            return left.stream().anyMatch(each -> each.kind().effect == effect);
        }

        /** Returns whether waiting longer would change nothing. */
        public boolean isFinal() {
            return has(Effect.STAYS_OPEN)
                    || left.stream().anyMatch(each -> each.kind() == Kind.NAME_CONFLICT)
                    || (isQuiet && !has(Effect.COUNTED));
        }

        public boolean mayStop() {
            return isQuiet && left.isEmpty();
        }
    }

    /** @param orderTopics the topics whose order configuration names the broker */
    public DrainWait(
            NameServers servers,
            BrokerConnector connector,
            BrokerName name,
            List<String> orderTopics,
            Options options,
            Progress progress) {
        this.servers = servers;
        this.connector = connector;
        this.name = name;
        this.options = options;
        this.progress = progress;
        this.untilQuiet = progress.countDown(options.quietTime());
        this.absentGroups = options.absentFor().map(AbsentGroups::new);
        orderTopics.forEach(topic -> fixedRemainders.add(new Remainder(Kind.ORDER_CONFIGURATION, 0, topic, "")));
    }

    /**
     * Returns the last count, once that is final or the time is over.
     *
     * @param placement the routes, if they have been read already
     * @param observer gets each count before the last
     */
    public Count await(Optional<Placement> placement, Consumer<Count> observer) {
        Optional<Supplier<Duration>> timeLeft = options.waitMax().map(progress::countDown);
        Supplier<Boolean> isOver = () -> timeLeft.filter(left -> left.get().compareTo(Duration.ZERO) <= 0)
                .isPresent();
        readOtherBrokers(placement.orElseGet(() -> Placement.readForBroker(name, servers, progress)));
        Count count = count();
        while (!count.isFinal() && !isOver.get()) {
            observer.accept(count);
            report(count);
            count = countAgain(isOver);
        }
        return count;
    }

    private Count countAgain(Supplier<Boolean> isOver) {
        Supplier<Duration> timeLeft = progress.countDown(UNREACHABLE_MAX);
        while (true) {
            progress.pause(Collections.max(List.of(POLL, countTime))); // A large broker is asked less often.
            try {
                return count();
            } catch (TopicsFailure failed) {
                if (failed.isDenial() || timeLeft.get().isNegative() || isOver.get()) {
                    throw failed;
                }
                master = Optional.empty();
                progress.report("trying again", failed.getMessage());
            }
        }
    }

    private Count count() {
        Map<BrokerName, RouteGroup> routed = servers.brokers();
        RouteGroup group = routed.get(name);
        if (group == null || !group.hasMaster()) {
            throw new TopicsFailure(
                    name + " has no master in the routes; start it, or if it is retired, end the drain with: "
                            + ShellText.command("ns undrain", name.value()));
        }
        if (master.filter(known -> known.address.equals(group.addresses().get(BrokerId.MASTER)))
                .isEmpty()) {
            master = Optional.of(Broker.masterOf(connector, group));
            activity = OptionalLong.empty();
        }
        if (!servers.isClosed(name)) {
            throw new TopicsFailure("the routes show " + name + " as writable; somebody may have ended the drain");
        }
        Broker broker = master.orElseThrow();
        boolean wasQuiet = untilQuiet.get().isNegative();
        Supplier<Duration> sinceBegun = progress.countDown(Duration.ZERO);
        BacklogFacts facts = BacklogFacts.read(broker, Placement.systemTopics(routed));
        countTime = sinceBegun.get().negated();
        OptionalLong stored = facts.isDispatched() ? OptionalLong.of(facts.activity()) : OptionalLong.empty();
        boolean isUnchanged = stored.isPresent() && stored.equals(activity);
        hasJustStored = !isUnchanged && activity.isPresent();
        if (!isUnchanged) {
            activity = stored;
            untilQuiet = progress.countDown(options.quietTime());
        }
        List<Remainder> all = new ArrayList<>(Backlog.of(facts, elsewhere));
        warnOfUnknownGroups(facts, all);
        all.addAll(fixedRemainders);
        servers.nameConflict(name)
                .ifPresent(text ->
                        all.add(new Remainder(Kind.NAME_CONFLICT, 0, "", "", text + " " + Kind.NAME_CONFLICT.advice)));
        Set<Remainder> absent = absentGroups
                .map(finder -> finder.among(all, facts, broker.store()::longestWait))
                .orElse(Set.of());
        Map<Boolean, List<Remainder>> byWaiver = all.stream()
                .collect(Collectors.partitioningBy(each -> options.ignored().contains(each.kind())
                        || absent.contains(each)
                        || (each.belongsToItsGroup() && options.excludedGroups().contains(each.group()))));
        return new Count(byWaiver.get(false), byWaiver.get(true), wasQuiet && isUnchanged);
    }

    /** Warns of a mistyped {@code --exclude-group}. No message is lost by it, but the wait would not end. */
    private void warnOfUnknownGroups(BacklogFacts facts, List<Remainder> all) {
        Set<String> known = new HashSet<>(facts.consumers().groups().keySet());
        all.forEach(each -> known.add(each.group()));
        options.excludedGroups().stream()
                .filter(group -> !known.contains(group))
                .forEach(group -> progress.warn(name + " has no group '" + group + "'; correct --exclude-group"
                        + NearNames.question(group, known)));
    }

    /**
     * Reads the other brokers' subscriptions, because a group that was created while this broker was down has offsets
     * only there. If a broker name has no master, a slave is asked, since it has its master's offsets.
     */
    private void readOtherBrokers(Placement placement) {
        for (RouteGroup other : placement.sharingTopicsWith(name)) {
            Optional<String> zone = placement.zoneOf(other.name());
            boolean isInOtherZone = zone.isPresent() && !zone.equals(placement.zoneOf(name));
            try {
                new Broker(
                                connector,
                                other.name(),
                                other.addresses().get(other.addresses().firstKey()))
                        .consumers()
                        .subscriptions()
                        .forEach(each -> elsewhere.merge(each, isInOtherZone, Boolean::logicalAnd));
            } catch (TopicsFailure failed) {
                fixedRemainders.add(new Remainder(
                        Kind.OTHER_GROUPS, 0, "", "", failed.getMessage() + "; " + Kind.OTHER_GROUPS.advice));
            }
        }
    }

    private void report(Count count) {
        if (count.has(Effect.COUNTED)) {
            progress.report(
                    "left on " + name,
                    Phrases.some(count.left().stream()
                            .filter(each -> each.kind().effect == Effect.COUNTED)
                            .map(Remainder::describe)
                            .toList()));
        } else {
            progress.report(
                    "watching that no message arrives",
                    (hasJustStored ? "they still arrive, so again " : "")
                            + Math.max(0, untilQuiet.get().plusMillis(999).toSeconds()) + " s left");
        }
    }
}
