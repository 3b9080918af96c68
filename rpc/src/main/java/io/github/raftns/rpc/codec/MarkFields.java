package io.github.raftns.rpc.codec;

import io.github.raftns.rpc.message.BrokerUse;
import io.github.raftns.rpc.message.Marker;
import io.github.raftns.rpc.message.Marks;
import io.github.raftns.rpc.message.ReadFreshness;
import io.github.raftns.rpc.model.Epoch;
import java.time.Duration;
import java.util.Objects;

/**
 * Reads the native ext-fields of a request from a raftns client. Strict, unlike stock's: nobody but our own client
 * sends them.
 */
final class MarkFields {
    private MarkFields() {}

    static Marks read(FieldReader fields) throws InvalidField {
        ReadFreshness freshness = freshness(fields);
        String tag = fields.text(Marker.TAG);
        Epoch epoch = fields.has(Marker.EPOCH) ? epoch(fields) : null;
        String cluster = fields.text(Marker.CLUSTER);
        Long topics = fields.has(Marker.TOPICS) ? number(fields, Marker.TOPICS, 0) : null;
        Long timestamp = fields.has(Marker.TIMESTAMP) ? fields.number(Marker.TIMESTAMP) : null;
        Marks marks = new Marks(
                freshness,
                tag,
                epoch,
                cluster,
                topics,
                timestamp,
                fields.text(Marker.AGENT),
                brokers(fields),
                fields.text(Marker.PROXY));
        return marks.equals(Marks.PLAIN) ? Marks.PLAIN : marks;
    }

    private static BrokerUse brokers(FieldReader fields) throws InvalidField {
        String used = fields.text(Marker.BROKERS);
        return used == null ? null : new BrokerUse(used, Objects.requireNonNullElse(fields.text(Marker.AVOIDED), ""));
    }

    private static ReadFreshness freshness(FieldReader fields) throws InvalidField {
        String asked = fields.text(Marker.READ);
        if (asked == null || asked.equals(ReadFreshness.LOCAL_VALUE)) {
            return ReadFreshness.LOCAL;
        }
        Duration timeout = Duration.ofMillis(number(fields, Marker.PATIENCE, ReadFreshness.DEFAULT_TIMEOUT.toMillis()));
        return asked.equals(ReadFreshness.LINEARIZABLE_VALUE)
                ? ReadFreshness.linearizable(timeout)
                : ReadFreshness.atLeast(number(fields, Marker.READ, 0), timeout);
    }

    private static Epoch epoch(FieldReader fields) throws InvalidField {
        long index = fields.number(Marker.EPOCH);
        if (index < 1) {
            throw new InvalidField(Marker.EPOCH + " is " + index + ", expected 1 or more");
        }
        return new Epoch(index);
    }

    private static long number(FieldReader fields, String name, long whenAbsent) throws InvalidField {
        long number = fields.number(name, whenAbsent);
        if (number < 0) {
            throw new InvalidField(name + " is " + number + ", expected 0 or more");
        }
        return number;
    }
}
