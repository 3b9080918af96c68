package io.github.raftns.agent.stock;

import static io.github.raftns.agent.stock.Reflection.field;
import static io.github.raftns.agent.stock.Reflection.findField;
import static io.github.raftns.agent.stock.Reflection.method;

import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Optional;

/** Holds every member of RocketMQ's proxy that the agent uses, as {@link ClientMembers} does for the client. */
final class ProxyMembers {
    // From ProxyStartup to the services and their clients
    final Field proxyStartAndShutdown;
    final Field startAndShutdownList;
    final Field serviceManager;
    final Field producerProcessorExecutor;
    final Method getTopicRouteService;
    final Method getMetadataService;
    /** This makes the lookups in local mode. */
    final Field mqClientAPIFactory;
    /** This makes the lookups in cluster mode. */
    final Field operationClientAPIFactory;

    final Field messagingClientAPIFactory;
    final Field clients;

    // The cache of routes, which is Caffeine's
    final Field topicCache;
    final Method topicCacheAsMap;
    final Method policy;
    final Method getIfPresentQuietly;
    final Method getTopicRouteInfoFromNameServer;
    final Method isTopicNotExistError;
    final Method buildMessageQueueView;
    final Method isEmptyCachedQueue;
    final Method getTopicRouteData;

    // The cache of the topics' settings, which is Guava's
    final Field topicConfigCache;
    final Method topicConfigCacheAsMap;
    final Field emptyTopicConfig;

    // The heartbeats of transactional producers
    final Field transactionClientAPIFactory;
    final Field clusterTransactionService;
    final Method getGroupClusterData;
    final Method getCluster;
    final Method clusterOfBrokerData;
    final Field producerManager;
    final Method groupOnline;
    final Field brokerAddrNameMapRef;
    final Field transHeartbeatClientId;

    // The choice of a queue
    final Field grpcMessagingActivity;
    final Field sendMessageActivity;
    final Field messagingProcessor;
    final Class<?> queueSelectorType;
    final Method sendMessage;
    final Method select;
    final Method getWriteSelector;
    final Method getQueues;
    final Method getBrokerName;
    final Method getBrokerAddr;

    ProxyMembers(ClientClasses classes) throws ReflectiveOperationException {
        Class<?> processor = classes.type("proxy.processor.DefaultMessagingProcessor");
        Class<?> clusterServices = classes.type("proxy.service.ClusterServiceManager");
        proxyStartAndShutdown = field(classes.type("proxy.ProxyStartup"), "PROXY_START_AND_SHUTDOWN");
        startAndShutdownList = field(proxyStartAndShutdown.getType().getSuperclass(), "startAndShutdownList");
        serviceManager = field(processor, "serviceManager");
        producerProcessorExecutor = field(processor, "producerProcessorExecutor");
        getTopicRouteService = method(serviceManager.getType(), "getTopicRouteService");
        getMetadataService = method(serviceManager.getType(), "getMetadataService");
        mqClientAPIFactory = field(classes.type("proxy.service.LocalServiceManager"), "mqClientAPIFactory");
        operationClientAPIFactory = field(clusterServices, "operationClientAPIFactory");
        messagingClientAPIFactory = field(clusterServices, "messagingClientAPIFactory");
        clients = field(mqClientAPIFactory.getType(), "clients");

        Class<?> routes = getTopicRouteService.getReturnType();
        Class<?> view = classes.type("proxy.service.route.MessageQueueView");
        topicCache = field(routes, "topicCache");
        topicCacheAsMap = topicCache.getType().getMethod("asMap");
        policy = topicCache.getType().getMethod("policy");
        getIfPresentQuietly = policy.getReturnType().getMethod("getIfPresentQuietly", Object.class);
        getTopicRouteInfoFromNameServer = method(
                classes.type("client.impl.MQClientAPIImpl"),
                "getTopicRouteInfoFromNameServer",
                String.class,
                long.class);
        isTopicNotExistError =
                method(classes.type("proxy.service.route.TopicRouteHelper"), "isTopicNotExistError", Throwable.class);
        isEmptyCachedQueue = method(view, "isEmptyCachedQueue");
        getTopicRouteData = method(view, "getTopicRouteData");
        buildMessageQueueView =
                method(routes, "buildMessageQueueView", String.class, getTopicRouteData.getReturnType());

        Class<?> metadata = classes.type("proxy.service.metadata.ClusterMetadataService");
        topicConfigCache = field(metadata, "topicConfigCache");
        topicConfigCacheAsMap = topicConfigCache.getType().getMethod("asMap");
        emptyTopicConfig = field(metadata, "EMPTY_TOPIC_CONFIG");

        transactionClientAPIFactory = field(clusterServices, "transactionClientAPIFactory");
        clusterTransactionService = field(clusterServices, "clusterTransactionService");
        getGroupClusterData = method(clusterTransactionService.getType(), "getGroupClusterData");
        getCluster =
                method(classes.type("proxy.service.transaction.ClusterTransactionService$ClusterData"), "getCluster");
        clusterOfBrokerData = method(classes.protocolType("route.BrokerData"), "getCluster");
        producerManager = field(clusterTransactionService.getType(), "producerManager");
        groupOnline = method(producerManager.getType(), "groupOnline", String.class);
        brokerAddrNameMapRef = field(clusterTransactionService.getType(), "brokerAddrNameMapRef");
        transHeartbeatClientId = field(clusterTransactionService.getType(), "TRANS_HEARTBEAT_CLIENT_ID");

        Class<?> grpc = classes.type("proxy.grpc.v2.GrpcMessagingApplication");
        Class<?> context = classes.type("proxy.common.ProxyContext");
        Class<?> queue = classes.type("proxy.service.route.AddressableMessageQueue");
        Optional<Field> misspelled = findField(grpc, "grpcMessingActivity"); // as are its types, up to 5.3
        grpcMessagingActivity = misspelled.isPresent() ? misspelled.get() : field(grpc, "grpcMessagingActivity");
        sendMessageActivity = field(
                classes.type("proxy.grpc.v2.Default"
                        + grpcMessagingActivity.getType().getSimpleName()),
                "sendMessageActivity");
        messagingProcessor = field(sendMessageActivity.getType().getSuperclass(), "messagingProcessor");
        queueSelectorType = classes.type("proxy.processor.QueueSelector");
        sendMessage = method(
                messagingProcessor.getType(),
                "sendMessage",
                context,
                queueSelectorType,
                String.class,
                int.class,
                List.class);
        select = method(queueSelectorType, "select", context, view);
        getWriteSelector = method(view, "getWriteSelector");
        getQueues = method(getWriteSelector.getReturnType(), "getQueues");
        getBrokerName = queue.getMethod("getBrokerName");
        getBrokerAddr = queue.getMethod("getBrokerAddr");
    }
}
