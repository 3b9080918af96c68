package io.github.raftns.namesrv.node.config;

import java.util.List;

/** Lists the keys of two parts of the stock server that a node does not have. They take any text, and have no default. */
final class StockKeys {
    /** Stock prints {@code isScanAvailableNameSrv}, but reads {@code scanAvailableNameSrv}. */
    static final List<String> OF_CLIENT = List.of(
            "clientWorkerThreads",
            "clientCallbackExecutorThreads",
            "clientOnewaySemaphoreValue",
            "clientAsyncSemaphoreValue",
            "connectTimeoutMillis",
            "channelNotActiveInterval",
            "isScanAvailableNameSrv",
            "clientChannelMaxIdleTimeSeconds",
            "clientSocketSndBufSize",
            "clientSocketRcvBufSize",
            "clientPooledByteBufAllocatorEnable",
            "clientCloseSocketIfTimeout",
            "socksProxyConfig",
            "disableCallbackExecutor",
            "disableNettyWorkerGroup",
            "maxReconnectIntervalTimeSeconds",
            "enableReconnectForGoAway",
            "enableTransparentRetry",
            "scanAvailableNameSrv");

    static final List<String> OF_METRICS = List.of(
            "metricsExporterType",
            "metricsGrpcExporterTarget",
            "metricsGrpcExporterHeader",
            "metricGrpcExporterTimeOutInMills",
            "metricGrpcExporterIntervalInMills",
            "metricLoggingExporterIntervalInMills",
            "metricsPromExporterPort",
            "metricsPromExporterHost",
            "metricsLabel",
            "metricsInDelta");

    private StockKeys() {}
}
