package io.github.raftns.namesrv.state.codec;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Function;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.ForAll;
import net.jqwik.api.From;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.constraints.Size;

/**
 * Whatever the bytes are, they are a value that is written and read back equal, or a {@link CommandFormatException}.
 */
class DamagedBytesTest {
    /** Sets one byte, and cuts the rest off or repeats the bytes from there on. */
    record Damage(double where, byte value, Kind kind) {
        enum Kind {
            SET,
            CUT,
            REPEAT
        }

        byte[] to(byte[] original) {
            if (original.length == 0) {
                return original;
            }
            int at = (int) (where * (original.length - 1));
            byte[] bytes = original.clone();
            bytes[at] = value;
            return switch (kind) {
                case SET -> bytes;
                case CUT -> Arrays.copyOf(original, at);
                case REPEAT -> {
                    byte[] longer = Arrays.copyOf(original, 2 * original.length - at);
                    System.arraycopy(original, at, longer, original.length, original.length - at);
                    yield longer;
                }
            };
        }
    }

    @Provide
    Arbitrary<List<Damage>> damages() {
        Arbitrary<Damage.Kind> kinds =
                Arbitraries.of(Damage.Kind.SET, Damage.Kind.SET, Damage.Kind.CUT, Damage.Kind.REPEAT);
        return Combinators.combine(Arbitraries.doubles().between(0, 1), Arbitraries.bytes(), kinds)
                .as(Damage::new)
                .list()
                .ofMinSize(1)
                .ofMaxSize(3);
    }

    @Provide
    Arbitrary<byte[]> commands() {
        return goldenOrAny(Golden.commands().values(), Vocabulary.commands(), CommandCodec::encode);
    }

    @Provide
    Arbitrary<byte[]> requests() {
        return goldenOrAny(Golden.requests().values(), Vocabulary.requests(), LeaderRequestCodec::encode);
    }

    @Provide
    Arbitrary<byte[]> outcomes() {
        return goldenOrAny(Golden.outcomes().values(), Vocabulary.outcomes(), OutcomeCodec::encode);
    }

    private static <V> Arbitrary<byte[]> goldenOrAny(Iterable<V> golden, Arbitrary<V> any, Function<V, byte[]> encode) {
        List<byte[]> known = new ArrayList<>();
        golden.forEach(value -> known.add(encode.apply(value)));
        return Arbitraries.oneOf(Arbitraries.of(known), any.map(encode));
    }

    @Property(tries = 3000)
    void aDamagedCommandIsACommandOrRefused(
            @ForAll("commands") byte[] original, @ForAll @From("damages") List<Damage> damages) {
        check(
                damaged(original, damages),
                CommandCodec::decode,
                entry -> OriginCodec.append(CommandCodec.encode(entry.command()), entry.origin()));
    }

    @Property(tries = 2000)
    void aDamagedRequestIsARequestOrRefused(
            @ForAll("requests") byte[] original, @ForAll @From("damages") List<Damage> damages) {
        check(damaged(original, damages), LeaderRequestCodec::decode, LeaderRequestCodec::encode);
    }

    @Property(tries = 2000)
    void aDamagedOutcomeIsAnOutcomeOrRefused(
            @ForAll("outcomes") byte[] original, @ForAll @From("damages") List<Damage> damages) {
        check(damaged(original, damages), OutcomeCodec::decode, OutcomeCodec::encode);
    }

    @Property(tries = 1000)
    void randomBytesAreAValueOrRefused(@ForAll @Size(max = 60) byte[] bytes) {
        check(
                bytes,
                CommandCodec::decode,
                entry -> OriginCodec.append(CommandCodec.encode(entry.command()), entry.origin()));
        check(bytes, LeaderRequestCodec::decode, LeaderRequestCodec::encode);
        check(bytes, OutcomeCodec::decode, OutcomeCodec::encode);
    }

    private static byte[] damaged(byte[] original, List<Damage> damages) {
        byte[] bytes = original;
        for (Damage damage : damages) {
            bytes = damage.to(bytes);
        }
        return bytes;
    }

    private static <V> void check(byte[] bytes, Function<ByteBuffer, V> decode, Function<V, byte[]> encode) {
        V value;
        try {
            value = decode.apply(ByteBuffer.wrap(bytes));
        } catch (CommandFormatException refused) {
            assertThat(refused.getMessage()).isNotBlank();
            return;
        }
        assertThat(decode.apply(ByteBuffer.wrap(encode.apply(value)))).isEqualTo(value);
    }
}
