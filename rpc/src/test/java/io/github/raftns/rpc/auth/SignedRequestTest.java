package io.github.raftns.rpc.auth;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.rpc.message.ExtensionFields;
import io.github.raftns.rpc.message.OutgoingRequest;
import io.github.raftns.rpc.message.RequestCode;
import io.github.raftns.rpc.model.EncodedBody;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class SignedRequestTest {
    private static final String SECRET = "a long secret";
    private static final Credentials OPS = new Credentials("ops", SECRET);
    private static final long NOW = 1_000_000;
    private static final OutgoingRequest LOOKUP = OutgoingRequest.of(
            RequestCode.LOOKUP_ROUTE, new TreeMap<>(Map.of("topic", "bestellungen-ü")), EncodedBody.utf8("body"));

    private final OutgoingRequest stock = RequestSigner.stock(OPS).sign(LOOKUP);
    private final OutgoingRequest ours = RequestSigner.forNodes(OPS, () -> NOW).sign(LOOKUP);

    /** The expected values were computed with Python's hmac module from the description of the wire protocol. */
    @Test
    void bothSignaturesAreTheDocumentedOnes() {
        assertThat(stock.extFields()).containsEntry("Signature", "EKzbFtjAhDv1JN1/8ZAzGoPW1s4=");
        assertThat(ours.extFields())
                .containsEntry("raftnsSignature", "MC4pRDWGBE4YOdb+kPSx+i6/H2T01sKxGKqnDhTM06g=")
                .doesNotContainKey("Signature");
    }

    @Test
    void aSignatureFitsOnlyItsSecretItsValuesAndItsBody() {
        for (OutgoingRequest request : List.of(stock, ours)) {
            assertThat(received(request, Map.of()).isSignedWith(SECRET)).isTrue();
            assertThat(received(request, Map.of()).isSignedWith(SECRET + "!")).isFalse();
            assertThat(received(request, Map.of("topic", "other")).isSignedWith(SECRET))
                    .isFalse();
            assertThat(received(request, Map.of("clusterName", "added")).isSignedWith(SECRET))
                    .isFalse();
            assertThat(new SignedRequest(request.code(), request.extFields(), ByteBuffer.allocate(1))
                            .isSignedWith(SECRET))
                    .isFalse();
        }
    }

    @Test
    void aKeyWithoutASignatureProvesNothing() {
        assertThat(received(LOOKUP, Map.of("AccessKey", "ops")).isSignedWith(SECRET))
                .isFalse();
    }

    @Test
    void aStockSignatureHoldsBesideTheFieldsThatPeersAndTheProxyAddAfterSigning() {
        assertThat(received(stock, Map.of("__ZONE_NAME", "east", "__ZONE_MODE", "true"))
                        .isSignedWith(SECRET))
                .isTrue();
        assertThat(received(stock, Map.of("SecurityToken", "token")).isSignedWith(SECRET))
                .isTrue();
        assertThat(received(stock, Map.of(ExtensionFields.REQUEST, "1", ExtensionFields.RELAYED, "1"))
                        .isSignedWith(SECRET))
                .isTrue();
    }

    @Test
    void onlyOurSignatureCoversTheCodeAndTheTime() {
        ByteBuffer body = LOOKUP.body().buffer();
        long window = SignedRequest.CLOCK_DIFFERENCE_MAX.toMillis();

        assertThat(new SignedRequest(RequestCode.DELETE_TOPIC, stock.extFields(), body).isSignedWith(SECRET))
                .isTrue();
        assertThat(received(stock, Map.of()).isCurrent(Long.MAX_VALUE)).isTrue();

        assertThat(new SignedRequest(RequestCode.DELETE_TOPIC, ours.extFields(), body).isSignedWith(SECRET))
                .isFalse();
        assertThat(received(ours, Map.of("raftnsTime", "1000001")).isSignedWith(SECRET))
                .isFalse();
        assertThat(received(ours, Map.of()).isCurrent(NOW + window)).isTrue();
        assertThat(received(ours, Map.of()).isCurrent(NOW + window + 1)).isFalse();
        assertThat(received(ours, Map.of()).isCurrent(NOW - window - 1)).isFalse();
        assertThat(received(ours, Map.of("raftnsTime", "soon")).isCurrent(NOW)).isFalse();
    }

    @Test
    void aProxyDoesNotSignWhatItRelays() {
        OutgoingRequest relayed =
                OutgoingRequest.of(RequestCode.DELETE_TOPIC, new TreeMap<>(Map.of(ExtensionFields.RELAYED, "1")));

        assertThat(RequestSigner.forNodes(OPS, () -> NOW).sign(relayed)).isEqualTo(relayed);
    }

    @Test
    void noTextShowsTheSecretOrTheSignature() {
        SignedRequest signed = received(stock, Map.of());

        assertThat(OPS + " " + signed).doesNotContain(SECRET, signed.signature());
    }

    private static SignedRequest received(OutgoingRequest request, Map<String, String> changes) {
        SortedMap<String, String> fields = new TreeMap<>(request.extFields());
        fields.putAll(changes);
        return new SignedRequest(request.code(), fields, request.body().buffer());
    }
}
