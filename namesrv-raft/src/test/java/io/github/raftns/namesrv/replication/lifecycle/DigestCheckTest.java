package io.github.raftns.namesrv.replication.lifecycle;

import static io.github.raftns.namesrv.replication.lifecycle.ReportBuilder.follower;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.namesrv.state.cluster.History;
import io.github.raftns.namesrv.state.row.StateDigest;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class DigestCheckTest {
    private static final StateDigest OWN = new StateDigest(0, 1);
    private static final StateDigest OTHER = new StateDigest(0, 2);
    private static final StateDigest THIRD = new StateDigest(0, 3);

    private final DigestCheck check = new DigestCheck();

    private Optional<String> compare(HelloReply... replies) {
        return check.compare(follower(1).report(), 7, Optional.of(OWN), List.of(replies));
    }

    private static HelloReply reply(ReportBuilder node, StateDigest digest) {
        return new HelloReply(node.report(), Optional.of(digest));
    }

    @Test
    void aMajorityOnAnotherDigestMakesThisStateDamaged() {
        assertThat(compare(reply(follower(2), OTHER), reply(follower(3), OTHER)))
                .get()
                .asString()
                .contains("index 7", OWN.toString(), OTHER.toString());
    }

    @Test
    void aMajorityOfAnotherReleaseIsOnlyAnAlarmThatNamesBothReleases() {
        assertThat(compare(
                        reply(follower(2).running("0.9"), OTHER),
                        reply(follower(3).running("0.9"), OTHER)))
                .isEmpty();
        assertThat(check.alarms()).hasSize(2).allMatch(alarm -> alarm.contains("release 0.9 and not 1.0"));
    }

    @Test
    void aMajorityOfAnotherBuildOfThisVersionIsOnlyAnAlarm() {
        assertThat(compare(
                        reply(follower(2).builtAs("patched"), OTHER),
                        reply(follower(3).builtAs("patched"), OTHER)))
                .isEmpty();

        assertThat(check.alarms()).hasSize(2).allMatch(alarm -> alarm.contains("build patched and not original"));
    }

    @Test
    void aVoterOfAnotherReleaseDoesNotCompleteAMajority() {
        assertThat(compare(reply(follower(2), OTHER), reply(follower(3).running("1.1"), OTHER)))
                .isEmpty();
        assertThat(check.alarms()).hasSize(2);
    }

    @Test
    void anyOtherMismatchIsOnlyAnAlarm() {
        assertThat(compare(reply(follower(2), OTHER), reply(follower(3), THIRD)))
                .isEmpty();
        assertThat(check.alarms()).hasSize(2).allMatch(alarm -> alarm.contains("ns verify --deep"));
    }

    @Test
    void learnersAndOtherHistoriesDoNotMakeAMajority() {
        ReportBuilder stranger = follower(3).in(History.first(new UUID(0, 9)));

        assertThat(compare(reply(follower(2), OTHER), reply(stranger, OTHER), reply(follower(4), OTHER)))
                .isEmpty();
    }

    @Test
    void anAlarmLastsUntilTheNodeAgreesOrIsGone() {
        compare(reply(follower(2), OTHER), reply(follower(3), THIRD));

        compare(new HelloReply(follower(2).report(), Optional.empty()));
        assertThat(check.alarms()).singleElement().asString().contains("node n2");

        compare(reply(follower(2), OWN));
        assertThat(check.alarms()).isEmpty();
    }
}
