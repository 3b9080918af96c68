package io.github.raftns.namesrv.registration;

import static io.github.raftns.namesrv.testing.Brokers.broker;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.namesrv.testing.Brokers;
import io.github.raftns.namesrv.testing.TestNode;
import io.github.raftns.rpc.codec.BodyException;
import io.github.raftns.rpc.codec.BodyLimits;
import io.github.raftns.rpc.codec.RegistrationBodyDecoder;
import io.github.raftns.rpc.codec.TopicChecksums;
import io.github.raftns.rpc.model.BrokerId;
import io.github.raftns.rpc.model.BrokerKey;
import io.github.raftns.rpc.model.BrokerName;
import io.github.raftns.rpc.model.LogIndex;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class TopicChecksumCacheTest {
    private static final BrokerKey A = key("a");
    private static final BrokerKey B = key("b");
    private static final LogIndex R1 = new LogIndex(1);
    private static final LogIndex R2 = new LogIndex(2);

    private final TopicChecksumCache tables = new TopicChecksumCache(1_000);

    @Test
    void aTableIsKnownForItsBrokerAlone() throws BodyException {
        TopicChecksums checksums = checksums(200);
        tables.remember(R1, A, checksums);

        assertThat(tables.of(A)).contains(new TopicChecksumCache.Known(R1, checksums));
        assertThat(tables.of(B)).isEmpty();
    }

    @Test
    void whatIsOlderReplacesNothing() throws BodyException {
        TopicChecksums later = checksums(200);
        tables.remember(R2, A, later);
        tables.remember(R1, A, checksums(300));

        assertThat(tables.of(A)).contains(new TopicChecksumCache.Known(R2, later));
        assertThat(tables.size()).isEqualTo(200);
    }

    @Test
    void smallTablesAreNotKept() throws BodyException {
        tables.remember(R1, A, checksums(TopicChecksumCache.TOPICS_MIN - 1));

        assertThat(tables.size()).isZero();
    }

    @Test
    void theOneNotAskedForForLongestIsEvicted() throws BodyException {
        tables.remember(R1, A, checksums(400));
        tables.remember(R1, B, checksums(400));
        assertThat(tables.of(A)).isPresent();
        tables.remember(R1, key("c"), checksums(500));

        assertThat(tables.of(B)).isEmpty();
        assertThat(tables.of(A)).isPresent();
        assertThat(tables.size()).isEqualTo(900);

        tables.remember(R1, key("d"), checksums(1_001));
        assertThat(tables.size()).isEqualTo(900);
    }

    private static TopicChecksums checksums(int topics) throws BodyException {
        Brokers broker = broker("a")
                .with(IntStream.range(0, topics).mapToObj(i -> "topic-" + i).toArray(String[]::new));
        ByteBuffer body = ByteBuffer.wrap(TestNode.body(broker, 0).getBytes(StandardCharsets.UTF_8));
        return new RegistrationBodyDecoder(BodyLimits.defaults())
                .decode(body, false, 493, 0, bytes -> true)
                .imprint();
    }

    private static BrokerKey key(String name) {
        return new BrokerKey(new BrokerName(name), BrokerId.MASTER);
    }
}
