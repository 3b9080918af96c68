package io.github.raftns.rpc.codec;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.rpc.message.RegisterBrokerRequest;
import io.github.raftns.rpc.model.ActingMaster;
import io.github.raftns.rpc.model.BrokerAddress;
import io.github.raftns.rpc.model.BrokerId;
import io.github.raftns.rpc.model.BrokerIdentity;
import io.github.raftns.rpc.model.BrokerName;
import io.github.raftns.rpc.model.ClusterName;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.zip.CRC32;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RegistrationFingerprintTest {
    private static final String STAMP = "1796072919028";

    @Test
    void sameBodyWithAnotherStampIsTheSame() {
        for (String stamp : List.of("1", "1796072949028", "99999999999999999999")) {
            assertThat(of(CapturedRegistration.BODY.replace(STAMP, stamp))).isEqualTo(of(CapturedRegistration.BODY));
        }
    }

    @Test
    void orderOfTheThreeFieldsDoesNotMatterForLeavingTheStampOut() {
        String turned = CapturedRegistration.BODY.replace(
                "{\"counter\":0,\"stateVersion\":0,\"timestamp\":" + STAMP + "}",
                "{\"timestamp\":" + STAMP + ",\"counter\":0,\"stateVersion\":0}");

        assertThat(turned).isNotEqualTo(CapturedRegistration.BODY);
        assertThat(of(turned.replace(STAMP, "5"))).isEqualTo(of(turned));
    }

    @Test
    void everyOtherChangeOfOneByteDiffers() {
        byte[] body = CapturedRegistration.BODY.getBytes(StandardCharsets.UTF_8);
        RegistrationFingerprint original = of(body);
        int stampStart = CapturedRegistration.BODY.indexOf(STAMP);
        for (int at = 0; at < body.length; at++) {
            boolean inStamp = at >= stampStart && at < stampStart + STAMP.length();
            byte kept = body[at];
            for (int value : new int[] {0, '0', '9', '"', '}', 'x', kept ^ 1, kept ^ 0x20}) {
                body[at] = (byte) value;
                boolean digit = value >= '0' && value <= '9';
                boolean same = value == (kept & 0xFF) || (inStamp && digit);
                assertThat(of(body).equals(original))
                        .as("byte %d as %d", at, value)
                        .isEqualTo(same);
            }
            body[at] = kept;
        }
    }

    @Test
    void stampOfTheDataVersionIsNotLeftOut() {
        assertThat(of(CapturedRegistration.BODY.replace("1796072919020", "1796072919021")))
                .isNotEqualTo(of(CapturedRegistration.BODY));
    }

    @Test
    void topicNamedLikeTheStampedFieldIsCoveredWhole() {
        String body = CapturedRegistration.BODY.replace("LabTopic", "mappingDataVersion");

        assertThat(of(body.replace("\"perm\":6", "\"perm\":4"))).isNotEqualTo(of(body));
        assertThat(of(body.replace(STAMP, "5"))).isEqualTo(of(body));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{\"counter\":0,\"stateVersion\":0,\"timestamp\":5,\"perm\":6}",
                "{\"counter\":0,\"timestamp\":5}",
                "{\"counter\":0,\"counter\":0,\"timestamp\":5}",
                "{\"counter\":0,\"stateVersion\":0,\"timestamp\":-5}",
                "{\"counter\":0,\"stateVersion\":0,\"timestamp\":\"5\"}",
                "{\"counter\":0,\"stateVersion\":0, \"timestamp\":5}",
                "{\"timestamp\":5}",
                "{\"counter\":0,\"stateVersion\":0,\"timestamp\":5"
            })
    void anythingButTheExactShapeIsCoveredWhole(String shape) {
        String body = "{\"mappingDataVersion\":" + shape;

        assertThat(of(body.replace("5", "6"))).isNotEqualTo(of(body));
    }

    @Test
    void aStampFarBehindTheBeginningIsCoveredLikeAnythingElse() {
        String body = CapturedRegistration.BODY.replace(
                "{\"filterServerList\"", " ".repeat(20_000) + "{\"filterServerList\"");
        assertThat(body).hasSizeGreaterThan(20_000);

        assertThat(of(body.replace(STAMP, "5"))).isNotEqualTo(of(body));
    }

    /** All but the beginning of a large body counts by another sum. */
    @Test
    void everyByteOfALargeBodyCounts() {
        byte[] body = CapturedRegistration.BODY
                .replace("LabTopic\":{", "x".repeat(9_000) + "\":{")
                .getBytes(StandardCharsets.UTF_8);
        RegistrationFingerprint original = of(body);
        for (int at = 1_000; at < body.length; at++) {
            body[at] ^= 1;
            assertThat(of(body)).as("byte %d", at).isNotEqualTo(original);
            body[at] ^= 1;
        }
        assertThat(of(body)).isEqualTo(original);
    }

    @Test
    void stampTextInsideAStringIsCoveredWhole() {
        String text = "\\\"mappingDataVersion\\\":{\\\"counter\\\":0,\\\"stateVersion\\\":0,\\\"timestamp\\\":5}";
        String body = CapturedRegistration.BODY.replace("\"topicName\":\"LabTopic\"", "\"topicName\":\"" + text + "\"");

        assertThat(of(body.replace(":5}", ":6}"))).isNotEqualTo(of(body));
    }

    @Test
    void aRightChecksumOfTheSenderChangesNothing() {
        for (String stamp : List.of(STAMP, "1", "1796072949028")) {
            for (String body :
                    List.of(CapturedRegistration.BODY, " ".repeat(20_000) + CapturedRegistration.BODY, "{}", "")) {
                String sent = body.replace(STAMP, stamp);
                assertThat(of(summed(sent, crc32(sent)))).isEqualTo(of(summed(sent, 0)));
            }
        }
    }

    @Test
    void aRepeatOfALargeBodyIsTheSameAlthoughItsChecksumDiffers() {
        String body = CapturedRegistration.BODY + " ".repeat(20_000) + "x";
        String other = CapturedRegistration.BODY + " ".repeat(20_000) + "y";

        String repeated = body.replace(STAMP, "1796072949028");

        assertThat(of(summed(repeated, crc32(repeated)))).isEqualTo(of(summed(body, crc32(body))));
        assertThat(of(summed(other, crc32(body)))).isNotEqualTo(of(summed(body, crc32(body))));
        assertThat(of(summed(other, crc32(other)))).isNotEqualTo(of(summed(body, crc32(body))));
    }

    @Test
    void aFalseChecksumOfTheSenderDiffers() {
        String body = CapturedRegistration.BODY;
        for (int bit = 0; bit < 31; bit++) {
            assertThat(of(summed(body, crc32(body) ^ 1 << bit))).isNotEqualTo(of(summed(body, 0)));
        }
    }

    @Test
    void everyHeaderFieldCounts() {
        BrokerIdentity broker = broker("c", "b", 0, "a");
        Set<RegistrationFingerprint> all = new HashSet<>();
        all.add(of(request(broker, "h", 1, ActingMaster.ENABLED, "z", false, 0, "{}")));
        all.add(of(request(broker("d", "b", 0, "a"), "h", 1, ActingMaster.ENABLED, "z", false, 0, "{}")));
        all.add(of(request(broker("c", "d", 0, "a"), "h", 1, ActingMaster.ENABLED, "z", false, 0, "{}")));
        all.add(of(request(broker("c", "b", 1, "a"), "h", 1, ActingMaster.ENABLED, "z", false, 0, "{}")));
        all.add(of(request(broker("c", "b", 0, "d"), "h", 1, ActingMaster.ENABLED, "z", false, 0, "{}")));
        all.add(of(request(broker, null, 1, ActingMaster.ENABLED, "z", false, 0, "{}")));
        all.add(of(request(broker, "", 1, ActingMaster.ENABLED, "z", false, 0, "{}")));
        all.add(of(request(broker, "h", 2, ActingMaster.ENABLED, "z", false, 0, "{}")));
        all.add(of(request(broker, "h", 1, ActingMaster.UNSAID, "z", false, 0, "{}")));
        all.add(of(request(broker, "h", 1, ActingMaster.DISABLED, "z", false, 0, "{}")));
        all.add(of(request(broker, "h", 1, ActingMaster.ENABLED, null, false, 0, "{}")));
        all.add(of(request(broker, "h", 1, ActingMaster.ENABLED, "z", true, 0, "{}")));
        all.add(of(request(broker, "h", 1, ActingMaster.ENABLED, "z", false, 0, "")));
        all.add(RegistrationFingerprint.of(request(broker, "h", 1, ActingMaster.ENABLED, "z", false, 0, "{}"), 407));

        assertThat(all).hasSize(14);
    }

    @Test
    void compressedBodyIsCoveredWholeAndItsPositionIsLeftAlone() {
        ByteBuffer body = ByteBuffer.allocateDirect(64);
        body.put(("x" + "\"mappingDataVersion\":{\"counter\":0").getBytes(StandardCharsets.UTF_8))
                .flip();
        RegisterBrokerRequest request = new RegisterBrokerRequest(
                broker("c", "b", 0, "a"), null, 0, ActingMaster.UNSAID, null, false, 0, body.asReadOnlyBuffer());

        RegistrationFingerprint first = RegistrationFingerprint.of(request, 479);
        assertThat(RegistrationFingerprint.of(request, 479)).isEqualTo(first);
        assertThat(request.body().position()).isZero();
        body.put(0, (byte) 'y');
        assertThat(RegistrationFingerprint.of(request, 479)).isNotEqualTo(first);
    }

    private static RegisterBrokerRequest summed(String body, int bodyCrc32) {
        return request(broker("c", "b", 0, "a"), "h", 1, ActingMaster.ENABLED, "z", false, bodyCrc32, body);
    }

    private static int crc32(String body) {
        CRC32 crc = new CRC32();
        crc.update(body.getBytes(StandardCharsets.UTF_8));
        return (int) (crc.getValue() & 0x7FFF_FFFF);
    }

    private static RegistrationFingerprint of(String body) {
        return of(body.getBytes(StandardCharsets.UTF_8));
    }

    private static RegistrationFingerprint of(byte[] body) {
        return of(new RegisterBrokerRequest(
                broker("c", "b", 0, "a"), null, 0, ActingMaster.UNSAID, null, false, 0, ByteBuffer.wrap(body)));
    }

    private static RegistrationFingerprint of(RegisterBrokerRequest request) {
        return RegistrationFingerprint.of(request, 479);
    }

    private static BrokerIdentity broker(String cluster, String name, long id, String address) {
        return new BrokerIdentity(
                new ClusterName(cluster), new BrokerName(name), new BrokerId(id), new BrokerAddress(address));
    }

    private static RegisterBrokerRequest request(
            BrokerIdentity broker,
            String ha,
            long timeout,
            ActingMaster acting,
            String zone,
            boolean compressed,
            int crc,
            String body) {
        return new RegisterBrokerRequest(
                broker, ha, timeout, acting, zone, compressed, crc, CapturedRegistration.bytes(body));
    }
}
