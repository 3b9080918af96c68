package io.github.raftns.namesrv.addresses;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.namesrv.leadership.Member;
import io.github.raftns.namesrv.testing.ManualTime;
import io.github.raftns.namesrv.testing.Nodes;
import java.time.Duration;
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
    private static final MemberStatus WELL = new MemberStatus(true, 400);

    private final ManualTime time = new ManualTime();
    private final Map<Member, MemberStatus> words = new HashMap<>();
    private List<Member> members = List.of(Nodes.N1, Nodes.N2, Nodes.N3);
    private final AddressList list = new AddressList(
            () -> members,
            (member, timeout) -> CompletableFuture.completedFuture(Optional.ofNullable(words.get(member))),
            time);

    @BeforeEach
    void allAreWell() {
        words.put(Nodes.N1, new MemberStatus(true, 0));
        words.put(Nodes.N2, WELL);
        words.put(Nodes.N3, WELL);
        list.start(time);
        time.advance(Duration.ofSeconds(1));
        assertThat(list.text()).isEqualTo("127.0.0.1:9877;127.0.0.1:9878;127.0.0.1:9879");
    }

    @Test
    void aMemberThatAnswersNoMoreLeavesInTimeAndComesBack() {
        words.remove(Nodes.N2);
        time.advance(Duration.ofMillis(1_500));
        assertThat(list.size()).as("after a few unanswered questions").isEqualTo(3);
        time.advance(WITHIN.minusMillis(1_500));
        assertListed(Nodes.N1, Nodes.N3);

        words.put(Nodes.N2, WELL);
        time.advance(AddressList.INTERVAL);
        assertListed(Nodes.N1, Nodes.N2, Nodes.N3);
    }

    @Test
    void aMemberThatSaysItIsNotReadyLeavesAtOnce() {
        words.put(Nodes.N2, new MemberStatus(false, 400));
        time.advance(AddressList.INTERVAL);
        assertListed(Nodes.N1, Nodes.N3);
    }

    @Test
    void aMemberThatAnswersAndHearsNoLeaderLeavesInTimeAndComesBack() {
        for (int second = 1; second <= WITHIN.toSeconds(); second++) {
            words.put(Nodes.N2, new MemberStatus(true, second * 1_000L));
            time.advance(Duration.ofSeconds(1));
        }
        assertListed(Nodes.N1, Nodes.N3);

        words.put(Nodes.N2, new MemberStatus(true, -1)); // started anew, and still alone
        time.advance(Duration.ofSeconds(1));
        assertListed(Nodes.N1, Nodes.N3);

        words.put(Nodes.N2, WELL);
        time.advance(Duration.ofSeconds(1));
        assertListed(Nodes.N1, Nodes.N2, Nodes.N3);
    }

    @Test
    void aNodeThatHearsNobodyMayBeTheOneThatIsCutOffAndHidesNobody() {
        words.remove(Nodes.N2);
        words.remove(Nodes.N3);
        time.advance(WITHIN);
        assertListed(Nodes.N1, Nodes.N2, Nodes.N3);
    }

    @Test
    void aNodeThatHearsNoLeaderNamesTheMajorityThatDoes() {
        words.put(Nodes.N1, new MemberStatus(true, 60_000)); // the one that asks
        time.advance(Duration.ofSeconds(1));
        assertListed(Nodes.N2, Nodes.N3);
    }

    @Test
    void withoutALeaderThoseThatAnswerAreListedAndAHungOneIsNot() {
        words.remove(Nodes.N1);
        words.put(Nodes.N2, new MemberStatus(true, 20_000));
        words.put(Nodes.N3, new MemberStatus(true, 20_000));
        time.advance(WITHIN);
        assertListed(Nodes.N2, Nodes.N3);

        words.put(Nodes.N2, new MemberStatus(true, 0)); // elected; nobody has heard of it yet
        time.advance(AddressList.INTERVAL);
        assertListed(Nodes.N2, Nodes.N3);
    }

    @Test
    void withoutAnybodyWellAllAreListed() {
        words.replaceAll((member, word) -> new MemberStatus(false, -1));
        time.advance(Duration.ofSeconds(1));
        assertListed(Nodes.N1, Nodes.N2, Nodes.N3);
        words.clear();
        time.advance(Duration.ofMinutes(1));
        assertListed(Nodes.N1, Nodes.N2, Nodes.N3);
    }

    @Test
    void aNodeThatWasStoppedItselfJudgesNobodyByWhatItHeardBefore() {
        words.remove(Nodes.N2);
        time.advance(WITHIN);
        assertListed(Nodes.N1, Nodes.N3);
        Map<Member, MemberStatus> later = Map.copyOf(words);
        words.clear(); // the answers to its first questions are under way
        time.freeze(Duration.ofMinutes(1));
        assertListed(Nodes.N1, Nodes.N2, Nodes.N3);
        words.putAll(later);
        time.advance(AddressList.INTERVAL);
        assertListed(Nodes.N1, Nodes.N3);
    }

    @Test
    void membersComeAndGoWithTheConfiguration() {
        members = List.of(Nodes.N1, Nodes.N2);
        assertListed(Nodes.N1, Nodes.N2);
        members = List.of(Nodes.N3);
        words.clear();
        time.advance(WITHIN);
        assertListed(Nodes.N3);
    }

    private void assertListed(Member... expected) {
        assertThat(list.text())
                .isEqualTo(List.of(expected).stream()
                        .map(member -> member.remoting().toString())
                        .collect(Collectors.joining(";")));
        assertThat(list.size()).isEqualTo(expected.length);
    }
}
