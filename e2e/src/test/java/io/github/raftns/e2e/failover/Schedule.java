package io.github.raftns.e2e.failover;

import static io.github.raftns.e2e.failover.Step.Part.MASTER;
import static io.github.raftns.e2e.failover.Step.Part.OTHER_GROUP;
import static io.github.raftns.e2e.failover.Step.Part.SERVERS;
import static io.github.raftns.e2e.failover.Step.Part.SLAVES;

import io.github.raftns.e2e.failover.Step.Fault;
import io.github.raftns.e2e.failover.Step.Part;
import io.github.raftns.e2e.failover.Step.Restart;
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

    private record Beginning(Setting setting, Step step) {}

    /** For the seeds from 1 on. */
    private static final List<Beginning> BEGINNINGS = List.of(
            new Beginning(Setting.NO_NOTICES, new Restart(List.of(SLAVES, OTHER_GROUP, SERVERS, MASTER), true)),
            new Beginning(Setting.TWO_IN_SYNC_REPLICAS, Fault.MASTER_KILLED_WHILE_BEST_SLAVE_PAUSES),
            new Beginning(Setting.ROCKSDB_STORE, Fault.MASTER_KILLED),
            new Beginning(Setting.SLOW_HEARTBEATS, Fault.MASTER_PAUSED),
            new Beginning(Setting.SKIP_PRE_ONLINE, new Restart(List.of(MASTER, SERVERS, SLAVES, OTHER_GROUP), false)),
            new Beginning(Setting.SPLIT_REGISTRATION, Fault.MASTER_KILLED),
            new Beginning(Setting.THREE_SERVERS, Fault.MASTER_AND_LEADER_PAUSED),
            new Beginning(Setting.THREE_REPLICAS, new Restart(List.of(OTHER_GROUP, SLAVES, MASTER), true)),
            new Beginning(Setting.ACTING_MASTER, Fault.MASTER_AND_LEADER_KILLED),
            new Beginning(Setting.ACCESS_CONTROL, Fault.MASTER_KILLED));

    static Schedule of(OtherRelease release, int seed) {
        // The first numbers of a Random hardly differ between neighbouring seeds.
        Random random =
                new Random(new SplittableRandom(31L * seed + release.number().hashCode()).nextLong());
        Set<Setting> settings = EnumSet.noneOf(Setting.class);
        List<Step> steps = new ArrayList<>();
        if (seed >= 1 && seed <= BEGINNINGS.size()) {
            settings.add(BEGINNINGS.get(seed - 1).setting());
            steps.add(BEGINNINGS.get(seed - 1).step());
        }
        for (Setting setting : Setting.values()) {
            if (random.nextInt(SETTING_ODDS) == 0) {
                settings.add(setting);
            }
        }
        if (settings.contains(Setting.TWO_IN_SYNC_REPLICAS)) {
            settings.add(Setting.THREE_REPLICAS);
        }
        List<Step> rest = new ArrayList<>();
        if (steps.stream().noneMatch(Restart.class::isInstance)) {
            rest.add(randomRestart(random));
        }
        List<Fault> faults = List.of(Fault.values());
        while (steps.size() + rest.size() < STEPS) {
            rest.add(faults.get(random.nextInt(faults.size())));
        }
        Collections.shuffle(rest, random);
        steps.addAll(rest);
        return new Schedule(release, seed, Collections.unmodifiableSet(settings), List.copyOf(steps));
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
