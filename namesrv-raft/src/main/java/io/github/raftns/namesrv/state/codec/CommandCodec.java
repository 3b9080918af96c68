package io.github.raftns.namesrv.state.codec;

import io.github.raftns.namesrv.state.command.Base;
import io.github.raftns.namesrv.state.command.BrokerProcess;
import io.github.raftns.namesrv.state.command.ChangeFailoverGroup;
import io.github.raftns.namesrv.state.command.ChangeMembership;
import io.github.raftns.namesrv.state.command.ChangePermission;
import io.github.raftns.namesrv.state.command.ChangeSettings;
import io.github.raftns.namesrv.state.command.CloseSession;
import io.github.raftns.namesrv.state.command.Command;
import io.github.raftns.namesrv.state.command.CommandEntry;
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
import io.github.raftns.namesrv.state.command.Write;
import io.github.raftns.namesrv.state.row.EventKind;
import io.github.raftns.namesrv.state.row.FenceCause;
import io.github.raftns.namesrv.state.row.Origin;
import io.github.raftns.namesrv.state.row.SentAfter;
import io.github.raftns.namesrv.wire.CommandWire;
import io.github.raftns.rpc.model.BrokerName;
import io.github.raftns.rpc.model.ClusterName;
import io.github.raftns.rpc.model.ClusterSetting;
import io.github.raftns.rpc.model.Epoch;
import io.github.raftns.rpc.model.KvKey;
import io.github.raftns.rpc.model.KvNamespace;
import io.github.raftns.rpc.model.KvValue;
import io.github.raftns.rpc.model.LogIndex;
import io.github.raftns.rpc.model.ReportedTopic;
import io.github.raftns.rpc.model.SessionId;
import io.github.raftns.rpc.model.Term;
import io.github.raftns.rpc.model.TopicConfig;
import io.github.raftns.rpc.model.TopicName;
import io.github.raftns.rpc.model.WriteNumber;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Encodes commands as log entries: a protobuf envelope with a format number. Equal commands give equal bytes, and every
 * command that can be encoded can be decoded. Called by replication; stateless, any thread.
 */
public final class CommandCodec {
    /** The format this release reads and writes. */
    public static final int FORMAT = 1;

    private CommandCodec() {}

    /**
     * Returns an entry without an origin; {@link OriginCodec#append} adds one.
     *
     * @throws CommandFormatException when a text holds half a surrogate pair
     */
    public static byte[] encode(Command command) {
        return toWire(command).toByteArray();
    }

    /**
     * Reads all remaining bytes; the buffer's position is left as it is.
     *
     * @throws CommandFormatException when they are not exactly one command of this format
     */
    public static CommandEntry decode(ByteBuffer bytes) {
        CommandWire.CommandEnvelope envelope =
                StrictWire.parse(CommandWire.CommandEnvelope.parser(), bytes, "log entry");
        try {
            return new CommandEntry(
                    fromWire(envelope.toBuilder().clearOrigin().build()),
                    envelope.hasOrigin() ? OriginCodec.fromWire(envelope.getOrigin()) : Origin.NONE);
        } catch (IllegalArgumentException outOfRange) {
            throw new CommandFormatException(
                    "log entry holds an impossible value: " + outOfRange.getMessage(), outOfRange);
        }
    }

    static CommandWire.CommandEnvelope toWire(Command any) {
        CommandWire.CommandEnvelope.Builder envelope =
                CommandWire.CommandEnvelope.newBuilder().setFormat(FORMAT);
        switch (any) {
            case RegisterBroker command -> envelope.setRegisterBroker(fieldsOf(command));
            case UnregisterBroker command -> envelope.setUnregisterBroker(fieldsOf(command));
            case ExpireBroker command -> envelope.setExpireBroker(fieldsOf(command));
            case FenceBroker command -> envelope.setFenceBroker(fieldsOf(command));
            case UnfenceBroker command ->
                envelope.setUnfenceBroker(CommandWire.UnfenceBroker.newBuilder()
                        .setName(StrictWire.text(command.broker().name().value()))
                        .setId(command.broker().id().value())
                        .setEpoch(command.epoch().index())
                        .setTerm(command.term().number()));
            case DeleteTopic command -> envelope.setDeleteTopic(fieldsOf(command));
            case ChangePermission command -> envelope.setChangePermission(fieldsOf(command));
            case ChangeFailoverGroup command ->
                envelope.setChangeFailoverGroup(CommandWire.ChangeFailoverGroup.newBuilder()
                        .setNext(FailoverGroupCodec.toWire(command.next()))
                        .setEvent(command.event().number())
                        .setTerm(command.term().number()));
            case PurgeRows command ->
                envelope.setPurgeRows(CommandWire.PurgeRows.newBuilder()
                        .setBroker(command.broker().value())
                        .setFailoverGroup(command.kind() == PurgeRows.Kind.FAILOVER_GROUP)
                        .setRevision(command.revision()));
            case ChangeMembership command -> envelope.setChangeMembership(MembershipCodec.toWire(command.next()));
            case CompareState _ -> envelope.setCompareState(CommandWire.CompareState.getDefaultInstance());
            case PutKv command ->
                envelope.setPutKv(CommandWire.PutKv.newBuilder()
                        .setNamespace(StrictWire.text(command.item().namespace().value()))
                        .setKey(StrictWire.text(command.item().key()))
                        .setValue(StrictWire.text(command.value().text())));
            case DeleteKv command ->
                envelope.setDeleteKv(CommandWire.DeleteKv.newBuilder()
                        .setNamespace(StrictWire.text(command.item().namespace().value()))
                        .setKey(StrictWire.text(command.item().key())));
            case ReplaceKv command -> envelope.setReplaceKv(fieldsOf(command));
            case PutTopic command -> envelope.setPutTopic(fieldsOf(command));
            case DropTopics command -> envelope.setDropTopics(fieldsOf(command));
            case ChangeSettings command -> envelope.setChangeSettings(fieldsOf(command));
            case OpenSession _ -> envelope.setOpenSession(CommandWire.OpenSession.getDefaultInstance());
            case CloseSession command ->
                envelope.setCloseSession(CommandWire.CloseSession.newBuilder()
                        .setSession(command.session().index()));
            case EvictSession command ->
                envelope.setEvictSession(CommandWire.EvictSession.newBuilder()
                        .setSession(command.session().index())
                        .setUsed(command.used().value())
                        .setTerm(command.term().number()));
            case SequencedWrite command ->
                envelope.setSequencedWrite(CommandWire.SequencedWrite.newBuilder()
                        .setSession(command.number().session().index())
                        .setSequence(command.number().sequence())
                        .setLowest(command.number().lowest())
                        .setWrite(toWire(command.write())));
        }
        return envelope.build();
    }

    private static CommandWire.RegisterBroker.Builder fieldsOf(RegisterBroker command) {
        CommandWire.RegisterBroker.Builder wire = CommandWire.RegisterBroker.newBuilder()
                .setRegistration(RegistrationCodec.toWire(command.registration()))
                .setComplete(command.complete())
                .setLeaderTimeMillis(command.leaderTimeMillis());
        if (command.base() != null) {
            wire.setBase(toWire(command.base()));
        }
        if (command.process().isNew()) {
            wire.setNewProcess(command.process().number());
        }
        if (!command.endedDeletions().equals(LogIndex.NONE)) {
            wire.setEndedDeletions(command.endedDeletions().value());
        }
        if (command.sentAfter() != null) {
            wire.setSentAfter(toWire(command.sentAfter()));
        }
        return wire;
    }

    private static CommandWire.UnregisterBroker.Builder fieldsOf(UnregisterBroker command) {
        CommandWire.UnregisterBroker.Builder wire = CommandWire.UnregisterBroker.newBuilder()
                .setBroker(ValueCodec.toWire(command.broker()))
                .setEpoch(command.epoch().index());
        if (command.recorded()) {
            wire.setRecorded(true);
        }
        if (command.timestamp() != null) {
            wire.setTimestamp(command.timestamp());
        }
        return wire;
    }

    private static CommandWire.ExpireBroker.Builder fieldsOf(ExpireBroker command) {
        CommandWire.ExpireBroker.Builder wire = CommandWire.ExpireBroker.newBuilder()
                .setName(StrictWire.text(command.broker().name().value()))
                .setId(command.broker().id().value())
                .setEpoch(command.epoch().index())
                .setTerm(command.term().number());
        if (command.expectedVersion() != null) {
            wire.setExpectedVersion(ValueCodec.toWire(command.expectedVersion()));
        }
        return wire;
    }

    private static CommandWire.FenceBroker.Builder fieldsOf(FenceBroker command) {
        CommandWire.FenceBroker.Builder wire = CommandWire.FenceBroker.newBuilder()
                .setName(StrictWire.text(command.broker().name().value()))
                .setId(command.broker().id().value())
                .setEpoch(command.epoch().index())
                .setTerm(command.term().number())
                .setCause(command.cause().number())
                .setLeaderTimeMillis(command.leaderTimeMillis());
        if (command.expectedVersion() != null) {
            wire.setExpectedVersion(ValueCodec.toWire(command.expectedVersion()));
        }
        return wire;
    }

    private static CommandWire.DeleteTopic.Builder fieldsOf(DeleteTopic command) {
        CommandWire.DeleteTopic.Builder wire = CommandWire.DeleteTopic.newBuilder()
                .setTopic(StrictWire.text(command.topic().value()));
        if (command.cluster() != null) {
            wire.setCluster(StrictWire.text(command.cluster().value()));
        }
        if (command.lostWith() != null) {
            wire.setLostWith(StrictWire.text(command.lostWith().value()));
        }
        return wire;
    }

    private static CommandWire.ChangePermission.Builder fieldsOf(ChangePermission command) {
        CommandWire.ChangePermission.Builder wire = CommandWire.ChangePermission.newBuilder()
                .setBroker(StrictWire.text(command.broker().value()))
                .setWritable(command.writable())
                .setLeaderTimeMillis(command.leaderTimeMillis());
        if (command.drain()) {
            wire.setDrain(true);
        }
        return wire;
    }

    private static CommandWire.ReplaceKv.Builder fieldsOf(ReplaceKv command) {
        CommandWire.ReplaceKv.Builder wire =
                CommandWire.ReplaceKv.newBuilder().setPut(toWire(command.put()).getPutKv());
        command.replaced()
                .forEach((key, value) -> wire.addReplaced(CommandWire.ReplacedItem.newBuilder()
                        .setKey(StrictWire.text(key))
                        .setValue(StrictWire.text(value.text()))));
        return wire;
    }

    private static CommandWire.PutTopic.Builder fieldsOf(PutTopic command) {
        CommandWire.PutTopic.Builder wire = CommandWire.PutTopic.newBuilder()
                .setTopic(StrictWire.text(command.topic().value()));
        command.queues()
                .forEach((broker, config) -> wire.addQueues(CommandWire.BrokerQueues.newBuilder()
                        .setBroker(StrictWire.text(broker.value()))
                        .setSettings(ValueCodec.toWire(config))));
        if (command.pinned()) {
            wire.setMarked(true);
        }
        return wire;
    }

    private static CommandWire.DropTopics.Builder fieldsOf(DropTopics command) {
        CommandWire.DropTopics.Builder wire = CommandWire.DropTopics.newBuilder()
                .setName(StrictWire.text(command.broker().name().value()))
                .setId(command.broker().id().value())
                .setBase(toWire(command.base()));
        command.topics().forEach(topic -> wire.addTopics(StrictWire.text(topic.value())));
        if (command.complete()) {
            wire.setComplete(true);
        }
        return wire;
    }

    private static CommandWire.ChangeSettings.Builder fieldsOf(ChangeSettings command) {
        CommandWire.ChangeSettings.Builder wire =
                CommandWire.ChangeSettings.newBuilder().setInitial(command.initial());
        command.values()
                .forEach((setting, on) -> wire.addValues(CommandWire.SettingValue.newBuilder()
                        .setSetting(setting.number())
                        .setOn(on)));
        return wire;
    }

    /** @throws IllegalArgumentException from the constructors of the value types */
    static Command fromWire(CommandWire.CommandEnvelope envelope) {
        if (envelope.hasOrigin()) {
            throw new CommandFormatException("only a whole log entry may have an origin");
        }
        return switch (envelope.getCommandCase()) {
            case REGISTER_BROKER -> fromWire(envelope.getRegisterBroker());
            case UNREGISTER_BROKER -> fromWire(envelope.getUnregisterBroker());
            case EXPIRE_BROKER -> fromWire(envelope.getExpireBroker());
            case FENCE_BROKER -> fromWire(envelope.getFenceBroker());
            case UNFENCE_BROKER -> fromWire(envelope.getUnfenceBroker());
            case DELETE_TOPIC -> fromWire(envelope.getDeleteTopic());
            case CHANGE_PERMISSION -> fromWire(envelope.getChangePermission());
            case COMPARE_STATE -> new CompareState();
            case PUT_KV -> fromWire(envelope.getPutKv());
            case DELETE_KV -> fromWire(envelope.getDeleteKv());
            case REPLACE_KV -> fromWire(envelope.getReplaceKv());
            case PUT_TOPIC -> fromWire(envelope.getPutTopic());
            case DROP_TOPICS -> fromWire(envelope.getDropTopics());
            case CHANGE_SETTINGS -> fromWire(envelope.getChangeSettings());
            case CHANGE_MEMBERSHIP -> new ChangeMembership(MembershipCodec.fromWire(envelope.getChangeMembership()));
            case CHANGE_FAILOVER_GROUP -> fromWire(envelope.getChangeFailoverGroup());
            case PURGE_ROWS -> fromWire(envelope.getPurgeRows());
            case OPEN_SESSION -> new OpenSession();
            case CLOSE_SESSION -> fromWire(envelope.getCloseSession());
            case EVICT_SESSION -> fromWire(envelope.getEvictSession());
            case SEQUENCED_WRITE -> fromWire(envelope.getSequencedWrite());
            case COMMAND_NOT_SET -> throw new CommandFormatException("CommandEnvelope holds no command");
        };
    }

    private static RegisterBroker fromWire(CommandWire.RegisterBroker wire) {
        StrictWire.flag(wire.hasEndedDeletions(), wire.getEndedDeletions() != 0, "RegisterBroker.ended_deletions");
        return new RegisterBroker(
                RegistrationCodec.fromWire(wire.getRegistration()),
                wire.hasBase() ? fromWire(wire.getBase()) : null,
                wire.getComplete(),
                wire.getLeaderTimeMillis(),
                wire.hasNewProcess() ? BrokerProcess.ofNew(wire.getNewProcess()) : BrokerProcess.SAME,
                new LogIndex(wire.getEndedDeletions()),
                wire.hasSentAfter() ? fromWire(wire.getSentAfter()) : null);
    }

    static CommandWire.SentAfter toWire(SentAfter sent) {
        return CommandWire.SentAfter.newBuilder()
                .setNode(sent.node().value())
                .setBroker(sent.broker().value())
                .build();
    }

    static SentAfter fromWire(CommandWire.SentAfter wire) {
        return new SentAfter(new LogIndex(wire.getNode()), new LogIndex(wire.getBroker()));
    }

    static CommandWire.Base toWire(Base base) {
        return CommandWire.Base.newBuilder()
                .setEpoch(base.epoch().index())
                .setRevision(base.revision().value())
                .build();
    }

    static Base fromWire(CommandWire.Base wire) {
        return new Base(new Epoch(wire.getEpoch()), new LogIndex(wire.getRevision()));
    }

    private static UnregisterBroker fromWire(CommandWire.UnregisterBroker wire) {
        return new UnregisterBroker(
                ValueCodec.fromWire(wire.getBroker()),
                new Epoch(wire.getEpoch()),
                StrictWire.flag(wire.hasRecorded(), wire.getRecorded(), "UnregisterBroker.recorded"),
                wire.hasTimestamp() ? wire.getTimestamp() : null);
    }

    private static ExpireBroker fromWire(CommandWire.ExpireBroker wire) {
        return new ExpireBroker(
                ValueCodec.key(wire.getName(), wire.getId()),
                new Epoch(wire.getEpoch()),
                new Term(wire.getTerm()),
                wire.hasExpectedVersion() ? ValueCodec.fromWire(wire.getExpectedVersion()) : null);
    }

    private static FenceBroker fromWire(CommandWire.FenceBroker wire) {
        return new FenceBroker(
                ValueCodec.key(wire.getName(), wire.getId()),
                new Epoch(wire.getEpoch()),
                new Term(wire.getTerm()),
                FenceCause.of(wire.getCause()),
                wire.getLeaderTimeMillis(),
                wire.hasExpectedVersion() ? ValueCodec.fromWire(wire.getExpectedVersion()) : null);
    }

    private static UnfenceBroker fromWire(CommandWire.UnfenceBroker wire) {
        return new UnfenceBroker(
                ValueCodec.key(wire.getName(), wire.getId()), new Epoch(wire.getEpoch()), new Term(wire.getTerm()));
    }

    private static DeleteTopic fromWire(CommandWire.DeleteTopic wire) {
        return new DeleteTopic(
                new TopicName(wire.getTopic()),
                wire.hasCluster() ? new ClusterName(wire.getCluster()) : null,
                wire.hasLostWith() ? new BrokerName(wire.getLostWith()) : null);
    }

    private static ChangePermission fromWire(CommandWire.ChangePermission wire) {
        return new ChangePermission(
                new BrokerName(wire.getBroker()),
                wire.getWritable(),
                wire.getLeaderTimeMillis(),
                StrictWire.flag(wire.hasDrain(), wire.getDrain(), "ChangePermission.drain"));
    }

    private static PutKv fromWire(CommandWire.PutKv wire) {
        return new PutKv(new KvKey(new KvNamespace(wire.getNamespace()), wire.getKey()), new KvValue(wire.getValue()));
    }

    private static DeleteKv fromWire(CommandWire.DeleteKv wire) {
        return new DeleteKv(new KvKey(new KvNamespace(wire.getNamespace()), wire.getKey()));
    }

    private static ReplaceKv fromWire(CommandWire.ReplaceKv wire) {
        TreeMap<String, KvValue> replaced = new TreeMap<>();
        for (CommandWire.ReplacedItem item : wire.getReplacedList()) {
            putAscending(replaced, item.getKey(), new KvValue(item.getValue()), "ReplaceKv.replaced");
        }
        return new ReplaceKv(fromWire(wire.getPut()), replaced);
    }

    private static PutTopic fromWire(CommandWire.PutTopic wire) {
        TopicName topic = new TopicName(wire.getTopic());
        TreeMap<BrokerName, TopicConfig> queues = new TreeMap<>();
        for (CommandWire.BrokerQueues entry : wire.getQueuesList()) {
            ReportedTopic settings = ValueCodec.fromWire(topic, entry.getSettings());
            if (settings.mapping() != null) {
                throw new CommandFormatException("BrokerQueues.settings holds a mapping");
            }
            putAscending(queues, new BrokerName(entry.getBroker()), settings.config(), "PutTopic.queues");
        }
        return new PutTopic(topic, queues, StrictWire.flag(wire.hasMarked(), wire.getMarked(), "PutTopic.marked"));
    }

    private static DropTopics fromWire(CommandWire.DropTopics wire) {
        List<TopicName> topics = new ArrayList<>(wire.getTopicsCount());
        wire.getTopicsList().forEach(topic -> topics.add(new TopicName(topic)));
        return new DropTopics(
                ValueCodec.key(wire.getName(), wire.getId()),
                fromWire(wire.getBase()),
                topics,
                StrictWire.flag(wire.hasComplete(), wire.getComplete(), "DropTopics.complete"));
    }

    private static ChangeSettings fromWire(CommandWire.ChangeSettings wire) {
        TreeMap<ClusterSetting, Boolean> values = new TreeMap<>();
        for (CommandWire.SettingValue value : wire.getValuesList()) {
            putAscending(values, ClusterSetting.of(value.getSetting()), value.getOn(), "ChangeSettings.values");
        }
        return new ChangeSettings(values, wire.getInitial());
    }

    private static ChangeFailoverGroup fromWire(CommandWire.ChangeFailoverGroup wire) {
        return new ChangeFailoverGroup(
                FailoverGroupCodec.fromWire(wire.getNext()), EventKind.of(wire.getEvent()), new Term(wire.getTerm()));
    }

    private static PurgeRows fromWire(CommandWire.PurgeRows wire) {
        return new PurgeRows(
                new BrokerName(wire.getBroker()),
                wire.getFailoverGroup() ? PurgeRows.Kind.FAILOVER_GROUP : PurgeRows.Kind.TOMBSTONES,
                wire.getRevision());
    }

    private static CloseSession fromWire(CommandWire.CloseSession wire) {
        return new CloseSession(new SessionId(wire.getSession()));
    }

    private static EvictSession fromWire(CommandWire.EvictSession wire) {
        return new EvictSession(
                new SessionId(wire.getSession()), new LogIndex(wire.getUsed()), new Term(wire.getTerm()));
    }

    private static SequencedWrite fromWire(CommandWire.SequencedWrite wire) {
        if (!(fromWire(wire.getWrite()) instanceof Write write)) {
            throw new CommandFormatException("SequencedWrite.write is no write");
        }
        return new SequencedWrite(
                new WriteNumber(new SessionId(wire.getSession()), wire.getSequence(), wire.getLowest()), write);
    }

    private static <K extends Comparable<? super K>, V> void putAscending(
            SortedMap<K, V> map, K key, V value, String where) {
        if (!map.isEmpty() && map.lastKey().compareTo(key) >= 0) {
            throw new CommandFormatException(where + " is not ascending");
        }
        map.put(key, value);
    }
}
