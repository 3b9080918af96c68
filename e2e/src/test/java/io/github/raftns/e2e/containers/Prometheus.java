package io.github.raftns.e2e.containers;

import static io.github.raftns.e2e.containers.Shell.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.e2e.kubernetes.YamlNode;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** Runs Prometheus with the project's alert rules beside the nodes, and queries it through the API server. */
final class Prometheus {
    private final Installation nodes;

    Prometheus(Installation nodes) throws InterruptedException {
        this.nodes = nodes;
        nodes.kubectl("create configmap alerts --from-file=etc/monitoring/alerts.yml");
        nodes.kubectl("create -f prometheus.yaml");
        nodes.kubectl("wait --for=condition=Ready --timeout=5m pod/prometheus");
    }

    List<YamlNode> query(String expression) throws InterruptedException {
        return get("query?query=" + URLEncoder.encode(expression, StandardCharsets.UTF_8))
                .items("data", "result");
    }

    void awaitFiring(String severity, String summary) {
        eventually("an alert")
                .untilAsserted(() -> assertThat(get("alerts").items("data", "alerts"))
                        .filteredOn(alert -> alert.text("state").equals("firing")
                                && alert.text("labels", "severity").equals(severity))
                        .extracting(alert -> alert.text("annotations", "summary"))
                        .contains(summary));
    }

    private YamlNode get(String path) throws InterruptedException {
        return YamlNode.parse(nodes.kubectl(
                        "get --raw '/api/v1/namespaces/mq/pods/prometheus:9090/proxy/api/v1/" + path + "'"))
                .get(0);
    }
}
