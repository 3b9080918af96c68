package io.github.raftns.e2e.faults;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.raftns.lab.network.LabNetwork;
import io.github.raftns.lab.network.RootAccess;
import io.github.raftns.lab.process.Lab;
import io.github.raftns.testkit.Group;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Checks that the lab's network can drop or delay a host's packets. Nothing listens on the host, so a refused
 * connection counts as its reply. Needs root.
 */
@Tag(Group.FAULTS)
@Timeout(120)
final class LabNetworkE2E {
    private static final int NOBODY = 9;
    private static final Duration DELAY = Duration.ofMillis(300);
    private static final int TIMEOUT_MILLIS = 20_000;

    private Lab lab;
    private LabNetwork network;

    @BeforeEach
    void open() throws InterruptedException {
        lab = Lab.open("network");
        network = RootAccess.require("network namespaces", () -> LabNetwork.open(lab));
    }

    @AfterEach
    void close() throws IOException {
        lab.close();
        if (network != null) {
            network.close();
        }
    }

    @Test
    void aHostThatIsCutOffAnswersNobodyUntilItIsHealed() throws Exception {
        LabNetwork.Host host = network.host();
        answerTime(host);
        host.cut();
        assertThatThrownBy(() -> connect(host, 500)).isInstanceOf(SocketTimeoutException.class);
        host.heal();
        answerTime(host);
    }

    @Test
    void aSlowHostAnswersLaterByBothWaysUntilItIsQuickened() throws Exception {
        LabNetwork.Host host = network.host();
        LabNetwork.Host other = network.host();
        host.slow(DELAY);
        assertThat(answerTime(host)).isGreaterThanOrEqualTo(DELAY.multipliedBy(2));
        assertThat(fastestAnswerTime(other)).isLessThan(DELAY);
        host.quicken();
        assertThat(fastestAnswerTime(host)).isLessThan(DELAY);
        // and once more, since everything it was made of is gone
        host.slow(DELAY);
        assertThat(answerTime(host)).isGreaterThanOrEqualTo(DELAY.multipliedBy(2));
    }

    /** A stall of the machine can slow one attempt down. A delayed link slows them all. */
    private static Duration fastestAnswerTime(LabNetwork.Host host) {
        return Stream.generate(() -> answerTime(host))
                .limit(10)
                .min(Duration::compareTo)
                .orElseThrow();
    }

    private static Duration answerTime(LabNetwork.Host host) {
        long begin = System.nanoTime();
        assertThatThrownBy(() -> connect(host, TIMEOUT_MILLIS)).isInstanceOf(ConnectException.class);
        return Duration.ofNanos(System.nanoTime() - begin);
    }

    private static void connect(LabNetwork.Host host, int timeoutMillis) throws IOException {
        try (Socket socket = new Socket()) {
            socket.connect(new InetSocketAddress(host.address(), NOBODY), timeoutMillis);
        }
    }
}
