package io.github.raftns.e2e.containers;

import static io.github.raftns.e2e.containers.Shell.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import io.github.raftns.e2e.Rounds;
import io.github.raftns.namesrv.testing.MonitoringFiles;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Takes one secured installation with failover through the recipes of the Kubernetes page, in order, while an application
 * sends to a pair of brokers. After each step, every acknowledged message must have been read.
 */
@NeedsContainers
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
final class KubernetesPageE2E {
    private static final Logger LOG = LoggerFactory.getLogger(KubernetesPageE2E.class);
    private static final List<String> PODS = List.of("raftns-0", "raftns-1", "raftns-2");
    private static final String BACKUP_AGE = "raftns_backup_age_seconds";

    @AutoClose
    private static Shell shell;

    private static Installation nodes;
    private static ReplicaPods brokers;
    private static Prometheus prometheus;
    private static boolean hasFailed;

    @RegisterExtension
    private final AfterEachCallback noteFailure =
            context -> hasFailed |= context.getExecutionException().isPresent();

    @BeforeAll
    @Timeout(value = 20, unit = TimeUnit.MINUTES)
    static void install() throws Exception {
        shell = new Shell("kubernetes-page");
        nodes = new Installation(shell);
        nodes.prepare();
        SecretFiles.write(shell, "enforce");
        nodes.follow("Secure it", 2);
        nodes.addValues("failover: true");
        nodes.install();
        prometheus = new Prometheus(nodes);
        brokers = new ReplicaPods(shell, nodes);
        brokers.start();
    }

    @BeforeEach
    void requireTheEarlierSteps() {
        assumeFalse(hasFailed, "an earlier step has failed");
    }

    @AfterEach
    void nothingIsLost() {
        if (!hasFailed) {
            brokers.assertNothingIsLost();
        }
    }

    @Test
    @Order(1)
    void everyQueryOfTheDashboardThatNeedsNoBackupReturnsData() throws Exception {
        awaitDataOfQueries(expression -> !expression.contains(BACKUP_AGE));
    }

    @Test
    @Order(2)
    void anUpgradeRaisesNoAlarmAndAnAlertNamesEachReplacedPod() throws Exception {
        nodes.changeValue("bootstrapUntil", "2020-01-01T00:00:00Z");
        nodes.follow("Upgrade", 1);

        for (String pod : PODS) {
            String log = nodes.kubectl("logs --timestamps " + pod);
            assertThat(log).contains("raft.bootstrap=never").doesNotContain("event=alarm", "event=unreachable");
            Duration waited = Duration.between(timeOf("is in group", log), timeOf("event=serving", log));
            LOG.info("{} served {} ms after it had loaded its state", pod, waited.toMillis());
            Rounds.assertWithinPromise("the wait of " + pod, waited, Duration.ofSeconds(10));
            prometheus.awaitFiring("info", pod + " has restarted.");
        }
        assertThat(prometheus.query("max_over_time(ALERTS{severity='critical', alertstate='firing'}[1h])"))
                .isEmpty();
        nodes.ns("upgrade finalize");
        nodes.ns("config set raft.strictBrokerNames false");
        nodes.assertHealthy(3);
    }

    @Test
    @Order(3)
    void theCronJobTakesABackupThatTheDashboardShowsAndThatCanBeFetched() throws Exception {
        nodes.follow("A daily backup", 1);
        awaitDataOfQueries(expression -> expression.contains(BACKUP_AGE));

        nodes.follow("A daily backup", 2);

        assertThat(shell.run("kubectl -n mq exec -i raftns-0 -- sh -c 'cat > /tmp/fetched && ns inspect /tmp/fetched"
                        + " --rows --prefix kv/test' < cluster.backup && rm cluster.backup"))
                .contains("key-");
        nodes.assertHealthy(3);
    }

    @Test
    @Order(4)
    void theClusterGrowsToFiveAndShrinksToThree() throws Exception {
        assertThat(nodes.follow("Grow and shrink", 1))
                .contains("raise 'replicas'")
                .doesNotContain("mqnamesrv -c");
        nodes.write();
        nodes.assertHealthy(5);

        nodes.follow("Grow and shrink", 2);
        nodes.assertHealthy(3);
    }

    @Test
    @Order(5)
    void bothBrokersGetNewAddressesWhileAnAlertNamesAPodThatCannotStart() throws Exception {
        nodes.kubectl("set image pod/raftns-2 raftns=NO-VALID-NAME");

        brokers.replaceMaster(30);
        brokers.assertNothingIsLost();
        brokers.replaceMaster(1);

        prometheus.awaitFiring("warning", "raftns-2 cannot be scraped.");
        assertThat(prometheus.query("ALERTS{alertname='RaftnsNodeDown', pod=~'raftns-[34]'}"))
                .as("alerts for the removed pods")
                .isEmpty();
        nodes.write();
        nodes.kubectl("delete pod raftns-2");
        nodes.assertHealthy(3);
    }

    @Test
    @Order(6)
    void aPodWhoseClaimWasDeletedCopiesTheState() throws Exception {
        nodes.follow("A lost volume", 1);

        nodes.assertHealthy(3);
        assertThat(nodes.kubectl("logs raftns-1")).contains("event=joining");
    }

    @Test
    @Order(7)
    void allPodsReturnWithTheirState() throws Exception {
        nodes.write();
        nodes.follow("Deleted pods", 1);

        nodes.assertHealthy(3);
    }

    @Test
    @Order(8)
    void aLostMajorityFiresACriticalAlertAndIsRecovered() throws Exception {
        assertThat(nodes.follow("A lost majority", 1)).contains("--confirm");
        prometheus.awaitFiring("critical", "pods has no leader.");

        nodes.follow("A lost majority", 2);
        nodes.write();
        nodes.assertHealthy(3);
    }

    @Test
    @Order(9)
    void podsWithoutVolumesWaitAndAreRestoredFromABackup() throws Exception {
        nodes.follow("Backup and restore", 1);
        nodes.loseAllVolumes();

        nodes.follow("Backup and restore", 2);
        nodes.assertHealthy(3);
    }

    @Test
    @Order(10)
    void theRestoredClusterElectsAMasterThatHasEveryAcknowledgedMessage() throws Exception {
        brokers.replaceMaster(1);

        brokers.assertNewGroupReadsEverything();
    }

    private static void awaitDataOfQueries(Predicate<String> chosen) throws IOException {
        List<String> expressions = MonitoringFiles.dashboard().stream()
                .map(query -> query.expression()
                        .replace("$cluster", "")
                        .replace("$namespace", "mq")
                        .replace("$job", "pods")
                        .replace("$instance", ".*"))
                .filter(chosen)
                .toList();
        assertThat(expressions).isNotEmpty();
        for (String expression : expressions) {
            eventually(expression).until(() -> !prometheus.query(expression).isEmpty());
        }
    }

    private static Instant timeOf(String text, String log) {
        String line =
                log.lines().filter(each -> each.contains(text)).findFirst().orElseThrow();
        return Instant.parse(line.substring(0, line.indexOf(' ')));
    }
}
