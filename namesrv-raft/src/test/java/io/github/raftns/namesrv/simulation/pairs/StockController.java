package io.github.raftns.namesrv.simulation.pairs;

import io.github.raftns.rpc.message.ControllerCode;
import io.github.raftns.rpc.model.BrokerName;
import io.github.raftns.rpc.wire.FailoverHeartbeat;
import io.github.raftns.rpc.wire.FailoverReply;
import io.github.raftns.rpc.wire.FailoverRequest;
import io.github.raftns.rpc.wire.FailoverStatus;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiConsumer;

/**
 * Models the replicated state and the rules of RocketMQ's controller. It elects as soon as it has lost the master,
 * keeps a former master that is alive, and otherwise takes the best live member of the SyncStateSet. It waits for
 * nobody.
 */
final class StockController {
    private static final long NO_MASTER = 0;

    static final Comparator<FailoverHeartbeat> BEST_FIRST = Comparator.comparingInt(FailoverHeartbeat::getEpoch)
            .thenComparingLong(FailoverHeartbeat::getMaxOffset)
            .reversed()
            .thenComparingInt(FailoverHeartbeat::getPriority);

    private static final class Group {
        private final String name;
        private final SortedMap<Long, String> addresses = new TreeMap<>();
        private final Map<Long, String> checkCodes = new HashMap<>();
        private long master;
        private int masterEpoch;
        private Set<Long> inSync = Set.of();
        private int inSyncEpoch;
        private Servers.Election lastElection = new Servers.Election(NO_MASTER, 0);

        Group(String name) {
            this.name = name;
        }
    }

    /** Whether it has ever lost a master and found no successor. */
    boolean hadNoSuccessor;

    private final Side side;
    private final BiConsumer<String, Map<String, String>> notices;
    private final Map<String, Group> groups = new TreeMap<>();

    /** @param notices sends the fields of a notice to an address */
    StockController(Side side, BiConsumer<String, Map<String, String>> notices) {
        this.side = side;
        this.notices = notices;
    }

    Servers.Election election(BrokerName name) {
        return group(name.value()).lastElection;
    }

    FailoverReply handle(FailoverRequest request, StockHeartbeats heard) {
        Group group = group(request.getBroker());
        return switch (request.getKind()) {
            case NEXT_ID, READ -> reply(0, group, true);
            case CLAIM_ID -> claim(group, request);
            case REGISTER -> reply(0, group, isAlive(group, group.master, heard));
            case ASK_FOR_ELECTION -> reply(elect(group, request.getId(), heard), group, true);
            case CHANGE_SET -> changeSet(group, request, heard);
            default -> throw new AssertionError("no broker sends " + request.getKind());
        };
    }

    void replicaLost(FailoverHeartbeat last, StockHeartbeats heard) {
        Group group = group(last.getBroker());
        if (group.master == last.getId()) {
            replaceMaster(group, heard);
        }
    }

    /** Finds the masters that this leader has never heard. */
    void replaceSilentMasters(StockHeartbeats heard) {
        for (Group group : groups.values()) {
            if (group.master != NO_MASTER
                    && !isAlive(group, group.master, heard)
                    && group.addresses.keySet().stream().anyMatch(id -> isAlive(group, id, heard))) {
                replaceMaster(group, heard);
            }
        }
    }

    /** Without a winner the group has no master in a new epoch, which makes the brokers ask for elections. */
    private void replaceMaster(Group group, StockHeartbeats heard) {
        if (elect(group, NO_MASTER, heard) == ControllerCode.ELECT_MASTER_FAILED) {
            group.master = NO_MASTER;
            group.masterEpoch++;
            hadNoSuccessor = true;
            side.tell(() -> "no replica can be elected");
        }
    }

    private int elect(Group group, long asking, StockHeartbeats heard) {
        if (isAlive(group, group.master, heard)) {
            return ControllerCode.MASTER_STILL_EXIST;
        }
        Optional<Long> winner = group.masterEpoch == 0
                ? Optional.of(asking)
                : group.inSync.stream()
                        .flatMap(id -> heard.ofLive(group.name, id, side.millis()).stream())
                        .min(BEST_FIRST)
                        .map(FailoverHeartbeat::getId);
        if (winner.isEmpty()) {
            return ControllerCode.ELECT_MASTER_FAILED;
        }
        group.master = winner.get();
        group.masterEpoch++;
        group.inSync = Set.of(group.master);
        group.inSyncEpoch++;
        group.lastElection = new Servers.Election(group.master, group.masterEpoch);
        side.tell(group.lastElection::toString);
        Map<String, String> notice = Map.of(
                "masterBrokerId", Long.toString(group.master),
                "masterEpoch", Integer.toString(group.masterEpoch),
                "syncStateSetEpoch", Integer.toString(group.inSyncEpoch));
        group.addresses.forEach((id, address) -> {
            if (isAlive(group, id, heard)) {
                notices.accept(address, notice);
            }
        });
        return 0;
    }

    private static FailoverReply claim(Group group, FailoverRequest request) {
        group.checkCodes.putIfAbsent(request.getId(), request.getCheckCode());
        group.addresses.putIfAbsent(request.getId(), request.getAddress());
        boolean isHolder = group.checkCodes.get(request.getId()).equals(request.getCheckCode());
        return reply(isHolder ? 0 : ControllerCode.BROKER_ID_INVALID, group, false);
    }

    private FailoverReply changeSet(Group group, FailoverRequest request, StockHeartbeats heard) {
        Set<Long> wanted = new TreeSet<>(request.getIdsList());
        if (wanted.equals(group.inSync)
                || request.getId() != group.master
                || request.getMasterEpoch() != group.masterEpoch
                || request.getSyncStateSetEpoch() != group.inSyncEpoch
                || !wanted.stream().allMatch(id -> isAlive(group, id, heard))) {
            return reply(ControllerCode.ALTER_SYNC_STATE_SET_FAILED, group, false);
        }
        group.inSync = wanted;
        group.inSyncEpoch++;
        side.tell(() -> "in sync are " + wanted);
        return reply(0, group, true);
    }

    private boolean isAlive(Group group, long id, StockHeartbeats heard) {
        return heard.ofLive(group.name, id, side.millis()).isPresent();
    }

    private Group group(String name) {
        return groups.computeIfAbsent(name, Group::new);
    }

    private static FailoverReply reply(int code, Group group, boolean namesMaster) {
        FailoverStatus.Builder status = FailoverStatus.newBuilder()
                .setNextId(group.addresses.isEmpty() ? 1 : group.addresses.lastKey() + 1)
                .setMasterId(namesMaster ? group.master : NO_MASTER)
                .setMasterEpoch(group.masterEpoch)
                .setSyncStateSetEpoch(group.inSyncEpoch);
        group.inSync.forEach(id -> status.addReplicasBuilder().setId(id).setInSync(true));
        return FailoverReply.newBuilder().setCode(code).addGroups(status).build();
    }
}
