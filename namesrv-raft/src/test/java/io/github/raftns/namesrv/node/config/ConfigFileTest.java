package io.github.raftns.namesrv.node.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.entry;

import io.github.raftns.rpc.model.ClusterSetting;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Properties;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ConfigFileTest {
    private static final String THREE_NODES = """
            listenPort=9877
            raft.clusterId=5a0e6f0e-6c5f-4e9c-9a57-0d6f6d3c1b2a
            raft.nodeId=2
            raft.peers=1=127.0.0.1:9876:19876,2=127.0.0.1:9877:19877,3=[::1]:9878:19878
            raft.dataDir=/tmp/raftns-two
            """;

    @TempDir
    Path directory;

    @Test
    void threeNodesAreRead() throws Exception {
        NodeConfig config = ConfigFile.read(file(THREE_NODES), directory, new Properties());

        assertThat(config.self().id()).hasToString("2");
        assertThat(config.self().raft()).hasToString("127.0.0.1:19877");
        assertThat(config.members().get(2).remoting()).hasToString("[::1]:9878");
        assertThat(config.httpPort()).isEqualTo(29_877);
        assertThat(config.dataDirectory()).isEqualTo(Path.of("/tmp/raftns-two"));
        assertThat(config.warnings()).isEmpty();
    }

    @Test
    void restoringWithoutBrokersIsRefusedOnANodeThatNamesNoBackup() throws Exception {
        Path file = file(THREE_NODES + "raft.restoreBrokers=false\n");

        assertThatThrownBy(() -> ConfigFile.read(file, directory, new Properties()))
                .hasMessageContaining("set both on the same node");
    }

    @Test
    void aNodeThatTakesOverIsRefusedAsAController() throws Exception {
        Path file = file(THREE_NODES + "raft.takeOverFrom=127.0.0.1:9876\nenableControllerInNamesrv=true\n");

        assertThatThrownBy(() -> ConfigFile.read(file, directory, new Properties()))
                .hasMessageContaining("run the stock controller on its own");
    }

    @Test
    void anOuterPortIsRefusedUntilTheTakeoverHasEnded() throws Exception {
        Path data = directory.resolve("data");
        Path file = file(THREE_NODES.replace("/tmp/raftns-two", data.toString())
                + "raft.takeOverFrom=127.0.0.1:9876\nraft.outerPort=7000\n");

        assertThatThrownBy(() -> ConfigFile.read(file, directory, new Properties()))
                .hasMessageContaining("remove raft.outerPort");

        Files.createFile(NodeConfig.takeoverRecord(Files.createDirectories(data)));
        assertThat(ConfigFile.read(file, directory, new Properties()).outer().isOn())
                .isTrue();
    }

    @Test
    void aBindAddressWithAPortIsRefusedAndAnIpv6LiteralIsNot() throws Exception {
        for (String withPort : List.of("127.0.0.1:19877", "[::1]:19877")) {
            Path file = file(THREE_NODES + "raft.bindAddress=" + withPort + "\n");
            assertThatThrownBy(() -> ConfigFile.read(file, directory, new Properties()))
                    .hasMessageContaining("an address without a port");
        }
        assertThat(ConfigFile.read(file(THREE_NODES + "raft.bindAddress=::1\n"), directory, new Properties())
                        .lifecycle()
                        .raftBindAddress())
                .isEqualTo("::1");
    }

    @Test
    void theOuterPortListensOnBindAddressUnlessItHasItsOwn() throws Exception {
        String lines = THREE_NODES + "raft.outerPort=7000\nbindAddress=127.0.0.2\n";
        assertThat(ConfigFile.read(file(lines), directory, new Properties())
                        .outer()
                        .bindAddress())
                .isEqualTo("127.0.0.2");
        assertThat(ConfigFile.read(file(lines + "raft.outerBindAddress=[::1]\n"), directory, new Properties())
                        .outer()
                        .bindAddress())
                .isEqualTo("::1");

        Path withPort = file(lines + "raft.outerBindAddress=127.0.0.3:7000\n");
        assertThatThrownBy(() -> ConfigFile.read(withPort, directory, new Properties()))
                .hasMessageContainingAll("raft.outerBindAddress", "an address without a port");
    }

    @Test
    void askingForTheEmbeddedControllerIsAnErrorAndDecliningItIsSilent() throws Exception {
        NodeConfig on =
                ConfigFile.read(file(THREE_NODES + "enableControllerInNamesrv = TRUE \n"), directory, new Properties());
        NodeConfig off =
                ConfigFile.read(file(THREE_NODES + "enableControllerInNamesrv=false\n"), directory, new Properties());

        assertThat(on.missingController()).get().asString().contains("no new master", "mqcontroller");
        assertThat(on.warnings()).isEmpty();
        assertThat(off.missingController()).isEmpty();
        assertThat(off.warnings()).isEmpty();
    }

    @Test
    void defaultsMakeAClusterOfOneOnTheStockPort() throws Exception {
        NodeConfig config = new Invocation(directory).read();

        assertThat(config.members()).hasSize(1);
        assertThat(config.self().remoting().port()).isEqualTo(9876);
        assertThat(config.clusterId()).isEmpty();
        assertThat(config.bindAddress()).isEqualTo("0.0.0.0");
        assertThat(config.dataDirectory()).isEqualTo(directory.resolve("namesrv/raftns-1"));
    }

    /** Pins every name and default that operators may rely on. */
    @Test
    void everyKeyAndDefaultIsPinned() {
        String pinned = Settings.all().values().stream()
                .map(setting -> setting.scope().text() + ": " + setting.key() + "=" + setting.defaultText())
                .sorted()
                .collect(Collectors.joining("\n"));
        assertThat(pinned).isEqualTo("""
                        cluster: deleteTopicWithBrokerRegistration=false
                        cluster: enableAllTopicList=true
                        cluster: enableElectUncleanMaster=false
                        cluster: enableTopicList=true
                        cluster: notifyBrokerRoleChanged=true
                        cluster: notifyMinBrokerIdChanged=false
                        cluster: orderMessageEnable=false
                        cluster: raft.outerWithoutVipChannel=false
                        cluster: raft.stockQueueOrder=true
                        cluster: raft.strictBrokerNames=false
                        cluster: returnOrderTopicConfigToBroker=true
                        cluster: supportActingMaster=false
                        no effect: channelNotActiveInterval=
                        no effect: clientAsyncSemaphoreValue=
                        no effect: clientCallbackExecutorThreads=
                        no effect: clientChannelMaxIdleTimeSeconds=
                        no effect: clientCloseSocketIfTimeout=
                        no effect: clientOnewaySemaphoreValue=
                        no effect: clientPooledByteBufAllocatorEnable=
                        no effect: clientRequestThreadPoolNums=8
                        no effect: clientRequestThreadPoolQueueCapacity=50000
                        no effect: clientSocketRcvBufSize=
                        no effect: clientSocketSndBufSize=
                        no effect: clientWorkerThreads=
                        no effect: clusterTest=false
                        no effect: configStorePath=
                        no effect: connectTimeoutMillis=
                        no effect: controllerDLegerGroup=
                        no effect: controllerDLegerPeers=
                        no effect: controllerDLegerSelfId=
                        no effect: controllerRequestThreadPoolQueueCapacity=
                        no effect: controllerStorePath=
                        no effect: controllerThreadPoolNums=
                        no effect: controllerType=
                        no effect: defaultThreadPoolNums=16
                        no effect: defaultThreadPoolQueueCapacity=10000
                        no effect: disableCallbackExecutor=
                        no effect: disableNettyWorkerGroup=
                        no effect: electMasterMaxRetryCount=
                        no effect: enableReconnectForGoAway=
                        no effect: enableShutdownGracefully=false
                        no effect: enableTransparentRetry=
                        no effect: isProcessReadEvent=
                        no effect: isScanAvailableNameSrv=
                        no effect: jRaftControllerRPCAddr=
                        no effect: jRaftElectionTimeoutMs=
                        no effect: jRaftGroupId=
                        no effect: jRaftInitConf=
                        no effect: jRaftScanWaitTimeoutMs=
                        no effect: jRaftServerId=
                        no effect: jRaftSnapshotIntervalSecs=
                        no effect: jraftConfig=
                        no effect: mappedFileSize=
                        no effect: maxReconnectIntervalTimeSeconds=
                        no effect: metricGrpcExporterIntervalInMills=
                        no effect: metricGrpcExporterTimeOutInMills=
                        no effect: metricLoggingExporterIntervalInMills=
                        no effect: metricsExporterType=
                        no effect: metricsGrpcExporterHeader=
                        no effect: metricsGrpcExporterTarget=
                        no effect: metricsInDelta=
                        no effect: metricsLabel=
                        no effect: metricsPromExporterHost=
                        no effect: metricsPromExporterPort=
                        no effect: needWaitForService=false
                        no effect: productEnvName=center
                        no effect: rocketmqHome=
                        no effect: scanAvailableNameSrv=
                        no effect: scanInactiveMasterInterval=
                        no effect: scanNotActiveBrokerInterval=5000
                        no effect: serverAsyncSemaphoreValue=64
                        no effect: serverCallbackExecutorThreads=0
                        no effect: serverNettyWorkerGroupEnable=true
                        no effect: serverOnewaySemaphoreValue=256
                        no effect: serverPooledByteBufAllocatorEnable=true
                        no effect: serverSocketRcvBufSize=0
                        no effect: serverSocketSndBufSize=0
                        no effect: serverWorkerThreads=8
                        no effect: shutdownWaitTimeSeconds=30
                        no effect: socksProxyConfig=
                        no effect: unRegisterBrokerQueueCapacity=3000
                        no effect: useEpollNativeSelector=false
                        no effect: useTLS=false
                        no effect: waitSecondsForService=45
                        node: bindAddress=0.0.0.0
                        node: configBlackList=configBlackList;configStorePath;kvConfigPath
                        node: enableControllerInNamesrv=false
                        node: kvConfigPath=
                        node: listenPort=9876
                        node: raft.accessPolicy=
                        node: raft.backupMaxAge=
                        node: raft.bindAddress=
                        node: raft.bootstrap=all
                        node: raft.brokerTls=false
                        node: raft.clusterId=
                        node: raft.clusterKey=
                        node: raft.controllerPort=0
                        node: raft.dataDir=
                        node: raft.disconnectGrace=2s
                        node: raft.electionTimeout=
                        node: raft.fenceAfter=10s
                        node: raft.frameBytesMax=16m
                        node: raft.hostSharePercent=100
                        node: raft.httpHosts=
                        node: raft.httpPort=
                        node: raft.httpTls=permissive
                        node: raft.inflatedBytesMax=64m
                        node: raft.logDir=
                        node: raft.logFileBytesMax=64m
                        node: raft.logFilesMax=10
                        node: raft.maxStaleness=10s
                        node: raft.minFreeBytes=256m
                        node: raft.nodeId=1
                        node: raft.nodeIdFromHostName=false
                        node: raft.outerBindAddress=
                        node: raft.outerConnectionsMax=10000
                        node: raft.outerPort=0
                        node: raft.peers=
                        node: raft.probeAfter=3s
                        node: raft.profile=steady
                        node: raft.reportInterval=500ms
                        node: raft.restoreBrokers=true
                        node: raft.restoreFrom=
                        node: raft.serveStaleFor=1h
                        node: raft.snapshotInterval=30m
                        node: raft.stuckAfter=5s
                        node: raft.tableBytesMax=
                        node: raft.takeOverFrom=
                        node: raft.tls.certPath=
                        node: raft.tls.keyPath=
                        node: raft.tls.mode=permissive
                        node: raft.tls.sharedName=
                        node: raft.tls.trustCertPath=
                        node: raft.trustLoopback=false
                        node: raft.withoutQuorum=auto
                        node: serverChannelMaxIdleTimeSeconds=120
                        node: serverSelectorThreads=
                        node: serverSocketBacklog=1024
                        node: writeBufferHighWaterMark=0
                        node: writeBufferLowWaterMark=0""");
    }

    @Test
    void theDefaultsAreValuesOfTheirKeys() throws Exception {
        for (Setting<?> setting : Settings.all().values()) {
            if (!setting.defaultText().isEmpty()) {
                assertThat(setting.parse(setting.defaultText()))
                        .as(setting.key())
                        .isNotNull();
            }
            assertThat(setting.why().isEmpty()).as(setting.key()).isEqualTo(setting.scope() != Scope.NONE);
        }
    }

    /** Whatever the type of a key, a value of another type is refused; keys that take any text take this one. */
    @Test
    void everyKeyIsCheckedWhetherItActsOrNot() throws IOException {
        for (Setting<?> setting : Settings.all().values()) {
            if (setting.syntax().isList()) {
                continue; // a line break separates its items
            }
            String line = setting.key() + "=a\\nb";
            Path file = file(line);
            assertThatThrownBy(() -> ConfigFile.read(file, directory, new Properties()))
                    .as(line)
                    .isInstanceOf(ConfigFault.class)
                    .hasMessage(file + ":1: " + setting.key() + "=" + Secrets.masked(setting.key(), "a\\u000ab")
                            + " is wrong; expected " + setting.form());
        }
    }

    @Test
    void aKeyWithoutAValueHasItsDefault() throws Exception {
        NodeConfig config =
                ConfigFile.read(file("bindAddress=\nlistenPort=\norderMessageEnable=\n"), directory, new Properties());

        assertThat(config.bindAddress()).isEqualTo("0.0.0.0");
        assertThat(config.self().remoting().port()).isEqualTo(9876);
        assertThat(config.clusterSettings()).isEmpty();
    }

    @Test
    void onlyClusterSettingsThatTheFileSetsAreExplicit() throws Exception {
        NodeConfig config =
                ConfigFile.read(file("orderMessageEnable=TRUE\nenableTopicList=true\n"), directory, new Properties());

        assertThat(config.clusterSettings())
                .containsOnly(
                        entry(ClusterSetting.ORDER_MESSAGE_ENABLE, true),
                        entry(ClusterSetting.ENABLE_TOPIC_LIST, true));
        assertThat(config.warnings()).isEmpty();
    }

    @Test
    void socketsAreAsTheFileSays() throws Exception {
        NodeConfig said = ConfigFile.read(file("""
                        serverSocketBacklog=7
                        serverSelectorThreads=3
                        writeBufferLowWaterMark=10
                        writeBufferHighWaterMark=20
                        """), directory, new Properties());
        assertThat(said.sockets()).isEqualTo(new SocketConfig(7, 3, 10, 20));

        NodeConfig unsaid = new Invocation(directory).read();
        assertThat(unsaid.sockets().selectorThreads()).isGreaterThanOrEqualTo(2);
        assertThat(unsaid.effective())
                .containsEntry(
                        "serverSelectorThreads",
                        Integer.toString(unsaid.sockets().selectorThreads()));
    }

    /** What scripts look for in the reply to {@code GET_NAMESRV_CONFIG}, beside the keys that have no value. */
    @Test
    void tlsOnTheRaftPortNeedsAllThreeFiles(@TempDir Path folder) throws IOException {
        Path file = Files.writeString(
                folder.resolve("node.properties"),
                "raft.tls.mode=permissive\nraft.tls.certPath=a\nraft.tls.keyPath=b\n");

        assertThatThrownBy(() -> ConfigFile.read(file, folder, new Properties()))
                .hasMessageContainingAll("node.properties:2", "raft.tls.trustCertPath is missing");
    }

    @ParameterizedTest
    @CsvSource({
        "raft.trustLoopback=true, --token-file",
        "raft.tls.mode=disabled, ns keygen",
        "raft.httpHosts=a.example:80, without ports"
    })
    void aSettingThatCannotHoldIsRefusedWithTheStepToTake(String line, String step, @TempDir Path folder)
            throws IOException {
        Path file = Files.writeString(folder.resolve("node.properties"), line);

        assertThatThrownBy(() -> ConfigFile.read(file, folder, new Properties()))
                .hasMessageContainingAll("node.properties:1", step);
    }

    @Test
    void theSecuredFileOfTheFormerManualStillWorksAndItsKeyLiesBesideIt(@TempDir Path folder) throws Exception {
        Path file = Files.writeString(
                folder.resolve("node.properties"),
                "raft.trustLoopback=false\nraft.tls.mode=enforcing\nraft.tls.certPath=a\nraft.tls.keyPath=b\nraft.tls.trustCertPath=c\n");

        NodeConfig config = ConfigFile.read(file, folder, new Properties());

        assertThat(config.warnings()).isEmpty();
        assertThat(config.security().refusesPlainPeers()).isTrue();
        assertThat(config.security().clusterKey()).isEqualTo(folder.resolve("cluster.pem"));
    }

    @Test
    void everyKeyThatHasAValueIsShown() throws Exception {
        NodeConfig config = new Invocation(directory).read();

        assertThat(Settings.all().keySet())
                .filteredOn(key -> !config.effective().containsKey(key) && !FailoverConfig.STOCK_KEYS.contains(key))
                .filteredOn(key -> !StockKeys.OF_CLIENT.contains(key) && !StockKeys.OF_METRICS.contains(key))
                .containsExactlyInAnyOrder(
                        "raft.accessPolicy",
                        "raft.backupMaxAge",
                        "raft.clusterId",
                        "raft.httpHosts",
                        "raft.logDir",
                        "raft.peers",
                        "raft.restoreFrom",
                        "raft.takeOverFrom",
                        "raft.tls.certPath",
                        "raft.tls.keyPath",
                        "raft.tls.sharedName",
                        "raft.tls.trustCertPath",
                        "rocketmqHome");
        assertThat(config.effective())
                .containsEntry(
                        "kvConfigPath",
                        directory.resolve("namesrv/kvConfig.json").toString())
                .containsEntry(
                        "configStorePath",
                        directory.resolve("namesrv/namesrv.properties").toString());
        Path file = file("listenPort=9876\n");
        assertThat(ConfigFile.read(file, directory, new Properties()).effective())
                .containsEntry("configStorePath", file.toString());
    }

    @Test
    void secretsAreMasked() throws Exception {
        Setting<String> secret = Setting.of("tls.server.keyPassword", "", "a word of five letters", text -> {
            throw new IllegalArgumentException(text);
        });
        assertThatThrownBy(() -> secret.parse("geheim"))
                .hasMessage("tls.server.keyPassword=****** is wrong; expected a word of five letters");
        assertThat(Secrets.masked("mySecretKey", "geheim")).isEqualTo("******");
        assertThat(Secrets.masked("tls.server.keyPath", "/key")).isEqualTo("/key");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "listenPort=x                  | listenPort=x is wrong; expected a port number",
                "listenPort=70000              | listenPort=70000 is wrong; expected a port number",
                "raft.clusterId=abc            | raft.clusterId=abc is wrong; expected a UUID",
                "raft.maxStaleness=10          | raft.maxStaleness=10 is wrong; expected a duration",
                "raft.maxStaleness=0s          | raft.maxStaleness=0s is wrong; expected a duration",
                "raft.frameBytesMax=352m       | raft.frameBytesMax=352m is wrong; expected a size in bytes, with an optional k, m or g, like 16m, from 64k to 351m",
                "raft.frameBytesMax=-1         | raft.frameBytesMax=-1 is wrong; expected a size",
                "raft.peers=1=h:1              | raft.peers=1=h:1 is wrong; expected id=host:remotingPort:raftPort",
                "raft.peers=1=h:1:2,1=h:3:4    | expected id=host:remotingPort:raftPort",
                "raft.probeAfter=0s            | raft.probeAfter=0s is wrong; expected a duration",
                "raft.disconnectGrace=0ms      | raft.disconnectGrace=0ms is wrong; expected a duration",
                "raft.fenceAfter=never         | raft.fenceAfter=never is wrong; expected a duration: a number and ms, s, m, h or d, like 500ms or 10s, up to 365d; 0s = never",
                "raft.fenceAfter=5s            | raft.fenceAfter is 5000ms; expected more than 5000ms, which is raft.probeAfter and two seconds for an answer, or 0s, for never",
                "raft.nodeId=a b               | raft.nodeId=a b is wrong; expected 1 to 64 letters",
                "serverChannelMaxIdleTimeSeconds=0 | is wrong; expected a number of seconds",
                "serverChannelMaxIdleTimeSeconds=99999999999999 | is wrong; expected a number of seconds",
                "raft.serveStaleFor=9223372036854775807ms | is wrong; expected a duration",
                "raft.dataDir=a\\u0000b       | is wrong; expected a directory",
                "orderMessageEnable=yes        | orderMessageEnable=yes is wrong; expected true or false",
                "serverSocketBacklog=0         | serverSocketBacklog=0 is wrong; expected a number of connections, 1 to",
                "serverSelectorThreads=0       | serverSelectorThreads=0 is wrong; expected a number of threads, 1 to",
                "writeBufferLowWaterMark=-1    | writeBufferLowWaterMark=-1 is wrong; expected a number of bytes",
                "writeBufferHighWaterMark=1g   | writeBufferHighWaterMark=1g is wrong; expected a number of bytes",
                "serverWorkerThreads=many      | serverWorkerThreads=many is wrong; expected a whole number",
                "clusterTest=1                 | clusterTest=1 is wrong; expected true or false",
                "raft.electionTimeout=49ms     | raft.electionTimeout=49ms is wrong; expected a duration from 50ms to 1m",
                "raft.electionTimeout=2m       | raft.electionTimeout=2m is wrong; expected a duration from 50ms to 1m",
                "raft.snapshotInterval=500ms   | raft.snapshotInterval=500ms is wrong; expected a duration from 1s to 24h",
                "raft.snapshotInterval=25h     | raft.snapshotInterval=25h is wrong; expected a duration from 1s to 24h",
                "raft.httpPort=9876            | raft.httpPort is 9876, which is another port of this node",
                "raft.httpPort=19876           | raft.httpPort is 19876, which is another port of this node",
            })
    void aWrongValueIsNamedWithKeyValueAndForm(String line, String expected) throws IOException {
        Path file = file(line);
        assertThatThrownBy(() -> ConfigFile.read(file, directory, new Properties()))
                .isInstanceOf(ConfigFault.class)
                .hasMessageContaining(file.toString())
                .hasMessageContaining(expected)
                .hasMessageNotContaining("\n");
    }

    @Test
    void aDisconnectGraceCountsAsSetEvenWithItsDefaultValue() throws Exception {
        assertThat(liveness("").disconnectGraceIsSet()).isFalse();
        assertThat(liveness("raft.disconnectGrace=2s").disconnectGraceIsSet()).isTrue();
    }

    @Test
    void aFenceLeavesTimeForAProbe() throws Exception {
        assertThat(liveness("")).isEqualTo(liveness(500, 3_000, 10_000, 2_000));
        assertThat(liveness("raft.fenceAfter=5001ms")).isEqualTo(liveness(500, 3_000, 5_001, 2_000));
        assertThat(liveness("raft.fenceAfter=0s\nraft.probeAfter=1h")).isEqualTo(liveness(500, 3_600_000, 0, 2_000));
        assertThat(liveness(
                        "raft.reportInterval=600ms\nraft.probeAfter=4s\nraft.fenceAfter=1m\nraft.disconnectGrace=5ms"))
                .isEqualTo(liveness(600, 4_000, 60_000, 5));
        assertThatThrownBy(() -> liveness("raft.reportInterval=1s")).hasMessageContaining("from 400ms to 600ms");
        assertThatThrownBy(() -> liveness("raft.probeAfter=8s")).hasMessageContaining("raft.fenceAfter is 10000ms");
    }

    private LivenessConfig liveness(String lines) throws Exception {
        return ConfigFile.read(file(lines), directory, new Properties()).liveness();
    }

    private static LivenessConfig liveness(long report, long probe, long fence, long grace) {
        return new LivenessConfig(
                Duration.ofMillis(report),
                Duration.ofMillis(probe),
                Duration.ofMillis(fence),
                Duration.ofMillis(grace),
                grace != 2_000);
    }

    @Test
    void waterMarksMustNotContradictEachOther() throws IOException {
        Path file = file("writeBufferLowWaterMark=20\nwriteBufferHighWaterMark=10\n");
        assertThatThrownBy(() -> ConfigFile.read(file, directory, new Properties()))
                .hasMessageContaining("writeBufferLowWaterMark=20 is wrong; expected at most writeBufferHighWaterMark");
    }

    @Test
    void aNodeMustBeAmongItsPeers() throws IOException {
        Path file = file(THREE_NODES.replace("raft.nodeId=2", "raft.nodeId=4"));
        assertThatThrownBy(() -> ConfigFile.read(file, directory, new Properties()))
                .hasMessageContaining("raft.nodeId 4 is not among");
    }

    @Test
    void listenPortAndPeersMustAgree() throws IOException {
        Path file = file(THREE_NODES.replace("listenPort=9877", "listenPort=9999"));
        assertThatThrownBy(() -> ConfigFile.read(file, directory, new Properties()))
                .hasMessageContaining("listenPort is 9999 but");
    }

    @Test
    void severalNodesNeedAClusterId() throws IOException {
        Path file = file(THREE_NODES.replaceAll("raft.clusterId=.*", ""));
        assertThatThrownBy(() -> ConfigFile.read(file, directory, new Properties()))
                .hasMessageContaining("raft.clusterId is missing");
    }

    @Test
    void aMissingFileIsNamed() {
        Path missing = directory.resolve("none.properties");
        assertThatThrownBy(() -> ConfigFile.read(missing, directory, new Properties()))
                .hasMessage("configuration file " + missing + " does not exist");
    }

    @Test
    void aFileThatIsNoTextIsRefused() throws IOException {
        Path file = directory.resolve("binary.properties");
        Files.write(file, "raft.dataDir=\u00c3(".getBytes(StandardCharsets.ISO_8859_1));
        assertThatThrownBy(() -> ConfigFile.read(file, directory, new Properties()))
                .hasMessageContaining("is not UTF-8 text");
    }

    @Test
    void unknownAndIneffectiveKeysAreReported() throws Exception {
        NodeConfig config = ConfigFile.read(
                file("listenport=9876\nserverWorkerThreads=4\nclusterTest=false\n"), directory, new Properties());

        assertThat(config.warnings()).hasSize(2);
        assertThat(config.warnings().get(0))
                .contains("unknown key listenport")
                .contains("nearest known one is listenPort");
        assertThat(config.warnings().get(1)).contains("serverWorkerThreads", "clusterTest", "no effect");
    }

    @Test
    void noKeyIsProposedThatIsNotLikeTheUnknownOne() throws Exception {
        NodeConfig config = ConfigFile.read(file("bananas=1\nx=1\n"), directory, new Properties());

        assertThat(config.warnings())
                .containsExactly(
                        directory.resolve("node.properties") + ":1: unknown key bananas is ignored",
                        directory.resolve("node.properties") + ":2: unknown key x is ignored");
    }

    @Test
    void anEvenNumberOfNodesIsWarnedAbout() throws Exception {
        NodeConfig config =
                ConfigFile.read(file(THREE_NODES.replace(",3=[::1]:9878:19878", "")), directory, new Properties());

        assertThat(config.warnings()).singleElement().asString().contains("2 nodes survive no more failures than 1");
    }

    @Test
    void durationsHaveUnits() {
        assertThat(Values.duration("500ms")).isEqualTo(Duration.ofMillis(500));
        assertThat(Values.duration("2 m")).isEqualTo(Duration.ofMinutes(2));
        assertThat(Values.duration("1H")).isEqualTo(Duration.ofHours(1));
        assertThat(Values.duration("365d")).isEqualTo(Values.duration("8760h"));
    }

    private Path file(String text) throws IOException {
        return Files.writeString(directory.resolve("node.properties"), text);
    }

    @ParameterizedTest
    @CsvSource({
        "bindAddress=::, [::1]:9876, ::",
        "bindAddress=[::1], [::1]:9876, ::1",
        "bindAddress=0.0.0.0, 127.0.0.1:9876, 0.0.0.0"
    })
    void aClusterOfOneIsReachedAtAnAddressThatExists(String line, String remoting, String bindAddress)
            throws Exception {
        NodeConfig config = ConfigFile.read(file(line), directory, new Properties());

        assertThat(config.self().remoting()).hasToString(remoting);
        assertThat(config.bindAddress()).isEqualTo(bindAddress);
    }

    @Test
    void theStockServersFrameLimitHoldsUnlessTheFileNamesOurs() throws Exception {
        String property = "com.rocketmq.remoting.frameMaxLength";
        Properties system = new Properties();
        system.setProperty(property, "67108864");
        NodeConfig taken = ConfigFile.read(file(""), directory, system);
        assertThat(taken.frameBytesMax()).isEqualTo(64 << 20);
        assertThat(taken.effective()).containsEntry("raft.frameBytesMax", "67108864");
        assertThat(taken.warnings()).isEmpty();
        assertThat(ConfigFile.read(file("raft.frameBytesMax=1m\n"), directory, system)
                        .frameBytesMax())
                .isEqualTo(1 << 20);

        system.setProperty(property, "much");
        assertThatThrownBy(() -> ConfigFile.read(file(""), directory, system))
                .isInstanceOf(ConfigFault.class)
                .hasMessageContaining(property)
                .hasMessageContaining("much");
    }

    /** A longer frame could not be told from a TLS handshake, because both would begin with the byte 22. */
    @Test
    void aFrameLimitOfTheStockServerIsTakenAsFarAsItCanBe() throws Exception {
        String property = "com.rocketmq.remoting.frameMaxLength";
        Properties system = new Properties();
        system.setProperty(property, Integer.toString(Integer.MAX_VALUE));

        NodeConfig capped = ConfigFile.read(file(""), directory, system);

        assertThat(capped.frameBytesMax()).isEqualTo((352 << 20) - 1);
        assertThat(capped.frameBytesMax() + 1).isEqualTo(22 << 24);
        assertThat(capped.warnings()).singleElement().asString().contains(property, "begins as a TLS handshake");
        assertThat(ConfigFile.read(file("raft.frameBytesMax=351m\n"), directory, system)
                        .warnings())
                .isEmpty();
    }

    @Test
    void aMissingControllerPortIsSuggestedFromStocksKeys() throws Exception {
        for (String keys : List.of(
                "controllerDLegerSelfId=n1\ncontrollerDLegerPeers=n0-a:9001;n1-b:9002",
                "controllerType=jRaft\njRaftServerId=b:2\njRaftInitConf=a:1,b:2\njRaftControllerRPCAddr=a:9001,b:9002")) {
            NodeConfig config = ConfigFile.read(
                    file(THREE_NODES + "enableControllerInNamesrv=true\n" + keys), directory, new Properties());

            assertThat(config.failover().isOn()).isFalse();
            assertThat(config.missingController().orElseThrow()).contains("add raft.controllerPort=9002 ");
        }
    }
}
