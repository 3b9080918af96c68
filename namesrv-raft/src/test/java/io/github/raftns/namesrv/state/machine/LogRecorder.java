package io.github.raftns.namesrv.state.machine;

import io.github.raftns.namesrv.state.cluster.Membership;
import io.github.raftns.namesrv.state.codec.CommandCodec;
import io.github.raftns.namesrv.state.codec.OriginCodec;
import io.github.raftns.namesrv.state.codec.OutcomeCodec;
import io.github.raftns.namesrv.state.command.BrokerProcess;
import io.github.raftns.namesrv.state.command.ChangeFailoverGroup;
import io.github.raftns.namesrv.state.command.ChangeMembership;
import io.github.raftns.namesrv.state.command.ChangePermission;
import io.github.raftns.namesrv.state.command.ChangeSettings;
import io.github.raftns.namesrv.state.command.Command;
import io.github.raftns.namesrv.state.command.DeleteTopic;
import io.github.raftns.namesrv.state.command.DropTopics;
import io.github.raftns.namesrv.state.command.ExpireBroker;
import io.github.raftns.namesrv.state.command.FenceBroker;
import io.github.raftns.namesrv.state.command.OpenSession;
import io.github.raftns.namesrv.state.command.PurgeRows;
import io.github.raftns.namesrv.state.command.PutKv;
import io.github.raftns.namesrv.state.command.PutTopic;
import io.github.raftns.namesrv.state.command.RegisterBroker;
import io.github.raftns.namesrv.state.command.ReplaceKv;
import io.github.raftns.namesrv.state.command.UnfenceBroker;
import io.github.raftns.namesrv.state.command.UnregisterBroker;
import io.github.raftns.namesrv.state.outcome.Outcome;
import io.github.raftns.namesrv.state.row.EventKind;
import io.github.raftns.namesrv.state.row.FailoverGroup;
import io.github.raftns.namesrv.state.row.FenceCause;
import io.github.raftns.namesrv.state.row.Origin;
import io.github.raftns.namesrv.state.row.ReplicaRecord;
import io.github.raftns.namesrv.state.row.SentAfter;
import io.github.raftns.namesrv.state.row.SessionRecord;
import io.github.raftns.namesrv.state.view.RouteViewHolder;
import io.github.raftns.namesrv.testing.Memberships;
import io.github.raftns.rpc.model.BrokerAddress;
import io.github.raftns.rpc.model.BrokerIdentity;
import io.github.raftns.rpc.model.BrokerKey;
import io.github.raftns.rpc.model.BrokerName;
import io.github.raftns.rpc.model.ClusterSetting;
import io.github.raftns.rpc.model.DataVersion;
import io.github.raftns.rpc.model.Epoch;
import io.github.raftns.rpc.model.KvKey;
import io.github.raftns.rpc.model.KvNamespace;
import io.github.raftns.rpc.model.KvValue;
import io.github.raftns.rpc.model.LogIndex;
import io.github.raftns.rpc.model.OrderMark;
import io.github.raftns.rpc.model.OuterAddressMapping;
import io.github.raftns.rpc.model.ReportedTopic;
import io.github.raftns.rpc.model.Term;
import io.github.raftns.rpc.model.TopicName;
import io.github.raftns.store.memory.MemoryStore;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import java.util.zip.GZIPOutputStream;
import net.jqwik.api.RandomGenerator;
import net.jqwik.api.sessions.JqwikSession;

/**
 * Writes the file that {@link ReleasedLogTest} replays. Run it once on the commit of a release, with the file's path as
 * its argument.
 */
final class LogRecorder {
    private static final int LOGS = 12;
    private static final int ENTRIES = 150;
    private static final List<BrokerProcess> PROCESSES = List.of(BrokerProcess.values());
    private static final List<EventKind> FAILOVER_EVENTS =
            Stream.of(EventKind.values()).filter(EventKind::isOfFailover).toList();

    private final Random random = new Random(1);

    private final List<String> lines = new ArrayList<>();
    private Node node;
    private RouteViewHolder views;

    private LogRecorder() {}

    public static void main(String[] args) throws IOException {
        LogRecorder recorder = new LogRecorder();
        JqwikSession.run(() -> {
            for (int log = 0; log < LOGS; log++) {
                recorder.recordRandomLog();
            }
        });
        recorder.recordPurges();
        recorder.recordRoutes();
        recorder.recordLimits();
        try (OutputStream file = new GZIPOutputStream(Files.newOutputStream(Path.of(args[0])))) {
            file.write(String.join("\n", recorder.lines).getBytes(StandardCharsets.US_ASCII));
        }
    }

    private void recordRandomLog() {
        startLog();
        RandomGenerator<SmallWorld.Move> moves = SmallWorld.moves().generator(1_000);
        Membership first = Membership.NONE.withFeatureLevel(Membership.NEWEST_FEATURE_LEVEL);
        append(new ChangeMembership(first));
        append(new ChangeMembership(first.withMembers(Memberships.VARIED.members())));
        append(new ChangeMembership(first));
        for (int entry = 0; entry < ENTRIES; entry++) {
            if (random.nextInt(20) == 0) {
                node.nextTerm();
            }
            Command command = random.nextInt(8) == 0
                    ? changeOfFailoverGroup()
                    : moves.next(random).value().against(node);
            append(random.nextBoolean() ? command : withOptionalFields(command));
        }
    }

    /** Some of these changes have a wrong term or revision, or lower an epoch, and are refused. */
    private Command changeOfFailoverGroup() {
        BrokerName name = SmallWorld.name(random.nextBoolean() ? "a" : "b");
        byte[] key = RowKeys.failoverGroup(name);
        byte[] value = node.store().get(key);
        FailoverGroup stored = value == null ? FailoverGroup.absent(name) : RowValues.failoverGroup(key, value);
        long id = 1L + random.nextInt(3);
        FailoverGroup next =
                stored.with(id, new FailoverGroup.Replica(new BrokerAddress("h" + random.nextInt(5)), "code"));
        FailoverGroup.Roles roles = stored.roles();
        EventKind kind = FAILOVER_EVENTS.get(random.nextInt(FAILOVER_EVENTS.size()));
        next = switch (kind) {
            case MASTER_ELECTED ->
                next.with(FailoverGroup.Roles.alone(
                        id, roles.masterEpoch() + random.nextInt(2), roles.inSyncEpoch() + 1));
            case IN_SYNC_CHANGED ->
                next.with(new FailoverGroup.Roles(
                        roles.master(),
                        roles.masterEpoch(),
                        new TreeSet<>(next.replicas().keySet()),
                        roles.inSyncEpoch() + 1));
            case GROUP_HELD -> next.held("a reason", 7);
            case GROUP_ADOPTED -> next.with(new FailoverGroup.Status(false, true, "another reason", 8));
            default -> random.nextBoolean() ? next : next.without(List.of(id));
        };
        return new ChangeFailoverGroup(
                random.nextInt(10) == 0 ? next : next.nextRevision(),
                kind,
                random.nextInt(10) == 0 ? new Term(node.term().number() + 1) : node.term());
    }

    /** Sets the fields that {@link SmallWorld} leaves out. */
    private Command withOptionalFields(Command command) {
        if (command instanceof RegisterBroker register) {
            return new RegisterBroker(
                    register.registration(),
                    register.base(),
                    true,
                    register.leaderTimeMillis(),
                    PROCESSES.get(random.nextInt(PROCESSES.size())),
                    earlierIndex(),
                    new SentAfter(earlierIndex(), earlierIndex()));
        }
        if (command instanceof UnregisterBroker unregister) {
            return new UnregisterBroker(
                    unregister.broker(), unregister.epoch(), true, random.nextBoolean() ? 5L : null);
        }
        if (command instanceof PutTopic put) {
            return new PutTopic(put.topic(), put.queues(), true);
        }
        if (command instanceof DropTopics drop) {
            return new DropTopics(drop.broker(), drop.base(), drop.topics(), true);
        }
        if (command instanceof ExpireBroker expire) {
            return new ExpireBroker(expire.broker(), expire.epoch(), expire.term(), someVersion(expire.broker()));
        }
        if (command instanceof FenceBroker fence) {
            return new FenceBroker(
                    fence.broker(), fence.epoch(), fence.term(), FenceCause.SEEMS_GONE, 8, someVersion(fence.broker()));
        }
        return command;
    }

    private LogIndex earlierIndex() {
        return new LogIndex(random.nextLong(node.index().value() + 1));
    }

    private DataVersion someVersion(BrokerKey broker) {
        return node.replica(broker)
                .filter(replica -> random.nextBoolean())
                .map(ReplicaRecord::dataVersion)
                .orElse(SmallWorld.version(0));
    }

    /** Purges both kinds of row, after attempts that a replica or another revision refuses. */
    private void recordPurges() {
        startLog();
        append(new ChangeMembership(Membership.NONE.withFeatureLevel(Membership.NEWEST_FEATURE_LEVEL)));
        BrokerIdentity broker = SmallWorld.identity("c", "a", 0, "h0");
        append(SmallWorld.whole(SmallWorld.registration(broker, SmallWorld.version(1), SmallWorld.topic("t", 4))));
        append(new DeleteTopic(new TopicName("t"), null));
        PurgeRows early = new PurgeRows(
                broker.name(), PurgeRows.Kind.TOMBSTONES, node.index().value());
        append(early);
        append(new ExpireBroker(broker.key(), node.base(broker.key()).epoch(), node.term()));
        long revision = node.base(broker.key()).revision().value();
        append(early);
        append(new PurgeRows(broker.name(), PurgeRows.Kind.TOMBSTONES, revision));

        FailoverGroup group = FailoverGroup.absent(broker.name())
                .withAddress(1, broker.address())
                .followingRegistrations()
                .nextRevision();
        append(new ChangeFailoverGroup(group, EventKind.REPLICAS_CHANGED, node.term()));
        append(new PurgeRows(broker.name(), PurgeRows.Kind.FAILOVER_GROUP, 1));
        append(new ChangeFailoverGroup(
                group.without(List.of(1L)).released("").nextRevision(), EventKind.REPLICAS_CHANGED, node.term()));
        append(new PurgeRows(broker.name(), PurgeRows.Kind.FAILOVER_GROUP, 1));
        append(new PurgeRows(broker.name(), PurgeRows.Kind.FAILOVER_GROUP, 2));
    }

    /** Takes two brokers through a fence and a drain, with each kind of topic and setting on which a route depends. */
    private void recordRoutes() {
        startLog();
        append(new ChangeMembership(Membership.NONE.withFeatureLevel(Membership.NEWEST_FEATURE_LEVEL)));
        BrokerIdentity healthy = SmallWorld.identity("c", "broker-a", 0, "h0:1");
        BrokerIdentity silent = SmallWorld.identity("c", "broker-b", 0, "h1:1");
        ReportedTopic[] topics = {
            SmallWorld.topic("unmarked", 4),
            SmallWorld.topic("item", 4),
            new ReportedTopic(SmallWorld.topic("fifo", 4).config(), null, OrderMark.FIFO),
            new ReportedTopic(SmallWorld.topic("lite", 4).config(), null, OrderMark.LITE),
            new ReportedTopic(SmallWorld.topic("compacted", 4).config(), null, OrderMark.COMPACTION)
        };
        append(SmallWorld.whole(SmallWorld.registration(healthy, SmallWorld.version(1), topics)));
        append(SmallWorld.whole(SmallWorld.registration(silent, SmallWorld.version(1), topics)));
        append(new PutKv(
                new KvKey(new KvNamespace("ORDER_TOPIC_CONFIG"), "item"), new KvValue("broker-a:4;broker-b:4")));
        append(new PutKv(new KvKey(OuterAddressMapping.NAMESPACE, "broker-b@h1:1"), new KvValue("outer:30911")));
        Epoch epoch = node.base(silent.key()).epoch();
        append(new FenceBroker(silent.key(), epoch, node.term(), FenceCause.MERELY_SILENT, 8, null));
        append(SmallWorld.whole(SmallWorld.registration(
                SmallWorld.identity("c", "broker-b", 1, "h2:1"),
                SmallWorld.version(1),
                SmallWorld.topic("of-the-slave", 4))));
        for (ClusterSetting setting : List.of(
                ClusterSetting.STOCK_QUEUE_ORDER,
                ClusterSetting.ORDER_MESSAGE_ENABLE,
                ClusterSetting.SUPPORT_ACTING_MASTER,
                ClusterSetting.OUTER_WITHOUT_VIP_CHANNEL)) {
            append(new ChangeSettings(new TreeMap<>(Map.of(setting, true)), false));
        }
        append(new ChangePermission(healthy.name(), false, 9));
        append(new ChangePermission(healthy.name(), true, 9));
        append(new FenceBroker(silent.key(), epoch, node.term(), FenceCause.SEEMS_GONE, 10, null));
        append(new UnfenceBroker(silent.key(), epoch, node.term()));
        // The first move expects another former value, and is refused.
        PutKv moved = new PutKv(new KvKey(OuterAddressMapping.NAMESPACE, "broker-b@h2:1"), new KvValue("outer:30911"));
        for (String expected : List.of("outer:30912", "outer:30911")) {
            append(new ReplaceKv(moved, new TreeMap<>(Map.of("broker-b@h1:1", new KvValue(expected)))));
        }
    }

    private void startLog() {
        node = new Node(new MemoryStore());
        views = new RouteViewHolder();
    }

    /** Fills the key-value rows and the sessions until they refuse, since their limits are part of the format. */
    private void recordLimits() {
        startLog();
        KvValue longest = new KvValue("v".repeat(KvValue.LENGTH_MAX));
        for (int item = 0; item <= KvValue.ALL_ITEMS_BYTES_MAX / KvValue.LENGTH_MAX; item++) {
            append(new PutKv(new KvKey(new KvNamespace("n"), "k" + item), longest));
        }
        for (int session = 0; session <= SessionRecord.SESSIONS_MAX; session++) {
            append(new OpenSession());
        }
    }

    private void append(Command command) {
        LogIndex index = new LogIndex(node.index().value() + 1);
        Origin origin = random.nextInt(4) == 0 ? Origin.NONE : new Origin(1_700_000_000_000L, "node 1", "a reason");
        byte[] entry = OriginCodec.append(CommandCodec.encode(command), origin);
        Batch batch = node.machine().begin();
        Outcome outcome = batch.apply(index, node.term(), CommandCodec.decode(ByteBuffer.wrap(entry)));
        AppliedBatch applied = batch.commit();
        views.publish(applied.applied(), applied.changes());
        HexFormat hex = HexFormat.of();
        lines.add(index.value() + " " + node.term().number() + " " + hex.formatHex(entry) + " "
                + hex.formatHex(OutcomeCodec.encode(outcome)) + " "
                + applied.applied().digest() + " " + RouteChecksum.of(views.view()));
    }
}
