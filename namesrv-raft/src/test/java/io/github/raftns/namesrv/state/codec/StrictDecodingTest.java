package io.github.raftns.namesrv.state.codec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import com.google.protobuf.UnknownFieldSet;
import io.github.raftns.namesrv.state.command.BrokerProcess;
import io.github.raftns.namesrv.state.command.Command;
import io.github.raftns.namesrv.state.command.PutKv;
import io.github.raftns.namesrv.state.command.RegisterBroker;
import io.github.raftns.namesrv.state.command.SequencedWrite;
import io.github.raftns.namesrv.state.outcome.Outcome;
import io.github.raftns.namesrv.state.row.SentAfter;
import io.github.raftns.namesrv.wire.CommandWire;
import io.github.raftns.namesrv.wire.LeaderRequestWire;
import io.github.raftns.namesrv.wire.OutcomeWire;
import io.github.raftns.namesrv.wire.ValueWire;
import io.github.raftns.rpc.model.BrokerName;
import io.github.raftns.rpc.model.KvValue;
import io.github.raftns.rpc.model.LogIndex;
import io.github.raftns.rpc.model.SessionId;
import io.github.raftns.rpc.model.WriteNumber;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class StrictDecodingTest {
    static Stream<Command> everyCommand() {
        return Golden.commands().values().stream();
    }

    @Test
    void anotherFormatIsRefusedByItsNumber() {
        byte[] later = CommandWire.CommandEnvelope.newBuilder()
                .setFormat(2)
                .setCompareState(CommandWire.CompareState.getDefaultInstance())
                .build()
                .toByteArray();

        assertThatThrownBy(() -> decode(later))
                .isInstanceOf(CommandFormatException.class)
                .hasMessageContaining("format 2")
                .hasMessageContaining("reads and writes 1");
    }

    @Test
    void aMissingFormatIsRefused() {
        byte[] bytes = CommandWire.CommandEnvelope.newBuilder()
                .setCompareState(CommandWire.CompareState.getDefaultInstance())
                .build()
                .toByteArray();

        assertThatThrownBy(() -> decode(bytes))
                .isInstanceOf(CommandFormatException.class)
                .hasMessageContaining("CommandEnvelope.format is missing");
    }

    @Test
    void anUnknownKindIsRefusedByItsNumber() {
        byte[] bytes = CommandWire.CommandEnvelope.newBuilder()
                .setFormat(1)
                .setUnknownFields(UnknownFieldSet.newBuilder()
                        .addField(
                                77,
                                UnknownFieldSet.Field.newBuilder()
                                        .addLengthDelimited(com.google.protobuf.ByteString.EMPTY)
                                        .build())
                        .build())
                .build()
                .toByteArray();

        assertThatThrownBy(() -> decode(bytes))
                .isInstanceOf(CommandFormatException.class)
                .hasMessageContaining("CommandEnvelope has unknown fields [77]");
    }

    @Test
    void anEnvelopeWithoutACommandIsRefused() {
        byte[] bytes =
                CommandWire.CommandEnvelope.newBuilder().setFormat(1).build().toByteArray();

        assertThatThrownBy(() -> decode(bytes))
                .isInstanceOf(CommandFormatException.class)
                .hasMessageContaining("holds no command");
        assertThatThrownBy(() -> decode(new byte[0])).isInstanceOf(CommandFormatException.class);
    }

    @ParameterizedTest
    @MethodSource("everyCommand")
    void bytesCutAnywhereAreRefused(Command command) {
        byte[] bytes = CommandCodec.encode(command);
        for (int length = 0; length < bytes.length; length++) {
            byte[] cut = Arrays.copyOf(bytes, length);
            assertThatThrownBy(() -> decode(cut))
                    .as("%d of %d bytes of %s", length, bytes.length, command)
                    .isInstanceOf(CommandFormatException.class);
        }
    }

    @ParameterizedTest
    @MethodSource("everyCommand")
    void trailingBytesAreRefused(Command command) {
        byte[] bytes = CommandCodec.encode(command);
        byte[] zero = Arrays.copyOf(bytes, bytes.length + 1);
        byte[] formatAgain = Arrays.copyOf(bytes, bytes.length + 2);
        formatAgain[bytes.length] = 8;
        formatAgain[bytes.length + 1] = 1;

        assertThatThrownBy(() -> decode(zero)).isInstanceOf(CommandFormatException.class);
        assertThatThrownBy(() -> decode(formatAgain))
                .isInstanceOf(CommandFormatException.class)
                .hasMessageContaining("repeated or trail");
    }

    /** Takes each field that is there away, one at a time, at every depth: what is then still read must be optional. */
    @ParameterizedTest
    @MethodSource("everyCommand")
    void everyFieldIsEitherRequiredOrMayBeAbsentByContract(Command command) throws InvalidProtocolBufferException {
        CommandWire.CommandEnvelope whole = CommandWire.CommandEnvelope.parseFrom(CommandCodec.encode(command));
        for (Mutation mutation : Mutation.eachFieldTakenAway(whole)) {
            byte[] bytes = mutation.message().toByteArray();
            if (OPTIONAL.contains(mutation.path())) {
                assertThat(decode(bytes)).as(mutation.path()).isNotEqualTo(command);
            } else {
                assertThatThrownBy(() -> decode(bytes)).as(mutation.path()).isInstanceOf(CommandFormatException.class);
            }
        }
    }

    @ParameterizedTest
    @MethodSource("everyCommand")
    void anUnknownFieldIsRefusedAtEveryDepth(Command command) throws InvalidProtocolBufferException {
        CommandWire.CommandEnvelope whole = CommandWire.CommandEnvelope.parseFrom(CommandCodec.encode(command));
        List<Mutation> mutations = Mutation.unknownFieldInEachMessage(whole);
        assertThat(mutations).isNotEmpty();
        for (Mutation mutation : mutations) {
            byte[] bytes = mutation.message().toByteArray();
            assertThatThrownBy(() -> decode(bytes))
                    .as(mutation.path())
                    .isInstanceOf(CommandFormatException.class)
                    .hasMessageContaining("unknown fields [9999]");
        }
    }

    @Test
    void anImpossibleValueIsRefused() {
        byte[] blankName = CommandWire.CommandEnvelope.newBuilder()
                .setFormat(1)
                .setDeleteTopic(CommandWire.DeleteTopic.newBuilder().setTopic(" "))
                .build()
                .toByteArray();

        assertThatThrownBy(() -> decode(blankName))
                .isInstanceOf(CommandFormatException.class)
                .hasMessageContaining("topic is missing or blank");
    }

    @Test
    void anUnknownEnumerationValueIsRefused() throws InvalidProtocolBufferException {
        CommandWire.CommandEnvelope.Builder envelope =
                CommandWire.CommandEnvelope.parseFrom(CommandCodec.encode(Golden.fullRegistration())).toBuilder();
        envelope.getRegisterBrokerBuilder().getRegistrationBuilder().setActingMasterValue(9);
        byte[] bytes = envelope.build().toByteArray();

        assertThatThrownBy(() -> decode(bytes))
                .isInstanceOf(CommandFormatException.class)
                .hasMessageContaining("acting_master");
    }

    @Test
    void topicsOfFormatOneOutOfOrderOrBesideChunksAreRefused() throws IOException {
        CommandWire.CommandEnvelope.Builder envelope = formatOneRegistration().toBuilder();
        ValueWire.Registration.Builder registration =
                envelope.getRegisterBrokerBuilder().getRegistrationBuilder();

        registration.addTopics(registration.getTopics(0));
        assertRefused(envelope, "not ascending");
        registration.addPackedBuckets(ByteString.EMPTY);
        assertRefused(envelope, "both topics and packed_buckets");
    }

    @Test
    void twoPackedBucketsOfOneBucketAreRefused() throws InvalidProtocolBufferException {
        CommandWire.CommandEnvelope.Builder envelope = golden("command-2-register-broker-full");
        ValueWire.Registration.Builder registration =
                envelope.getRegisterBrokerBuilder().getRegistrationBuilder();
        registration.addPackedBuckets(registration.getPackedBuckets(0));

        assertRefused(envelope, "two packed buckets of topics are of bucket");
    }

    private static CommandWire.CommandEnvelope formatOneRegistration() throws IOException {
        return CommandWire.CommandEnvelope.parseFrom(GoldenBytesTest.bytes("command-1-register-broker-full"));
    }

    @Test
    void brokersOfATopicOutOfOrderAreRefused() throws InvalidProtocolBufferException {
        CommandWire.CommandEnvelope.Builder envelope = golden("command-1-put-topic");
        CommandWire.PutTopic.Builder put = envelope.getPutTopicBuilder();

        put.addQueues(put.getQueues(1));
        assertRefused(envelope, "PutTopic.queues is not ascending");
        put.setQueues(2, put.getQueues(0));
        assertRefused(envelope, "PutTopic.queues is not ascending");
    }

    @Test
    void aTopicThatIsPutHasNoMapping() throws IOException {
        CommandWire.CommandEnvelope.Builder envelope = golden("command-1-put-topic");
        ValueWire.TopicMapping mapping = formatOneRegistration()
                .getRegisterBroker()
                .getRegistration()
                .getTopics(0)
                .getSettings()
                .getMapping();
        envelope.getPutTopicBuilder().getQueuesBuilder(0).getSettingsBuilder().setMapping(mapping);

        assertRefused(envelope, "BrokerQueues.settings holds a mapping");
    }

    @Test
    void topicsToDropOutOfOrderAreRefused() throws InvalidProtocolBufferException {
        CommandWire.CommandEnvelope.Builder envelope = golden("command-1-drop-topics");
        envelope.getDropTopicsBuilder().addTopics("StaticTopic");

        assertRefused(envelope, "topics are not ascending at StaticTopic");
    }

    @Test
    void settingsOutOfOrderOrGivenTwiceAreRefused() throws InvalidProtocolBufferException {
        CommandWire.CommandEnvelope.Builder envelope = golden("command-1-change-settings");
        CommandWire.ChangeSettings.Builder change = envelope.getChangeSettingsBuilder();
        change.addValues(change.getValues(change.getValuesCount() - 1));

        assertRefused(envelope, "ChangeSettings.values is not ascending");
    }

    @Test
    void aSettingThatNoReleaseKnowsIsRefusedByItsNumber() throws InvalidProtocolBufferException {
        CommandWire.CommandEnvelope.Builder envelope = golden("command-1-change-settings");
        envelope.getChangeSettingsBuilder()
                .addValues(CommandWire.SettingValue.newBuilder().setSetting(99).setOn(true));

        assertRefused(envelope, "unknown cluster setting 99");
    }

    @Test
    void namesAndTextsOfTheConfigurationAreCheckedAsOnTheClientPort() throws InvalidProtocolBufferException {
        CommandWire.CommandEnvelope.Builder blankKey = golden("command-1-put-kv");
        blankKey.getPutKvBuilder().setKey(" ");
        CommandWire.CommandEnvelope.Builder longValue = golden("command-1-put-kv");
        longValue.getPutKvBuilder().setValue("v".repeat(KvValue.LENGTH_MAX + 1));
        CommandWire.CommandEnvelope.Builder blankNamespace = golden("command-1-delete-kv");
        blankNamespace.getDeleteKvBuilder().setNamespace("");

        assertRefused(blankKey, "key is missing or blank");
        assertRefused(longValue, "value has 59001 characters");
        assertRefused(blankNamespace, "namespace is missing or blank");
    }

    @Test
    void aWriteInASessionHoldsAWriteAndNothingElse() throws InvalidProtocolBufferException {
        for (String file :
                List.of("command-1-expire-broker", "command-1-change-settings", "command-1-sequenced-write")) {
            CommandWire.CommandEnvelope.Builder envelope = golden("command-1-sequenced-write");
            envelope.getSequencedWriteBuilder().setWrite(golden(file));

            assertRefused(envelope, "SequencedWrite.write is no write");
        }
    }

    @Test
    void aWriteInASessionIsWithinTheWindow() throws InvalidProtocolBufferException {
        CommandWire.CommandEnvelope.Builder envelope = golden("command-1-sequenced-write");
        envelope.getSequencedWriteBuilder().setSequence(7 + WriteNumber.WINDOW);

        assertRefused(envelope, "sequence 39 is not one of the 32 that begin at the lowest, 7");
    }

    /** One that is too large for an entry, and so refused for good, must be so at every repeat. */
    @Test
    void everyRepeatOfAWriteHasTheSameLength() {
        PutKv write = (PutKv) Golden.commands().get("command-1-put-kv");
        SessionId session = new SessionId(1);

        assertThat(CommandCodec.encode(new SequencedWrite(new WriteNumber(session, 300, 1 + 300 - 32), write)))
                .hasSameSizeAs(CommandCodec.encode(new SequencedWrite(new WriteNumber(session, 300, 300), write)))
                .hasSameSizeAs(CommandCodec.encode(new SequencedWrite(new WriteNumber(session, 1, 1), write)));
    }

    @Test
    void aConfirmationForARegistrationNamesItWhole() {
        LeaderRequestWire.Confirm whole = LeaderRequestWire.Confirm.newBuilder()
                .setBrokerName("a")
                .setBrokerId(0)
                .setEpoch(1)
                .build();
        Map<String, LeaderRequestWire.Confirm.Builder> broken = Map.of(
                "broker_name", whole.toBuilder().clearBrokerName(),
                "broker_id", whole.toBuilder().clearBrokerId(),
                "epoch", whole.toBuilder().clearEpoch(),
                "is missing or blank", whole.toBuilder().setBrokerName(" "),
                "Epoch is negative", whole.toBuilder().setEpoch(-1));
        broken.forEach((expected, confirm) -> assertThatThrownBy(() ->
                        LeaderRequestCodec.decode(ByteBuffer.wrap(LeaderRequestWire.LeaderRequestEnvelope.newBuilder()
                                .setFormat(1)
                                .setConfirm(confirm)
                                .build()
                                .toByteArray())))
                .as(expected)
                .isInstanceOf(CommandFormatException.class)
                .hasMessageContaining(expected));
    }

    @Test
    void anUpdateHasChangesAndNamesWhatItUpdates() throws InvalidProtocolBufferException {
        LeaderRequestWire.LeaderRequestEnvelope whole = LeaderRequestWire.LeaderRequestEnvelope.parseFrom(
                LeaderRequestCodec.encode(Golden.requests().get("intent-1-update")));
        Map<String, LeaderRequestWire.Update.Builder> broken = Map.of(
                "Update.changes", whole.getUpdate().toBuilder().clearChanges(),
                "Update.epoch", whole.getUpdate().toBuilder().clearEpoch());
        broken.forEach((expected, update) -> assertThatThrownBy(() -> LeaderRequestCodec.decode(ByteBuffer.wrap(
                        whole.toBuilder().setUpdate(update).build().toByteArray())))
                .as(expected)
                .isInstanceOf(CommandFormatException.class)
                .hasMessageContaining(expected));
    }

    @Test
    void requestsAndOutcomesOfAnotherFormatAreRefused() {
        byte[] request = LeaderRequestWire.LeaderRequestEnvelope.newBuilder()
                .setFormat(3)
                .build()
                .toByteArray();
        byte[] outcome =
                OutcomeWire.OutcomeEnvelope.newBuilder().setFormat(3).build().toByteArray();

        assertThatThrownBy(() -> LeaderRequestCodec.decode(ByteBuffer.wrap(request)))
                .isInstanceOf(CommandFormatException.class)
                .hasMessageContaining("format 3");
        assertThatThrownBy(() -> OutcomeCodec.decode(ByteBuffer.wrap(outcome)))
                .isInstanceOf(CommandFormatException.class)
                .hasMessageContaining("format 3");
    }

    @Test
    void aRefusalThatNoReleaseKnowsIsRefused() {
        byte[] outcome = OutcomeWire.OutcomeEnvelope.newBuilder()
                .setFormat(1)
                .setRefused(OutcomeWire.Refused.newBuilder().setReason(99).setDetail(""))
                .build()
                .toByteArray();

        assertThatThrownBy(() -> OutcomeCodec.decode(ByteBuffer.wrap(outcome)))
                .isInstanceOf(CommandFormatException.class)
                .hasMessageContaining("99");
    }

    @Test
    void halfASurrogatePairIsNotWrittenAsAQuestionMark() {
        assertThatThrownBy(() -> OutcomeCodec.encode(new Outcome.Unknown("half \ud800 a pair")))
                .isInstanceOf(CommandFormatException.class);
        assertThatThrownBy(() -> new BrokerName("broker\udc00")).isInstanceOf(IllegalArgumentException.class);
    }

    private static final List<String> OPTIONAL = List.of(
            "register_broker.base",
            "register_broker.new_process",
            "register_broker.ended_deletions",
            "register_broker.sent_after",
            "unregister_broker.recorded",
            "unregister_broker.timestamp",
            "drop_topics.complete",
            "register_broker.registration.ha_server_address",
            "register_broker.registration.zone",
            "register_broker.registration.filter_servers",
            "register_broker.registration.filter_servers.addresses",
            "register_broker.registration.packed_buckets",
            "expire_broker.expected_version",
            "fence_broker.expected_version",
            "delete_topic.cluster",
            "delete_topic.lost_with",
            // a list without members is the list of none
            "put_topic.queues",
            "drop_topics.topics",
            "replace_kv.replaced",
            "change_membership.members",
            "change_settings.values");

    private static CommandWire.CommandEnvelope.Builder golden(String file) throws InvalidProtocolBufferException {
        return CommandWire.CommandEnvelope.parseFrom(
                CommandCodec.encode(Golden.commands().get(file)))
                .toBuilder();
    }

    private static void assertRefused(CommandWire.CommandEnvelope.Builder envelope, String why) {
        byte[] bytes = envelope.build().toByteArray();
        assertThatThrownBy(() -> decode(bytes))
                .isInstanceOf(CommandFormatException.class)
                .hasMessageContaining(why);
    }

    private static Command decode(byte[] bytes) {
        return CommandCodec.decode(ByteBuffer.wrap(bytes)).command();
    }

    /** A message that differs from a good one in one place. */
    private record Mutation(String path, Message message) {
        static List<Mutation> eachFieldTakenAway(Message message) {
            List<Mutation> mutations = new ArrayList<>();
            everywhere(message, "", mutations, (part, prefix) -> {
                List<Mutation> here = new ArrayList<>();
                part.getAllFields()
                        .keySet()
                        .forEach(field -> here.add(new Mutation(
                                prefix + field.getName(),
                                part.toBuilder().clearField(field).build())));
                return here;
            });
            return mutations;
        }

        static List<Mutation> unknownFieldInEachMessage(Message message) {
            UnknownFieldSet unknown = UnknownFieldSet.newBuilder()
                    .addField(
                            9999,
                            UnknownFieldSet.Field.newBuilder().addVarint(1).build())
                    .build();
            List<Mutation> mutations = new ArrayList<>();
            everywhere(
                    message,
                    "",
                    mutations,
                    (part, prefix) -> List.of(new Mutation(
                            prefix, part.toBuilder().setUnknownFields(unknown).build())));
            return mutations;
        }

        private interface Change {
            List<Mutation> of(Message part, String prefix);
        }

        private static void everywhere(Message message, String prefix, List<Mutation> mutations, Change change) {
            mutations.addAll(change.of(message, prefix));
            message.getAllFields().forEach((field, value) -> {
                if (field.getJavaType() != com.google.protobuf.Descriptors.FieldDescriptor.JavaType.MESSAGE) {
                    return;
                }
                String inner = prefix + field.getName() + ".";
                List<Mutation> parts = new ArrayList<>();
                if (field.isRepeated()) {
                    for (int i = 0; i < message.getRepeatedFieldCount(field); i++) {
                        int position = i;
                        List<Mutation> ofOne = new ArrayList<>();
                        everywhere((Message) message.getRepeatedField(field, i), inner, ofOne, change);
                        ofOne.forEach(part -> parts.add(new Mutation(
                                part.path(),
                                message.toBuilder()
                                        .setRepeatedField(field, position, part.message())
                                        .build())));
                    }
                } else {
                    List<Mutation> ofOne = new ArrayList<>();
                    everywhere((Message) value, inner, ofOne, change);
                    ofOne.forEach(part -> parts.add(new Mutation(
                            part.path(),
                            message.toBuilder().setField(field, part.message()).build())));
                }
                mutations.addAll(parts);
            });
        }
    }

    @Test
    void theMutationsReachTheDeepestMessage() throws InvalidProtocolBufferException {
        RegisterBroker full = Golden.fullRegistration();
        CommandWire.CommandEnvelope whole =
                CommandWire.CommandEnvelope.parseFrom(CommandCodec.encode(new RegisterBroker(
                        full.registration(),
                        full.base(),
                        true,
                        0,
                        BrokerProcess.NEW,
                        new LogIndex(3),
                        new SentAfter(new LogIndex(2), new LogIndex(1)))));
        assertThat(Mutation.eachFieldTakenAway(whole))
                .extracting(Mutation::path)
                .contains("register_broker.registration.version.counter")
                .containsAll(OPTIONAL.stream()
                        .filter(path -> path.startsWith("register_broker."))
                        .toList());
    }
}
