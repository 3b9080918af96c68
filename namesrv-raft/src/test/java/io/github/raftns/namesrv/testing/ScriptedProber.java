package io.github.raftns.namesrv.testing;

import io.github.raftns.namesrv.broker.probe.ProbeResult;
import io.github.raftns.namesrv.broker.probe.Prober;
import io.github.raftns.rpc.model.BrokerAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Fakes probes of the brokers' addresses, with results that the test supplies. For one thread. */
public final class ScriptedProber implements Prober {
    /** @param word to be completed by the test */
    public record Asked(BrokerAddress address, Duration timeout, CompletableFuture<ProbeResult> word) {}

    private final List<Asked> asked = new ArrayList<>();
    private Set<BrokerAddress> kept = Set.of();

    public List<Asked> asked() {
        return asked;
    }

    /** The addresses named last. */
    public Set<BrokerAddress> kept() {
        return kept;
    }

    @Override
    public CompletionStage<ProbeResult> ask(BrokerAddress address, Duration timeout) {
        Asked next = new Asked(address, timeout, new CompletableFuture<>());
        asked.add(next);
        return next.word();
    }

    @Override
    public void keepOnly(Set<BrokerAddress> addresses) {
        kept = Set.copyOf(addresses);
    }
}
