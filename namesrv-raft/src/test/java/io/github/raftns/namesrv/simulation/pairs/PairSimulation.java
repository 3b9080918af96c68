package io.github.raftns.namesrv.simulation.pairs;

import io.github.raftns.namesrv.simulation.LoggedErrors;
import io.github.raftns.namesrv.simulation.failover.ModelBroker;
import io.github.raftns.namesrv.simulation.failover.ModelGroup;
import io.github.raftns.namesrv.simulation.pairs.Finding.Kind;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;

/**
 * Plays one {@link Case} on raftns and on the model of stock in step, and compares them. It brings the brokers in sync,
 * inflicts both events, and watches until their effects have ended. It then repairs the brokers and watches again,
 * since a returning replica can still lose messages.
 */
final class PairSimulation {
    private static final long STEP_MILLIS = 100;

    /** Longer than twice the heartbeat timeout, so that an election that is wrongly due has come. */
    private static final long CALM_MILLIS = 22_000;

    /** A repaired broker has asked for its role by then. */
    private static final long REPAIR_MILLIS = 3_000;

    /** Longer than a lease. What is wrong for this long counts as staying so. */
    private static final long GIVE_UP_MILLIS = 130_000;

    final Side raftns;
    final Side stock;

    private final Case played;
    private final RaftnsServers nodes;
    private final List<Side> sides;
    private final Map<Side, Observer> observers = new LinkedHashMap<>();
    private final List<Finding> findings = new ArrayList<>();
    private PromiseJudge promises; // null until the brokers are in sync

    PairSimulation(Case played) {
        this(played, Tampering.NOTHING);
    }

    PairSimulation(Case played, Tampering tampering) {
        this.played = played;
        raftns = new Side("raftns", played.setup(), played.seed(), side -> new RaftnsServers(side, tampering));
        nodes = (RaftnsServers) raftns.servers;
        stock = new Side("stock ", played.setup(), played.seed(), side -> new StockServers(side, nodes::leader));
        sides = List.of(raftns, stock);
        observers.put(raftns, new Observer(raftns, nodes::canCommit));
        observers.put(stock, new Observer(stock, () -> true));
    }

    List<Finding> play() {
        prepare();
        List<PairFaults> faults = sides.stream()
                .map(side -> new PairFaults(side, new Random(played.seed() + 1)))
                .toList();
        inflict(played.first(), faults);
        watch(played.gapMillis());
        stock.matchRolesOf(raftns);
        inflict(played.second(), faults);
        watchUntilCalmFor(CALM_MILLIS, () -> false);
        compareOutages();

        sides.forEach(this::repair);
        watchUntilCalmFor(
                REPAIR_MILLIS,
                () -> sides.stream().anyMatch(side -> side.master().isEmpty()));
        compareOutages();
        if (!played.setup().hasFixedRoles()) { // with fixed roles, no server decides what is kept
            compareLosses();
        }
        return findings;
    }

    /** Returns why raftns has lost messages in the case that was played, if it has. */
    Optional<LossCause> lossCause() {
        return played.setup().hasFixedRoles() || lostMessages(raftns) == 0
                ? Optional.empty()
                : Optional.of(nodes.losses.cause().orElseThrow(() -> new AssertionError("a loss has no known cause")));
    }

    /** The master starts before its slaves, and all end up in sync, with acknowledged messages and metadata. */
    void prepare() {
        LoggedErrors.breakPromisesOf(raftns.scheduler);
        sides.forEach(side -> side.servers.found());
        watch(3_500);
        sides.forEach(side -> side.hosts.stream()
                .filter(host -> host.broker == host.broker.group.brokers.get(0))
                .forEach(BrokerHost::start));
        prepareUntil(side -> side.firstMaster().broker.isMaster());
        watch(STEP_MILLIS);
        sides.forEach(side -> side.hosts.forEach(BrokerHost::start));
        prepareUntil(side -> side.firstMaster().broker.hasAllSlavesInSync()
                && observers.get(side).presentOutages().isEmpty());
        watch(3_000);
        sides.forEach(side -> side.group.isIdle = !played.setup().busy());
        watch(new Random(played.seed()).nextInt(3_000, 6_000));
        observers.values().forEach(Observer::takeLongest);
        promises = new PromiseJudge(raftns, this::reportIfWorse);
        nodes.follow(promises::committed);
    }

    private void prepareUntil(Predicate<Side> isReady) {
        for (Side side : sides) {
            while (!isReady.test(side)) {
                if (side.millis() > GIVE_UP_MILLIS) {
                    throw new AssertionError(played + " did not get ready for its events:\n" + side.scheduler.story());
                }
                watch(STEP_MILLIS);
            }
        }
    }

    private static void inflict(PairEvent event, List<PairFaults> faults) {
        for (PairFaults each : faults) {
            each.side.tell(() -> "event " + event);
            each.side.lastsUntil(each.side.millis());
            event.action.accept(each);
        }
    }

    private void repair(Side side) {
        Random random = new Random(played.seed() + 2);
        side.group.isIdle = false;
        side.lastsUntil(side.millis());
        for (BrokerHost host : side.hosts) {
            int startMillis = random.nextInt(5_000);
            host.resume();
            if (host.isDead()) {
                host.startAfter(startMillis);
            }
        }
    }

    /** Goes on for longer while raftns has an outage that stock has not, or the condition holds. */
    private void watchUntilCalmFor(long calmMillis, BooleanSupplier isUnfinished) {
        while (true) {
            boolean isOpen =
                    isUnfinished.getAsBoolean() || observers.get(raftns).isWorseThan(observers.get(stock));
            long calmSince = Math.max(raftns.eventsEndMillis(), stock.eventsEndMillis());
            if (raftns.millis() - calmSince >= (isOpen ? GIVE_UP_MILLIS : calmMillis)) {
                return;
            }
            watch(1_000);
        }
    }

    private void watch(long millis) {
        for (long left = millis; left > 0; left -= STEP_MILLIS) {
            long step = Math.min(left, STEP_MILLIS);
            observers.forEach((side, observer) -> {
                side.pass(step);
                observer.observe(step);
            });
        }
    }

    private void compareOutages() {
        Map<Observer.Measure, Outage.Period> ofStock = observers.get(stock).takeLongest();
        observers.get(raftns).takeLongest().forEach((measure, period) -> {
            reportIfWorse(new Finding(
                    measure.kind(),
                    measure.subject(),
                    period.millis(),
                    ofStock.get(measure).millis(),
                    period.withoutQuorumMillis(),
                    period.circumstances()));
        });
    }

    /**
     * Where the guarantees promise that no message is lost, neither a loss under stock nor an exception is an excuse.
     */
    private void compareLosses() {
        Set<Circumstance> circumstances = promises.circumstancesOfElections();
        if (raftns.group.wasCutByFormerMaster) {
            circumstances.add(Circumstance.SLAVE_COPIED_SHORTER_LOG);
        }
        if (((StockServers) stock.servers).hadNoSuccessor()
                && circumstances.contains(Circumstance.REPLACED_WHILE_DOWN)) {
            circumstances.add(Circumstance.REPLACED_WHERE_STOCK_COULD_NOT);
        }
        if (played.mustKeepAllMessages()) {
            compareLoss(Kind.MESSAGES_LOST, lostMessages(raftns), 0, Set.of());
        } else {
            compareLoss(Kind.MESSAGES_LOST, lostMessages(raftns), lostMessages(stock), circumstances);
        }
        if (nodes.losses.ignoredADanger()) {
            compareLoss(Kind.AVOIDABLE_LOSS, lostMessages(raftns), 0, Set.of());
        }
        compareLoss(Kind.METADATA_LOST, lostMetadata(raftns), lostMetadata(stock), circumstances);
        if (raftns.violations.contains(ModelGroup.ONE_PROCESS_PER_EPOCH)) {
            reportIfWorse(Finding.ofPromise(Kind.EPOCH_GIVEN_TWICE, raftns.firstMaster(), Set.of()));
        }
    }

    private void compareLoss(Kind kind, int underRaftns, int underStock, Set<Circumstance> circumstances) {
        reportIfWorse(new Finding(kind, raftns.group.name.value(), underRaftns, underStock, 0, circumstances));
    }

    private static int lostMessages(Side side) {
        return side.group.messagesMissingAt(brokersWhoseDataStays(side));
    }

    private static int lostMetadata(Side side) {
        return side.group.metadataMissingAt(brokersWhoseDataStays(side));
    }

    /** Slaves follow an elected master, so only what it has stays. */
    private static List<ModelBroker> brokersWhoseDataStays(Side side) {
        return side.master().map(master -> List.of(master.broker)).orElse(side.group.brokers);
    }

    private void reportIfWorse(Finding finding) {
        if (finding.excess() > 0) {
            raftns.tell(finding::toString);
            findings.add(finding);
        }
    }
}
