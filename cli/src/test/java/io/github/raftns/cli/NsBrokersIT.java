package io.github.raftns.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.cli.command.Ages;
import io.github.raftns.rpc.wire.BrokerRow;
import io.github.raftns.rpc.wire.Event;
import io.github.raftns.rpc.wire.FailoverStatus;
import io.github.raftns.rpc.wire.Finding;
import io.github.raftns.rpc.wire.Losses;
import io.github.raftns.rpc.wire.LostBroker;
import io.github.raftns.rpc.wire.RegisteredBrokers;
import io.github.raftns.rpc.wire.WriteMask;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

class NsBrokersIT {
    @RegisterExtension
    final FakeCluster cluster = new FakeCluster();

    @BeforeEach
    void aBrokerWhoseLeaseTheLeaderKnows() {
        BrokerRow row = BrokerRow.newBuilder()
                .setCluster("CL")
                .setName("b1")
                .setAddress("10.0.0.1:10911")
                .setEpoch(7)
                .setTopics(12)
                .setHeardAgeMillis(1_540)
                .setHeardBy("2")
                .setLeaseLeftMillis(-1)
                .build();
        cluster.all()
                .forEach(node -> node.brokers =
                        RegisteredBrokers.newBuilder().addBrokers(row).build());
        cluster.node(1).brokers = RegisteredBrokers.newBuilder()
                .addBrokers(row.toBuilder()
                        .setLeaseLeftMillis(118_460)
                        .setPathProven(true)
                        .setNotes("silent, 2 probes"))
                .build();
    }

    @Test
    void twoBrokersOfOneNameGetAWarning() {
        FakeNode leader = cluster.node(1);
        leader.status = leader.status.toBuilder()
                .addNameConflicts(Finding.newBuilder().setBroker("b1").setDetail("Two claim b1."))
                .build();

        assertThat(Ns.ask(cluster.all(), "brokers").err()).contains("warning: Two claim b1.");
        assertThat(Ns.ask(cluster.all(), "brokers", "b1").err()).contains("warning: Two claim b1.");
    }

    @Test
    void theLeaderIsAskedWhicheverNodeWasNamed() {
        Ns ns = Ns.ask(List.of(cluster.node(3)), "brokers");

        assertThat(ns.code()).isZero();
        assertThat(ns.err()).isEmpty();
        assertThat(ns.lines())
                .containsExactly(
                        "CLUSTER  BROKER  ID  ADDRESS         INDEX  TOPICS  LEASE LEFT  HEARD  BY  PATH    FENCE  WRITE MASK  WHY",
                        "CL       b1      0   10.0.0.1:10911  7      12      118.4 s     1.5 s  2   proven  -      -           silent, 2 probes");
        assertThat(Ns.ask(cluster.all(), "brokers", "--json").out())
                .contains("\"pathProven\":true,\"answersOnChannel\":false,\"notes\":\"silent, 2 probes\"");
    }

    @Test
    void aBrokerThatIsAskedOnItsChannelIsShownAsSuch() {
        RegisteredBrokers table = cluster.node(1).brokers;
        cluster.node(1).brokers = RegisteredBrokers.newBuilder()
                .addBrokers(table.getBrokers(0).toBuilder().setPathProven(false).setAnswersOnChannel(true))
                .build();

        assertThat(Ns.ask(cluster.all(), "brokers").out()).containsPattern("1.5 s +2 +channel +-");
    }

    @Test
    void aWipedWritePermissionIsShownWithItsAge() {
        long since = System.currentTimeMillis() - Duration.ofHours(3).toMillis() - 1_500;
        RegisteredBrokers masked = RegisteredBrokers.newBuilder()
                .addBrokers(cluster.node(1).brokers.getBrokers(0).toBuilder().setMaskSinceMillis(since))
                .build();
        cluster.node(1).brokers = masked;

        Ns table = Ns.ask(cluster.all(), "brokers");
        Ns json = Ns.ask(cluster.all(), "brokers", "--json");
        long ageAfterwards = System.currentTimeMillis() - since;

        String date =
                Instant.ofEpochMilli(since).truncatedTo(ChronoUnit.SECONDS).toString();
        assertThat(table.lines().get(1))
                .contains("wiped 3 h ago (" + Ages.localTime(Instant.parse(date).toEpochMilli()) + ")");
        assertThat(json.out()).contains("\"maskSinceMillis\":" + since, "\"maskSince\":\"" + date + "\"");
        Matcher age = Pattern.compile("\"maskAgeMillis\":(\\d+)[,}]").matcher(json.out());
        assertThat(age.find()).isTrue();
        assertThat(Long.parseLong(age.group(1))).isBetween(Duration.ofHours(3).toMillis(), ageAfterwards);
    }

    @Test
    void aFencedBrokerIsShownWithSinceWhenAndWhy() {
        long since = System.currentTimeMillis() - Duration.ofHours(3).toMillis() - 1_500;
        cluster.node(1).brokers = RegisteredBrokers.newBuilder()
                .addBrokers(cluster.node(1).brokers.getBrokers(0).toBuilder()
                        .setFenced(true)
                        .setFencedSinceMillis(since)
                        .setFenceReason("it hangs")
                        .setFenceCause("address-silent"))
                .build();

        Ns table = Ns.ask(cluster.all(), "brokers");
        Ns json = Ns.ask(cluster.all(), "brokers", "--json");

        assertThat(table.lines().get(1)).contains("  address-silent 3 h ago  -", "fenced because it hangs");
        assertThat(json.out())
                .contains(
                        "\"fenced\":true,\"fencedSinceMillis\":" + since + ",\"fenceCause\":\"address-silent\"",
                        "\"fenceReason\":\"it hangs\"");
    }

    @Test
    void aMaskThatWaitsForABrokerIsShownToo() {
        long since = System.currentTimeMillis() - Duration.ofHours(3).toMillis();
        cluster.node(1).brokers = cluster.node(1).brokers.toBuilder()
                .addMasks(WriteMask.newBuilder().setBrokerName("gone").setSinceMillis(since))
                .build();

        Ns table = Ns.ask(cluster.all(), "brokers");
        Ns json = Ns.ask(cluster.all(), "brokers", "--json");

        assertThat(table.lines()).last().asString().contains(" gone ", "wiped 3 h ago (");
        assertThat(json.out()).contains("{\"name\":\"gone\",\"maskSinceMillis\":" + since + ",");
    }

    @Test
    void aLostBrokerHasARowUnlessItsFailoverGroupListsIt() {
        FakeNode leader = cluster.node(1);
        leader.brokers = leader.brokers.toBuilder()
                .addGroups(FailoverStatus.newBuilder().setName("pair"))
                .build();
        leader.status = leader.status.toBuilder()
                .setLosses(Losses.newBuilder()
                        .addBrokers(LostBroker.newBuilder()
                                .setName("gone")
                                .setAddress("h:1")
                                .setSinceMillis(1))
                        .addBrokers(LostBroker.newBuilder().setName("pair").setAddress("h:2"))
                        .addTopics("audit")
                        .setTopicCount(1))
                .build();

        Ns all = Ns.ask(cluster.all(), "brokers", "-c", "CL");
        Ns one = Ns.ask(cluster.all(), "brokers", "gone");

        assertThat(all.code()).isZero();
        assertThat(all.out()).containsPattern("gone +0 .*h:1 .* lost .* ago").doesNotContain("h:2");
        assertThat(all.err()).contains("1 topic has lost its route: audit");
        assertThat(one.code()).isOne();
        assertThat(one.out()).contains("state: absent, lost").containsPattern("h:1 .* lost ");
        assertThat(Ns.ask(cluster.all(), "brokers", "--json").out())
                .contains(
                        "{\"name\":\"gone\",\"state\":\"lost\",\"lost\":{\"name\":\"gone\",\"id\":0,\"address\":\"h:1\"");
    }

    @Test
    void aDrainIsToldFromAWipe() {
        drain("b1");

        assertThat(Ns.ask(cluster.all(), "brokers").out()).contains("drained ").doesNotContain("wiped");
        assertThat(Ns.ask(cluster.all(), "brokers", "--json").out()).contains("\"drained\":true");
    }

    @Test
    void oneNameIsShownWithItsMaskSkippedTopicsAndEvents() {
        skips(1, 7, "");
        drain("b1");
        drain("other");
        cluster.node(1).events = List.of(event(1, "b1"), event(2, "other"));

        Ns ns = Ns.ask(cluster.all(), "brokers", "b1");

        assertThat(ns.code()).isZero();
        assertThat(ns.lines()).startsWith("broker name: b1", "state: suspect, drained", "topics: 12");
        assertThat(ns.out())
                .contains("run: ns undrain b1", "LEASE LEFT", "SKIPPED TOPIC", "About b1.")
                .doesNotContain("other");
        assertThat(Ns.ask(cluster.all(), "brokers", "b1", "--json").out())
                .startsWith("{\"name\":\"b1\",\"states\":[\"suspect\",\"drained\"],\"topics\":12,")
                .contains("\"drained\":true,\"members\":[{\"cluster\":\"CL\"", "\"events\":[{\"sequence\":1,");
    }

    @Test
    void aNameWithOnlyASlaveHasNoMaster() {
        RegisteredBrokers.Builder table = cluster.node(1).brokers.toBuilder();
        table.getBrokersBuilder(0).setId(1).clearNotes();
        cluster.node(1).brokers = table.build();

        assertThat(Ns.ask(cluster.all(), "brokers", "b1").lines()).contains("state: no-master");
    }

    @Test
    void aMistypedNameGetsTheNearOnes() {
        Ns ns = Ns.ask(cluster.all(), "brokers", "b2");

        assertThat(ns.code()).isEqualTo(1);
        assertThat(ns.out()).isEmpty();
        assertThat(ns.err().lines()).containsExactly("ns: there is no broker name 'b2'; did you mean 'b1'?");
    }

    @Test
    void theEventsOfANameThatIsGoneAreStillShown() {
        cluster.node(1).events = List.of(event(1, "gone"));

        Ns ns = Ns.ask(cluster.all(), "brokers", "gone");

        assertThat(ns.code()).isEqualTo(1);
        assertThat(ns.out()).contains("state: absent", "About gone.");
    }

    private void drain(String name) {
        cluster.node(1).brokers = cluster.node(1).brokers.toBuilder()
                .addMasks(WriteMask.newBuilder()
                        .setBrokerName(name)
                        .setSinceMillis(1)
                        .setDrained(true))
                .build();
    }

    private static Event event(long sequence, String broker) {
        return Event.newBuilder()
                .setSequence(sequence)
                .setBroker(broker)
                .setDetail("About " + broker + ".")
                .build();
    }

    @Test
    void skippedTopicsAreCollectedFromAllNodesThatKnowTheSameRegistration() {
        skips(1, 7, "");
        skips(2, 7, "", " ");
        skips(3, 6, "former");

        assertThat(Ns.ask(cluster.all(), "brokers").lines())
                .endsWith(
                        "",
                        "BROKER  ID  SKIPPED TOPIC  WHY",
                        "b1      0   \"\"             blank",
                        "b1      0   \" \"            blank");
        assertThat(Ns.ask(cluster.all(), "brokers", "--json").out())
                .contains(
                        "\"skippedTopics\":[{\"name\":\"\",\"reason\":\"blank\"},{\"name\":\" \",\"reason\":\"blank\"}]");
    }

    private void skips(int node, long epoch, String... names) {
        RegisteredBrokers.Builder table = cluster.node(node).brokers.toBuilder();
        BrokerRow.Builder row = table.getBrokersBuilder(0).setEpoch(epoch);
        for (String name : names) {
            row.addSkippedTopicsBuilder().setName(name).setReason("blank");
        }
        cluster.node(node).brokers = table.build();
    }

    @Test
    void withoutALeaderAnotherNodeAnswersAndThatIsSaid() {
        cluster.node(1).close();

        Ns ns = Ns.ask(cluster.all(), "brokers", "--json");

        assertThat(ns.code()).isZero();
        assertThat(ns.out()).contains("\"leaseLeftMillis\":-1");
        assertThat(ns.err()).contains(cluster.node(2).address() + ", which does not lead, so leases are not shown");
    }
}
