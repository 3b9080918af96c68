package io.github.raftns.namesrv.broker.failover;

import static io.github.raftns.namesrv.broker.failover.RequestResult.changed;
import static io.github.raftns.namesrv.broker.failover.RequestResult.refused;
import static io.github.raftns.namesrv.broker.failover.RequestResult.unchanged;

import io.github.raftns.namesrv.state.row.EventKind;
import io.github.raftns.namesrv.state.row.FailoverGroup;
import io.github.raftns.namesrv.state.row.FailoverGroup.Roles;
import io.github.raftns.rpc.message.ControllerCode;
import io.github.raftns.rpc.model.BrokerAddress;
import io.github.raftns.rpc.model.ClusterName;
import io.github.raftns.rpc.wire.FailoverRequest;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;

/** Decides the requests about one group, with the codes and the order of checks of stock's controller. Stateless. */
final class RequestRules {
    private RequestRules() {}

    /** @throws IllegalArgumentException if the request has a name, an id or an epoch that no group can have */
    static RequestResult decide(GroupFacts facts, FailoverRequest request) {
        return switch (request.getKind()) {
            case ADOPT -> AdoptionRules.adopt(facts, request.getId());
            case IMPORT ->
                AdoptionRules.importGroup(facts, new ClusterName(request.getCluster()), request.getImported());
            case CLEAN -> clean(facts, request);
            case REGISTER -> register(facts, request);
            default ->
                facts.row().isHeld()
                        ? refused(ControllerCode.NOT_LEADER, HoldRules.whyHeld(facts.row()))
                        : decideUnlessHeld(facts, request);
        };
    }

    private static RequestResult decideUnlessHeld(GroupFacts facts, FailoverRequest request) {
        boolean exists = facts.row().exists();
        return switch (request.getKind()) {
            case NEXT_ID -> unchanged(facts);
            case CLAIM_ID -> claimId(facts, request);
            case READ -> exists ? read(facts) : unknown(ControllerCode.BROKER_METADATA_NOT_EXIST, facts);
            case ASK_FOR_ELECTION ->
                exists
                        ? ElectionRules.askedBy(facts, request.getId())
                        : unknown(ControllerCode.BROKER_NEED_TO_BE_REGISTERED, facts);
            case DESIGNATE ->
                exists
                        ? ElectionRules.designate(facts, request.getId())
                        : unknown(ControllerCode.BROKER_NEED_TO_BE_REGISTERED, facts);
            case CHANGE_SET ->
                exists ? changeSet(facts, request) : unknown(ControllerCode.ALTER_SYNC_STATE_SET_FAILED, facts);
            default -> refused(ControllerCode.INVALID_REQUEST, "this release does not know the request");
        };
    }

    /**
     * Answers a poll, which does not say who sent it. A slave must not be pointed at a silent master. The reply names
     * one only if a deposed master may still run, since that acknowledges messages until it learns of its successor. A
     * broker that is told of no master in a later epoch asks for an election.
     */
    private static RequestResult read(GroupFacts facts) {
        boolean mayBeDeposedMaster = facts.row().replicas().keySet().stream()
                .anyMatch(id -> id != facts.master() && mayRunAsMaster(facts, id));
        return facts.isRunning(facts.master()) || (mayBeDeposedMaster && !facts.hasLostAddress(facts.master()))
                ? unchanged(facts)
                : unchanged(facts).namingNoMaster();
    }

    private static boolean mayRunAsMaster(GroupFacts facts, long id) {
        return facts.contact(id).filter(contact -> !contact.isDisconnected()).isPresent()
                && facts.registeredAt(facts.row().replicas().get(id).address())
                        .filter(replica -> !replica.key().id().isMaster())
                        .isEmpty();
    }

    static RequestResult unknown(int code, GroupFacts facts) {
        return refused(code, "there is no failover group " + facts.row().name());
    }

    static String noSuchId(FailoverGroup row, long id) {
        return row.name() + " has no replica " + id + "; its ids are "
                + row.replicas().keySet();
    }

    private static RequestResult claimId(GroupFacts facts, FailoverRequest request) {
        FailoverGroup row = facts.row();
        long id = request.getId();
        FailoverGroup.Replica holder = row.replicas().get(id);
        if (holder != null) {
            return holder.checkCode().equals(request.getCheckCode())
                    ? unchanged(facts)
                    : refused(
                            ControllerCode.BROKER_ID_INVALID,
                            "the id " + id + " of " + row.name() + " belongs to " + holder.address());
        }
        if (row.status().adopted() && id < row.nextId()) {
            return refused(
                    ControllerCode.BROKER_ID_INVALID,
                    "the id " + id + " of " + row.name() + " may belong to a replica that is down; claim "
                            + row.nextId());
        }
        Optional<String> unfit = whyUnfit(row, request);
        if (unfit.isPresent() || (!row.exists() && id != row.nextId())) {
            return refused(
                    ControllerCode.BROKER_ID_INVALID,
                    unfit.orElse("the first id of " + row.name() + " must be " + row.nextId()));
        }
        if (!row.exists() && AdoptionRules.mayRunAlready(facts)) {
            return refused(
                    ControllerCode.NOT_LEADER,
                    "brokers of " + row.name()
                            + " may be running already, so an empty one must not found the group; try again");
        }
        FailoverGroup next = row.in(new ClusterName(request.getCluster()))
                .with(
                        row.exists()
                                ? row.status()
                                : FailoverGroup.absent(row.name()).status())
                .with(id, new FailoverGroup.Replica(new BrokerAddress(request.getAddress()), request.getCheckCode()));
        return ReplicaIdRules.store(facts, next, request.getAddress() + " claimed the id " + id)
                .map(change -> changed(facts, change))
                .orElseGet(() -> refused(ControllerCode.BROKER_ID_INVALID, ReplicaIdRules.whyFull(facts)));
    }

    /** Returns why the row cannot have the replica that sent the request. */
    private static Optional<String> whyUnfit(FailoverGroup row, FailoverRequest request) {
        if (!isValidId(request.getId())) {
            return Optional.of("the id is " + request.getId() + ", expected 1 to " + Integer.MAX_VALUE);
        }
        if (row.exists() && !row.cluster().value().equals(request.getCluster())) {
            return Optional.of(
                    row.name() + " belongs to the cluster " + row.cluster() + "; give this broker another name");
        }
        return Optional.empty();
    }

    static boolean isValidId(long id) {
        return id >= 1 && id <= Integer.MAX_VALUE;
    }

    private static RequestResult register(GroupFacts facts, FailoverRequest request) {
        FailoverGroup row = facts.row();
        long id = request.getId();
        Optional<String> unfit = whyUnfit(row, request);
        boolean hasAllIds = row.exists() && !row.isHeld() && !row.status().adopted();
        if (unfit.isPresent() || (hasAllIds && !row.replicas().containsKey(id))) {
            return refused(ControllerCode.BROKER_NEED_TO_BE_REGISTERED, unfit.orElse(noSuchId(row, id)));
        }
        FailoverGroup next =
                row.in(new ClusterName(request.getCluster())).withAddress(id, new BrokerAddress(request.getAddress()));
        Optional<FailoverChange> change = row.exists()
                ? ReplicaIdRules.store(facts, next, "replica " + id + " registered at " + request.getAddress())
                : Optional.of(new FailoverChange(
                        EventKind.GROUP_HELD,
                        next.held("its brokers have ids that this cluster does not know", facts.nowMillis())));
        if (change.isEmpty()) {
            return refused(ControllerCode.BROKER_NEED_TO_BE_REGISTERED, ReplicaIdRules.whyFull(facts));
        }
        RequestResult result = changed(facts, change.get());
        // A master registers after a restart. Given its old epoch, it would make its slaves delete that epoch's
        // messages. Told of no master, a broker sends a heartbeat and asks for an election, until it has a role.
        boolean namesMaster = !change.get().next().isHeld() && id != facts.master() && facts.isRunning(facts.master());
        return namesMaster ? result : result.namingNoMaster();
    }

    private static RequestResult changeSet(GroupFacts facts, FailoverRequest request) {
        FailoverGroup row = facts.row();
        Roles roles = row.roles();
        SortedSet<Long> wanted = new TreeSet<>(request.getIdsList());
        if (wanted.equals(roles.inSync())) {
            return refused(
                    ControllerCode.ALTER_SYNC_STATE_SET_FAILED, "the replicas in sync are " + wanted + " already");
        }
        if (roles.master() == FailoverGroup.NO_MASTER || request.getId() != roles.master()) {
            return refused(ControllerCode.INVALID_MASTER, "replica " + request.getId() + " is not the master");
        }
        if (request.getMasterEpoch() != roles.masterEpoch()) {
            return refused(ControllerCode.FENCED_MASTER_EPOCH, "the master epoch is " + roles.masterEpoch());
        }
        if (request.getSyncStateSetEpoch() != roles.inSyncEpoch()) {
            return refused(
                    ControllerCode.FENCED_SYNC_STATE_SET_EPOCH, "the epoch of the set is " + roles.inSyncEpoch());
        }
        for (long id : wanted) {
            if (!row.replicas().containsKey(id)) {
                return refused(ControllerCode.INVALID_REPLICAS, noSuchId(row, id));
            }
            if (id != roles.master() && !facts.isAlive(id)) {
                return refused(ControllerCode.BROKER_NOT_ALIVE, "replica " + id + " sends no heartbeats");
            }
        }
        if (!wanted.contains(roles.master())) {
            return refused(ControllerCode.ALTER_SYNC_STATE_SET_FAILED, "the replicas in sync must include the master");
        }
        Roles next = new Roles(roles.master(), roles.masterEpoch(), wanted, roles.inSyncEpoch() + 1);
        return changed(facts, new FailoverChange(EventKind.IN_SYNC_CHANGED, row.with(next), ""));
    }

    private static RequestResult clean(GroupFacts facts, FailoverRequest request) {
        FailoverGroup row = facts.row();
        if (!row.exists()) {
            return unknown(ControllerCode.INVALID_CLEAN_BROKER_METADATA, facts);
        }
        Set<Long> ids = request.getIdsCount() == 0 ? row.replicas().keySet() : new TreeSet<>(request.getIdsList());
        List<Long> alive = ids.stream().filter(facts::isPresent).toList();
        if (!alive.isEmpty() && !request.getEvenIfAlive()) {
            return refused(
                    ControllerCode.INVALID_CLEAN_BROKER_METADATA,
                    "the replicas " + alive + " of " + row.name() + " are alive; stop them first");
        }
        if (!facts.listenedLongEnough()) {
            return refused(
                    ControllerCode.INVALID_CLEAN_BROKER_METADATA,
                    "the leader has just started, and may not know yet who is alive; try again");
        }
        FailoverGroup next = row.without(ids);
        if (next.exists() && alive.contains(row.roles().master())) {
            return refused(
                    ControllerCode.INVALID_CLEAN_BROKER_METADATA,
                    "replica " + row.roles().master() + " is the running master; elect another one first");
        }
        if (!next.exists()) {
            next = next.with(new FailoverGroup.Status(false, false, "", facts.nowMillis()));
        } else if (next.roles().inSync().isEmpty() && !row.roles().inSync().isEmpty()) {
            return changed(
                    facts,
                    new FailoverChange(
                            EventKind.GROUP_HELD,
                            next.held("all replicas that were in sync have been cleaned", facts.nowMillis())));
        }
        return changed(facts, new FailoverChange(EventKind.REPLICAS_CHANGED, next, "others were cleaned"));
    }
}
