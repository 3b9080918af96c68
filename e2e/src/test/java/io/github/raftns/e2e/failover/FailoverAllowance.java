package io.github.raftns.e2e.failover;

import io.github.raftns.e2e.failover.ScheduleOutcome.Cause;
import io.github.raftns.lab.comparison.Counts.Kind;
import io.github.raftns.lab.rocketmq.OtherRelease;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Lists by how much raftns may exceed stock's controller in one step. Whatever no row allows fails the comparison, and so
 * does a larger difference. Where several rows apply, the largest counts.
 */
enum FailoverAllowance {
    /**
     * A deposed master acknowledges until it next asks for its role, which is every 5 s under either controller. So where
     * stock too has lost messages that were sent in this step, the phase of that timer decides how many.
     */
    PHASE_OF_A_LOSS(Kind.LOST, 5 * FailoverSide.SENDS_PER_SECOND, Situation::stockLostSendsOfThisStep),

    /**
     * A restarted stock server has no route to a master that it cannot hear, so the sends fail before it replaces that
     * master. The nodes keep the route until the successor registers, and the producer uses it until its next lookup.
     * A master of 5.3.3 acknowledges nothing without its slave, so it may lose nothing.
     */
    ROUTE_KEPT_OVER_A_RESTART(
            Kind.LOST,
            FailoverSide.SENDS_PER_SECOND,
            situation -> situation.step() == Step.Fault.MASTER_FINDS_RESTARTED_SERVERS_LATE
                    && situation.schedule().release() != OtherRelease.V5_3_3),

    /** A broker asks for its role every 5 s and registers every 10 s, and the two sides have different phases. */
    PHASE_OF_A_BROKER(Kind.FAILED, 10 * FailoverSide.SENDS_PER_SECOND, situation -> true),

    /** Brokers that start on either side make a few sends slow on both. */
    BUSY_MACHINE(Kind.SLOW, 5, situation -> true),

    /** Where no probe shows that a master has died, raftns waits for two heartbeats, so that it deposes no live one. */
    TWO_HEARTBEATS(
            Kind.FAILED,
            15 * FailoverSide.SENDS_PER_SECOND,
            situation -> situation.has(Setting.FIREWALL) || situation.has(Setting.PROXY)),

    /** An election needs a commit, and so does each registration, which stock keeps in memory. */
    SLOW_COMMITS(
            Kind.FAILED,
            15 * FailoverSide.SENDS_PER_SECOND,
            situation -> situation.step() instanceof Step.WithSlowSyncs),

    /**
     * Stock may elect a wiped replica that returns first, and then loses the group's messages. The nodes wait until the
     * test has started the others.
     */
    WIPED_REPLICA(Kind.FAILED, 20 * FailoverSide.SENDS_PER_SECOND, Situation::stockElectedAWipedReplica),

    /** After their start, nodes wait for a replica that may have more messages. */
    RESTART_OF_THE_SERVERS(
            Kind.FAILED,
            25 * FailoverSide.SENDS_PER_SECOND,
            situation -> situation.step() instanceof Step.Restart restart
                    && restart.order().contains(Step.Part.SERVERS));

    /** Names one step of a schedule, counted from 1, and holds the runs under stock's controller. */
    private record Situation(Schedule schedule, int number, List<ScheduleOutcome> stock) {
        Step step() {
            return schedule.steps().get(number - 1);
        }

        boolean has(Setting setting) {
            return schedule.settings().contains(setting);
        }

        boolean stockElectedAWipedReplica() {
            return schedule.wipesAReplica(number) && stockLost(new Cause(number, true));
        }

        boolean stockLostSendsOfThisStep() {
            return stockLost(new Cause(number, false));
        }

        private boolean stockLost(Cause cause) {
            return stock.stream().anyMatch(run -> run.losses().containsKey(cause));
        }
    }

    private final Kind kind;
    private final int size;
    private final Predicate<Situation> applies;

    FailoverAllowance(Kind kind, int size, Predicate<Situation> applies) {
        this.kind = kind;
        this.size = size;
        this.applies = applies;
    }

    /** Returns how many more sends may fail under raftns in all steps together. A broker's phase counts only once. */
    static int failedSendsInAll(Schedule schedule, List<ScheduleOutcome> stock) {
        int[] sizes = IntStream.rangeClosed(1, schedule.steps().size())
                .map(step -> sizeOf(Kind.FAILED, schedule, stock, step))
                .toArray();
        int phase = PHASE_OF_A_BROKER.size;
        return IntStream.of(sizes).filter(size -> size > phase).sum()
                + (IntStream.of(sizes).anyMatch(size -> size == phase) ? phase : 0);
    }

    /** Returns by how much raftns may exceed stock in this step, which counts from 1. The start allows nothing. */
    static int sizeOf(Kind kind, Schedule schedule, List<ScheduleOutcome> stock, int step) {
        return Stream.of(values())
                .filter(known ->
                        step > 0 && known.kind == kind && known.applies.test(new Situation(schedule, step, stock)))
                .mapToInt(known -> known.size)
                .max()
                .orElse(0);
    }
}
