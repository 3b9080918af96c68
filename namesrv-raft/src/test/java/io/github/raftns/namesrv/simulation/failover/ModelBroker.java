package io.github.raftns.namesrv.simulation.failover;

import static io.github.raftns.namesrv.simulation.failover.FailoverWorld.request;

import io.github.raftns.namesrv.broker.probe.ProbeResult;
import io.github.raftns.namesrv.simulation.failover.BrokerSettings.StateVersion;
import io.github.raftns.namesrv.testing.Brokers;
import io.github.raftns.rpc.message.ControllerCode;
import io.github.raftns.rpc.model.BrokerAddress;
import io.github.raftns.rpc.model.BrokerId;
import io.github.raftns.rpc.model.DataVersion;
import io.github.raftns.rpc.wire.FailoverHeartbeat;
import io.github.raftns.rpc.wire.FailoverReply;
import io.github.raftns.rpc.wire.FailoverRequest;
import io.github.raftns.rpc.wire.FailoverRequest.Kind;
import io.github.raftns.rpc.wire.FailoverStatus;
import java.time.Duration;
import java.util.BitSet;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.LongStream;

/**
 * Models a broker of 5.x, by default in controller mode. As a master it takes a message each second, and a change of
 * its <em>metadata</em>, which stands for consumer offsets and topics. As a slave it copies messages from whatever
 * broker is at the address that it was given, and every 12 s replaces its metadata with its master's. It obeys any
 * notice with a higher epoch.
 */
public final class ModelBroker {
    private static final int RETRY_AND_POLL_SECONDS = 5;

    private static final int MAY_LAG_SECONDS = 15;
    private static final int FIRST_METADATA_COPY_SECONDS = 3;
    private static final int METADATA_COPY_SECONDS = 12;

    public enum State {
        RUNNING,
        PAUSED,
        KILLED
    }

    /** The nodes that its requests and heartbeats do not reach. */
    final Set<Integer> cutFrom = new HashSet<>();

    public final ModelGroup group;
    public String address;
    public State state = State.RUNNING;
    boolean behindFirewall;
    public boolean copiesNothing;
    int priority;
    long extraOffset;
    int probesAnswered;

    // The state on the broker's disk.
    public long id;
    final ModelLog log = new ModelLog();
    BitSet metadata = new BitSet();
    private int confirmed;
    private long stateVersion;
    private long roleChanges;
    private int emptiedStores;

    // The state of the broker's process.
    final NodeClient client;
    private final ModelWorld world;
    private final BrokerSettings settings;
    private long connection;
    private boolean listens;
    private boolean hasRegistered;
    private boolean onlineWithoutRole;
    private boolean shutsDown;
    private long master;
    private int epoch;
    private int inSyncEpoch;
    private Set<Long> inSync = new TreeSet<>();
    private final Set<Long> proposed = new TreeSet<>();
    private String copiesFrom;
    private final Map<ModelBroker, Integer> caughtUpAtSecond = new LinkedHashMap<>();
    private int seconds;
    private int copiesMetadataAtSecond;
    private long heardEverywhereMillis;
    private long heardSinceMillis;
    private long roleTakenMillis;
    private int masterEpochOfSet;

    public ModelBroker(ModelWorld world, ModelGroup group, String address) {
        this.world = world;
        this.group = group;
        this.settings = group.settings;
        this.address = address;
        this.connection = world.random.nextInt(Integer.MAX_VALUE);
        this.seconds = world.random.nextInt(60);
        this.client = world.clientOf(this);
        world.timers()
                .after(
                        Duration.ofMillis(world.random.nextInt(1_000)),
                        () -> world.timers().every(Duration.ofSeconds(1), this::everySecond));
    }

    /** Starts a process that sends its first request within a second. */
    public void start() {
        state = State.RUNNING;
        seconds += RETRY_AND_POLL_SECONDS - 1 - seconds % RETRY_AND_POLL_SECONDS;
    }

    /** Runs at once the timers that it has missed in a pause. */
    public void catchUpAfterPause(long pausedMillis) {
        int before = seconds;
        seconds += (int) (pausedMillis / 1_000);
        if (master == 0 || shutsDown) {
            return;
        }
        heartbeat();
        if (!group.hasFixedRoles && seconds / RETRY_AND_POLL_SECONDS > before / RETRY_AND_POLL_SECONDS) {
            poll();
        }
        if (seconds / group.registrationSeconds > before / group.registrationSeconds) {
            registerRoute();
        }
    }

    public void kill() {
        closeConnections();
        endReplication();
        state = State.KILLED;
        listens = false;
        hasRegistered = false;
        onlineWithoutRole = false;
        shutsDown = false;
        master = 0;
        epoch = 0;
        inSyncEpoch = 0;
    }

    /** It unregisters and closes its port, but sends heartbeats and replicates to its slaves until it is killed. */
    public CompletionStage<Void> beginShutdown() {
        shutsDown = true;
        return client.unregister(registration().identity()).thenRun(() -> listens = false);
    }

    /** Deletes the commit log of a broker that is down, and perhaps the rest of its store, which has its id. */
    public void emptyStore(boolean keepsId) {
        log.keepFirst(0);
        emptiedStores++;
        if (!keepsId) {
            id = 0;
            metadata = new BitSet();
            stateVersion = 0;
            roleChanges = 0;
        }
    }

    /** Cuts the log of a broker that is down, as a power cut does. The first message stays. */
    public void loseLastMessages(int count) {
        log.keepFirst(Math.min(log.size(), Math.max(1, log.size() - count)));
    }

    /** Returns whether a controller has accepted the registration of its present process. */
    public boolean hasReachedController() {
        return hasRegistered;
    }

    /** Returns whether the last SyncStateSet that it knew, as the master of this epoch, had a slave. */
    public boolean hadSlaveInSync(int masterEpoch) {
        return masterEpochOfSet == masterEpoch && inSync.size() > 1;
    }

    public long roleTakenMillis() {
        return roleTakenMillis;
    }

    public int logLength() {
        return log.size();
    }

    /** Returns the master epoch of its role, or 0 without one. */
    public int epoch() {
        return epoch;
    }

    /** Returns whether it is a master that all its slaves are in sync with, as far as it knows. */
    public boolean hasAllSlavesInSync() {
        return isMaster() && inSync.size() == group.brokers.size() && caughtUpAtSecond.size() == inSync.size() - 1;
    }

    /** Returns whether it would acknowledge a message now. */
    public boolean takesMessages() {
        return state == State.RUNNING && !shutsDown && isMaster() && isReplicated();
    }

    /** Returns whether it is cut off from a node, and yet has a slave that copies from it. */
    boolean replicatesUnheard() {
        return !cutFrom.isEmpty() && caughtUpAtSecond.keySet().stream().anyMatch(ModelBroker::copies);
    }

    public boolean hasRole() {
        return master != 0;
    }

    public boolean shutsDown() {
        return shutsDown;
    }

    long connection() {
        return connection;
    }

    void closeConnections() {
        client.closeConnections();
        connection++;
    }

    public boolean listens() {
        return listens;
    }

    public boolean isElectedMaster() {
        return isMaster() && epoch == group.row().roles().masterEpoch();
    }

    /** Returns whether a heartbeat has reached all nodes within its timeout. */
    boolean isHeardEverywhere() {
        return world.millis() - heardEverywhereMillis < settings.timeoutSeconds() * 1_000L;
    }

    /** Returns whether that has held without a break since this time. */
    boolean isHeardEverywhereSince(long millis) {
        return isHeardEverywhere() && heardSinceMillis <= millis;
    }

    ProbeResult probed() {
        if (behindFirewall) {
            return ProbeResult.REFUSED;
        }
        if (state != State.RUNNING) {
            return ProbeResult.SILENT;
        }
        probesAnswered++;
        return ProbeResult.ANSWERED;
    }

    public void notified(Map<String, String> fields) {
        long elected = Long.parseLong(fields.get("masterBrokerId"));
        if (state == State.RUNNING && settings.takesNotices()) {
            take(FailoverStatus.newBuilder()
                    .setMasterId(elected)
                    .setMasterEpoch(Integer.parseInt(fields.get("masterEpoch")))
                    .setSyncStateSetEpoch(Integer.parseInt(fields.get("syncStateSetEpoch")))
                    .addReplicas(
                            FailoverStatus.Replica.newBuilder().setId(elected).setInSync(true))
                    .build());
        }
    }

    public boolean isMaster() {
        return master != 0 && master == id;
    }

    private void everySecond() {
        if (state != State.RUNNING) {
            return;
        }
        seconds++;
        if (shutsDown) {
            caughtUpAtSecond.keySet().stream()
                    .filter(slave -> !slave.copiesNothing)
                    .forEach(slave -> slave.log.catchUpWith(log));
            heartbeat();
            return;
        }
        if (listens && master == 0 && !onlineWithoutRole) {
            prepareToGoOnline();
        }
        if (seconds % RETRY_AND_POLL_SECONDS == 0) {
            listens = true;
            if (group.hasFixedRoles) {
                takeFixedRole();
            } else if (master == 0) {
                join();
            } else {
                poll();
            }
        }
        if (master != 0 || onlineWithoutRole) {
            if (seconds % settings.heartbeatSeconds() == 0) {
                heartbeat();
            }
            if (seconds % group.registrationSeconds == 0) {
                stateVersion = settings.stateVersion() == StateVersion.EPOCH ? stateVersion : 0;
                registerRoute();
            }
        }
        if (isMaster()) {
            takeMessage();
        } else if (master != 0) {
            followMaster();
            copyMetadataIfDue();
        }
    }

    /** Without a role it has the id 0, and so offers itself as the source to the first of its member group. */
    private void prepareToGoOnline() {
        if (settings.skipsPreOnline()) {
            goOnline();
        } else if (settings.actsAsMaster()) {
            long sentOn = connection;
            client.memberGroup().thenAccept(members -> {
                if (connection != sentOn || master != 0) {
                    return;
                }
                if (members.isEmpty()) {
                    goOnline();
                } else {
                    world.listeningAt(members.get(members.firstKey()).value())
                            .filter(member -> member.state == State.RUNNING && member.master != 0 && !member.isMaster())
                            .ifPresent(slave -> slave.copiesFrom = address);
                }
            });
        }
    }

    private void goOnline() {
        onlineWithoutRole = true;
        registerRoute();
    }

    /** Each store of the master has its own epoch, since a slave with a fixed role never cuts its log back. */
    private void takeFixedRole() {
        if (master == 0) {
            id = group.brokers.indexOf(this) + 1L;
            master = 1;
            roleTakenMillis = world.millis();
            inSync = LongStream.rangeClosed(1, group.brokers.size()).boxed().collect(Collectors.toSet());
            if (isMaster() && log.lastEpoch() < 0) {
                log.beginEpoch(emptiedStores);
            }
            registerRoute();
        }
    }

    /** It registers once, and then asks for an election until it has a role. */
    private void join() {
        if (id == 0) {
            send(request(Kind.NEXT_ID, 0), next -> next.getGroupsList().forEach(row -> claim(row.getNextId())));
        } else if (hasRegistered) {
            heartbeat();
            if (master == 0) {
                send(request(Kind.ASK_FOR_ELECTION, id), this::take);
            }
        } else {
            send(request(Kind.REGISTER, id), reply -> {
                take(reply);
                if (reply.getCode() == 0) {
                    hasRegistered = true;
                    join();
                }
            });
        }
    }

    private void claim(long next) {
        send(request(Kind.CLAIM_ID, next).setCheckCode(address + ";" + emptiedStores), reply -> {
            if (reply.getCode() == 0) {
                id = next;
                join();
            }
        });
    }

    private void poll() {
        send(request(Kind.READ, id), reply -> {
            if (reply.getCode() == ControllerCode.BROKER_METADATA_NOT_EXIST) {
                send(request(Kind.REGISTER, id), this::take);
            } else if (reply.getCode() == 0
                    && reply.getGroups(0).getMasterId() == 0
                    && reply.getGroups(0).getMasterEpoch() > epoch) {
                send(request(Kind.ASK_FOR_ELECTION, id), this::take);
            }
            take(reply);
        });
    }

    void heartbeat() {
        if (group.hasFixedRoles || id == 0) {
            return;
        }
        FailoverHeartbeat heartbeat = FailoverHeartbeat.newBuilder()
                .setBroker(group.name.value())
                .setCluster("c1")
                .setId(id)
                .setAddress(address)
                .setEpoch(log.lastEpoch())
                .setMaxOffset(log.size() + extraOffset)
                .setConfirmOffset(confirmedMessages() + extraOffset)
                .setPriority(priority)
                .setTimeoutMillis(settings.timeoutSeconds() * 1_000L)
                .build();
        client.heartbeat(heartbeat);
        if (cutFrom.isEmpty()) {
            heardSinceMillis = isHeardEverywhere() ? heardSinceMillis : world.millis();
            heardEverywhereMillis = world.millis();
        }
    }

    private Brokers registration() {
        long version = settings.stateVersion() == StateVersion.ZERO ? 0 : stateVersion;
        return Brokers.broker(group.name.value(), master == 0 || isMaster() ? 0 : id)
                .at(address)
                .versioned(new DataVersion(version, 1 + emptiedStores, roleChanges))
                .with(group.name.value(), ModelGroup.TOPIC.value());
    }

    private void registerRoute() {
        long sentOn = connection;
        client.register(registration()).thenAccept(named -> {
            if (connection == sentOn && master != 0 && !isMaster()) {
                named.ifPresent(found -> copiesFrom = found);
            }
        });
    }

    CompletionStage<Optional<String>> masterInMemberGroup() {
        return client.memberGroup()
                .thenApply(members ->
                        Optional.ofNullable(members.get(BrokerId.MASTER)).map(BrokerAddress::value));
    }

    private void followMaster() {
        if (settings.actsAsMaster() && copiesFrom == null) {
            long sentOn = connection;
            masterInMemberGroup().thenAccept(named -> {
                if (connection == sentOn && copiesFrom == null && !isMaster()) {
                    copiesFrom = named.filter(found -> !found.equals(address)).orElse(null);
                }
            });
        }
        Optional.ofNullable(copiesFrom)
                .flatMap(world::listeningAt)
                .filter(source -> source.state == State.RUNNING && !source.caughtUpAtSecond.containsKey(this))
                .filter(this::truncateFor)
                .ifPresent(source -> {
                    source.caughtUpAtSecond.put(this, source.seconds - MAY_LAG_SECONDS);
                    stateVersion = source.stateVersion; // with its topics
                });
    }

    private boolean truncateFor(ModelBroker source) {
        int length = log.size();
        boolean canCopy = log.truncateFor(source.log);
        if (log.size() < length && !source.isMaster()) {
            group.wasCutByFormerMaster = true;
            group.lacksMasterSinceCut = true;
        }
        return canCopy;
    }

    private void copyMetadataIfDue() {
        if (seconds >= copiesMetadataAtSecond) {
            copiesMetadataAtSecond = seconds + METADATA_COPY_SECONDS;
            group.brokers.stream()
                    .filter(source -> source.id == master && source.listens && source.state == State.RUNNING)
                    .forEach(source -> metadata = (BitSet) source.metadata.clone());
        }
    }

    private void takeMessage() {
        int message = world.nextMessage();
        metadata.set(message);
        group.metadataChanged(message);
        if (!group.isIdle) {
            log.append(message);
        }
        Set<Long> keepingUp = new TreeSet<>(Set.of(id));
        caughtUpAtSecond.replaceAll((slave, second) -> {
            if (!slave.copies()) {
                if (seconds - second < MAY_LAG_SECONDS && inSync.contains(slave.id)) {
                    keepingUp.add(slave.id);
                }
                return second;
            }
            slave.log.catchUpWith(log);
            keepingUp.add(slave.id);
            return seconds;
        });
        if (isReplicated()) {
            confirmed = log.size();
            caughtUpAtSecond.keySet().stream()
                    .filter(ModelBroker::copies)
                    .forEach(slave -> slave.confirmed = confirmed);
        }
        if (isReplicated() && !group.isIdle) {
            group.acknowledged(message, this);
        }
        if (!keepingUp.equals(inSync) && !group.hasFixedRoles) {
            proposed.addAll(keepingUp);
            send(
                    request(Kind.CHANGE_SET, id)
                            .addAllIds(keepingUp)
                            .setMasterEpoch(epoch)
                            .setSyncStateSetEpoch(inSyncEpoch),
                    this::take);
        }
    }

    private boolean copies() {
        return state == State.RUNNING && !copiesNothing;
    }

    /** Returns whether the slaves that copy from this master are enough for it to acknowledge a message. */
    private boolean isReplicated() {
        Set<Long> having = new HashSet<>(Set.of(id));
        boolean waitsForConnectedSlave = false;
        for (ModelBroker slave : caughtUpAtSecond.keySet()) {
            if (slave.copies()) {
                having.add(slave.id);
            } else {
                waitsForConnectedSlave |= inSync.contains(slave.id) || proposed.contains(slave.id);
            }
        }
        return switch (settings.acknowledgement()) {
            case ALL_IN_SYNC -> having.containsAll(inSync) && having.containsAll(proposed);
            case ALL_CONNECTED -> !waitsForConnectedSlave;
            case TWO_OF_THREE -> having.stream().filter(inSync::contains).count() >= 2;
            case MASTER_ALONE -> true;
        };
    }

    private void take(FailoverReply reply) {
        if (reply.getCode() == 0 || reply.getCode() == ControllerCode.MASTER_STILL_EXIST) {
            take(reply.getGroups(0));
        }
    }

    private void take(FailoverStatus row) {
        if (row.getMasterId() != 0 && row.getMasterEpoch() > epoch) {
            if (row.getMasterId() != master) {
                endReplication();
                copiesMetadataAtSecond = seconds + FIRST_METADATA_COPY_SECONDS;
            }
            master = row.getMasterId();
            epoch = row.getMasterEpoch();
            stateVersion = epoch;
            roleChanges++;
            roleTakenMillis = world.millis();
            if (isMaster()) {
                log.beginEpoch(epoch);
                confirmed = log.size();
                group.becameMaster(this, epoch);
            }
            registerRoute();
        }
        if (isMaster() && row.getMasterEpoch() == epoch && row.getSyncStateSetEpoch() > inSyncEpoch) {
            inSyncEpoch = row.getSyncStateSetEpoch();
            masterEpochOfSet = epoch;
            inSync = row.getReplicasList().stream()
                    .filter(FailoverStatus.Replica::getInSync)
                    .map(FailoverStatus.Replica::getId)
                    .collect(Collectors.toSet());
            proposed.clear();
        }
    }

    private void endReplication() {
        copiesFrom = null;
        caughtUpAtSecond.clear();
        world.allBrokers().forEach(source -> source.caughtUpAtSecond.remove(this));
    }

    private void send(FailoverRequest.Builder request, Consumer<FailoverReply> next) {
        long sentOn = connection;
        client.send(request.setBroker(group.name.value()).setAddress(address).build())
                .thenAccept(reply -> {
                    if (state == State.RUNNING && connection == sentOn && !shutsDown) {
                        next.accept(reply);
                    }
                });
    }

    int confirmedMessages() {
        return Math.min(confirmed, log.size());
    }
}
