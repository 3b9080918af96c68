package io.github.raftns.namesrv.testing;

import io.github.raftns.namesrv.broker.probe.ProbeResult;
import io.github.raftns.namesrv.broker.probe.Prober;
import io.github.raftns.rpc.model.BrokerAddress;
import io.github.raftns.rpc.testing.ManualTime;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Fakes the brokers' listening addresses. Replies and refusals come at once, silence takes until the timeout, and an
 * unknown address is unreachable. For one thread.
 */
public final class Addresses implements Prober {
    private final ManualTime time;
    private final Map<BrokerAddress, ProbeResult> behaviour = new HashMap<>();
    private final List<BrokerAddress> asked = new ArrayList<>();
    private int tidied;
    private final Map<BrokerAddress, List<CompletableFuture<ProbeResult>>> pending = new HashMap<>();

    public Addresses(ManualTime time) {
        this.time = time;
    }

    /** Sets the result of later probes. An address that begins to answer also answers the probes in flight. */
    public void behaves(BrokerAddress address, ProbeResult result) {
        behaviour.put(address, result);
        if (result.isAnswer()) {
            pending.getOrDefault(address, List.of()).forEach(word -> word.complete(result));
        }
    }

    /** Refuses from now on, and so also ends the probes that are in flight. */
    public void refusesNow(BrokerAddress address) {
        behaviour.put(address, ProbeResult.REFUSED);
        List.copyOf(pending.getOrDefault(address, List.of())).forEach(probe -> probe.complete(ProbeResult.REFUSED));
    }

    /** Returns the address of every probe so far. */
    public List<BrokerAddress> asked() {
        return asked;
    }

    @Override
    public CompletionStage<ProbeResult> ask(BrokerAddress address, Duration timeout) {
        asked.add(address);
        ProbeResult result = behaviour.getOrDefault(address, ProbeResult.UNREACHABLE);
        CompletableFuture<ProbeResult> word = new CompletableFuture<>();
        if (result.isAnswer() || result == ProbeResult.REFUSED) {
            word.complete(result);
        } else {
            pending.computeIfAbsent(address, any -> new ArrayList<>()).add(word);
            time.after(timeout, () -> word.complete(result));
        }
        return word;
    }

    /** Returns how often the prober was told to close its unused connections. */
    public int tidied() {
        return tidied;
    }

    @Override
    public void keepOnly(Set<BrokerAddress> addresses) {
        tidied++;
    }
}
