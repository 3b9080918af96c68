package io.github.raftns.namesrv.state.row;

import com.google.protobuf.ByteString;
import io.github.raftns.rpc.model.PackedBucket;
import io.github.raftns.rpc.model.TopicName;
import java.nio.ByteBuffer;
import java.nio.IntBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import java.util.zip.CRC32;

/**
 * Remembers a set of topics in four bytes each: the CRC-32 values of their names, as ascending big-endian numbers. With
 * 10,000 topics, one lookup in 400,000 is a false positive, so the set is used only for explanations.
 */
public record TopicHashes(ByteString bytes) {
    public static final TopicHashes EMPTY = new TopicHashes(ByteString.EMPTY);

    /** @throws IllegalArgumentException when the length is not a multiple of four bytes */
    public TopicHashes {
        if (bytes.size() % Integer.BYTES != 0) {
            throw new IllegalArgumentException(bytes.size() + " bytes are no list of topic hashes");
        }
    }

    public static TopicHashes of(List<TopicName> topics) {
        return ofHashes(topics.stream()
                .map(TopicName::value)
                .mapToInt(TopicHashes::hash)
                .toArray());
    }

    /** @param sorted is sorted by this call */
    static TopicHashes ofHashes(int[] sorted) {
        Arrays.sort(sorted);
        ByteBuffer bytes = ByteBuffer.allocate(sorted.length * Integer.BYTES);
        for (int at = 0; at < sorted.length; at++) {
            if (at == 0 || sorted[at] != sorted[at - 1]) { // IntStream.distinct would box each number
                bytes.putInt(sorted[at]);
            }
        }
        return new TopicHashes(ByteString.copyFrom(bytes.flip()));
    }

    public int size() {
        return bytes.size() / Integer.BYTES;
    }

    public boolean contains(TopicName topic) {
        int wanted = hash(topic.value());
        int[] sorted = new int[size()];
        bytes.asReadOnlyByteBuffer().asIntBuffer().get(sorted);
        return Arrays.binarySearch(sorted, wanted) >= 0;
    }

    public IntStream stream() {
        IntBuffer numbers = bytes.asReadOnlyByteBuffer().asIntBuffer();
        return IntStream.range(0, size()).map(numbers::get);
    }

    public static int hash(String topic) {
        CRC32 crc = new CRC32();
        crc.update(topic.getBytes(StandardCharsets.UTF_8));
        return (int) crc.getValue();
    }

    static int hash(PackedBucket packed, int index) {
        CRC32 crc = new CRC32();
        packed.addNameTo(crc, index);
        return (int) crc.getValue();
    }
}
