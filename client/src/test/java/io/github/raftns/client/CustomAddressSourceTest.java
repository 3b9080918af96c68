package io.github.raftns.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.client.leader.AddressSource;
import io.github.raftns.rpc.model.HostPort;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class CustomAddressSourceTest {
    private final Queue<Runnable> tasks = new ArrayDeque<>();

    @Test
    void pollsShareACallThatHasNotReturned() {
        List<HostPort> nodes = List.of(new HostPort("ns-1", 9876));
        AddressSource source = new CustomAddressSource(AddressSource.fixed(nodes), tasks::add);

        CompletableFuture<List<HostPort>> first = source.addresses();
        CompletableFuture<List<HostPort>> second = source.addresses();
        tasks.remove().run();

        assertThat(tasks).isEmpty();
        assertThat(first).isCompletedWithValue(nodes);
        assertThat(second).isCompletedWithValue(nodes);
    }

    @Test
    void aSourceWhoseFutureNeverCompletesIsCalledAgain() {
        AddressSource source = new CustomAddressSource(CompletableFuture::new, tasks::add);

        assertThat(source.addresses()).isNotDone();
        tasks.remove().run();
        assertThat(source.addresses()).isNotDone();

        assertThat(tasks).hasSize(1);
    }
}
