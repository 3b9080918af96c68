package io.github.raftns.agent.stock;

import static io.github.raftns.agent.stock.Reflection.call;

import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.util.Optional;

/** Holds the members by which the agent watches sends, chooses queues and has a send repeated. */
final class SendMembers extends Binding {
    private final Class<?> producer = type("client.impl.producer.DefaultMQProducerImpl");
    private final Class<?> publishInfo = type("client.impl.producer.TopicPublishInfo");
    final Field producerTable = field(type(INSTANCE), "producerTable");
    final Field topicPublishInfoTable = field(producer, "topicPublishInfoTable");
    final Method getMessageQueueList = method(publishInfo, "getMessageQueueList");
    final Method getBrokerName = method(type(QUEUE), "getBrokerName");
    final Method getSendWhichQueue = method(publishInfo, "getSendWhichQueue");
    final Method setSendWhichQueue = method(publishInfo, "setSendWhichQueue", getSendWhichQueue.getReturnType());
    final Constructor<?> newThreadLocalIndex = constructor(getSendWhichQueue.getReturnType());
    final Field threadLocalIndex = field(getSendWhichQueue.getReturnType(), "threadLocalIndex");

    // A request that waits for its response
    private final Class<?> future = type("remoting.netty.ResponseFuture");
    private final Class<?> command = type("remoting.protocol.RemotingCommand");
    final Field channelOfFuture = findField(future, "processChannel").orElseGet(() -> field(future, "channel"));
    final Method pipeline = method(channelOfFuture.getType(), "pipeline");
    final Method firstHandler = method(pipeline.getReturnType(), "first");
    final Method getResponseCommand = method(future, "getResponseCommand");
    final Method getTimeoutMillis = method(future, "getTimeoutMillis");
    final Method putResponse = method(future, "putResponse", command);
    final Method executeInvokeCallback = method(future, "executeInvokeCallback");
    final Method release = method(future, "release");
    final Method requestFail = method(type("remoting.netty.NettyRemotingAbstract"), "requestFail", int.class);
    final Method setCode = method(command, "setCode", int.class);

    // Where a send comes from, and whether the client retries it
    final Class<?> forbiddenHookType = type("client.hook.CheckForbiddenHook");
    final Field checkForbiddenHookList = field(producer, "checkForbiddenHookList");
    final Method getMessage = method(type("client.hook.CheckForbiddenContext"), "getMessage");
    final Method getCommunicationMode = method(getMessage.getDeclaringClass(), "getCommunicationMode");
    final Method getTopic = method(getMessage.getReturnType(), "getTopic");
    final Method getProperty = method(getMessage.getReturnType(), "getProperty", String.class);
    final Method getBody = method(getMessage.getReturnType(), "getBody");
    final Field defaultMQProducer = field(producer, "defaultMQProducer");
    private final Class<?> settings = defaultMQProducer.getType();
    final Method getRetryTimesWhenSendFailed = method(settings, "getRetryTimesWhenSendFailed");
    final Method getRetryTimesWhenSendAsyncFailed = method(settings, "getRetryTimesWhenSendAsyncFailed");
    final Optional<Field> retryResponseCodes = findField(settings, "retryResponseCodes"); // from 4.9.2 on

    private final Class<?> longHeader = protocolType("header.SendMessageRequestHeader");
    private final Class<?> shortHeader = protocolType("header.SendMessageRequestHeaderV2");
    private final Method readCustomHeader = method(command, "readCustomHeader");
    final Method[] topicOfHeader = {method(shortHeader, "getB"), method(longHeader, "getTopic")};
    final Method[] propertiesOfHeader = {method(shortHeader, "getI"), method(longHeader, "getProperties")};

    SendMembers(Binding copy) {
        super(copy);
    }

    /** Reads a value by the getter that fits the header of a send. It is empty if none does. */
    String read(Method[] getters, Object request) {
        Object header = call(readCustomHeader, request);
        for (Method getter : getters) {
            if (getter.getDeclaringClass().isInstance(header)) {
                return call(getter, header);
            }
        }
        return "";
    }
}
