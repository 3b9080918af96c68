package io.github.raftns.namesrv.testing;

import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.github.raftns.rpc.model.HostPort;
import java.io.IOException;
import java.net.ConnectException;
import java.net.Socket;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class ListeningBrokerTest {
    /** It is a race with the thread that accepts. */
    private static final int ROUNDS = 200;

    @Test
    void oneThatIsClosedRefusesAtOnce() throws IOException {
        for (int round = 0; round < ROUNDS; round++) {
            ListeningBroker broker = new ListeningBroker();
            HostPort address = HostPort.parse(broker.address());
            knock(address);
            await().pollInterval(Duration.ofMillis(1)).until(() -> broker.connections() > 0);

            broker.close();

            assertThatThrownBy(() -> knock(address)).isInstanceOf(ConnectException.class);
        }
    }

    private static void knock(HostPort address) throws IOException {
        new Socket(address.host(), address.port()).close();
    }
}
