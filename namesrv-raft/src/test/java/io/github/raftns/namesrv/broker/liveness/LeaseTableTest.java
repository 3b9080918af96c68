package io.github.raftns.namesrv.broker.liveness;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.namesrv.state.cluster.NodeId;
import io.github.raftns.rpc.model.BrokerAddress;
import io.github.raftns.rpc.model.BrokerId;
import io.github.raftns.rpc.model.BrokerKey;
import io.github.raftns.rpc.model.BrokerName;
import io.github.raftns.rpc.model.ClusterName;
import io.github.raftns.rpc.model.DataVersion;
import io.github.raftns.rpc.model.Epoch;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class LeaseTableTest {
    private static final long ORIGIN = Long.MAX_VALUE - Duration.ofMinutes(1).toNanos();
    private static final BrokerKey A = new BrokerKey(new BrokerName("a"), BrokerId.MASTER);
    private static final BrokerKey B = new BrokerKey(new BrokerName("b"), BrokerId.MASTER);

    private final LeaseTable leases = new LeaseTable(ORIGIN, Duration.ofMinutes(2));

    @Test
    void aBrokerThatAnnouncesNoTimeoutGetsOurOwn() {
        leases.follow(List.of(registered(A, 1, 0)), at(0));

        assertThat(expiredAt(119)).isEmpty();
        assertThat(expiredAt(120)).containsExactly(A);
    }

    @Test
    void aBrokersOwnTimeoutHoldsAndTheShortestExpiresFirst() {
        leases.follow(List.of(registered(A, 1, 20_000), registered(B, 2, 10_000)), at(0));

        assertThat(expiredAt(10)).containsExactly(B);
        assertThat(expiredAt(20)).containsExactly(B, A);
    }

    @Test
    void anAbsurdTimeoutIsCutToADay() {
        leases.follow(List.of(registered(A, 1, Long.MAX_VALUE)), at(0));

        assertThat(expiredAt(86_399)).isEmpty();
        assertThat(expiredAt(86_400)).containsExactly(A);
    }

    @Test
    void aHeartbeatRenewsFromWhenItWasHeard() {
        leases.follow(List.of(registered(A, 1, 10_000)), at(0));
        leases.renew(contact(A, 1, 4));

        assertThat(expiredAt(13)).isEmpty();
        assertThat(expiredAt(14)).containsExactly(A);
    }

    @Test
    void anOlderHeartbeatShortensNothing() {
        leases.follow(List.of(registered(A, 1, 10_000)), at(0));
        leases.renew(contact(A, 1, 8));
        leases.renew(contact(A, 1, 3));

        assertThat(expiredAt(17)).isEmpty();
    }

    @Test
    void aHeartbeatOfAnotherEpochRenewsNothing() {
        leases.follow(List.of(registered(A, 5, 10_000)), at(0));
        leases.renew(contact(A, 4, 8));
        leases.renew(contact(A, 6, 8));

        assertThat(expiredAt(10)).containsExactly(A);
    }

    @Test
    void aNewEpochGetsAFullLease() {
        leases.follow(List.of(registered(A, 1, 10_000)), at(0));
        leases.follow(List.of(registered(A, 7, 10_000)), at(9));

        assertThat(expiredAt(18)).isEmpty();
        assertThat(leases.expiredAt(at(19))).extracting(Lease::epoch).containsExactly(new Epoch(7));
    }

    @Test
    void followingTheSameRegistrationsRenewsNothing() {
        leases.follow(List.of(registered(A, 1, 10_000)), at(0));
        leases.follow(List.of(registered(A, 1, 10_000)), at(9));

        assertThat(expiredAt(10)).containsExactly(A);
    }

    @Test
    void aChangedTimeoutKeepsTheLeasesStart() {
        leases.follow(List.of(registered(A, 1, 10_000)), at(0));
        leases.renew(contact(A, 1, 5));
        leases.follow(List.of(registered(A, 1, 30_000)), at(6));

        assertThat(expiredAt(34)).isEmpty();
        assertThat(expiredAt(35)).containsExactly(A);
    }

    @Test
    void aBrokerThatHasGoneHasNoLease() {
        leases.follow(List.of(registered(A, 1, 10_000), registered(B, 2, 10_000)), at(0));
        leases.follow(List.of(registered(B, 2, 10_000)), at(1));

        assertThat(expiredAt(60)).containsExactly(B);
        assertThat(leases.find(A)).isEmpty();
    }

    @Test
    void postponingPushesEveryLeaseBackAlike() {
        leases.follow(List.of(registered(A, 1, 10_000), registered(B, 2, 20_000)), at(0));
        leases.postponeAll(Duration.ofSeconds(7).toNanos(), at(8));

        assertThat(expiredAt(16)).isEmpty();
        assertThat(expiredAt(17)).containsExactly(A);
        assertThat(expiredAt(27)).containsExactly(A, B);
    }

    @Test
    void aLeaseThatWasRenewedAfterThePauseIsNotPushedIntoTheFuture() {
        leases.follow(List.of(registered(A, 1, 10_000)), at(0));
        leases.renew(contact(A, 1, 30));
        leases.postponeAll(Duration.ofSeconds(30).toNanos(), at(31));

        assertThat(expiredAt(40)).isEmpty();
        assertThat(expiredAt(41)).containsExactly(A);
    }

    @Test
    void aSparedLeaseRunsOnceMoreUntilItIsRenewed() {
        leases.follow(List.of(registered(A, 1, 10_000)), at(0));
        assertThat(leases.spare(A)).isTrue();
        assertThat(leases.spare(A)).isFalse();
        assertThat(expiredAt(19)).isEmpty();
        assertThat(expiredAt(20)).containsExactly(A);

        leases.renew(contact(A, 1, 15));

        assertThat(expiredAt(24)).isEmpty();
        assertThat(leases.spare(A)).isTrue();
        assertThat(leases.spare(B)).isFalse();
    }

    private List<BrokerKey> expiredAt(long seconds) {
        return leases.expiredAt(at(seconds)).stream().map(Lease::broker).toList();
    }

    private static BrokerDirectory.Registered registered(BrokerKey key, long epoch, long timeoutMillis) {
        return new BrokerDirectory.Registered(
                key,
                new Epoch(epoch),
                new BrokerAddress("127.0.0.1:1"),
                new ClusterName("c"),
                DataVersion.INITIAL,
                timeoutMillis,
                false);
    }

    private static LastContact contact(BrokerKey key, long epoch, long seconds) {
        return new LastContact(key, new Epoch(epoch), at(seconds), new NodeId("n1"));
    }

    /** Over the overflow of the clock's numbers after a minute. */
    private static long at(long seconds) {
        return ORIGIN + Duration.ofSeconds(seconds).toNanos();
    }
}
