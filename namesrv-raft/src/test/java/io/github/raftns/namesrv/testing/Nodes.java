package io.github.raftns.namesrv.testing;

import io.github.raftns.namesrv.broker.address.AddressVerifier;
import io.github.raftns.namesrv.broker.address.BrokerContacts;
import io.github.raftns.namesrv.broker.address.ReplicaRoles;
import io.github.raftns.namesrv.replication.leadership.Leadership;
import io.github.raftns.namesrv.request.BrokerSender;
import io.github.raftns.namesrv.state.cluster.Member;
import io.github.raftns.namesrv.state.cluster.NodeId;
import io.github.raftns.rpc.model.BrokerAddress;
import io.github.raftns.rpc.model.BrokerName;
import io.github.raftns.rpc.model.HostPort;
import io.github.raftns.rpc.model.Term;
import io.github.raftns.rpc.time.MonotonicClock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Defines the three nodes that tests use, and their leadership states. */
public final class Nodes {
    public static final Member N1 = member(1);
    public static final Member N2 = member(2);
    public static final Member N3 = member(3);

    private Nodes() {}

    /** As the node itself believes that leads. */
    public static Leadership leads(Member self, long term) {
        return new Leadership(Leadership.Role.LEADER, new Term(term), Optional.of(self));
    }

    /** As any other node believes. */
    public static Leadership follows(Member leader, long term) {
        return new Leadership(Leadership.Role.FOLLOWER, new Term(term), Optional.of(leader));
    }

    public static Leadership noLeader(long term) {
        return new Leadership(Leadership.Role.FOLLOWER, new Term(term), Optional.empty());
    }

    private static Member member(int number) {
        return new Member(
                new NodeId("n" + number),
                new HostPort("127.0.0.1", 9_876 + number),
                new HostPort("127.0.0.1", 8_876 + number));
    }

    /** Returns the address verifier of a node that has no other member to ask. */
    public static AddressVerifier verifierWithoutMembers(BrokerContacts contacts, MonotonicClock clock) {
        return new AddressVerifier(
                new AddressVerifier.Ports(
                        List::of,
                        (member, call, timeout) -> {
                            throw new AssertionError("there is no member to call");
                        },
                        contacts,
                        FixedRoles::new,
                        clock),
                Duration.ofMinutes(2));
    }

    private static final class FixedRoles implements ReplicaRoles {
        @Override
        public CompletionStage<Boolean> lacksRole(BrokerSender broker) {
            return CompletableFuture.completedStage(false);
        }

        @Override
        public boolean mayLackMessages(BrokerSender broker) {
            return false;
        }

        @Override
        public CompletionStage<Boolean> lacksRunningMaster(BrokerName name, Optional<BrokerAddress> registered) {
            return CompletableFuture.completedStage(false);
        }
    }
}
