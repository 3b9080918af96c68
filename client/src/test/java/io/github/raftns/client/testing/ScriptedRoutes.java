package io.github.raftns.client.testing;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import io.github.raftns.rpc.message.ExtensionFields;
import io.github.raftns.rpc.message.IncomingRequest;
import io.github.raftns.rpc.message.RequestCode;
import io.github.raftns.rpc.message.Response;
import io.github.raftns.rpc.message.ResponseCode;
import io.github.raftns.rpc.model.EncodedBody;
import io.github.raftns.rpc.wire.LookupTopics;
import io.github.raftns.rpc.wire.TopicAnswer;
import io.github.raftns.rpc.wire.TopicAnswers;
import io.github.raftns.rpc.wire.TopicQuestion;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

/** The routes that scripted nodes answer with, tags included. */
public final class ScriptedRoutes implements Function<IncomingRequest, Response> {
    /** Topic to the name of the one broker that has it. */
    public final Map<String, String> brokers = new ConcurrentHashMap<>();

    public final Set<String> unsure = ConcurrentHashMap.newKeySet();
    /** Answers in one reply. */
    public int answersMax = 1_000;

    public static String json(String broker) {
        return "{\"brokerDatas\":[{\"brokerAddrs\":{\"0\":\"10.0.0.1:10911\"},\"brokerName\":\"" + broker
                + "\",\"cluster\":\"C\",\"enableActingMaster\":false}],\"filterServerTable\":{},\"queueDatas\":"
                + "[{\"brokerName\":\"" + broker
                + "\",\"perm\":6,\"readQueueNums\":4,\"topicSysFlag\":0,\"writeQueueNums\":4}]}";
    }

    @Override
    public Response apply(IncomingRequest request) {
        return request.code() == RequestCode.LOOKUP_TOPICS ? many(request) : one(request);
    }

    private Response one(IncomingRequest request) {
        String topic = request.extFields().get("topic");
        TopicAnswer answer = answer(topic, request.extFields().getOrDefault(ExtensionFields.TAG, ""));
        TreeMap<String, String> fields = new TreeMap<>(Map.of(ExtensionFields.TAG, answer.getTag()));
        return new Response(
                answer.getCode(),
                null,
                fields,
                EncodedBody.owning(answer.getRoute().toByteArray()));
    }

    private Response many(IncomingRequest request) {
        try {
            TopicAnswers.Builder answers = TopicAnswers.newBuilder();
            for (TopicQuestion question :
                    LookupTopics.parseFrom(request.body().buffer()).getTopicsList()) {
                if (answers.getAnswersCount() < answersMax) {
                    answers.addAnswers(answer(question.getTopic(), question.getTag()));
                }
            }
            return Response.ok(EncodedBody.owning(answers.build().toByteArray()));
        } catch (InvalidProtocolBufferException unreadable) {
            return Response.error(ResponseCode.SYSTEM_ERROR, unreadable.getMessage());
        }
    }

    private TopicAnswer answer(String topic, String tag) {
        TopicAnswer.Builder answer = TopicAnswer.newBuilder();
        if (unsure.contains(topic)) {
            return answer.setCode(ResponseCode.BEHIND).build();
        }
        String broker = brokers.get(topic);
        if (broker == null) {
            return answer.setCode(ResponseCode.TOPIC_NOT_EXIST).build();
        }
        answer.setTag("tag-" + broker);
        return answer.getTag().equals(tag)
                ? answer.setCode(ResponseCode.NOT_CHANGED).build()
                : answer.setRoute(ByteString.copyFromUtf8(json(broker))).build();
    }
}
