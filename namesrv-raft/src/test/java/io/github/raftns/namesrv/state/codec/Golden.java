package io.github.raftns.namesrv.state.codec;

import io.github.raftns.namesrv.state.command.Base;
import io.github.raftns.namesrv.state.command.BrokerProcess;
import io.github.raftns.namesrv.state.command.ChangeMembership;
import io.github.raftns.namesrv.state.command.ChangePermission;
import io.github.raftns.namesrv.state.command.ChangeSettings;
import io.github.raftns.namesrv.state.command.CloseSession;
import io.github.raftns.namesrv.state.command.Command;
import io.github.raftns.namesrv.state.command.CompareState;
import io.github.raftns.namesrv.state.command.DeleteKv;
import io.github.raftns.namesrv.state.command.DeleteTopic;
import io.github.raftns.namesrv.state.command.DropTopics;
import io.github.raftns.namesrv.state.command.EvictSession;
import io.github.raftns.namesrv.state.command.ExpireBroker;
import io.github.raftns.namesrv.state.command.FenceBroker;
import io.github.raftns.namesrv.state.command.OpenSession;
import io.github.raftns.namesrv.state.command.PurgeRows;
import io.github.raftns.namesrv.state.command.PutKv;
import io.github.raftns.namesrv.state.command.PutTopic;
import io.github.raftns.namesrv.state.command.RegisterBroker;
import io.github.raftns.namesrv.state.command.ReplaceKv;
import io.github.raftns.namesrv.state.command.SequencedWrite;
import io.github.raftns.namesrv.state.command.UnfenceBroker;
import io.github.raftns.namesrv.state.command.UnregisterBroker;
import io.github.raftns.namesrv.state.outcome.Outcome;
import io.github.raftns.namesrv.state.outcome.Refusal;
import io.github.raftns.namesrv.state.request.Arrival;
import io.github.raftns.namesrv.state.request.LeaderRequest;
import io.github.raftns.namesrv.state.row.FenceCause;
import io.github.raftns.namesrv.state.row.SentAfter;
import io.github.raftns.namesrv.testing.Memberships;
import io.github.raftns.rpc.model.ActingMaster;
import io.github.raftns.rpc.model.BrokerAddress;
import io.github.raftns.rpc.model.BrokerId;
import io.github.raftns.rpc.model.BrokerIdentity;
import io.github.raftns.rpc.model.BrokerKey;
import io.github.raftns.rpc.model.BrokerName;
import io.github.raftns.rpc.model.ClusterName;
import io.github.raftns.rpc.model.ClusterSetting;
import io.github.raftns.rpc.model.DataVersion;
import io.github.raftns.rpc.model.Epoch;
import io.github.raftns.rpc.model.FilterServers;
import io.github.raftns.rpc.model.KvKey;
import io.github.raftns.rpc.model.KvNamespace;
import io.github.raftns.rpc.model.KvValue;
import io.github.raftns.rpc.model.LogIndex;
import io.github.raftns.rpc.model.Permission;
import io.github.raftns.rpc.model.Registration;
import io.github.raftns.rpc.model.ReportedTopic;
import io.github.raftns.rpc.model.SessionId;
import io.github.raftns.rpc.model.Term;
import io.github.raftns.rpc.model.TopicConfig;
import io.github.raftns.rpc.model.TopicMapping;
import io.github.raftns.rpc.model.TopicName;
import io.github.raftns.rpc.model.TopicTable;
import io.github.raftns.rpc.model.WriteNumber;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/** The commands, leader requests and outcomes whose bytes are kept in {@code golden}, by the name of their file. */
final class Golden {
    private static final BrokerIdentity BROKER = new BrokerIdentity(
            new ClusterName("DefaultCluster"),
            new BrokerName("broker-a"),
            new BrokerId(0),
            new BrokerAddress("10.0.0.1:10911"));

    private static final SessionId SESSION = new SessionId(70);
    private static final TopicName TOPIC = new TopicName("TopicTest");
    private static final KvKey ORDER = new KvKey(KvNamespace.ORDER_TOPIC_CONFIG, "TopicTest");

    private Golden() {}

    private static SortedMap<BrokerName, TopicConfig> queues() {
        SortedMap<BrokerName, TopicConfig> queues = new TreeMap<>();
        queues.put(new BrokerName("broker-a"), new TopicConfig(TOPIC, 8, 4, new Permission(6), 1));
        queues.put(new BrokerName("broker-b"), new TopicConfig(TOPIC, 0, 0, new Permission(0), 0));
        return queues;
    }

    /** Returns the switches of format 1, each opposite to its default. Later switches are not part of these bytes. */
    private static SortedMap<ClusterSetting, Boolean> settings() {
        SortedMap<ClusterSetting, Boolean> values = new TreeMap<>();
        values.put(ClusterSetting.ORDER_MESSAGE_ENABLE, true);
        values.put(ClusterSetting.RETURN_ORDER_TOPIC_CONFIG_TO_BROKER, false);
        values.put(ClusterSetting.SUPPORT_ACTING_MASTER, true);
        values.put(ClusterSetting.ENABLE_ALL_TOPIC_LIST, false);
        values.put(ClusterSetting.ENABLE_TOPIC_LIST, false);
        values.put(ClusterSetting.NOTIFY_MIN_BROKER_ID_CHANGED, true);
        values.put(ClusterSetting.DELETE_TOPIC_WITH_BROKER_REGISTRATION, true);
        values.put(ClusterSetting.STRICT_BROKER_NAMES, true);
        return values;
    }

    static RegisterBroker fullRegistration() {
        SortedMap<Integer, Integer> queues = new TreeMap<>();
        queues.put(0, 1);
        queues.put(5, 0);
        ReportedTopic plain =
                new ReportedTopic(new TopicConfig(new TopicName("TopicTest"), 8, 4, new Permission(6), 0), null);
        ReportedTopic mapped = new ReportedTopic(
                new TopicConfig(new TopicName("StaticTopic"), 2, 2, new Permission(6), 1),
                new TopicMapping(
                        new TopicName("StaticTopic"), new BrokerName("broker-a"), "__global__", 10, 17, false, queues));
        TopicTable table = new TopicTable(
                new DataVersion(3, 1_700_000_000_000L, 42),
                List.of(plain, mapped),
                FilterServers.of(List.of("10.0.0.1:30000")));
        return new RegisterBroker(
                new Registration(BROKER, "10.0.0.1:10912", 10_000, ActingMaster.ENABLED, "zone-1", table),
                new Base(new Epoch(7), new LogIndex(300)),
                true,
                1_700_000_000_123L);
    }

    static RegisterBroker plainRegistration() {
        return new RegisterBroker(
                new Registration(BROKER, null, 0, ActingMaster.UNSAID, null, TopicTable.EMPTY), null, false, 0);
    }

    static SortedMap<String, Command> commands() {
        SortedMap<String, Command> commands = new TreeMap<>();
        commands.put("command-2-register-broker-full", fullRegistration());
        commands.put("command-1-register-broker-plain", plainRegistration());
        commands.put(
                "command-2-register-broker-new-process",
                new RegisterBroker(
                        plainRegistration().registration(),
                        null,
                        true,
                        0,
                        BrokerProcess.NEW_LACKING_TOPICS,
                        new LogIndex(300)));
        commands.put(
                "command-2-drop-topics-complete",
                new DropTopics(BROKER.key(), new Base(new Epoch(7), new LogIndex(300)), List.of(TOPIC), true));
        commands.put(
                "command-2-register-broker-sent-after",
                new RegisterBroker(
                        plainRegistration().registration(),
                        null,
                        true,
                        0,
                        BrokerProcess.SAME,
                        LogIndex.NONE,
                        new SentAfter(new LogIndex(300), new LogIndex(7))));
        commands.put("command-2-unregister-broker-recorded", new UnregisterBroker(BROKER, new Epoch(7), true, null));
        commands.put("command-1-unregister-broker", new UnregisterBroker(BROKER, new Epoch(7)));
        commands.put(
                "command-1-expire-broker",
                new ExpireBroker(
                        new BrokerKey(new BrokerName("broker-a"), new BrokerId(-1)), new Epoch(7), new Term(2)));
        commands.put(
                "command-1-expire-broker-judged",
                new ExpireBroker(
                        new BrokerKey(new BrokerName("broker-a"), new BrokerId(-1)),
                        new Epoch(7),
                        new Term(2),
                        new DataVersion(3, 1_700_000_000_000L, 42)));
        commands.put(
                "command-1-fence-broker-judged",
                new FenceBroker(
                        new BrokerKey(new BrokerName("broker-a"), new BrokerId(-1)),
                        new Epoch(7),
                        new Term(2),
                        FenceCause.SEEMS_GONE,
                        1_700_000_000_123L,
                        new DataVersion(3, 1_700_000_000_000L, 42)));
        commands.put(
                "command-1-fence-broker",
                new FenceBroker(
                        new BrokerKey(new BrokerName("broker-a"), new BrokerId(-1)),
                        new Epoch(7),
                        new Term(2),
                        FenceCause.SEEMS_GONE,
                        1_700_000_000_123L));
        commands.put(
                "command-1-unfence-broker",
                new UnfenceBroker(
                        new BrokerKey(new BrokerName("broker-a"), new BrokerId(-1)), new Epoch(7), new Term(2)));
        commands.put(
                "command-1-delete-topic",
                new DeleteTopic(new TopicName("TopicTest"), new ClusterName("DefaultCluster")));
        commands.put(
                "command-6-delete-lost-topic",
                new DeleteTopic(new TopicName("audit"), null, new BrokerName("broker-a")));
        commands.put(
                "command-1-change-permission",
                new ChangePermission(new BrokerName("broker-a"), false, 1_700_000_000_123L));
        commands.put("command-2-change-membership", new ChangeMembership(Memberships.VARIED));
        commands.put("command-3-purge-tombstones", new PurgeRows(new BrokerName("a"), PurgeRows.Kind.TOMBSTONES, 7));
        commands.put(
                "command-3-purge-failover-group", new PurgeRows(new BrokerName("a"), PurgeRows.Kind.FAILOVER_GROUP, 7));
        commands.put("command-1-mark-state", new CompareState());
        commands.put("command-1-put-kv", new PutKv(ORDER, new KvValue("broker-a:8;broker-b:8")));
        commands.put(
                "command-5-replace-kv",
                new ReplaceKv(
                        new PutKv(new KvKey(new KvNamespace("n"), "b"), new KvValue("v")),
                        new TreeMap<>(Map.of("a", new KvValue("w")))));
        commands.put("command-1-delete-kv", new DeleteKv(ORDER));
        commands.put("command-1-put-topic", new PutTopic(TOPIC, queues()));
        commands.put(
                "command-1-drop-topics",
                new DropTopics(
                        BROKER.key(),
                        new Base(new Epoch(7), new LogIndex(300)),
                        List.of(new TopicName("StaticTopic"), TOPIC)));
        commands.put("command-1-open-session", new OpenSession());
        commands.put("command-1-close-session", new CloseSession(SESSION));
        commands.put("command-1-evict-session", new EvictSession(SESSION, new LogIndex(300), new Term(2)));
        commands.put(
                "command-1-sequenced-write",
                new SequencedWrite(new WriteNumber(SESSION, 9, 7), new PutKv(ORDER, new KvValue("broker-a:8"))));
        commands.put("command-1-change-settings", new ChangeSettings(settings(), false));
        commands.put("command-1-change-settings-initial", new ChangeSettings(settings(), true));
        return commands;
    }

    static SortedMap<String, LeaderRequest> requests() {
        SortedMap<String, LeaderRequest> requests = new TreeMap<>();
        requests.put(
                "intent-1-register",
                new LeaderRequest.Register(fullRegistration().registration()));
        requests.put(
                "intent-1-difference",
                new LeaderRequest.Register(
                        fullRegistration().registration(), new Base(new Epoch(7), new LogIndex(300))));
        requests.put(
                "intent-1-update", new LeaderRequest.Update(fullRegistration().registration(), new Epoch(300)));
        requests.put("intent-1-direct", new LeaderRequest.Direct(new UnregisterBroker(BROKER, new Epoch(7))));
        requests.put("intent-1-direct-put-kv", new LeaderRequest.Direct(new PutKv(ORDER, new KvValue(""))));
        requests.put(
                "intent-2-register-arrival",
                new LeaderRequest.Register(
                        plainRegistration().registration(), null, new Arrival(true, false, new LogIndex(300))));
        requests.put(
                "intent-2-register-sent-after",
                new LeaderRequest.Register(
                        plainRegistration().registration(),
                        null,
                        new Arrival(false, false, LogIndex.NONE, new SentAfter(new LogIndex(300), new LogIndex(7)))));
        requests.put(
                "intent-2-unregister-timestamp",
                new LeaderRequest.Direct(new UnregisterBroker(BROKER, Epoch.NONE, true, 1_700_000_000_000L)));
        requests.put("intent-2-confirm-new-connection", new LeaderRequest.Confirm(BROKER.key(), new Epoch(7), true));
        requests.put(
                "intent-1-confirm",
                new LeaderRequest.Confirm(new BrokerKey(new BrokerName("broker-a"), new BrokerId(-1)), new Epoch(300)));
        requests.put("intent-2-offer", new LeaderRequest.Offer(BROKER.key(), -1, 7));
        return requests;
    }

    static SortedMap<String, Outcome> outcomes() {
        SortedMap<String, Outcome> outcomes = new TreeMap<>();
        outcomes.put("outcome-1-applied", new Outcome.Applied(new LogIndex(300), 12));
        outcomes.put("outcome-1-unchanged", new Outcome.Unchanged(new LogIndex(300)));
        outcomes.put("outcome-1-refused", new Outcome.Refused(Refusal.BASE_MOVED, "moved"));
        outcomes.put("outcome-1-refused-name-taken", new Outcome.Refused(Refusal.NAME_TAKEN, "taken"));
        outcomes.put("outcome-1-refused-table-full", new Outcome.Refused(Refusal.TABLE_FULL, "full"));
        outcomes.put("outcome-1-refused-session-expired", new Outcome.Refused(Refusal.SESSION_EXPIRED, "gone"));
        outcomes.put("outcome-1-refused-unheard", new Outcome.Refused(Refusal.BODY_REQUIRED, "not told"));
        outcomes.put("outcome-1-not-leader", new Outcome.NotLeader("n2"));
        outcomes.put("outcome-1-overloaded", new Outcome.Overloaded("proposals"));
        outcomes.put("outcome-1-unknown", new Outcome.Unknown("timed out"));
        return outcomes;
    }
}
