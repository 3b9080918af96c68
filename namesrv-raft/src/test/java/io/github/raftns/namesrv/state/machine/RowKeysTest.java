package io.github.raftns.namesrv.state.machine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.raftns.namesrv.state.codec.Vocabulary;
import io.github.raftns.rpc.model.BrokerId;
import io.github.raftns.rpc.model.BrokerKey;
import io.github.raftns.rpc.model.BrokerName;
import io.github.raftns.rpc.model.ClusterSetting;
import io.github.raftns.rpc.model.KvKey;
import io.github.raftns.rpc.model.KvNamespace;
import io.github.raftns.rpc.model.PackedBucket;
import io.github.raftns.rpc.model.TopicName;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HashSet;
import java.util.Set;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;

class RowKeysTest {
    @Provide
    Arbitrary<String> names() {
        return Vocabulary.names();
    }

    @Property(tries = 500)
    void aKeyIsReadBack(@ForAll("names") String broker, @ForAll("names") String topic, @ForAll long id) {
        BrokerName name = new BrokerName(broker);
        BrokerKey replica = new BrokerKey(name, new BrokerId(id));

        assertThat(RowKeys.groupName(RowKeys.group(name))).isEqualTo(name);
        assertThat(RowKeys.replicaKey(RowKeys.replica(replica))).isEqualTo(replica);
        RowKeys.BrokerTopic expected = new RowKeys.BrokerTopic(name, new TopicName(topic));
        int bucket = PackedBucket.bucketOf(expected.topic());
        assertThat(RowKeys.brokerBucket(RowKeys.topics(name, bucket)))
                .isEqualTo(new RowKeys.BrokerBucket(name, bucket));
        assertThat(RowKeys.brokerTopic(RowKeys.tombstone(name, expected.topic())))
                .isEqualTo(expected);
    }

    @Property(tries = 500)
    void aKeyOfTheConfigurationIsReadBack(@ForAll("names") String namespace, @ForAll("names") String key) {
        KvKey item = new KvKey(new KvNamespace(namespace), key);

        assertThat(RowKeys.kvKey(RowKeys.kv(item))).isEqualTo(item);
        assertThat(RowKeys.namespace(RowKeys.namespace(item.namespace()))).isEqualTo(item.namespace());
    }

    @Example
    void everySettingHasAKeyOfItsOwnAndIsReadBack() {
        Set<String> keys = new HashSet<>();
        for (ClusterSetting setting : ClusterSetting.values()) {
            assertThat(RowKeys.setting(RowKeys.setting(setting))).isEqualTo(setting);
            keys.add(Arrays.toString(RowKeys.setting(setting)));
        }
        assertThat(keys).hasSize(ClusterSetting.values().length);
    }

    @Property(tries = 1_000)
    void theRowsOfOneNameAreNeverMistakenForThoseOfAnother(
            @ForAll("names") String one, @ForAll("names") String other, @ForAll("names") String topic) {
        byte[] key = RowKeys.tombstone(new BrokerName(one), new TopicName(topic));
        byte[] prefix = RowKeys.rowsOf(RowKind.TOMBSTONE, new BrokerName(other));

        boolean found = key.length >= prefix.length && Arrays.equals(Arrays.copyOf(key, prefix.length), prefix);

        assertThat(found).isEqualTo(one.equals(other));
    }

    @Property(tries = 1_000)
    void keysSortByNameAndThenById(
            @ForAll("names") String one, @ForAll("names") String other, @ForAll long oneId, @ForAll long otherId) {
        byte[] left = RowKeys.replica(new BrokerKey(new BrokerName(one), new BrokerId(oneId)));
        byte[] right = RowKeys.replica(new BrokerKey(new BrokerName(other), new BrokerId(otherId)));
        int byName =
                Arrays.compareUnsigned(one.getBytes(StandardCharsets.UTF_8), other.getBytes(StandardCharsets.UTF_8));
        int expected = byName != 0 ? byName : Long.compare(oneId, otherId);

        assertThat(Integer.signum(Arrays.compareUnsigned(left, right))).isEqualTo(Integer.signum(expected));
    }

    @Example
    void keysAreAlwaysWrittenTheSameWay() {
        assertThat(RowKeys.applied()).containsExactly('a');
        assertThat(RowKeys.group(new BrokerName("b\0"))).containsExactly('g', 'b', 0);
        assertThat(RowKeys.replica(new BrokerKey(new BrokerName("b\0"), new BrokerId(1))))
                .containsExactly('m', 'b', 0, 0xFF, 0, 1, 0x80, 0, 0, 0, 0, 0, 0, 1);
        assertThat(RowKeys.topics(new BrokerName("b"), 5)).containsExactly('p', 'b', 0, 1, 0x80, 0, 0, 0, 0, 0, 0, 5);
        assertThat(RowKeys.tombstone(new BrokerName("b"), new TopicName("t"))).containsExactly('x', 'b', 0, 1, 't');
        assertThat(RowKeys.namespace(new KvNamespace("n\0"))).containsExactly('n', 'n', 0);
        assertThat(RowKeys.kv(new KvKey(new KvNamespace("n\0"), "k\0")))
                .containsExactly('k', 'n', 0, 0xFF, 0, 1, 'k', 0);
        assertThat(RowKeys.setting(ClusterSetting.STRICT_BROKER_NAMES)).containsExactly('s', 0x80, 0, 0, 0, 0, 0, 0, 8);
    }

    @Example
    void keysReadAsTextForPeople() {
        assertThat(StateRows.keyText(RowKeys.topics(new BrokerName("broker-a"), 5)))
                .isEqualTo("topics/broker-a/5");
        assertThat(StateRows.keyText(RowKeys.replica(new BrokerKey(new BrokerName("broker-a"), BrokerId.MASTER))))
                .isEqualTo("member/broker-a/0");
        assertThat(StateRows.keyText(RowKeys.group(new BrokerName("broker-a")))).isEqualTo("group/broker-a");
        assertThat(StateRows.keyText(RowKeys.tombstone(new BrokerName("broker-a"), new TopicName("T"))))
                .isEqualTo("tombstone/broker-a/T");
        assertThat(StateRows.keyText(RowKeys.applied())).isEqualTo("applied");
        assertThat(StateRows.keyText(RowKeys.namespace(new KvNamespace("N")))).isEqualTo("namespace/N");
        assertThat(StateRows.keyText(RowKeys.kv(new KvKey(new KvNamespace("N"), "k"))))
                .isEqualTo("kv/N/k");
        assertThat(StateRows.keyText(RowKeys.setting(ClusterSetting.STRICT_BROKER_NAMES)))
                .isEqualTo("setting/raft.strictBrokerNames");
    }

    @Example
    void aMalformedRowKeyIsAFault() {
        assertThatThrownBy(() -> RowKeys.kindOf(new byte[] {'z'})).isInstanceOf(StateFault.class);
        assertThatThrownBy(() -> RowKeys.kindOf(new byte[0])).isInstanceOf(StateFault.class);
        assertThatThrownBy(() -> RowKeys.brokerTopic(new byte[] {'t', 'b'})).isInstanceOf(StateFault.class);
        assertThatThrownBy(() -> RowKeys.brokerTopic(new byte[] {'t', 'b', 0, 7}))
                .isInstanceOf(StateFault.class);
        assertThatThrownBy(() -> RowKeys.groupName(new byte[] {'g', (byte) 0xC3}))
                .isInstanceOf(StateFault.class);
        byte[] tooLong = Arrays.copyOf(RowKeys.replica(new BrokerKey(new BrokerName("b"), BrokerId.MASTER)), 20);
        assertThatThrownBy(() -> RowKeys.replicaKey(tooLong)).isInstanceOf(StateFault.class);
        byte[] settingToo = Arrays.copyOf(RowKeys.setting(ClusterSetting.STRICT_BROKER_NAMES), 10);
        assertThatThrownBy(() -> RowKeys.setting(settingToo)).isInstanceOf(StateFault.class);
        assertThatThrownBy(() -> RowKeys.kvKey(new byte[] {'k', 'n', 0, 1})).isInstanceOf(StateFault.class);
        assertThatThrownBy(() -> RowKeys.namespace(new byte[] {'n'})).isInstanceOf(StateFault.class);
    }
}
