package io.github.raftns.e2e.failover;

import static io.github.raftns.e2e.failover.Step.Part.MASTER;
import static io.github.raftns.e2e.failover.Step.Part.OTHER_GROUP;
import static io.github.raftns.e2e.failover.Step.Part.SERVERS;
import static io.github.raftns.e2e.failover.Step.Part.SLAVES;

import io.github.raftns.e2e.failover.Step.Fault;
import io.github.raftns.e2e.failover.Step.LaggingReplicaStarts;
import io.github.raftns.e2e.failover.Step.Part;
import io.github.raftns.e2e.failover.Step.Restart;
import io.github.raftns.e2e.failover.Step.WithSlowSyncs;
import io.github.raftns.lab.rocketmq.OtherRelease;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;

/**
 * Derives the settings and the steps of a comparison from a release and a seed. Few random schedules would bring a setting
 * together with the fault that tests it, so the lowest seeds begin with such a pair. The rest is random.
 */
record Schedule(OtherRelease release, int seed, Set<Setting> settings, List<Step> steps) {
    static final List<OtherRelease> RELEASES = List.of(OtherRelease.V5_3_3, OtherRelease.V5_5_1);

    /** One restart and one other fault. Each further step costs a seed about half a minute. */
    private static final int STEPS = 2;

    /** A seed has each setting with a chance of one in so many. */
    private static final int SETTING_ODDS = 7;

    /** About half of the longest wait of an election. */
    private static final int START_DELAY_MILLIS_MAX = 5000;

    private record Beginning(Step step, Set<Setting> settings) {
        Beginning(Step step, Setting... settings) {
            this(step, Set.of(settings));
        }
    }

    /** Returns the beginnings of the seeds from 1 on. */
    private static List<Beginning> beginnings(Random random) {
        return List.of(
                new Beginning(new Restart(List.of(SLAVES, OTHER_GROUP, SERVERS, MASTER), true), Setting.NO_NOTICES),
                new Beginning(Fault.MASTER_KILLED_WHILE_BEST_SLAVE_PAUSES, Setting.TWO_IN_SYNC_REPLICAS),
                new Beginning(Fault.MASTER_KILLED, Setting.ROCKSDB_STORE),
                new Beginning(Fault.MASTER_PAUSED, Setting.SLOW_HEARTBEATS),
                new Beginning(
                        new Restart(List.of(MASTER, SERVERS, SLAVES, OTHER_GROUP), false), Setting.SKIP_PRE_ONLINE),
                new Beginning(Fault.MASTER_KILLED, Setting.SPLIT_REGISTRATION),
                new Beginning(Fault.MASTER_AND_LEADER_PAUSED, Setting.THREE_SERVERS),
                new Beginning(new Restart(List.of(OTHER_GROUP, SLAVES, MASTER), true), Setting.THREE_REPLICAS),
                new Beginning(Fault.MASTER_AND_LEADER_KILLED, Setting.ACTING_MASTER),
                new Beginning(Fault.MASTER_KILLED, Setting.ACCESS_CONTROL),
                new Beginning(
                        new LaggingReplicaStarts(Fault.MASTER_KILLED, 0),
                        Setting.ACTING_MASTER,
                        Setting.SLOW_HEARTBEATS,
                        Setting.FIREWALL),
                new Beginning(Fault.SLAVE_WIPED),
                new Beginning(Fault.PROXY_OF_MASTER_RELOADED),
                new Beginning(Fault.MASTER_FINDS_RESTARTED_SERVERS_LATE),
                new Beginning(new WithSlowSyncs(new Restart(List.of(MASTER, SLAVES), false))),
                new Beginning(Fault.PACKETS_FROM_SERVERS_TO_MASTER_DROPPED),
                new Beginning(Fault.MASTER_KILLED, Setting.ASYNC_LEARNER, Setting.PROXY),
                new Beginning(laggingReplica(Fault.MASTER_PAUSED, random), Setting.ACTING_MASTER),
                new Beginning(Fault.PACKETS_FROM_MASTER_TO_LEADER_DROPPED, Setting.THREE_SERVERS),
                new Beginning(Fault.MASTER_WIPED),
                new Beginning(laggingReplica(Fault.MASTER_AND_LEADER_KILLED, random), Setting.SKIP_PRE_ONLINE),
                new Beginning(Fault.MASTER_SHUT_DOWN, Setting.TWO_IN_SYNC_REPLICAS),
                new Beginning(Fault.SLAVE_KILLED));
    }

    static Schedule of(OtherRelease release, int seed) {
        // The first numbers of a Random hardly differ between neighbouring seeds.
        Random random =
                new Random(new SplittableRandom(31L * seed + release.number().hashCode()).nextLong());
        Set<Setting> settings = EnumSet.noneOf(Setting.class);
        List<Step> steps = new ArrayList<>();
        List<Beginning> beginnings = beginnings(random);
        if (seed >= 1 && seed <= beginnings.size()) {
            settings.addAll(beginnings.get(seed - 1).settings());
            steps.add(beginnings.get(seed - 1).step());
        }
        for (Setting setting : Setting.OF_SEEDS) {
            if (random.nextInt(SETTING_ODDS) == 0 && !conflicts(setting, settings)) {
                settings.add(setting);
            }
        }

        List<Step> rest = new ArrayList<>();
        if (steps.stream().noneMatch(Restart.class::isInstance)) {
            rest.add(randomRestart(random));
        }

        while (steps.size() + rest.size() < STEPS) {
            rest.add(randomFault(random));
        }
        Collections.shuffle(rest, random);
        steps.addAll(rest);
        addRequired(settings, steps);
        return new Schedule(release, seed, Collections.unmodifiableSet(settings), List.copyOf(steps));
    }

    /** A learner does not count as one of two replicas in sync. */
    private static boolean conflicts(Setting setting, Set<Setting> others) {
        Set<Setting> exclusive = EnumSet.of(Setting.ASYNC_LEARNER, Setting.TWO_IN_SYNC_REPLICAS);
        return exclusive.contains(setting) && !Collections.disjoint(exclusive, others);
    }

    private static void addRequired(Set<Setting> settings, List<Step> steps) {
        if (settings.contains(Setting.TWO_IN_SYNC_REPLICAS)
                || settings.contains(Setting.ASYNC_LEARNER)
                || steps.stream().anyMatch(LaggingReplicaStarts.class::isInstance)) {
            settings.add(Setting.THREE_REPLICAS);
        }
        if (steps.contains(Fault.PROXY_OF_MASTER_RELOADED)) {
            settings.add(Setting.PROXY);
        }
    }

    private static Step randomFault(Random random) {
        List<Step> faults = new ArrayList<>(List.of(Fault.values()));
        faults.add(new WithSlowSyncs(Fault.MASTER_KILLED));
        for (Fault during : List.of(Fault.MASTER_KILLED, Fault.MASTER_PAUSED, Fault.MASTER_AND_LEADER_KILLED)) {
            faults.add(laggingReplica(during, random));
        }
        return faults.get(random.nextInt(faults.size()));
    }

    private static Step laggingReplica(Fault during, Random random) {
        return new LaggingReplicaStarts(during, random.nextInt(START_DELAY_MILLIS_MAX));
    }

    private static Restart randomRestart(Random random) {
        List<Part> order = new ArrayList<>(List.of(Part.values()));
        if (random.nextInt(4) == 0) {
            order.remove(SERVERS);
        }
        Collections.shuffle(order, random);
        return new Restart(order, random.nextInt(3) > 0);
    }

    int servers() {
        return settings.contains(Setting.THREE_SERVERS) ? 3 : 1;
    }

    int replicas() {
        return settings.contains(Setting.THREE_REPLICAS) ? 3 : 2;
    }

    /** Returns whether this step, which counts from 1, wipes one replica while the others keep their messages. */
    boolean wipesAReplica(int step) {
        return has(step, Fault.MASTER_WIPED) || has(step, Fault.SLAVE_WIPED);
    }

    /** Returns whether some server hears the master throughout this step. */
    boolean needsNoElection(int step) {
        return has(step, Fault.PROXY_OF_MASTER_RELOADED)
                || (has(step, Fault.PACKETS_FROM_MASTER_TO_LEADER_DROPPED) && servers() > 1);
    }

    private boolean has(int step, Fault fault) {
        return step > 0 && steps.get(step - 1) == fault;
    }

    /** Returns the same schedule without the steps after this one, which counts from 1. */
    Schedule through(int step) {
        return new Schedule(release, seed, settings, steps.subList(0, step));
    }

    String name() {
        return release.number() + " seed " + seed;
    }

    @Override
    public String toString() {
        return "settings " + settings + ", steps " + steps;
    }
}
