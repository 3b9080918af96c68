package io.github.raftns.namesrv.state.inspect;

import io.github.raftns.rpc.model.BrokerIdentity;
import io.github.raftns.rpc.model.StockTiming;
import io.github.raftns.rpc.wire.Finding;
import java.time.Duration;

/** Describes two brokers that claim the same name and id, for {@code ns status}, {@code ns explain} and drains. */
public record ConflictingBrokers(BrokerIdentity one, BrokerIdentity other) {
    /** A conflict is shown for two registration periods, as the leader refuses the first repeat of a lost id. */
    public static final Duration CURRENT_FOR = StockTiming.LONGEST_GAP.multipliedBy(2);

    public Finding finding() {
        return Finding.newBuilder()
                .setCause("name-conflict")
                .setBroker(one.name().value())
                .setDetail("Two brokers have claimed the name " + one.name() + " with id " + one.id() + ": "
                        + one.address()
                        + " of cluster " + one.cluster() + ", and " + other.address() + " of cluster "
                        + other.cluster()
                        + ". Clients reach only one of them at a time, so either may hold unread messages.")
                .setAdvice(
                        "If both run, give one of them another brokerName or brokerId, and keep its store until consumers have read it. \"ns route <TOPIC>\" shows which one is routed. This report ends "
                                + CURRENT_FOR.toSeconds() + " s after the last conflicting registration.")
                .build();
    }
}
