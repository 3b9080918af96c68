package io.github.raftns.namesrv.state.machine;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.namesrv.state.codec.CommandCodec;
import io.github.raftns.namesrv.state.codec.OriginCodec;
import io.github.raftns.namesrv.state.codec.OutcomeCodec;
import io.github.raftns.namesrv.state.command.CommandEntry;
import io.github.raftns.namesrv.state.outcome.Outcome;
import io.github.raftns.namesrv.state.row.ReplicaRecord;
import io.github.raftns.namesrv.state.row.RouteChange;
import io.github.raftns.namesrv.state.view.RouteView;
import io.github.raftns.namesrv.state.view.RouteViewHolder;
import io.github.raftns.rpc.model.ActingMaster;
import io.github.raftns.rpc.model.KvKey;
import io.github.raftns.rpc.model.KvValue;
import io.github.raftns.rpc.model.LogIndex;
import io.github.raftns.rpc.model.Term;
import io.github.raftns.rpc.model.UnorderedTopics;
import io.github.raftns.store.memory.MemoryStore;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Replays logs that former releases wrote and applied. A failure means that this code and that release would diverge in
 * one cluster: express the new rule as a new command or field of a higher feature level, and leave the file as it is.
 */
@ParameterizedClass(name = "{0}")
@CsvSource({"0.2.0, 18", "0.3.0, 19", "0.4.0, 20", "0.5.0, 20", "0.6.0, 21", "0.7.0, 21"})
class ReleasedLogTest {
    private static final HexFormat HEX = HexFormat.of();
    private static final RouteChange ALL_UNORDERED =
            new RouteChange.KvPut(new KvKey(UnorderedTopics.NAMESPACE, "*"), new KvValue(""));

    private final List<Recorded> entries;

    private final int commands;

    ReleasedLogTest(String release, int commands) {
        this.entries = read(release);

        this.commands = commands;
    }

    /** @param routes the {@link RouteChecksum}, which is recorded from 0.5.0 on */
    private record Recorded(
            LogIndex index, Term term, String hex, Outcome outcome, String digest, Optional<String> routes) {
        static Recorded parse(String line) {
            String[] words = line.split(" ", -1);
            return new Recorded(
                    new LogIndex(Long.parseLong(words[0])),
                    new Term(Long.parseLong(words[1])),
                    words[2],
                    OutcomeCodec.decode(ByteBuffer.wrap(HEX.parseHex(words[3]))),
                    words[4],
                    Stream.of(words).skip(5).findFirst());
        }

        CommandEntry content() {
            return CommandCodec.decode(ByteBuffer.wrap(HEX.parseHex(hex)));
        }
    }

    /** The routes are those of the release once all topics are named as unordered. */
    @Test
    void everyEntryGivesTheOutcomeTheDigestAndTheRoutesOfTheRelease() {
        StateMachine machine = null;
        RouteViewHolder views = null;
        for (Recorded entry : entries) {
            if (entry.index().value() == 1) {
                machine = new StateMachine(new MemoryStore());
                views = new RouteViewHolder();
            }
            CommandEntry content = entry.content();
            Batch batch = machine.begin();

            assertThat(batch.apply(entry.index(), entry.term(), content))
                    .as("the outcome of entry %s, %s", entry.index(), content)
                    .isEqualTo(entry.outcome());
            AppliedBatch applied = batch.commit();
            assertThat(applied.applied().digest())
                    .as("the digest after entry %s, %s", entry.index(), content)
                    .hasToString(entry.digest());
            if (entry.routes().isPresent()) {
                views.publish(
                        applied.applied(),
                        Stream.concat(applied.changes().stream(), Stream.of(ALL_UNORDERED))
                                .toList());
                if (!hasSlaveThatActedEarly(views.view())) {
                    assertThat(RouteChecksum.of(views.view()))
                            .as("the routes after entry %s, %s", entry.index(), content)
                            .isEqualTo(entry.routes().get());
                }
            }
        }
    }

    /** Releases up to 0.7.0 let a slave act for a replica that merely hangs. */
    private static boolean hasSlaveThatActedEarly(RouteView view) {
        return view.groups().stream()
                .filter(group -> group.routedMaster() == null)
                .map(group -> group.replicas().values())
                .anyMatch(replicas -> replicas.stream().anyMatch(ReplicaRecord::isFencedForSilence)
                        && replicas.stream().anyMatch(replica -> replica.actingMaster() == ActingMaster.ENABLED));
    }

    @Test
    void everyEntryIsStillWrittenAsTheReleaseWroteIt() {
        for (Recorded entry : entries) {
            CommandEntry content = entry.content();

            assertThat(HEX.formatHex(OriginCodec.append(CommandCodec.encode(content.command()), content.origin())))
                    .as("%s", content)
                    .isEqualTo(entry.hex());
        }
    }

    @Test
    void theLogsApplyEveryCommandOfTheReleaseAndHaveEveryRefusalOfItsStateMachine() {
        assertThat(entries.stream()
                        .filter(entry -> entry.outcome().isSuccess())
                        .map(entry -> entry.content().command().getClass().getSimpleName())
                        .distinct())
                .hasSize(commands);
        assertThat(entries.stream()
                        .map(Recorded::outcome)
                        .filter(Outcome.Refused.class::isInstance)
                        .map(outcome -> ((Outcome.Refused) outcome).reason().number())
                        .distinct())
                .containsExactlyInAnyOrder(1, 2, 3, 4, 5, 7, 8, 9, 11);
    }

    private static List<Recorded> read(String release) {
        try (InputStream file =
                new GZIPInputStream(ReleasedLogTest.class.getResourceAsStream("/release-" + release + "/log.txt.gz"))) {
            return new String(file.readAllBytes(), StandardCharsets.US_ASCII)
                    .lines()
                    .map(Recorded::parse)
                    .toList();
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }
}
