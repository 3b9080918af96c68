package io.github.raftns.namesrv.server.addresses;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.namesrv.state.cluster.Member;
import io.github.raftns.namesrv.testing.Nodes;
import io.github.raftns.rpc.testing.ManualTime;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Who is on the list of a node that asks three, by what they say. */
class AddressListTest {
    private static final Duration WITHIN = Duration.ofSeconds(5);
    private static final MemberStatus HEALTHY = new MemberStatus(true, 400);

    private final ManualTime time = new ManualTime();
    private final Map<Member, MemberStatus> statuses = new HashMap<>();
    private final List<Member> asked = new ArrayList<>();
    private List<Member> members = List.of(Nodes.N1, Nodes.N2, Nodes.N3);
    private final AddressList list = new AddressList(
            () -> members,
            (member, timeout) -> {
                asked.add(member);
                return CompletableFuture.completedFuture(Optional.ofNullable(statuses.get(member)));
            },
            time);

    @BeforeEach
    void allAreWell() {
        statuses.put(Nodes.N1, new MemberStatus(true, 0));
        statuses.put(Nodes.N2, HEALTHY);
        statuses.put(Nodes.N3, HEALTHY);
        list.start(time);
        time.advance(Duration.ofSeconds(1));
        assertThat(list.text()).isEqualTo("127.0.0.1:9877;127.0.0.1:9878;127.0.0.1:9879");
    }

    @Test
    void aMemberThatAnswersNoMoreLeavesInTimeAndComesBack() {
        statuses.remove(Nodes.N2);
        time.advance(Duration.ofMillis(1_500));
        assertThat(list.size()).as("after a few unanswered requests").isEqualTo(3);
        time.advance(WITHIN.minusMillis(1_500));
        assertListed(Nodes.N1, Nodes.N3);

        statuses.put(Nodes.N2, HEALTHY);
        time.advance(AddressList.INTERVAL);
        assertListed(Nodes.N1, Nodes.N2, Nodes.N3);
    }

    @Test
    void aMemberThatSaysItIsNotReadyLeavesAtOnce() {
        statuses.put(Nodes.N2, new MemberStatus(false, 400));
        time.advance(AddressList.INTERVAL);
        assertListed(Nodes.N1, Nodes.N3);
    }

    @Test
    void aMemberThatAnswersAndHearsNoLeaderLeavesInTimeAndComesBack() {
        for (int second = 1; second <= WITHIN.toSeconds(); second++) {
            statuses.put(Nodes.N2, new MemberStatus(true, second * 1_000L));
            time.advance(Duration.ofSeconds(1));
        }
        assertListed(Nodes.N1, Nodes.N3);

        statuses.put(Nodes.N2, new MemberStatus(true, -1)); // started anew, and still alone
        time.advance(Duration.ofSeconds(1));
        assertListed(Nodes.N1, Nodes.N3);

        statuses.put(Nodes.N2, HEALTHY);
        time.advance(Duration.ofSeconds(1));
        assertListed(Nodes.N1, Nodes.N2, Nodes.N3);
    }

    @Test
    void aNodeThatHearsNobodyMayBeTheOneThatIsCutOffAndHidesNobody() {
        statuses.remove(Nodes.N2);
        statuses.remove(Nodes.N3);
        time.advance(WITHIN);
        assertListed(Nodes.N1, Nodes.N2, Nodes.N3);
    }

    @Test
    void aNodeThatHearsNoLeaderNamesTheMajorityThatDoes() {
        statuses.put(Nodes.N1, new MemberStatus(true, 60_000)); // the one that asks
        time.advance(Duration.ofSeconds(1));
        assertListed(Nodes.N2, Nodes.N3);
    }

    @Test
    void withoutALeaderThoseThatAnswerAreListedAndAHungOneIsNot() {
        statuses.remove(Nodes.N1);
        statuses.put(Nodes.N2, new MemberStatus(true, 20_000));
        statuses.put(Nodes.N3, new MemberStatus(true, 20_000));
        time.advance(WITHIN);
        assertListed(Nodes.N2, Nodes.N3);

        statuses.put(Nodes.N2, new MemberStatus(true, 0)); // elected; nobody has heard of it yet
        time.advance(AddressList.INTERVAL);
        assertListed(Nodes.N2, Nodes.N3);
    }

    @Test
    void withoutAHealthyMemberAllAreListed() {
        statuses.replaceAll((member, status) -> new MemberStatus(false, -1));
        time.advance(Duration.ofSeconds(1));
        assertListed(Nodes.N1, Nodes.N2, Nodes.N3);
        statuses.clear();
        time.advance(Duration.ofMinutes(1));
        assertListed(Nodes.N1, Nodes.N2, Nodes.N3);
    }

    @Test
    void aNodeThatWasStoppedItselfDropsNobodyByWhatItHeardBefore() {
        statuses.remove(Nodes.N2);
        time.advance(WITHIN);
        assertListed(Nodes.N1, Nodes.N3);
        Map<Member, MemberStatus> later = Map.copyOf(statuses);
        statuses.clear(); // the responses to its first requests are in flight
        time.freeze(Duration.ofMinutes(1));
        assertListed(Nodes.N1, Nodes.N2, Nodes.N3);
        statuses.putAll(later);
        time.advance(AddressList.INTERVAL);
        assertListed(Nodes.N1, Nodes.N3);
    }

    @Test
    void membersComeAndGoWithTheConfiguration() {
        members = List.of(Nodes.N1, Nodes.N2);
        assertListed(Nodes.N1, Nodes.N2);
        members = List.of(Nodes.N3);
        statuses.clear();
        time.advance(WITHIN);
        assertListed(Nodes.N3);
    }

    @Test
    void whileNobodyReadsTheListHealthyMembersAreAskedHalfAsOftenAndStayListed() {
        statuses.remove(Nodes.N3);
        time.advance(AddressList.IN_USE);
        asked.clear();

        for (int step = 0; step < 100; step++) {
            time.advance(Duration.ofMillis(100));
            assertThat(list.size()).isEqualTo(2);
        }

        assertThat(asked).filteredOn(Nodes.N2::equals).hasSize(5);
        assertThat(asked).filteredOn(Nodes.N3::equals).hasSize(10);
    }

    @Test
    void theFirstReaderGetsNoMemberThatHasHungForThreeSecondsAndAllAreAskedEachSecondAgain() {
        time.advance(AddressList.IN_USE.multipliedBy(2));
        statuses.remove(Nodes.N2);
        time.advance(AddressList.FRESH);
        assertListed(Nodes.N1, Nodes.N3);

        asked.clear();
        time.advance(Duration.ofSeconds(10));
        assertThat(asked).hasSize(30);
    }

    private void assertListed(Member... expected) {
        assertThat(list.text())
                .isEqualTo(List.of(expected).stream()
                        .map(member -> member.remoting().toString())
                        .collect(Collectors.joining(";")));
        assertThat(list.size()).isEqualTo(expected.length);
    }
}
