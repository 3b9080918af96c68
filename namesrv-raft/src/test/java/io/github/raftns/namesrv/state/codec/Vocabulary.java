package io.github.raftns.namesrv.state.codec;

import io.github.raftns.namesrv.state.command.Base;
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
import io.github.raftns.namesrv.state.command.PutKv;
import io.github.raftns.namesrv.state.command.PutTopic;
import io.github.raftns.namesrv.state.command.RegisterBroker;
import io.github.raftns.namesrv.state.command.SequencedWrite;
import io.github.raftns.namesrv.state.command.UnfenceBroker;
import io.github.raftns.namesrv.state.command.UnregisterBroker;
import io.github.raftns.namesrv.state.command.Write;
import io.github.raftns.namesrv.state.outcome.Outcome;
import io.github.raftns.namesrv.state.outcome.Refusal;
import io.github.raftns.namesrv.state.request.LeaderRequest;
import io.github.raftns.namesrv.state.row.FenceCause;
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
import java.util.SortedMap;
import java.util.TreeMap;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;

/** Every value the vocabulary can hold, odd names and extreme numbers included. */
public final class Vocabulary {
    private Vocabulary() {}

    /** Names with zero bytes, bytes that look like escapes, umlauts and pairs of surrogates. */
    public static Arbitrary<String> names() {
        return Arbitraries.of("a", "b", "\0", "\u0001", "\u00ff", "\ud83d\ude00", "\uffff", "ü", "/", "%", "x")
                .list()
                .ofMinSize(1)
                .ofMaxSize(6)
                .map(parts -> String.join("", parts))
                .filter(name -> !name.isBlank());
    }

    static Arbitrary<Long> numbers() {
        return Arbitraries.longs();
    }

    static Arbitrary<Long> counts() {
        return Arbitraries.longs().greaterOrEqual(0);
    }

    public static Arbitrary<DataVersion> versions() {
        return Combinators.combine(numbers(), numbers(), numbers()).as(DataVersion::new);
    }

    public static Arbitrary<FilterServers> filterServers() {
        return names().list()
                .ofMaxSize(3)
                .map(FilterServers::of)
                .injectNull(0.3)
                .map(servers -> servers == null ? FilterServers.UNSAID : servers);
    }

    static Arbitrary<BrokerIdentity> identities() {
        return Combinators.combine(names(), names(), numbers(), names())
                .as((cluster, name, id, address) -> new BrokerIdentity(
                        new ClusterName(cluster), new BrokerName(name), new BrokerId(id), new BrokerAddress(address)));
    }

    static Arbitrary<TopicMapping> mappings() {
        return Combinators.combine(
                        names(),
                        names(),
                        names().injectNull(0.3),
                        Arbitraries.integers(),
                        numbers(),
                        Arbitraries.of(true, false),
                        Arbitraries.maps(Arbitraries.integers(), Arbitraries.integers())
                                .ofMaxSize(4))
                .as((topic, broker, scope, total, epoch, dirty, queues) -> new TopicMapping(
                        new TopicName(topic),
                        new BrokerName(broker),
                        scope,
                        total,
                        epoch,
                        dirty,
                        new TreeMap<>(queues)));
    }

    public static Arbitrary<ReportedTopic> topics() {
        return Combinators.combine(
                        names(),
                        Arbitraries.integers(),
                        Arbitraries.integers(),
                        Arbitraries.integers(),
                        Arbitraries.integers(),
                        mappings().injectNull(0.7))
                .as((name, read, write, permission, flags, mapping) -> new ReportedTopic(
                        new TopicConfig(new TopicName(name), read, write, new Permission(permission), flags), mapping));
    }

    static Arbitrary<Registration> registrations() {
        Arbitrary<List<ReportedTopic>> distinct = topics().list().ofMaxSize(5).uniqueElements(ReportedTopic::name);
        return Combinators.combine(
                        identities(),
                        names().injectNull(0.3),
                        counts(),
                        Arbitraries.of(ActingMaster.class),
                        names().injectNull(0.3),
                        versions(),
                        distinct,
                        filterServers())
                .as((broker, ha, timeout, acting, zone, version, topics, servers) ->
                        new Registration(broker, ha, timeout, acting, zone, new TopicTable(version, topics, servers)));
    }

    public static Arbitrary<Command> commands() {
        Arbitrary<Base> bases = Combinators.combine(counts(), counts())
                .as((epoch, revision) -> new Base(new Epoch(epoch), new LogIndex(revision)));
        Arbitrary<Command> register = Combinators.combine(
                        registrations(), bases.injectNull(0.4), Arbitraries.of(true, false), numbers())
                .as(RegisterBroker::new);
        Arbitrary<Command> unregister = Combinators.combine(identities(), counts())
                .as((broker, epoch) -> new UnregisterBroker(broker, new Epoch(epoch)));
        Arbitrary<Command> expire = Combinators.combine(
                        names(), numbers(), counts(), counts(), versions().injectNull(0.3))
                .as((name, id, epoch, term, expectedVersion) -> new ExpireBroker(
                        new BrokerKey(new BrokerName(name), new BrokerId(id)),
                        new Epoch(epoch),
                        new Term(term),
                        expectedVersion));
        Arbitrary<Command> fence = Combinators.combine(
                        names(),
                        numbers(),
                        counts(),
                        counts(),
                        Arbitraries.of(FenceCause.class),
                        numbers(),
                        versions().injectNull(0.3))
                .as((name, id, epoch, term, cause, time, expectedVersion) -> new FenceBroker(
                        new BrokerKey(new BrokerName(name), new BrokerId(id)),
                        new Epoch(epoch),
                        new Term(term),
                        cause,
                        time,
                        expectedVersion));
        Arbitrary<Command> unfence = Combinators.combine(names(), numbers(), counts(), counts())
                .as((name, id, epoch, term) -> new UnfenceBroker(
                        new BrokerKey(new BrokerName(name), new BrokerId(id)), new Epoch(epoch), new Term(term)));
        Arbitrary<Command> drop = Combinators.combine(
                        names(), numbers(), bases, names().list().ofMaxSize(4))
                .as((name, id, base, topics) -> new DropTopics(
                        new BrokerKey(new BrokerName(name), new BrokerId(id)),
                        base,
                        topics.stream().map(TopicName::new).sorted().distinct().toList()));
        return Arbitraries.oneOf(
                register,
                unregister,
                expire,
                fence,
                unfence,
                writes().map(write -> write),
                Arbitraries.just((Command) new CompareState()),
                drop,
                settingsChanged(),
                sessions(),
                writes().flatMap(write -> writeNumbers().map(number -> new SequencedWrite(number, write))));
    }

    private static Arbitrary<Command> sessions() {
        Arbitrary<SessionId> ids = counts().map(index -> new SessionId(Math.max(1, index)));
        Arbitrary<Command> evict = Combinators.combine(ids, counts(), counts())
                .as((session, used, term) -> new EvictSession(session, new LogIndex(used), new Term(term)));
        return Arbitraries.oneOf(Arbitraries.just(new OpenSession()), ids.map(CloseSession::new), evict);
    }

    static Arbitrary<WriteNumber> writeNumbers() {
        return Combinators.combine(
                        Arbitraries.longs().greaterOrEqual(1),
                        Arbitraries.longs().between(1, Long.MAX_VALUE - WriteNumber.WINDOW),
                        Arbitraries.integers().between(0, WriteNumber.WINDOW - 1))
                .as((session, lowest, above) -> new WriteNumber(new SessionId(session), lowest + above, lowest));
    }

    static Arbitrary<Write> writes() {
        Arbitrary<Write> put = kvItems().flatMap(item -> kvValues().map(value -> new PutKv(item, value)));
        Arbitrary<Write> permission = Combinators.combine(names(), Arbitraries.of(true, false), numbers())
                .as((broker, writable, time) -> new ChangePermission(new BrokerName(broker), writable, time));
        Arbitrary<Write> delete = Combinators.combine(names(), names().injectNull(0.5))
                .as((topic, cluster) ->
                        new DeleteTopic(new TopicName(topic), cluster == null ? null : new ClusterName(cluster)));
        return Arbitraries.oneOf(put, kvItems().map(DeleteKv::new), permission, delete, topicsPut());
    }

    public static Arbitrary<KvKey> kvItems() {
        return Combinators.combine(names(), names()).as((namespace, key) -> new KvKey(new KvNamespace(namespace), key));
    }

    public static Arbitrary<KvValue> kvValues() {
        return texts().map(KvValue::new);
    }

    private static Arbitrary<Write> topicsPut() {
        Arbitrary<ReportedTopic> topics = topics();
        return Combinators.combine(names(), Arbitraries.maps(names(), topics).ofMaxSize(4))
                .as((name, reports) -> {
                    TopicName topic = new TopicName(name);
                    SortedMap<BrokerName, TopicConfig> queues = new TreeMap<>();
                    reports.forEach((broker, report) -> {
                        TopicConfig config = report.config();
                        queues.put(
                                new BrokerName(broker),
                                new TopicConfig(
                                        topic,
                                        config.readQueues(),
                                        config.writeQueues(),
                                        config.permission(),
                                        config.systemFlags()));
                    });
                    return new PutTopic(topic, queues);
                });
    }

    private static Arbitrary<Command> settingsChanged() {
        return Combinators.combine(
                        Arbitraries.maps(Arbitraries.of(ClusterSetting.class), Arbitraries.of(true, false)),
                        Arbitraries.of(true, false))
                .as((values, initial) -> new ChangeSettings(new TreeMap<>(values), initial));
    }

    static Arbitrary<LeaderRequest> requests() {
        Arbitrary<LeaderRequest> register = registrations().map(LeaderRequest.Register::new);
        Arbitrary<LeaderRequest> update = Combinators.combine(registrations(), counts())
                .as((changes, epoch) -> new LeaderRequest.Update(changes, new Epoch(epoch)));
        Arbitrary<LeaderRequest> difference = Combinators.combine(registrations(), counts(), counts())
                .as((registration, epoch, revision) ->
                        new LeaderRequest.Register(registration, new Base(new Epoch(epoch), new LogIndex(revision))));
        Arbitrary<LeaderRequest> direct = commands().map(LeaderRequest.Direct::new);
        Arbitrary<LeaderRequest> confirm = Combinators.combine(names(), numbers(), counts())
                .as((name, id, epoch) -> new LeaderRequest.Confirm(
                        new BrokerKey(new BrokerName(name), new BrokerId(id)), new Epoch(epoch)));
        Arbitrary<LeaderRequest> offer = Combinators.combine(names(), numbers(), numbers(), numbers())
                .as((name, id, high, low) ->
                        new LeaderRequest.Offer(new BrokerKey(new BrokerName(name), new BrokerId(id)), high, low));
        return Arbitraries.oneOf(register, difference, update, direct, confirm, offer);
    }

    static Arbitrary<Outcome> outcomes() {
        Arbitrary<Outcome> applied = Combinators.combine(counts(), numbers())
                .as((index, count) -> new Outcome.Applied(new LogIndex(index), count));
        Arbitrary<Outcome> unchanged = counts().map(index -> new Outcome.Unchanged(new LogIndex(index)));
        Arbitrary<Outcome> refused =
                Combinators.combine(Arbitraries.of(Refusal.class), texts()).as(Outcome.Refused::new);
        Arbitrary<Outcome> notLeader = texts().map(Outcome.NotLeader::new);
        Arbitrary<Outcome> overloaded = texts().map(Outcome.Overloaded::new);
        Arbitrary<Outcome> unknown = texts().map(Outcome.Unknown::new);
        return Arbitraries.oneOf(applied, unchanged, refused, notLeader, overloaded, unknown);
    }

    private static Arbitrary<String> texts() {
        return Arbitraries.oneOf(Arbitraries.just(""), names());
    }
}
