package io.github.raftns.namesrv.state.machine;

import io.github.raftns.namesrv.state.row.AppliedPoint;
import io.github.raftns.store.KeyValueStore;
import java.util.Objects;

/**
 * Applies committed log entries to the route table, as a pure function of (index, term, command, state). Equal logs
 * give equal rows, byte for byte, wherever batches begin and end. Called by replication alone, on the apply thread
 * alone; {@link #applied} too. Making one costs a read of the rows of items and sessions, which are few, so that a
 * store that was swapped for a snapshot gets a machine of its own.
 *
 * <p>The table lists what each command does. "Name" is a broker name; every change of a row of a name moves its
 * revision to the entry's index; a command that changes no row moves nothing. An entry with an origin also adds its
 * events to the history, as {@code EventRules} says.
 *
 * <pre>
 * command            state found                                  what becomes of it
 * -----------------  -------------------------------------------  ---------------------------------------------------------
 * RegisterBroker     base given and not (epoch of the id's        refused BASE_MOVED
 *                    holder, revision of the name)
 *                    id held by another address with a greater    refused NEWER_STATE_VERSION
 *                    state version
 *                    id free; or held by another address, or by   new registration: epoch = index, nothing of the old record
 *                    the same one for another cluster             stays
 *                    id held by this address and cluster          renewal: epoch and registration time stay
 *                    new process                                  new registration, whoever holds the id
 *                    new process with id 0                        a wipe ends; the name has former topics, or not, as
 *                                                                 the command says
 *                    id 0                                         the master no longer counts as unregistered
 *                    id held, and fenced                          the fence goes, whatever else happens
 *                    address held under another id of the name    that replica goes, whatever else happens
 *                    name without live replicas                   it takes the registration's cluster; its mask and
 *                                                                 tombstones stay
 *                    not complete                                 data version stays (INITIAL in a new registration)
 *                    filter servers unsaid                        those known stay (none in a new registration)
 *                    replica does not publish (neither id 0 nor   no topic is stored
 *                    a 5.x slave, as TopicReports decides)
 *                    tombstones up to the ended deletions         they go, if the replica publishes
 *                    topic with a tombstone that covers the id    ignored
 *                    at the reported version
 *                    any other reported topic                     row = report, tombstone goes
 *                    reported without a mapping                   the mapping known stays
 *                    topic not reported                           stays
 *                    sent before a recorded unregistration        refused OVERTAKEN, before any other check
 * UnregisterBroker   recorded                                     its slot's record is written; it is never refused
 *                    no replica of the name at the address        refused UNKNOWN_BROKER
 *                    it has another epoch, and a later timestamp  refused STALE_EPOCH
 *                    others remain                                replica goes, topics stay
 *                    others remain, and it was the master         the master counts as unregistered
 *                    last replica                                 replica, topics, tombstones and wipe go; so does the
 *                                                                 group, unless it is drained
 * ExpireBroker       entry of another term                        refused WRONG_TERM
 *                    no such replica                              refused UNKNOWN_BROKER
 *                    that replica has another epoch               refused STALE_EPOCH
 *                    its data version has moved since             refused BASE_MOVED
 *                    others remain                                replica goes, topics stay
 *                    last replica                                 it and topics go; mask and tombstones keep the group
 * FenceBroker,       entry of another term                        refused WRONG_TERM
 * UnfenceBroker      no such replica                              refused UNKNOWN_BROKER
 *                    that replica has another epoch               refused STALE_EPOCH
 * FenceBroker        its data version has moved since             refused BASE_MOVED
 *                    not fenced                                   fence = (index, leader time, cause); nothing else moves
 *                    fenced                                       nothing: the first fence stands
 * UnfenceBroker      fenced                                       the fence goes; nothing else moves
 *                    not fenced                                   nothing
 * DeleteTopic        name (of the cluster, if given) has topic    topic goes, tombstone = data version of each replica
 *                    name has it not                              nothing
 * ChangePermission   wipe, no mask                                mask = (index, leader time)
 *                    drain, no mask or a wipe                     mask = (index, leader time, drained)
 *                    drain, drained                               nothing
 *                    wipe, mask; or add, no mask; or no name      nothing
 *                    add, mask                                    mask goes; so does a group that has nothing else
 * RegisterBroker,    id held by this address and cluster          as without: turning the switch on removes nobody
 * strict names       name has only other clusters' brokers; or id refused NAME_TAKEN
 *                    held by another address with an equal state
 *                    version, unless a replica claims id 0
 * PutTopic           a name without live replicas                 refused UNKNOWN_BROKER
 *                    all names have live replicas                 row of each = given queues, its mapping stays; tombstone goes
 * DropTopics         no former topics, and its switch is off      nothing
 *                    base not (epoch of the id's holder, revision  refused BASE_MOVED
 *                    of the name)
 *                    id free                                      refused UNKNOWN_BROKER
 *                    name has the topic                           topic goes, no tombstone
 *                    complete                                     the name has no former topics any more
 * PutKv              all items would take more than 4 MiB         refused TABLE_FULL
 *                    otherwise                                    namespace is known, item = value
 * DeleteKv           item                                         item goes, namespace stays known
 *                    no item                                      nothing
 * ReplaceKv          a replaced item lacks its given value        refused BASE_MOVED
 *                    otherwise                                    as PutKv, and the replaced items go
 * ChangeSettings     initial, and the switch was ever set         nothing
 *                    otherwise                                    switch = value
 * ChangeMembership   the same membership                          nothing
 *                    the revision before the given one            membership = given
 *                    any other revision                           refused BASE_MOVED
 * PurgeRows          another revision, or any replica             refused BASE_MOVED
 *                    of tombstones                                they go; so does a group that has no mask
 *                    of a failover group                          its row goes
 * MarkState          any                                          nothing
 * OpenSession        4,096 sessions                               refused TABLE_FULL
 *                    fewer                                        new session: id = last use = index, lowest = 1, no results
 * CloseSession       the session                                  it goes
 *                    no such session                              nothing
 * EvictSession       entry of another term                        refused WRONG_TERM
 *                    no such session                              refused SESSION_EXPIRED
 *                    used since it was idle                       refused BASE_MOVED
 *                    otherwise                                    it goes
 * SequencedWrite     no such session, or sequence below its       refused SESSION_EXPIRED; the write is not looked at
 *                    lowest
 *                    result of the sequence known                 that result; nothing else
 *                    otherwise                                    as the write without a session; its outcome, refused or
 *                                                                 not, is the result; last use = index; lowest moves up to
 *                                                                 the writer's, and the results below it go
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
