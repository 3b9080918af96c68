package io.github.raftns.rpc.codec;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.rpc.message.Extensions;
import io.github.raftns.rpc.message.FrameworkReplies;
import io.github.raftns.rpc.message.HeaderForm;
import io.github.raftns.rpc.message.IncomingResponse;
import io.github.raftns.rpc.message.LookupRouteRequest;
import io.github.raftns.rpc.message.OutgoingRequest;
import io.github.raftns.rpc.message.RequestHeader;
import io.github.raftns.rpc.message.Response;
import io.github.raftns.rpc.model.DataVersion;
import io.github.raftns.rpc.model.EncodedBody;
import io.github.raftns.rpc.model.TopicName;
import io.github.raftns.testkit.RawFrame;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.buffer.UnpooledByteBufAllocator;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class EncoderTest {
    @Test
    void jsonReplyHasTheCapturedBytes() {
        ByteBuf frame = encode(HeaderForm.JSON, 38, Response.ok(new TreeMap<>(), EncodedBody.EMPTY));

        assertThat(bytes(frame))
                .isEqualTo(RawFrame.json("{\"code\":0,\"extFields\":{},\"flag\":1,\"language\":\"JAVA\",\"opaque\":38,"
                                + "\"serializeTypeCurrentRPC\":\"JSON\",\"version\":493}")
                        .bytes());
    }

    @Test
    void jsonReplyKeepsFieldsAndExtFieldsInAlphabeticalOrderAndEscapes() {
        Response response = new Response(
                1,
                "a\"b\\c\n\t\u0001é\ud83d\ude00/",
                new TreeMap<>(Map.of("masterAddr", "m", "haServerAddr", "h")),
                EncodedBody.utf8("B"));

        assertThat(bytes(encode(HeaderForm.JSON, -5, response)))
                .isEqualTo(RawFrame.json(
                                "{\"code\":1,\"extFields\":{\"haServerAddr\":\"h\",\"masterAddr\":\"m\"},\"flag\":1,"
                                        + "\"language\":\"JAVA\",\"opaque\":-5,\"remark\":\"a\\\"b\\\\c\\n\\t\\u0001é\ud83d\ude00/\","
                                        + "\"serializeTypeCurrentRPC\":\"JSON\",\"version\":493}",
                                "B")
                        .bytes());
    }

    @ParameterizedTest
    @EnumSource(HeaderForm.class)
    void gatheredRepliesHaveTheBytesOfSingleOnes(HeaderForm form) {
        ReplyBatch batch = new ReplyBatch();
        ByteBuf single = Unpooled.buffer();
        for (int opaque : new int[] {0, 7, 10, -1, -10, Integer.MIN_VALUE, Integer.MAX_VALUE}) {
            RequestHeader request = new RequestHeader(105, 1, opaque, false, form, null);
            Response response = Response.ok(EncodedBody.utf8("{\"topicList\":[" + opaque + "]}"));
            single.writeBytes(ResponseEncoder.encode(UnpooledByteBufAllocator.DEFAULT, request, response));
            batch.add(request, response.body());
        }

        assertThat(batch.bytes()).isEqualTo(single.readableBytes());
        assertThat(bytes(batch.take(UnpooledByteBufAllocator.DEFAULT))).isEqualTo(bytes(single));
        assertThat(batch.bytes()).isZero();
    }

    @Test
    void onlyPlainSuccessIsGathered() {
        assertThat(ReplyBatch.takes(Response.ok(EncodedBody.utf8("b")))).isTrue();
        assertThat(ReplyBatch.takes(Response.ok(new TreeMap<>(), EncodedBody.EMPTY)))
                .isFalse();
        assertThat(ReplyBatch.takes(Response.error(17, "no route"))).isFalse();
        assertThat(ReplyBatch.takes(new Response(0, "remark", null, EncodedBody.EMPTY)))
                .isFalse();
    }

    @Test
    void binaryReplyHasTheGoldenBytes() {
        Response response = Response.ok(new TreeMap<>(Map.of("value", "b1:4;b2:4")), EncodedBody.EMPTY);

        assertThat(ByteBufUtil.hexDump(encode(HeaderForm.BINARY, 78, response)))
                .isEqualTo("0000002d" + "01000029" + "0000" + "00" + "01ed" + "0000004e" + "00000001" + "00000000"
                        + "00000014" + "0005" + "76616c7565" + "00000009" + "62313a343b62323a34");
    }

    @Test
    void binaryRequestHasTheGoldenBytes() {
        OutgoingRequest request = OutgoingRequest.of(105, new TreeMap<>(Map.of("topic", "TA")));

        assertThat(ByteBufUtil.hexDump(
                        RequestEncoder.encode(UnpooledByteBufAllocator.DEFAULT, HeaderForm.BINARY, request, 7)))
                .isEqualTo("00000026" + "01000022" + "0069" + "00" + "01ed" + "00000007" + "00000000" + "00000000"
                        + "0000000d" + "0005" + "746f706963" + "00000002" + "5441");
    }

    @Test
    void anUnsupportedRequestGetsStocksCodeAndRemark() {
        assertThat(FrameworkReplies.notSupported(20001).remark()).isEqualTo(" request type 20001 not supported");
        assertThat(FrameworkReplies.notSupported(20001).code()).isEqualTo(3);
    }

    @ParameterizedTest
    @EnumSource(HeaderForm.class)
    void responsesComeBackAsTheyWere(HeaderForm form) throws FrameException {
        SortedMap<String, String> fields = new TreeMap<>(Map.of("a", "1", "ü", "\"x\\"));
        Response response = new Response(17, "no\nroute", fields, EncodedBody.utf8("body"));

        Frame frame = parse(encode(form, 99, response));

        assertThat(frame.header().form()).isEqualTo(form);
        assertThat(frame.header().opaque()).isEqualTo(99);
        assertThat(ResponseDecoder.response(frame))
                .isEqualTo(new IncomingResponse(17, "no\nroute", fields, EncodedBody.utf8("body")));
    }

    @ParameterizedTest
    @EnumSource(HeaderForm.class)
    void aBodyInPartsIsWrittenAsOneInOnePiece(HeaderForm form) {
        EncodedBody joined = EncodedBody.joined(List.of(
                EncodedBody.utf8("ab"),
                EncodedBody.EMPTY,
                EncodedBody.joined(List.of(EncodedBody.utf8("c"), EncodedBody.utf8("de")))));
        EncodedBody whole = EncodedBody.utf8("abcde");

        assertThat(bytes(encode(form, 1, Response.ok(joined)))).isEqualTo(bytes(encode(form, 1, Response.ok(whole))));
        assertThat(joined).isEqualTo(whole).hasSameHashCodeAs(whole).hasToString("abcde");
        assertThat(joined.buffer()).isEqualTo(whole.buffer());
        assertThat(EncodedBody.joined(List.of(EncodedBody.EMPTY))).isSameAs(EncodedBody.EMPTY);
    }

    @ParameterizedTest
    @EnumSource(HeaderForm.class)
    void requestsComeBackAsTheyWere(HeaderForm form) throws FrameException {
        OutgoingRequest request = OutgoingRequest.of(105, new TreeMap<>(Map.of("topic", "Tü", "raftns", "1")))
                .asOneway();

        Frame frame = parse(RequestEncoder.encode(UnpooledByteBufAllocator.DEFAULT, form, request, -8));

        assertThat(RequestDecoder.request(frame)).isEqualTo(new LookupRouteRequest(new TopicName("Tü"), true, null));
        assertThat(RequestDecoder.header(frame.header()))
                .isEqualTo(new RequestHeader(105, OutgoingHeader.VERSION, -8, true, form, Extensions.PLAIN));
    }

    @ParameterizedTest
    @EnumSource(HeaderForm.class)
    void textThatUtf8CannotHoldIsReplacedAndNotAFault(HeaderForm form) throws FrameException {
        Frame frame = parse(encode(form, 1, Response.error(17, "topic \ud800 unknown")));

        assertThat(ResponseDecoder.response(frame).remark()).isEqualTo("topic ? unknown");
    }

    @Test
    void dataVersionIsWrittenInTheFormOf5x() throws BodyException {
        EncodedBody body = DataVersionBody.encode(new DataVersion(3, 1796072919020L, 12));

        assertThat(body).isEqualTo(EncodedBody.utf8("{\"counter\":12,\"stateVersion\":3,\"timestamp\":1796072919020}"));
        assertThat(DataVersionBody.decode(body.buffer())).isEqualTo(new DataVersion(3, 1796072919020L, 12));
    }

    private static ByteBuf encode(HeaderForm form, int opaque, Response response) {
        RequestHeader request = new RequestHeader(105, 479, opaque, false, form, null);
        return ResponseEncoder.encode(UnpooledByteBufAllocator.DEFAULT, request, response);
    }

    private static byte[] bytes(ByteBuf frame) {
        return ByteBufUtil.getBytes(frame);
    }

    private static Frame parse(ByteBuf frame) throws FrameException {
        return new FrameParser(FrameLimits.defaults()).parse(frame.skipBytes(4));
    }
}
