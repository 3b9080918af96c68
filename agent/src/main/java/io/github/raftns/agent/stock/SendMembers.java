package io.github.raftns.agent.stock;

import static io.github.raftns.agent.stock.Reflection.field;
import static io.github.raftns.agent.stock.Reflection.findField;
import static io.github.raftns.agent.stock.Reflection.method;

import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.util.Optional;

/** Holds the part of {@link ClientMembers} by which the agent watches sends, chooses queues and has a send repeated. */
final class SendMembers {
    // The choice of a queue
    final Field brokerAddrTable;
    final Field topicPublishInfoTable;
    final Method getMessageQueueList;
    final Method getBrokerName;
    final Method getSendWhichQueue;
    final Method setSendWhichQueue;
    final Constructor<?> newThreadLocalIndex;
    final Field threadLocalIndex;

    // A request that waits for its response
    final Field channelOfFuture;
    final Method getResponseCommand;
    final Method getTimeoutMillis;
    final Method putResponse;
    final Method executeInvokeCallback;
    final Method release;
    final Method requestFail;

    // Where a send comes from
    final Class<?> forbiddenHookType;
    final Field checkForbiddenHookList;
    final Method getMessage;
    final Method getCommunicationMode;
    final Method getTopic;
    final Method getProperty;
    final Method getBody;
    final Method getRetryTimesWhenSendFailed;
    final Method getRetryTimesWhenSendAsyncFailed;
    final Method readCustomHeader;
    final Method getProperties;
    /** The same in the header with short names. */
    final Method getI;

    SendMembers(ClientClasses classes) throws ReflectiveOperationException {
        Class<?> producer = classes.type("client.impl.producer.DefaultMQProducerImpl");
        Class<?> publishInfo = classes.type("client.impl.producer.TopicPublishInfo");
        brokerAddrTable = field(classes.type("client.impl.factory.MQClientInstance"), "brokerAddrTable");
        topicPublishInfoTable = field(producer, "topicPublishInfoTable");
        getMessageQueueList = method(publishInfo, "getMessageQueueList");
        getBrokerName = method(classes.type("common.message.MessageQueue"), "getBrokerName");
        getSendWhichQueue = method(publishInfo, "getSendWhichQueue");
        setSendWhichQueue = method(publishInfo, "setSendWhichQueue", getSendWhichQueue.getReturnType());
        newThreadLocalIndex = getSendWhichQueue.getReturnType().getConstructor();
        threadLocalIndex = field(getSendWhichQueue.getReturnType(), "threadLocalIndex");

        Class<?> future = classes.type("remoting.netty.ResponseFuture");
        Class<?> command = classes.type("remoting.protocol.RemotingCommand");
        Optional<Field> formerName = findField(future, "processChannel");
        channelOfFuture = formerName.isPresent() ? formerName.get() : field(future, "channel");
        getResponseCommand = method(future, "getResponseCommand");
        getTimeoutMillis = method(future, "getTimeoutMillis");
        putResponse = method(future, "putResponse", command);
        executeInvokeCallback = method(future, "executeInvokeCallback");
        release = method(future, "release");
        requestFail = method(classes.type("remoting.netty.NettyRemotingAbstract"), "requestFail", int.class);

        Class<?> context = classes.type("client.hook.CheckForbiddenContext");
        Class<?> settings = classes.type("client.producer.DefaultMQProducer");
        forbiddenHookType = classes.type("client.hook.CheckForbiddenHook");
        checkForbiddenHookList = field(producer, "checkForbiddenHookList");
        getMessage = method(context, "getMessage");
        getCommunicationMode = method(context, "getCommunicationMode");
        getTopic = method(getMessage.getReturnType(), "getTopic");
        getProperty = method(getMessage.getReturnType(), "getProperty", String.class);
        getBody = method(getMessage.getReturnType(), "getBody");
        getRetryTimesWhenSendFailed = method(settings, "getRetryTimesWhenSendFailed");
        getRetryTimesWhenSendAsyncFailed = method(settings, "getRetryTimesWhenSendAsyncFailed");
        readCustomHeader = method(command, "readCustomHeader");
        getProperties = method(classes.protocolType("header.SendMessageRequestHeader"), "getProperties");
        getI = method(classes.protocolType("header.SendMessageRequestHeaderV2"), "getI");
    }
}
