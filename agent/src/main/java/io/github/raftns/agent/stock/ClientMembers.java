package io.github.raftns.agent.stock;

import static io.github.raftns.agent.stock.Reflection.field;
import static io.github.raftns.agent.stock.Reflection.findField;
import static io.github.raftns.agent.stock.Reflection.method;
import static io.github.raftns.agent.stock.Reflection.methodNamed;

import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.util.Optional;
import java.util.concurrent.ExecutorService;

/**
 * Holds every member of RocketMQ's client that the agent uses, under RocketMQ's own names. All are looked up before any
 * is used, so a client that lacks one is left untouched.
 */
final class ClientMembers {
    // MQClientManager and MQClientInstance
    final Method getInstance;
    final Field factoryTable;
    final Field serviceState;
    final Field producerTable;
    final Field consumerTable;
    final Field topicRouteTable;
    final Field lockHeartbeat;
    final Method updateTopicRouteInfoFromNameServer;
    final Method sendHeartbeatToAllBrokerWithLock;
    final Method getClientId;
    final Method rebalanceImmediately;
    final Method getMQClientAPIImpl;
    final Method getRemotingClient;

    // Producers, consumers and routes
    final Method getPublishTopicList;
    final Field defaultMQProducer;
    /** From 4.9.2 on. */
    final Optional<Field> retryResponseCodes;

    final Field defaultMQPushConsumer;
    final Field rebalanceImpl;
    final Method isPostSubscriptionWhenPull;
    final Method setPostSubscriptionWhenPull;
    final Method subscriptions;
    final Field offsetTable;
    final Method getTopic;
    final Method getSubVersion;
    final Method getBrokerDatas;
    final Method getBrokerAddrs;
    final Method getQueueDatas;
    final Method getPerm;
    final Method getReadQueueNums;
    final Method nameOfBrokerData;
    final Method nameOfQueueData;
    /** From 5.0.0 on. */
    final Optional<Field> topicQueueMappingByBroker;

    // NettyRemotingClient and its channels
    final Class<?> rpcHookType;
    final Class<?> requestProcessorType;
    /** A list from 4.4.0 on. Before that it is {@code rpcHook}, which holds one hook or null. */
    final Field rpcHooks;

    final Field namesrvAddrList;
    final Field namesrvAddrChoosed;
    final Field channelTables;
    final Field lockChannelTables;
    final Field responseTable;
    final Field nettyClientConfig;
    final Method isUseTLS;
    final Method getAndCreateChannel;
    final Method registerProcessor;
    final Method doBeforeRequest;
    final Method getChannel;
    final Method channelOfContext;
    final Method isActive;
    final Method writeAndFlush;
    final Method close;
    final Method pipeline;
    final Method firstHandler;

    // RemotingCommand, its headers and ResponseFuture
    final Method createRequestCommand;
    final Method createResponseCommand;
    final Method markOnewayRPC;
    final Method setSerializeTypeCurrentRPC;
    final Object binaryHeader;
    final Method addExtField;
    final Method getExtFields;
    final Method getOpaque;
    final Method getCode;
    final Method setCode;
    final Method getRemark;
    final Method getBody;
    final Method setBody;
    final Constructor<?> newRouteHeader;
    final Method setTopic;
    final Constructor<?> newKvHeader;
    final Method setNamespace;
    final Method setKey;
    final Constructor<?> newResponseFuture;
    final Method waitResponse;

    final SendMembers sends;
    final HeartbeatMembers heartbeats;
    final OffsetMembers offsets;
    final Optional<PopMembers> pops;

    ClientMembers(ClientClasses classes) throws ReflectiveOperationException {
        Class<?> manager = classes.type("client.impl.MQClientManager");
        Class<?> instance = classes.type("client.impl.factory.MQClientInstance");
        getInstance = method(manager, "getInstance");
        factoryTable = field(manager, "factoryTable");
        serviceState = field(instance, "serviceState");
        producerTable = field(instance, "producerTable");
        consumerTable = field(instance, "consumerTable");
        topicRouteTable = field(instance, "topicRouteTable");
        lockHeartbeat = field(instance, "lockHeartbeat");
        updateTopicRouteInfoFromNameServer = method(instance, "updateTopicRouteInfoFromNameServer", String.class);
        sendHeartbeatToAllBrokerWithLock = method(instance, "sendHeartbeatToAllBrokerWithLock");
        getClientId = method(instance, "getClientId");
        rebalanceImmediately = method(instance, "rebalanceImmediately");
        getMQClientAPIImpl = method(instance, "getMQClientAPIImpl");
        getRemotingClient = method(getMQClientAPIImpl.getReturnType(), "getRemotingClient");

        Class<?> subscription = classes.protocolType("heartbeat.SubscriptionData");
        Class<?> route = classes.protocolType("route.TopicRouteData");
        getPublishTopicList = method(classes.type("client.impl.producer.MQProducerInner"), "getPublishTopicList");
        defaultMQProducer = field(classes.type("client.impl.producer.DefaultMQProducerImpl"), "defaultMQProducer");
        retryResponseCodes = findField(defaultMQProducer.getType(), "retryResponseCodes");
        defaultMQPushConsumer =
                field(classes.type("client.impl.consumer.DefaultMQPushConsumerImpl"), "defaultMQPushConsumer");
        rebalanceImpl = field(defaultMQPushConsumer.getDeclaringClass(), "rebalanceImpl");
        isPostSubscriptionWhenPull = method(defaultMQPushConsumer.getType(), "isPostSubscriptionWhenPull");
        setPostSubscriptionWhenPull =
                method(defaultMQPushConsumer.getType(), "setPostSubscriptionWhenPull", boolean.class);
        subscriptions = method(classes.type("client.impl.consumer.MQConsumerInner"), "subscriptions");
        offsetTable = field(classes.type("client.consumer.store.LocalFileOffsetStore"), "offsetTable");
        getTopic = method(subscription, "getTopic");
        getSubVersion = method(subscription, "getSubVersion");
        getBrokerDatas = method(route, "getBrokerDatas");
        getBrokerAddrs = method(classes.protocolType("route.BrokerData"), "getBrokerAddrs");
        getQueueDatas = method(route, "getQueueDatas");
        getPerm = method(classes.protocolType("route.QueueData"), "getPerm");
        getReadQueueNums = method(getPerm.getDeclaringClass(), "getReadQueueNums");
        nameOfBrokerData = method(getBrokerAddrs.getDeclaringClass(), "getBrokerName");
        nameOfQueueData = method(getPerm.getDeclaringClass(), "getBrokerName");
        topicQueueMappingByBroker = findField(route, "topicQueueMappingByBroker");

        Class<?> client = classes.type("remoting.netty.NettyRemotingClient");
        Class<?> command = classes.type("remoting.protocol.RemotingCommand");
        rpcHookType = classes.type("remoting.RPCHook");
        requestProcessorType = classes.type("remoting.netty.NettyRequestProcessor");
        Optional<Field> hookList = findField(client.getSuperclass(), "rpcHooks");
        rpcHooks = hookList.isPresent() ? hookList.get() : field(client, "rpcHook");
        namesrvAddrList = field(client, "namesrvAddrList");
        namesrvAddrChoosed = field(client, "namesrvAddrChoosed");
        channelTables = field(client, "channelTables");
        lockChannelTables = field(client, "lockChannelTables");
        responseTable = field(client.getSuperclass(), "responseTable");
        nettyClientConfig = field(client, "nettyClientConfig");
        isUseTLS = method(nettyClientConfig.getType(), "isUseTLS");
        getAndCreateChannel = method(client, "getAndCreateChannel", String.class);
        registerProcessor = method(client, "registerProcessor", int.class, requestProcessorType, ExecutorService.class);
        doBeforeRequest = method(rpcHookType, "doBeforeRequest", String.class, command);

        Class<?> channel = getAndCreateChannel.getReturnType();
        getChannel = method(classes.type("remoting.netty.NettyRemotingClient$ChannelWrapper"), "getChannel");
        // Netty may have been relocated, so its types come from the client's own signatures.
        channelOfContext = methodNamed(requestProcessorType, "processRequest")
                .getParameterTypes()[0]
                .getMethod("channel");
        isActive = channel.getMethod("isActive");
        writeAndFlush = channel.getMethod("writeAndFlush", Object.class);
        close = channel.getMethod("close");
        pipeline = channel.getMethod("pipeline");
        firstHandler = pipeline.getReturnType().getMethod("first");

        createRequestCommand =
                method(command, "createRequestCommand", int.class, classes.type("remoting.CommandCustomHeader"));
        createResponseCommand = method(command, "createResponseCommand", int.class, String.class);
        markOnewayRPC = method(command, "markOnewayRPC");
        setSerializeTypeCurrentRPC = methodNamed(command, "setSerializeTypeCurrentRPC");
        binaryHeader = setSerializeTypeCurrentRPC
                .getParameterTypes()[0]
                .getField("ROCKETMQ")
                .get(null);
        addExtField = method(command, "addExtField", String.class, String.class);
        getExtFields = method(command, "getExtFields");
        getOpaque = method(command, "getOpaque");
        getCode = method(command, "getCode");
        setCode = method(command, "setCode", int.class);
        getRemark = method(command, "getRemark");
        getBody = method(command, "getBody");
        setBody = method(command, "setBody", byte[].class);

        Class<?> routeHeader = classes.protocolType("header.namesrv.GetRouteInfoRequestHeader");
        Class<?> kvHeader = classes.protocolType("header.namesrv.GetKVConfigRequestHeader");
        Class<?> future = classes.type("remoting.netty.ResponseFuture");
        newRouteHeader = routeHeader.getConstructor();
        setTopic = method(routeHeader, "setTopic", String.class);
        newKvHeader = kvHeader.getConstructor();
        setNamespace = method(kvHeader, "setNamespace", String.class);
        setKey = method(kvHeader, "setKey", String.class);
        newResponseFuture = future.getConstructor(
                channel,
                int.class,
                long.class,
                classes.type("remoting.InvokeCallback"),
                classes.type("remoting.common.SemaphoreReleaseOnlyOnce"));
        waitResponse = method(future, "waitResponse", long.class);

        sends = new SendMembers(classes);
        heartbeats = new HeartbeatMembers(classes);
        offsets = new OffsetMembers(classes);
        pops = PopMembers.find(classes);
    }

    boolean isPushConsumer(Object consumer) {
        return defaultMQPushConsumer.getDeclaringClass().isInstance(consumer);
    }

    /** Each kind of consumer declares this field itself. */
    Optional<Field> offsetStore(Object consumer) {
        return findField(consumer.getClass(), "offsetStore");
    }
}
