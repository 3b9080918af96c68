package io.github.raftns.rpc.codec;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.rpc.model.DataVersion;
import io.github.raftns.rpc.model.FilterServers;
import io.github.raftns.rpc.model.OrderMark;
import io.github.raftns.rpc.model.Permission;
import io.github.raftns.rpc.model.ReportedTopic;
import io.github.raftns.rpc.model.TopicConfig;
import io.github.raftns.rpc.model.TopicName;
import io.github.raftns.rpc.model.TopicTable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import tools.jackson.core.JsonParser;

/** Checks that the fast parser of registrations agrees with the full one, or declines the body. */
class PlainRegistrationTest {
    private static final String SPICE = "\"{}[]:,\\0123456789-+.eEtrufalsn \u0000\u00e9/";

    @Property
    void theFastParserReadsTheBodiesOfBrokersAsTheFullParserDoes(@ForAll long seed) throws IOException {
        byte[] body = body(new Random(seed));

        assertThat(plain(body)).isNotNull().isEqualTo(real(body));
    }

    /** Whatever is changed, it is never read otherwise, nor read where the real one refuses it. */
    @Property(tries = 2_000)
    void theFastParserAgreesWithTheFullParserOnMutatedBodies(@ForAll long seed) throws IOException {
        Random random = new Random(seed);
        byte[] body = body(random);
        for (int change = random.nextInt(3); change >= 0; change--) {
            body = changed(body, random);
        }
        RegistrationBody said = plain(body);
        if (said != null) {
            assertThat(real(body))
                    .as(new String(body, StandardCharsets.ISO_8859_1))
                    .isEqualTo(said);
        }
    }

    @Example
    void aBodyOfARealBrokerIsPlain() throws IOException {
        byte[] body = CapturedRegistration.BODY.getBytes(StandardCharsets.UTF_8);
        assertThat(plain(body)).isNotNull().isEqualTo(real(body));
    }

    private static byte[] body(Random random) {
        int variety = random.nextBoolean() ? 1 : 3; // so that topics have the settings of earlier ones, or not
        int[] readQueues = random.ints(variety, -10, 130).toArray();
        int[] writeQueues = random.ints(variety, -10, 130).toArray();
        int[] permissions = random.ints(variety, 0, 16).toArray();
        int[] systemFlags = random.ints(variety, 0, 4).toArray();
        List<ReportedTopic> topics = IntStream.range(0, random.nextInt(random.nextInt(10) == 0 ? 40 : 4))
                .mapToObj(i -> new ReportedTopic(
                        new TopicConfig(
                                new TopicName(List.of("%RETRY%group-", "two words ", "n".repeat(126))
                                                .get(random.nextInt(3))
                                        + i),
                                readQueues[random.nextInt(variety)],
                                writeQueues[random.nextInt(variety)],
                                new Permission(permissions[random.nextInt(variety)]),
                                systemFlags[random.nextInt(variety)]),
                        null,
                        random.nextInt(3) == 0 ? OrderMark.FIFO : null))
                .toList();
        FilterServers filters = random.nextBoolean()
                ? FilterServers.UNSAID
                : FilterServers.of(random.nextBoolean() ? List.of() : List.of("10.0.0.1:30000", "10.0.0.2:30000"));
        DataVersion version = new DataVersion(random.nextInt(3), 1_796_072_919_020L, random.nextInt());
        return RegistrationBodyEncoder.encode(new TopicTable(version, topics, filters))
                .toByteArray();
    }

    /** One byte becomes another, goes, or comes twice; or a piece is repeated. */
    private static byte[] changed(byte[] body, Random random) {
        int at = random.nextInt(body.length);
        int end = Math.min(body.length, at + random.nextInt(40));
        String text = new String(body, StandardCharsets.ISO_8859_1);
        char other = SPICE.charAt(random.nextInt(SPICE.length()));
        String changed = switch (random.nextInt(4)) {
            case 0 -> text.substring(0, at) + other + text.substring(at + 1);
            case 1 -> text.substring(0, at) + text.substring(at + 1);
            case 2 -> text.substring(0, at) + other + text.substring(at);
            default -> text.substring(0, end) + text.substring(at);
        };
        return changed.getBytes(StandardCharsets.ISO_8859_1);
    }

    /** Null when it is not plain, or refused. */
    private static RegistrationBody plain(byte[] body) {
        TableCollector table = new TableCollector(BodyLimits.defaults(), BodyBudget.UNLIMITED);
        try {
            return PlainRegistration.read(ByteBuffer.wrap(body), table) ? table.collected() : null;
        } catch (BodyException refused) {
            return null;
        }
    }

    private static RegistrationBody real(byte[] body) throws IOException {
        TableCollector table = new TableCollector(BodyLimits.defaults(), BodyBudget.UNLIMITED);
        try (JsonParser parser = LenientJson.body(new BufferInput(ByteBuffer.wrap(body)))) {
            new RegistrationJson(parser, table).body(false);
        }
        return table.collected();
    }
}
