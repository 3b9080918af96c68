package io.github.raftns.namesrv.simulation.failover;

import io.github.raftns.namesrv.state.row.FailoverGroup;
import io.github.raftns.namesrv.state.view.GroupView;
import io.github.raftns.rpc.model.BrokerName;
import io.github.raftns.rpc.model.TopicName;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Holds the modelled brokers of one name and the messages that they have acknowledged, and checks the invariants. */
public final class ModelGroup {
    public static final TopicName TOPIC = new TopicName("orders");

    public static final String ONE_PROCESS_PER_EPOCH = "an epoch has one master process";
    static final String NOTHING_LOST = "no message of the SyncStateSet is lost";
    static final String GETS_A_MASTER = "a group that can have a master gets one";

    public final BrokerName name;
    final BrokerSettings settings;
    public final List<ModelBroker> brokers = new ArrayList<>();
    public final Set<Integer> masterEpochs = new HashSet<>();
    long lastMaster;

    /** Its brokers use no controller: the first is a synchronous master, and the second its slave. */
    public boolean hasFixedRoles;

    /** Its master is sent no messages. */
    public boolean isIdle;

    /** A slave has deleted messages, to match the shorter log of a replica that was a master no more. */
    public boolean wasCutByFormerMaster;

    /** No replica has become the master since then. */
    public boolean lacksMasterSinceCut;

    public int registrationSeconds = 10;

    private final ModelWorld world;
    private final BitSet acknowledged = new BitSet();
    private final BitSet metadataChanges = new BitSet();
    private long masterRegisteredMillis;

    public ModelGroup(ModelWorld world, String name, BrokerSettings settings) {
        this.world = world;
        this.name = new BrokerName(name);
        this.settings = settings;
        for (int number = 1; number <= settings.replicas(); number++) {
            brokers.add(new ModelBroker(world, this, name + "-" + number + ":10911"));
        }
    }

    public FailoverGroup row() {
        return world.view().failoverGroup(name);
    }

    /** Returns the address that routes show as the master's. */
    public Optional<String> routedMaster() {
        return Optional.ofNullable(world.view().group(name))
                .map(GroupView::routedMaster)
                .map(replica -> replica.address().value());
    }

    /**
     * If two of three acknowledge, a master that the nodes cannot hear still finds a slave for that after its election.
     * No controller can protect those messages.
     */
    void acknowledged(int message, ModelBroker master) {
        if (!settings.twoOfThreeAcknowledge() || (master.isElectedMaster() && master.isHeardEverywhere())) {
            acknowledged.set(message);
        }
    }

    /**
     * If two of three acknowledge, what only the failed master and replicas beyond their timeout have may be lost. A
     * replica that returns while the election is being committed comes too late for it.
     */
    void masterReplaced(FailoverGroup before) {
        if (settings.twoOfThreeAcknowledge()) {
            long decidedMillis = row().status().sinceMillis();
            BitSet within = new BitSet();
            brokers.stream()
                    .filter(broker -> before.roles().inSync().contains(broker.id))
                    .filter(broker ->
                            broker.id != before.roles().master() && broker.isHeardEverywhereSince(decidedMillis))
                    .forEach(broker -> within.or(broker.log.messages()));
            acknowledged.and(within);
        }
    }

    void metadataChanged(int change) {
        metadataChanges.set(change);
    }

    void becameMaster(ModelBroker master, int epoch) {
        lastMaster = master.id;
        lacksMasterSinceCut = false;
        if (!masterEpochs.add(epoch)) {
            world.violations.add(ONE_PROCESS_PER_EPOCH);
        }
        checkMessagesOf(master);
    }

    void checkMessagesOf(ModelBroker broker) {
        if (messagesMissingAt(List.of(broker)) > 0) {
            world.violations.add(NOTHING_LOST);
        }
    }

    /** Returns how many acknowledged messages none of these brokers has. */
    public int messagesMissingAt(List<ModelBroker> holders) {
        return missingMessages(holders).cardinality();
    }

    /** Returns how many changes of the metadata none of these brokers has. */
    public int metadataMissingAt(List<ModelBroker> holders) {
        return missingChanges(holders).cardinality();
    }

    /** No controller could keep what no broker has any more. Call it when a fault has damaged a store. */
    public void forgetWhatNoBrokerHas() {
        acknowledged.andNot(missingMessages(brokers));
        metadataChanges.andNot(missingChanges(brokers));
    }

    public int acknowledgedMessages() {
        return acknowledged.cardinality();
    }

    private BitSet missingMessages(List<ModelBroker> holders) {
        return missing(acknowledged, holders.stream().map(broker -> broker.log.messages()));
    }

    private BitSet missingChanges(List<ModelBroker> holders) {
        return missing(metadataChanges, holders.stream().map(broker -> broker.metadata));
    }

    private static BitSet missing(BitSet all, Stream<BitSet> copies) {
        BitSet missing = (BitSet) all.clone();
        copies.forEach(missing::andNot);
        return missing;
    }

    /** Call it at least once a second, if {@link #checkMaster} is to be called. */
    void observeRoutes() {
        if (row().masterAddress()
                .filter(address -> world.view().hasBrokerAt(name, address))
                .isPresent()) {
            masterRegisteredMillis = world.millis();
        }
    }

    /** The election waits for 45 s after such a master has left the routes, and then takes up to a timeout. */
    private boolean isAwaited(ModelBroker master) {
        return master.replicatesUnheard() && world.millis() - masterRegisteredMillis < 55_000;
    }

    /** Call it after a long time without a fault, and with a leader. */
    void checkMaster() {
        List<ModelBroker> members = brokers.stream()
                .filter(broker -> row().roles().inSync().contains(broker.id))
                .toList();
        Predicate<ModelBroker> isHeard =
                broker -> broker.state == ModelBroker.State.RUNNING && broker.cutFrom.isEmpty();
        // An election rightly waits for an absent member that has confirmed messages beyond the candidate's log.
        boolean canHaveOne = members.stream()
                .filter(isHeard)
                .anyMatch(candidate -> members.stream()
                        .allMatch(other -> isHeard.test(other) || other.confirmedMessages() <= candidate.log.size()));
        boolean hasOne = brokers.stream()
                .anyMatch(broker -> broker.state == ModelBroker.State.RUNNING
                        && broker.isElectedMaster()
                        && (routedMaster().equals(Optional.of(broker.address)) || isAwaited(broker)));
        if (canHaveOne && !hasOne) {
            world.violations.add(GETS_A_MASTER);
        }
    }
}
