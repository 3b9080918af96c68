package io.github.raftns.e2e.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.raftns.lab.process.Command;
import io.github.raftns.lab.process.TestJvm;
import io.github.raftns.testkit.Group;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks what the chart renders and which values it refuses, with {@code helm lint} and {@code helm template}. */
@Tag(Group.COMPAT)
final class HelmChartE2E {
    private static final String OTHER_VALUES = """
            image: {tag: custom, pullSecrets: [registry]}
            replicas: 5
            heap: 4g
            resources: {limits: {memory: 6Gi}}
            config:
              raft.tableBytesMax: 536870912
              raft: {profile: fast}
              orderMessageEnable: true
              useTLS: false
              productEnvName: 'a "b": #c'
            javaOptions: [-Dtls.server.mode=enforcing, -Dtls.config.file=/etc/tls/tls.properties]
            persistence: {size: 20Gi, storageClass: fast}
            service: {type: LoadBalancer, annotations: {internal: "true"}}
            antiAffinity: preferred
            podDisruptionBudget: {enabled: false}
            networkPolicy: {clients: [{namespaceSelector: {matchLabels: {team: mq}}}]}
            metrics: {annotations: false, podMonitor: {enabled: true, labels: {release: prometheus}}}
            probes: {liveness: {failureThreshold: 6}}
            podSecurityContext: {runAsUser: null, runAsGroup: null, fsGroup: null}
            clusterDomain: k8s.example
            fullnameOverride: names
            podLabels: {team: mq}
            podAnnotations: {note: text}
            nodeSelector: {disk: ssd}
            nodeAffinity:
              requiredDuringSchedulingIgnoredDuringExecution:
                nodeSelectorTerms: [{matchExpressions: [{key: disk, operator: Exists}]}]
            tolerations: [{key: dedicated, operator: Exists}]
            topologySpreadConstraints: [{maxSkew: 1, topologyKey: rack, whenUnsatisfiable: ScheduleAnyway}]
            priorityClassName: high
            extraEnv: [{name: TZ, value: Asia/Shanghai}]
            extraVolumes: [{name: tls, secret: {secretName: tls}}]
            extraVolumeMounts: [{name: tls, mountPath: /etc/tls}]
            """;

    private final Chart chart = Chart.forNewCluster();

    @Test
    void podsStartTogetherAndFindEachOtherBeforeTheyAreReadyAndOnlyRolloutsDependOnTheStrictProbe() throws Exception {
        assertThat(chart.lint()).contains("0 chart(s) failed");
        Manifests manifests = chart.render();

        YamlNode set = manifests.statefulSet().at("spec");
        assertThat(set.text("podManagementPolicy")).isEqualTo("Parallel");
        YamlNode headless = manifests.service(set.text("serviceName")).at("spec");
        assertThat(headless.text("clusterIP")).isEqualTo("None");
        assertThat(headless.text("publishNotReadyAddresses")).isEqualTo("true");
        YamlNode forClients = manifests.service("raftns").at("spec");
        assertThat(forClients.text("publishNotReadyAddresses")).isEqualTo("true");
        assertThat(manifests.container().text("readinessProbe", "httpGet", "path"))
                .isEqualTo("/readyz?strict");
        assertThat(forClients.items("ports"))
                .extracting(port -> port.text("name"))
                .containsExactly("remoting", "http");
        for (YamlNode service : manifests.all("Service")) {
            assertThat(service.items("spec", "ports"))
                    .allSatisfy(port -> assertThat(port.at("port").value())
                            .isEqualTo(manifests.containerPort(port.text("targetPort"))));
        }
        assertThat(List.of(
                        set.map("selector", "matchLabels"),
                        headless.map("selector"),
                        forClients.map("selector"),
                        manifests.only("PodDisruptionBudget").map("spec", "selector", "matchLabels"),
                        manifests.only("NetworkPolicy").map("spec", "podSelector", "matchLabels")))
                .allSatisfy(selector ->
                        assertThat(selector).isEqualTo(manifests.pod().map("metadata", "labels")));
    }

    @Test
    void theOuterPortIsOffByDefaultAndItsServicesExposeNoOtherPort() throws Exception {
        assertThat(chart.render().objects().toString()).doesNotContain("9886");

        Manifests manifests = chart.set(
                        "outer.enabled=true,outer.firstNodePort=30886,outer.clients[0].ipBlock.cidr=192.0.2.0/24")
                .render();

        assertThat(manifests.environment()).containsEntry("RAFTNS_RAFT_OUTER_PORT", "9886");
        assertThat(manifests.containerPort("outer")).isEqualTo(9886);
        YamlNode last = manifests.service("raftns-2-outer").at("spec");
        assertThat(last.text("selector", "statefulset.kubernetes.io/pod-name")).isEqualTo("raftns-2");
        assertThat(last.items("ports"))
                .extracting(port -> port.text("targetPort") + " " + port.text("nodePort"))
                .containsExactly("outer 30888");
        assertThat(manifests.only("NetworkPolicy").items("spec", "ingress"))
                .map(rule -> rule.value().toString())
                .contains("{ports=[{port=9886}], from=[{ipBlock={cidr=192.0.2.0/24}}]}");
    }

    @Test
    void theBackupJobIsOffByDefaultAndReachesEveryPodWithoutPassingForANode() throws Exception {
        assertThat(chart.render().all("CronJob")).isEmpty();
        assertThat(chart.render().environment()).doesNotContainKey("RAFTNS_RAFT_BACKUP_MAX_AGE");

        Chart withJob = chart.set("backup.enabled=true,backup.claim=mine,backup.keep=3,security.tlsSecret=tls");
        assertThat(withJob.lint()).contains("0 chart(s) failed");
        Manifests manifests = withJob.render();

        assertThat(manifests.environment()).containsEntry("RAFTNS_RAFT_BACKUP_MAX_AGE", "26h");
        YamlNode pod = manifests.only("CronJob").at("spec", "jobTemplate", "spec", "template");
        YamlNode container = pod.items("spec", "containers").getFirst();
        assertThat(container.text("command")).isEqualTo("[ns, backup, --keep, 3, --wait, 5m, /backups]");
        assertThat(container.text("env"))
                .contains("raftns-0.", ";raftns-1.", ";raftns-2.", "cluster-key/cluster.pem", "remoting-trust/ca.crt");
        assertThat(pod.text("spec", "volumes"))
                .contains("claimName=mine", "secretName=raftns-cluster-key, defaultMode=" + 0b100_100_000)
                .contains("{secretName=tls, items=[{key=ca.crt, path=ca.crt}]}");
        assertThat(pod.at("spec", "securityContext")).isEqualTo(manifests.pod().at("spec", "securityContext"));
        assertThat(pod.text("metadata", "labels", "app.kubernetes.io/name"))
                .isNotEqualTo(manifests.pod().text("metadata", "labels", "app.kubernetes.io/name"));
        assertThat(manifests.only("NetworkPolicy").text("spec", "ingress"))
                .contains("{ports=[{port=9876}], from=[{podSelector={matchLabels=" + pod.text("metadata", "labels"));
    }

    @Test
    void byDefaultPodsAreKeptApartEvictedOneAtATimeAndWithoutPrivileges() throws Exception {
        Manifests manifests = chart.render();

        YamlNode pod = manifests.pod().at("spec");
        assertThat(pod.items("affinity", "podAntiAffinity", "requiredDuringSchedulingIgnoredDuringExecution"))
                .extracting(term -> term.text("topologyKey"))
                .containsExactly("kubernetes.io/hostname");
        assertThat(manifests.only("PodDisruptionBudget").text("spec", "maxUnavailable"))
                .isEqualTo("1");
        assertThat(pod.text("securityContext", "runAsNonRoot")).isEqualTo("true");
        assertThat(manifests.container().text("securityContext", "readOnlyRootFilesystem"))
                .isEqualTo("true");
        assertThat(manifests.container().text("resources", "limits", "memory")).isEqualTo("2304Mi");
        assertThat(manifests.only("NetworkPolicy").items("spec", "ingress"))
                .filteredOn(rule -> rule.find("from").isEmpty())
                .flatExtracting(rule -> rule.items("ports"))
                .extracting(port -> port.text("port"))
                .containsExactly("9876", "29876");
    }

    @Test
    void otherValuesReachThePod(@TempDir Path directory) throws Exception {
        Path values = Files.writeString(directory.resolve("values.yaml"), OTHER_VALUES);
        Chart other = chart.with("--values", values.toString());
        assertThat(other.lint()).contains("0 chart(s) failed");
        Manifests manifests = other.render();

        assertThat(manifests.environment())
                .containsAllEntriesOf(Map.of(
                        "RAFTNS_HEAP", "4g",
                        "RAFTNS_RAFT_TABLE_BYTES_MAX", "536870912",
                        "RAFTNS_RAFT_PROFILE", "fast",
                        "RAFTNS_ORDER_MESSAGE_ENABLE", "true",
                        "RAFTNS_USE_TLS", "false",
                        "RAFTNS_PRODUCT_ENV_NAME", "a \"b\": #c",
                        "RAFTNS_JAVA_OPTS", "-Dtls.server.mode=enforcing -Dtls.config.file=/etc/tls/tls.properties",
                        "TZ", "Asia/Shanghai"));
        assertThat(manifests.environment().get("RAFTNS_RAFT_PEERS"))
                .endsWith(",names-4=names-4.mq.svc.k8s.example:9876:19876");
        YamlNode container = manifests.container();
        assertThat(container.text("image")).isEqualTo("registry.example/raftns:custom");
        assertThat(container.text("resources", "limits", "memory")).isEqualTo("6Gi");
        assertThat(container.text("livenessProbe", "failureThreshold")).isEqualTo("6");
        assertThat(container.items("volumeMounts"))
                .extracting(mount -> mount.text("name"))
                .contains("tls");
        YamlNode pod = manifests.pod();
        assertThat(pod.map("metadata", "annotations")).isEqualTo(Map.of("note", "text"));
        assertThat(pod.find("spec", "securityContext", "runAsUser")).isEmpty();
        assertThat(pod.find("spec", "affinity", "podAntiAffinity", "requiredDuringSchedulingIgnoredDuringExecution"))
                .isEmpty();
        assertThat(manifests.all("PodDisruptionBudget")).isEmpty();
        assertThat(manifests.only("NetworkPolicy").items("spec", "ingress"))
                .allMatch(rule -> rule.find("from").isPresent());
        assertThat(manifests.only("PodMonitor").text("metadata", "labels", "release"))
                .isEqualTo("prometheus");
    }

    @Test
    void eachSecretIsMountedWhereItsVariablesPoint() throws Exception {
        Manifests manifests = chart.set("security.policySecret=policy,security.nsCredentialsSecret=ns")
                .set("security.raftTlsSecret=raft,security.tlsSecret=remoting")
                .render();

        Map<String, String> files = Map.of(
                "RAFTNS_RAFT_ACCESS_POLICY",
                "policy/access.properties",
                "RAFTNS_RAFT_CLUSTER_KEY",
                "raftns-cluster-key/cluster.pem",
                "NS_CREDENTIALS",
                "ns/tools.yml",
                "RAFTNS_RAFT_TLS_CERT_PATH",
                "raft/tls.crt",
                "RAFTNS_RAFT_TLS_KEY_PATH",
                "raft/tls.key",
                "RAFTNS_RAFT_TLS_TRUST_CERT_PATH",
                "raft/ca.crt",
                "RAFTNS_TLS_SERVER_CERT_PATH",
                "remoting/tls.crt",
                "RAFTNS_TLS_SERVER_KEY_PATH",
                "remoting/tls.key",
                "RAFTNS_TLS_SERVER_TRUST_CERT_PATH",
                "remoting/ca.crt",
                "NS_TLS_CA",
                "remoting/ca.crt");
        files.forEach((variable, secretAndKey) -> {
            Path path = Path.of(manifests.environment().get(variable));
            YamlNode mount = manifests.container().items("volumeMounts").stream()
                    .filter(each -> Path.of(each.text("mountPath")).equals(path.getParent()))
                    .findFirst()
                    .orElseThrow();
            assertThat(mount.text("readOnly")).isEqualTo("true");
            assertThat(manifests.secretOf(mount.text("name")).orElseThrow() + "/" + path.getFileName())
                    .as(variable)
                    .isEqualTo(secretAndKey);
        });
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            advertise=null                            | raftns-0.mq
            advertise=pods                            | raftns-0.raftns-headless.mq
            security.tlsSecret=tls                   | raftns-0.raftns-headless.mq
            security.tlsSecret=tls,advertise=services | raftns-0.mq
            """)
    void nodesAdvertiseTheirServicesUnlessACertificateMayLackThoseNames(String values, String host) throws Exception {
        assertThat(chart.set(values).render().environment().get("RAFTNS_RAFT_PEERS"))
                .startsWith("raftns-0=" + host + ".svc.");
    }

    @Test
    void dollarSignsAreDoubledSoThatKubernetesPassesThemOn() throws Exception {
        Manifests manifests = chart.set("config.productEnvName=$(RAFTNS_HEAP)")
                .set("javaOptions={-Dtls.server.keyPassword=a$$b}")
                .render();

        assertThat(manifests.environment())
                .containsEntry("RAFTNS_PRODUCT_ENV_NAME", "$$(RAFTNS_HEAP)")
                .containsEntry("RAFTNS_JAVA_OPTS", "-Dtls.server.keyPassword=a$$$$b");
    }

    /** Otherwise an upgrade that changes nothing would restart the pods, or give them another cluster id. */
    @Test
    void theSameValuesGiveTheSameManifests() throws Exception {
        Manifests manifests = chart.render();

        assertThat(manifests).isEqualTo(chart.render());
        assertThat(manifests.all("Secret")).isEmpty();
    }

    @Test
    void theChartAndTheDockerfileNameTheProjectsVersionAndTheSameUserAndDirectory() throws Exception {
        YamlNode description = YamlNode.parse(Files.readString(Chart.DIRECTORY.resolve("Chart.yaml")))
                .get(0);
        String dockerfile = Files.readString(TestJvm.projectDirectory().resolve("Dockerfile"));
        Manifests manifests = chart.render();

        String version = projectVersion();
        assertThat(description.text("version")).isEqualTo(version);
        assertThat(description.text("appVersion")).isEqualTo(version);
        assertThat(dockerfile)
                .contains(
                        "ARG VERSION=" + version + "\n",
                        "USER " + manifests.pod().text("spec", "securityContext", "runAsUser") + ":",
                        "RAFTNS_DEFAULT_DATA_DIR=" + manifests.environment().get("RAFTNS_RAFT_DATA_DIR") + " ")
                .as("the variable of a key would win over the user's file")
                .containsOnlyOnce("RAFTNS_");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
                    image.repository=                          | No image of raftns is published
                    clusterId=                                 | make one with uuidgen
                    clusterId=production                       | is not a UUID
                    bootstrapUntil=                            | set it to an hour from now
                    bootstrapUntil=2026-02-30T00:00:00Z        | is not a time in UTC
                    bootstrapUntil=2026-01-31T12:00:00+08:00   | is not a time in UTC
                    replicas=2                                 | 1, 3, 5, 7
                    replicas=0                                 | 1, 3, 5, 7
                    replicaCount=3                             | not allowed
                    heap=1Gi                                   | does not match pattern
                    heap=64m                                   | Set at least 128m
                    resources.limits.memory=1Gi                | Set at least 1280Mi
                    resources.limits.memory=2000m              | Set at least 1280Mi
                    persistence.enabled=false                  | not allowed
                    persistence.size=4GB                       | does not match pattern
                    backup.enabled=true                        | Create a PersistentVolumeClaim
                    backup.keep=0                              | minimum
                    backup.maxAge=1w                           | does not match pattern
                    backup.enabled=true,backup.claim=a,config.raft.backupMaxAge=1h | set backup.maxAge
                    antiAffinity=soft                          | must be one of
                    fullnameOverride=Names.1                   | must start with a letter
                    config.raft.bootstrap=majority             | set bootstrapUntil
                    config.raft.dataDir=/tmp                   | must be on the pod's volume
                    config.listenPort=9877                     | the Services and probes depend on it
                    extraEnv[0].name=RAFTNS_RAFT_PEERS         | set replicas
                    javaOptions={-Draft.bootstrap=all}         | would override the chart
                    javaOptions={-Xmx8g}                       | would override the chart
                    podLabels.app\\.kubernetes\\.io/name=other | by which the Services find the pods
                    config.raft.clusterKey=/tmp/key            | the key is in the Secret raftns-cluster-key
                    security.policySecret=mode=enforce         | does not match pattern
                    security.tlsSecret=a,extraEnv[0].name=NS_TLS_CA | follows from the Secrets
                    security.tlsSecret=a,javaOptions={-Dtls.config.file=b} | beside security.tlsSecret
                    """)
    void aBadValueIsRefusedWithTheReason(String assignment, String reason) {
        assertThatThrownBy(() -> chart.set(assignment).render()).hasMessageContaining(reason);
    }

    @Test
    void foundingCannotBeAllowedForGood() {
        assertThatThrownBy(() -> chart.bootstrapFor(Duration.ofDays(8)).render())
                .hasMessageContaining("is more than a week away");
    }

    @Test
    void anyKeyMayBeNestedAndTheSecuredChartGivesNsTheToken() throws Exception {
        Chart secured = chart.set(
                        "security.policySecret=policy,security.tlsSecret=tls,security.trustBundle.configMap=bundle")
                .set("config.tls.server.need.client.auth=require,config.tls.protocols={TLSv1.3,TLSv1.2}");

        assertThat(secured.render().environment())
                .containsAllEntriesOf(Map.of(
                        "NS_TOKEN_FILE",
                        "/var/lib/raftns/data/admin-token",
                        "RAFTNS_TLS_SERVER_NEED_CLIENT_AUTH",
                        "require",
                        "RAFTNS_TLS_PROTOCOLS",
                        "TLSv1.3,TLSv1.2",
                        "RAFTNS_TLS_SERVER_TRUST_CERT_PATH",
                        "/etc/raftns/remoting-trust/ca.crt"));
    }

    @Test
    void theChartWorksAsASubchart(@TempDir Path parent) throws Exception {
        Command.run(
                "cp",
                "-R",
                Chart.DIRECTORY.toString(),
                Files.createDirectory(parent.resolve("charts")).toString());
        Files.writeString(
                parent.resolve("Chart.yaml"),
                "{apiVersion: v2, name: mq, version: 1.0.0, dependencies: [{name: raftns, version: '*', condition: raftns.enabled}]}");
        Files.writeString(
                parent.resolve("values.yaml"),
                "raftns: {enabled: true, image: {repository: r}, bootstrapUntil: '2020-01-01T00:00:00Z', clusterId: "
                        + Chart.CLUSTER_ID + "}");

        assertThat(Command.run("helm", "template", "mq", parent.toString()))
                .contains("serviceName: mq-raftns-headless");
    }

    private static String projectVersion() throws IOException {
        String pom = Files.readString(TestJvm.projectDirectory().resolve("pom.xml"));
        return pom.substring(pom.indexOf("<version>") + "<version>".length(), pom.indexOf("</version>"));
    }
}
