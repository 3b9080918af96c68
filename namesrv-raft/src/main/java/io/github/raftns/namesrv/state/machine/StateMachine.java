package io.github.raftns.namesrv.state.machine;

import io.github.raftns.namesrv.state.row.AppliedPoint;
import io.github.raftns.store.KeyValueStore;
import java.util.Objects;

/**
 * Applies committed log entries to the route table, as a pure function of (index, term, command, state). Equal logs
 * give equal rows, byte for byte, wherever batches begin and end. Only replication calls it, {@link #applied} included,
 * and only on the apply thread. The constructor reads the few rows of key-value items and sessions for its totals, so a
 * store that a snapshot has replaced needs a new instance.
 *
 * <p>The table lists what each command does. A "name" is a broker name; any change of its rows sets its revision to the
 * entry's index. An entry with an {@code Origin} also records its events, as {@code EventRules} says. A name
 * "follows its master" if topics that the master omits may be removed.
 *
 * <pre>
 * command            state found                                  effect
 * -----------------  -------------------------------------------  ----------------------------------------------------
 * RegisterBroker     sent before a recorded unregistration        refused OVERTAKEN, before any other check
 *                    epoch or revision differs from a given base  refused BASE_MOVED
 *                    another address has the id, with a later     refused NEWER_STATE_VERSION
 *                    state version
 *                    id is free, or held by another address or    new registration: epoch = index, and nothing of the
 *                    for another cluster                          old record is kept
 *                    id is held by this address and cluster       renewal: epoch and registration time are kept
 *                    new process                                  new registration, even if this address has the id
 *                    new process with id 0                        a wipe ends; the command says whether the name has
 *                                                                 former topics
 *                    id 0                                         the master no longer counts as unregistered
 *                    the id's holder is fenced                    the fence is lifted
 *                    address has another id of the name           that replica is removed
 *                    name has no live replica                     it takes the registration's cluster, and keeps its
 *                                                                 mask and tombstones
 *                    not complete                                 data version is kept (INITIAL if newly registered)
 *                    filter servers are not reported              the stored ones are kept (none if newly registered)
 *                    TopicReports ignores the replica's topics    no topic is stored, and no tombstone is removed
 *                    tombstones up to endedDeletions              they are removed
 *                    tombstone covers the id and data version     the topic is ignored
 *                    any other reported topic                     it is stored, and its tombstone is removed
 *                    topic is reported without a mapping          the stored mapping is kept
 *                    topic is not reported                        it is kept
 * RegisterBroker,    id is held by this address and cluster       renewal: turning the setting on removes no broker
 * strict names       all replicas are of other clusters, or       refused NAME_TAKEN
 *                    another address has the id with an equal
 *                    state version, unless a replica claims id 0
 * UnregisterBroker   the command asks to be recorded              an UnregisterRecord is written; it is never refused
 *                    name has no replica at the address           refused UNKNOWN_BROKER
 *                    replica has another epoch, and a later       refused STALE_EPOCH
 *                    timestamp if one is given
 *                    other replicas remain                        replica is removed, topics are kept
 *                    others remain, and it was the master         the master counts as unregistered
 *                    last replica                                 replica, topics, tombstones and wipe are removed; so
 *                                                                 is the group, unless it is drained
 * ExpireBroker,      entry of another term                        refused WRONG_TERM
 * FenceBroker,       no such replica                              refused UNKNOWN_BROKER
 * UnfenceBroker      replica has another epoch                    refused STALE_EPOCH
 * ExpireBroker       data version has changed since               refused BASE_MOVED
 *                    other replicas remain                        replica is removed, topics are kept
 *                    last replica                                 replica and topics are removed; so is the group,
 *                                                                 unless it has a mask or tombstones
 * FenceBroker        data version has changed since               refused BASE_MOVED
 *                    not fenced                                   fence = (index, leader time, cause)
 *                    fenced                                       no change: the first fence is kept
 * UnfenceBroker      fenced                                       the fence is lifted
 *                    not fenced                                   no change
 * DeleteTopic        name (of the cluster, if given) has topic    it is removed; tombstone = replicas' data versions
 *                    name lacks the topic                         no change
 *                    no name has it, and lostWith is given        only an event is recorded
 * ChangePermission   wipe; name has no mask                       mask = (index, leader time)
 *                    drain; name has no mask, or a wipe           mask = (index, leader time, drained)
 *                    restore; name has a mask                     mask is removed; so is a group without other rows
 *                    any other case, or unknown name              no change
 * PutTopic           a name has no live replica                   refused UNKNOWN_BROKER
 *                    all names have live replicas                 each gets the given queues, keeps its mapping, and
 *                                                                 loses the topic's tombstone
 * DropTopics         name neither follows its master nor has      no change
 *                    former topics, and the setting
 *                    deleteTopicWithBrokerRegistration is off
 *                    epoch or revision differs from the base      refused BASE_MOVED
 *                    id is free                                   refused UNKNOWN_BROKER
 *                    name has the topic                           topic is removed, without a tombstone
 *                    complete                                     the name no longer has former topics
 * PutKv              all items would take more than 4 MiB         refused TABLE_FULL
 *                    otherwise                                    item = value; a new namespace is created
 * DeleteKv           item exists                                  item is removed, its namespace is kept
 *                    no such item                                 no change
 * ReplaceKv          a replaced item lacks its given value        refused BASE_MOVED
 *                    otherwise                                    as PutKv, and the replaced items are removed
 * ChangeSettings     initial, and the setting was ever set        no change
 *                    otherwise                                    setting = value
 * ChangeMembership   the same membership                          no change
 *                    the revision before the given one            membership = given
 *                    any other revision                           refused BASE_MOVED
 * ChangeFailoverGroup
 *                    entry of another term                        refused WRONG_TERM
 *                    not the revision before the given one        refused BASE_MOVED
 *                    an epoch or the next id would fall, or a     refused STALE_EPOCH
 *                    master is replaced in the same master epoch
 *                    otherwise                                    the failover group's row = given
 * PurgeRows          another revision, or any replica             refused BASE_MOVED
 *                    of tombstones                                they are removed; so is a group that has no mask
 *                    of a failover group                          its row is removed
 * CompareState          any                                          no change
 * OpenSession        4,096 sessions are open                      refused TABLE_FULL
 *                    fewer                                        new session: id = last use = index, lowest = 1
 * CloseSession       session exists                               it is removed
 *                    no such session                              no change
 * EvictSession       entry of another term                        refused WRONG_TERM
 *                    no such session                              refused SESSION_EXPIRED
 *                    used since the leader found it idle          refused BASE_MOVED
 *                    otherwise                                    it is removed
 * SequencedWrite     no such session, or sequence below lowest    refused SESSION_EXPIRED; the write is not applied
 *                    the sequence has a stored result             that result is returned; no change
 *                    otherwise                                    the write is applied and its outcome is stored, even
 *                                                                 a refusal; last use = index; lowest rises to the
 *                                                                 writer's, and the results below it are removed
 * </pre>
 */
public final class StateMachine {
    private final KeyValueStore store;
    private AppliedPoint applied;
    private Totals totals;

    /** @throws StateFault when the store's format is not this release's */
    public StateMachine(KeyValueStore store) {
        this.store = Objects.requireNonNull(store, "store");
        this.applied = StateRows.appliedPoint(store);
        this.totals = Totals.of(store);
    }

    /** Returns the last applied entry in the store. An open batch does not count. */
    public AppliedPoint applied() {
        return applied;
    }

    /** Begins a batch on what was committed last. Only one is open at a time; an abandoned one leaves no trace. */
    public Batch begin() {
        return new Batch(this, new RowOverlay(store, applied.digest(), totals), applied);
    }

    void commit(AppliedPoint start, RowOverlay rows, AppliedPoint end) {
        if (!start.equals(applied)) {
            throw new StateFault("a batch from " + start.index() + " on cannot follow entry " + applied.index());
        }
        store.write(rows.toWriteBatch().put(RowKeys.applied(), RowValues.of(end)));
        applied = end;
        totals = rows.totals();
    }
}
