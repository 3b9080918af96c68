package io.github.raftns.namesrv.simulation.lifecycle;

/** Lists bugs that the simulated ports can have, each with the invariant that must then be violated. */
enum PlantedFault {
    WIPED_DISK_KEEPS_ITS_INCARNATION(SafetyInvariants.WRITES_SURVIVE),
    DAMAGE_REPORTED_AS_INTACT(SafetyInvariants.WRITES_SURVIVE),
    DAMAGE_REPORTED_AS_EMPTY(SafetyInvariants.NO_EMPTY_CLUSTER),
    FIRST_START_BY_MAJORITY_AFTER_WIPES(SafetyInvariants.NO_EMPTY_CLUSTER),
    SUCCESSOR_HIDDEN_FROM_OLD_MEMBERS(SafetyInvariants.ONE_HISTORY),
    RECOVERY_WITHOUT_THE_LOG_TAIL(SafetyInvariants.WRITES_SURVIVE),
    HELD_ENTRIES_NEVER_REPORTED(SafetyInvariants.WRITES_SURVIVE),
    DIGESTS_NEVER_REPORTED(LivenessInvariant.SETTLES),
    PROMOTION_KEEPS_THE_INCARNATION(LivenessInvariant.SETTLES);

    private final String violates;

    PlantedFault(String violates) {
        this.violates = violates;
    }

    String violates() {
        return violates;
    }
}
