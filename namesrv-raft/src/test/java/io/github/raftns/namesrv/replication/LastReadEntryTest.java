package io.github.raftns.namesrv.replication;

import static org.assertj.core.api.Assertions.assertThat;

import com.alipay.sofa.jraft.entity.EnumOutter.EntryType;
import com.alipay.sofa.jraft.entity.LogEntry;
import com.alipay.sofa.jraft.entity.LogId;
import com.alipay.sofa.jraft.entity.PeerId;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class LastReadEntryTest {
    private final Map<Long, LogEntry> log = new HashMap<>();
    private final LastReadEntry lastRead = new LastReadEntry(this::read);
    private Runnable duringRead = () -> {};
    private int reads;

    @Test
    void anEntryIsReadOnceAndEachReaderGetsAllOfIt() {
        LogEntry written = write(7, 1);

        assertThat(lastRead.at(7).getData().get()).isEqualTo((byte) 42);
        LogEntry again = lastRead.at(7);

        assertThat(reads).isEqualTo(1);
        assertThat(again.getData().remaining()).isEqualTo(1);
        assertThat(again)
                .usingRecursiveComparison()
                .withEqualsForType(ByteBuffer::equals, ByteBuffer.class)
                .isEqualTo(written);
    }

    @Test
    void anotherIndexIsAnotherEntryOrNone() {
        write(7, 1);
        write(8, 2);

        assertThat(termAt(7)).isEqualTo(1);
        assertThat(termAt(8)).isEqualTo(2);
        assertThat(lastRead.at(9)).isNull();
    }

    @Test
    void aCorruptedEntrySaysSoEachTime() {
        write(7, 1).getData().put(0, (byte) 43);

        assertThat(lastRead.at(7).isCorrupted()).isTrue();
        assertThat(lastRead.at(7).isCorrupted()).isTrue();
    }

    @Test
    void anEntryThatIsReplacedWhileItIsReadIsNotKept() {
        write(7, 1);
        duringRead = () -> write(7, 2);
        assertThat(termAt(7)).isEqualTo(1);

        assertThat(termAt(7)).isEqualTo(2);
    }

    private long termAt(long index) {
        return lastRead.at(index).getId().getTerm();
    }

    private LogEntry read(long index) {
        reads++;
        LogEntry entry = log.get(index);
        duringRead.run();
        return entry;
    }

    private LogEntry write(long index, long term) {
        LogEntry entry = new LogEntry(EntryType.ENTRY_TYPE_CONFIGURATION);
        entry.setId(new LogId(index, term));
        entry.setPeers(List.of(new PeerId("a", 1)));
        entry.setOldPeers(List.of(new PeerId("b", 1)));
        entry.setLearners(List.of(new PeerId("c", 1)));
        entry.setOldLearners(List.of(new PeerId("d", 1)));
        entry.setData(ByteBuffer.wrap(new byte[] {42}));
        entry.setChecksum(entry.checksum());
        log.put(index, entry);
        lastRead.forget();
        return entry;
    }
}
