package io.github.raftns.namesrv.state.inspect;

import static io.github.raftns.namesrv.state.inspect.InspectedNode.CALLER;
import static io.github.raftns.namesrv.state.inspect.InspectedNode.topics;
import static io.github.raftns.namesrv.testing.Brokers.broker;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.namesrv.state.command.ChangeFailoverGroup;
import io.github.raftns.namesrv.state.command.ChangeSettings;
import io.github.raftns.namesrv.state.command.DeleteTopic;
import io.github.raftns.namesrv.state.command.PutKv;
import io.github.raftns.namesrv.state.command.RegisterBroker;
import io.github.raftns.namesrv.state.row.EventKind;
import io.github.raftns.namesrv.state.row.FailoverGroup;
import io.github.raftns.namesrv.testing.Brokers;
import io.github.raftns.namesrv.testing.Nodes;
import io.github.raftns.namesrv.testing.TestNode;
import io.github.raftns.rpc.codec.ControllerRequests;
import io.github.raftns.rpc.message.NativeRequest;
import io.github.raftns.rpc.message.RequestCode;
import io.github.raftns.rpc.message.Response;
import io.github.raftns.rpc.model.ClusterSetting;
import io.github.raftns.rpc.model.EncodedBody;
import io.github.raftns.rpc.model.KvKey;
import io.github.raftns.rpc.model.KvValue;
import io.github.raftns.rpc.model.Permission;
import io.github.raftns.rpc.model.ReportedTopic;
import io.github.raftns.rpc.model.TopicConfig;
import io.github.raftns.rpc.model.TopicName;
import io.github.raftns.rpc.model.UnorderedTopics;
import io.github.raftns.rpc.wire.BrokerRow;
import io.github.raftns.rpc.wire.DrainReply;
import io.github.raftns.rpc.wire.Finding;
import io.github.raftns.rpc.wire.TopicExplanation;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TopicExplainerTest {
    private static final Brokers A = broker("broker-a").with("Orders", "Payments");

    private final InspectedNode cluster = new InspectedNode(50_000);

    @Test
    void aHealthyTopicHasItsRouteAndNoFinding() {
        cluster.register(A);
        TopicExplanation explanation = cluster.explain("Orders");
        assertThat(explanation.getSummary())
                .isEqualTo("Topic Orders has a route to 1 broker name, which producers and consumers can use.");
        assertThat(explanation.getRoute(0).getMasterAddress()).isEqualTo(A.address());
        assertThat(explanation.getWritable() && explanation.getReadable() && explanation.getFromLeader())
                .isTrue();
        assertThat(explanation.getFindingsList()).isEmpty();
    }

    @Test
    void aMasterThatLacksTheTopicIsNamedWithTheCommandThatCopiesIt() {
        cluster.register(A.with("Orders", "%RETRY%g"));
        cluster.register(broker("broker b").with("Payments"));

        assertThat(only("Orders", "missing").getAdvice())
                .endsWith("ns topics spread --from broker-a --to 'broker b' --topic Orders");
        assertThat(cluster.explain("Orders").getWritable()).isTrue();
        assertThat(cluster.explain("%RETRY%g").getFindingsList()).isEmpty();
    }

    @Test
    void aMistypedTopicGetsTheNearNames() {
        assertThat(only("Oders", "never-reported").getAdvice()).contains("Start a broker");
        cluster.register(A);
        assertThat(only("Oders", "never-reported").getAdvice()).contains("updateTopic -c c1 -t Oders");
        assertThat(cluster.explain("Oders").getNearNamesList()).containsExactly("Orders");
    }

    @Test
    void aNodeWithoutALeaderDoesNotCallANewTopicMistyped() {
        cluster.register(A);
        cluster.node.leadership.publish(Nodes.noLeader(2));

        assertThat(only("New", "no-leader").getDetail()).contains("cannot know");
        assertThat(only("New", "no-leader").getAdvice()).endsWith("run: ns status");
    }

    @Test
    void aNodeWhoseLeaderIsSilentSaysThatTheRouteMayBeOutOfDate() {
        cluster.register(A);
        cluster.node.leaderAgeMillis = 60_000;

        assertThat(only("Orders", "no-leader").getDetail()).contains("may be out of date");
        assertThat(cluster.explain("Orders").getWritable()).isTrue();
    }

    @Test
    void aDeletionFromSeveralBrokersIsOneFindingWithItsTimeAndRequester() {
        cluster.register(A);
        cluster.register(broker("broker-b").with("Orders"));
        cluster.delete("Orders");
        Finding finding = only("Orders", "deleted");
        assertThat(finding.getDetail()).isEqualTo("The topic was deleted from broker-a, broker-b.");
        assertThat(finding.getRequester()).isEqualTo(CALLER);
        assertThat(finding.getTimeMillis()).isEqualTo(cluster.node.time.millis());

        cluster.register(A.versioned(2));
        assertThat(only("Orders", "deleted").getBroker()).isEqualTo("broker-b");
        assertThat(only("Orders", "deleted").getAdvice()).contains("ns topics spread --from broker-a --to broker-b");
    }

    @Test
    void aTombstoneExplainsADeletionWhoseEventIsNotKept() {
        cluster.register(A);
        cluster.node.log.append(new DeleteTopic(new TopicName("Orders"), null));
        assertThat(only("Orders", "deleted").getTimeMillis()).isZero();
    }

    @Test
    void aTopicThatItsBrokerNoLongerReportsWasDropped() {
        cluster.node.log.append(new ChangeSettings(
                new TreeMap<>(Map.of(ClusterSetting.DELETE_TOPIC_WITH_BROKER_REGISTRATION, true)), false));
        cluster.register(A.with("broker-a", "c1", "Orders"));
        for (int version = 2; version < 5; version++) {
            cluster.register(A.with("broker-a", "c1").versioned(version));
        }
        assertThat(only("Orders", "dropped").getRequester()).isEqualTo(A.address());
    }

    @ParameterizedTest
    @CsvSource({"it closed its connections, it closed its connections", "'', it seems to be gone"})
    void theExplanationAndTheBrokerListGiveTheReasonThatTheLeaderRecorded(String recorded, String shown) {
        cluster.register(A);
        cluster.fenceAsGone(A, recorded);
        cluster.register(broker("broker-b").with("Other"));

        Finding finding = only("Orders", "fenced");
        assertThat(finding.getDetail()).contains("is fenced because " + shown + ".");
        assertThat(finding.getAdvice()).contains("next registration").doesNotContain("as soon as it answers");
        assertThat(cluster.brokers().getBrokersList())
                .extracting(BrokerRow::getFenceReason)
                .containsExactly(shown, "");
    }

    @Test
    void aFencedBrokerIsNamedWithTheTimeOfItsFence() {
        cluster.register(A);
        cluster.fence(A);
        Finding finding = only("Orders", "fenced");
        assertThat(finding.getTimeMillis()).isEqualTo(InspectedNode.LEADER.timeMillis());
        assertThat(finding.getRequester()).isEqualTo("node 1");
        assertThat(finding.getDetail())
                .contains("keeps its write permission, because the topic is not named as unordered");
        assertThat(finding.getAdvice()).as("no other broker has the topic").doesNotContain("ns topics unordered");
        cluster.node.log.append(new PutKv(new KvKey(UnorderedTopics.NAMESPACE, "Orders"), new KvValue("")));
        assertThat(only("Orders", "fenced").getDetail())
                .contains("keeps its write permission, because no other writable master");
        assertThat(cluster.explain("Orders").getSummary())
                .endsWith("Producers can send to none, and consumers can read from none. Sends still go to the fenced"
                        + " master of broker-a, and fail.");

        cluster.register(broker("broker-b").with("Orders"));
        assertThat(only("Orders", "fenced").getDetail()).contains("stays in the route without its write permission");
    }

    @Test
    void aSilentSlaveThatIsTheLastReplicaIsNotSaidToBeLeftOut() {
        cluster.register(A);
        cluster.register(broker("broker-a", 1));
        cluster.unregister(A);
        cluster.fence(broker("broker-a", 1));

        assertThat(only("Orders", "fenced").getDetail()).contains("the route shows only its silent slaves");
    }

    @Test
    void aBrokerFencedForSilenceReturnsWithAnAnswerOrAfterACloseWithARegistration() {
        cluster.register(A);
        cluster.register(broker("broker-b").with("Orders"));
        cluster.fence(A);

        assertThat(only("Orders", "fenced").getAdvice())
                .contains("as soon as it answers", "next registration if its connections to the nodes have closed");
    }

    @Test
    void everyTopicOfAnExpiredBrokerIsExplainedAndNoOther() {
        Brokers large = A.with(topics(100));
        cluster.register(large);
        cluster.expire(large);
        for (String topic : topics(100)) {
            assertThat(only(topic, "expired").getTimeMillis()).isEqualTo(InspectedNode.LEADER.timeMillis());
        }
        only("Orders1100", "never-reported");
    }

    @Test
    void anUnregisteredBrokerIsNamedUntilItHasTheTopicAgain() {
        cluster.register(A);
        cluster.unregister(A);
        assertThat(only("Orders", "unregistered").getAdvice()).startsWith("Start the broker");
        cluster.register(A.with("Payments"));
        assertThat(only("Orders", "unregistered").getDetail()).contains("registered again, but without this topic");
        assertThat(cluster.explain("Payments").getFindingsList()).isEmpty();
    }

    @Test
    void aDrainOutlastsAnUnregistrationAndAWipeDoesNot() {
        cluster.register(A);
        cluster.wipe("broker-a");
        assertThat(only("Orders", "wiped").getRequester()).isEqualTo(CALLER);
        cluster.unregister(A);
        cluster.register(A);
        assertThat(cluster.explain("Orders").getWritable()).isTrue();

        cluster.wipe("broker-a");
        assertThat(cluster.drain("broker-a", true).getChanged()).isTrue();
        assertThat(cluster.drain("broker-a", true).getChanged()).isFalse();
        cluster.wipe("broker-a");
        cluster.unregister(A);
        cluster.register(A);
        cluster.register(A.at("other-0:10911"));
        cluster.node.time.advance(
                ConflictingBrokers.CURRENT_FOR.plusSeconds(1)); // until then it may be a second broker
        assertThat(only("Orders", "drained").getAdvice()).endsWith("ns undrain broker-a");
        assertThat(cluster.explain("Orders").getSummary())
                .endsWith("Producers can send to none, and consumers can read from it.");

        assertThat(cluster.drain("broker-a", false).getTopics()).isEqualTo(2);
        assertThat(cluster.explain("Orders").getWritable()).isTrue();
    }

    @Test
    void aMistypedNameIsNotDrained() {
        cluster.register(A);
        DrainReply reply = cluster.drain("brokr-a", true);
        assertThat(reply.getKnown()).isFalse();
        assertThat(reply.getNearNamesList()).containsExactly("broker-a");
    }

    @Test
    void thePermissionThatABrokerReportsIsExplained() {
        Brokers broker = A.with(List.of(topic("ReadOnly", 4), topic("WriteOnly", 2)));
        cluster.node.log.append(new RegisterBroker(broker.registration(), null, true, 0));
        assertThat(only("ReadOnly", "read-only").getDetail()).contains("permission 4");
        assertThat(cluster.explain("ReadOnly").getWritable()).isFalse();
        only("WriteOnly", "not-readable");
        assertThat(cluster.explain("WriteOnly").getReadable()).isFalse();
    }

    @Test
    void aNameWithoutAMasterSaysWhereTheMasterWent() {
        cluster.register(A);
        cluster.register(broker("broker-a", 1));
        cluster.fenceAsGone(A, "it closed its connections");
        assertThat(only("Orders", "no-master").getDetail()).contains(A.address() + " is fenced");
    }

    @Test
    void aNameWhoseMasterUnregisteredCanOnlyBeRead() {
        cluster.register(A);
        cluster.register(broker("broker-a", 1));
        cluster.unregister(A);
        assertThat(only("Orders", "no-master").getDetail()).contains(A.address() + " unregistered");
        assertThat(cluster.explain("Orders").getWritable()).isFalse();
        assertThat(cluster.explain("Orders").getReadable()).isTrue();
    }

    @Test
    void theAdviceForFixedRolesNamesTheLossOfPromotingASlave() {
        cluster.register(A);
        cluster.register(broker("broker-a", 1));
        cluster.unregister(A);
        assertThat(only("Orders", "no-master").getAdvice()).contains("may lack the latest messages");
    }

    @Test
    void aFailoverGroupWithoutAMasterGetsItsAdviceAlsoWhenNoReplicaIsRegistered() {
        cluster.register(A);
        FailoverGroup elected = FailoverGroup.absent(A.identity().name())
                .in(A.identity().cluster())
                .withAddress(1, A.identity().address())
                .with(FailoverGroup.Roles.alone(1, 1, 1))
                .released("it was elected");
        cluster.node.log.append(
                new ChangeFailoverGroup(elected.nextRevision(), EventKind.MASTER_ELECTED, cluster.node.log.term()));
        cluster.node.core.portsOpened();
        cluster.node.time.advance(Duration.ofMillis(ControllerRequests.DEFAULT_TIMEOUT_MILLIS));
        assertThat(only("Orders", "no-master").getAdvice()).contains("mqadmin cleanBrokerMetadata");

        cluster.unregister(A);

        assertThat(cluster.explain("Orders").getFindingsList())
                .extracting(Finding::getAdvice)
                .satisfiesExactly(
                        departure -> assertThat(departure).doesNotContain("Start"),
                        group -> assertThat(group).startsWith("Start replica 1 at " + A.address()));
    }

    @Test
    void aMasterThatBecameASlaveIsNotSaidToHaveUnregistered() {
        cluster.register(A);
        cluster.unregister(A);
        cluster.register(A);
        cluster.register(broker("broker-a", 1).at(A.address()));
        assertThat(only("Orders", "no-master").getDetail()).endsWith("registered after being the master.");
    }

    @Test
    void theDrainOfAStoppedBrokerIsShown() {
        cluster.register(A);
        cluster.drain("broker-a", true);
        cluster.delete("Payments");
        cluster.unregister(A);
        only("Payments", "deleted");
        assertThat(cluster.explain("Orders").getFindingsList())
                .extracting(Finding::getCause)
                .containsExactly("unregistered", "drained");
    }

    @Test
    void aBrokerOfAnotherZoneIsFilteredOut() {
        cluster.register(A.zone("east"));
        assertThat(cluster.explain("Orders", "east").getFindingsList()).isEmpty();
        TopicExplanation explanation = cluster.explain("Orders", "west");
        assertThat(explanation.getHasRoute()).isFalse();
        assertThat(explanation.getFindingsList()).extracting(Finding::getCause).containsExactly("zone-filtered");
    }

    @Test
    void aTopicThatAFullRouteTableKeepsOutIsToldFromATypo() {
        cluster.register(A);
        Response refusal =
                cluster.node.register(broker("broker-b").with(topics(2_000))).answer();
        assertThat(refusal.code()).isNotZero();
        assertThat(only("Orders2999", "table-full").getBroker()).isEqualTo("broker-b");
        only("Orders3000", "never-reported");
    }

    @Test
    void aMappingThatCannotBeStoredIsNamed() {
        String body = TestNode.body(A, 0)
                .replace(
                        "\"topicQueueMappingInfoMap\":{}",
                        "\"topicQueueMappingInfoMap\":{\"Orders\":{\"topic\":\"Orders\",\"bname\":\"\"}}");
        cluster.send(TestNode.request(A, body, 0));
        assertThat(only("Orders", "skipped").getDetail()).contains("static mapping");
    }

    @Test
    void aBlankTopicIsRefusedWithTheReason() {
        Response response = cluster.node
                .ask(new NativeRequest(RequestCode.EXPLAIN_TOPIC, EncodedBody.EMPTY))
                .answer();
        assertThat(response.remark()).contains("topic is missing or blank");
    }

    private Finding only(String topic, String cause) {
        List<Finding> findings = cluster.explain(topic).getFindingsList();
        assertThat(findings).extracting(Finding::getCause).containsExactly(cause);
        return findings.get(0);
    }

    private static ReportedTopic topic(String name, int permission) {
        return new ReportedTopic(new TopicConfig(new TopicName(name), 4, 4, Permission.of(permission), 0), null);
    }
}
