package io.github.raftns.namesrv.state.view;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.namesrv.state.row.ReplicaRecord;
import io.github.raftns.namesrv.state.row.RouteChange;
import io.github.raftns.rpc.model.BrokerAddress;
import io.github.raftns.rpc.model.BrokerIdentity;
import io.github.raftns.rpc.model.ClusterSetting;
import io.github.raftns.rpc.model.EncodedBody;
import io.github.raftns.rpc.model.KvKey;
import io.github.raftns.rpc.model.KvValue;
import io.github.raftns.rpc.model.OuterAddressMapping;
import io.github.raftns.rpc.model.TopicName;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;

/** Compares the two address views over random histories, which have zones, acting masters, fences and filter servers. */
class OuterViewTest {
    @Property(tries = 100)
    void theViewsDifferOnlyInTheAddressesThatHaveMappings(@ForAll long seed) {
        RouteHistory history = new RouteHistory(seed);
        RouteViewHolder views = new RouteViewHolder();
        Random random = new Random(seed);
        Set<BrokerAddress> mapped = new HashSet<>();
        for (int index = 1; index <= 12; index++) {
            views.publish(Rows.at(index), history.nextBatch());
            assertDifferOnlyIn(mapped, views.view());
            for (BrokerIdentity broker : brokers(views.view())) {
                if (index > 4 && random.nextInt(3) == 0) {
                    views.publish(Rows.at(index), List.of(put(broker, outerOf(broker.address()))));
                    mapped.add(broker.address());
                }
            }
            assertDifferOnlyIn(mapped, views.view());
        }
    }

    @Property(tries = 200)
    void everyOuterRouteThatWasAnotherAtAnyTimeOfABatchIsTouched(@ForAll long seed) {
        RouteViewHolder views = new RouteViewHolder();
        List<String> names = List.of("a", "b", "c", "d");
        names.forEach(name -> views.publish(
                Rows.at(1),
                List.of(Rows.group(name), Rows.replica(name, 0, name + ":1").put(), Rows.topic(name, name))));
        Random random = new Random(seed);
        for (int batch = 0; batch < 6; batch++) {
            RouteView before = views.view();
            List<RouteChange> changes = new ArrayList<>();
            Set<TopicName> changed = new HashSet<>();
            for (int entry = 0; entry < 2; entry++) {
                // The last broker never gets a mapping, and the port 0 is malformed.
                RouteChange.KvPut put = put(brokers(before).get(random.nextInt(3)), "mq:" + random.nextInt(5));
                RouteChange change = random.nextInt(3) == 0 ? new RouteChange.KvRemoved(put.item()) : put;
                if (random.nextInt(8) == 0) {
                    change = Rows.setting(ClusterSetting.OUTER_WITHOUT_VIP_CHANNEL, random.nextBoolean());
                }
                changes.add(change);
                views.publish(Rows.at(1), List.of(change));
                names.stream()
                        .map(TopicName::new)
                        .filter(topic -> !before.routeTag(topic, AddressView.OUTER)
                                .equals(views.view().routeTag(topic, AddressView.OUTER)))
                        .forEach(changed::add);
            }
            Set<TopicName> touched = TouchedTopics.between(before, changes, views.view());
            assertThat(touched).containsAll(changed);
            if (changes.stream().noneMatch(RouteChange.SettingPut.class::isInstance)) {
                assertThat(touched).doesNotContain(new TopicName("d"));
            }
        }
    }

    @Example
    void aWriteParsesOnlyItsOwnMapping() {
        RouteViewHolder views = new RouteViewHolder();
        Function<String, RouteChange> put = name -> new RouteChange.KvPut(
                new KvKey(OuterAddressMapping.NAMESPACE, name + "@in:1"), new KvValue(name + ".example:1"));
        Supplier<OuterAddressMapping> first = () -> views.view()
                .configuration()
                .addresses(AddressView.OUTER)
                .mappings()
                .get("a@in:1");
        views.publish(Rows.at(1), List.of(put.apply("a")));
        OuterAddressMapping parsed = first.get();

        views.publish(Rows.at(2), List.of(put.apply("b")));

        assertThat(first.get()).isNotNull().isSameAs(parsed);
    }

    private static void assertDifferOnlyIn(Set<BrokerAddress> mapped, RouteView view) {
        String expected = answers(view, AddressView.REGISTERED);
        assertThat(expected).doesNotContain(".outer");
        for (BrokerAddress address : mapped) {
            expected = expected.replace(address.value(), outerOf(address));
        }
        assertThat(answers(view, AddressView.OUTER)).isEqualTo(expected);
    }

    private static String answers(RouteView view, AddressView addresses) {
        List<EncodedBody> bodies = new ArrayList<>(List.of(view.clusterInfo(addresses), view.systemTopics(addresses)));
        for (String topic : RouteHistory.TOPICS) {
            for (String zone : Arrays.asList(null, "east", "nowhere")) {
                view.route(new TopicName(topic), true, zone, addresses).ifPresent(bodies::add);
                view.route(new TopicName(topic), false, zone, addresses).ifPresent(bodies::add);
            }
        }

        return bodies.stream()
                .map(body -> new String(body.toByteArray(), StandardCharsets.UTF_8))
                .collect(Collectors.joining("\n"));
    }

    /** It sorts as the registered address does, by which a body orders its filter servers. */
    private static String outerOf(BrokerAddress registered) {
        return registered.value().replace(":", ".outer:");
    }

    private static List<BrokerIdentity> brokers(RouteView view) {
        return view.groups().stream()
                .flatMap(group -> group.replicas().values().stream())
                .map(ReplicaRecord::identity)
                .toList();
    }

    private static RouteChange.KvPut put(BrokerIdentity broker, String outer) {
        return new RouteChange.KvPut(
                new KvKey(OuterAddressMapping.NAMESPACE, OuterAddressMapping.key(broker.name(), broker.address())),
                new KvValue(outer));
    }
}
