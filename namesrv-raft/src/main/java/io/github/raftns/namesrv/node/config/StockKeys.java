package io.github.raftns.namesrv.node.config;

import java.util.List;

/** Lists the stock server's keys for its outgoing connections and its metrics, which have no effect here. */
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
