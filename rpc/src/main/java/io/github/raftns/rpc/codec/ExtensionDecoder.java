package io.github.raftns.rpc.codec;

import io.github.raftns.rpc.message.BrokerUse;
import io.github.raftns.rpc.message.ExtensionFields;
import io.github.raftns.rpc.message.Extensions;
import io.github.raftns.rpc.message.ReadFreshness;
import io.github.raftns.rpc.model.Epoch;
import java.time.Duration;
import java.util.Objects;

/** Reads the native ext-fields of a request. It is strict, because only raftns's own clients send them. */
final class ExtensionDecoder {
    private ExtensionDecoder() {}

    static Extensions read(FieldReader fields) throws InvalidField {
        ReadFreshness freshness = freshness(fields);
        String tag = fields.text(ExtensionFields.TAG);
        Epoch epoch = fields.has(ExtensionFields.EPOCH) ? epoch(fields) : null;
        String cluster = fields.text(ExtensionFields.CLUSTER);
        Long topics = fields.has(ExtensionFields.TOPICS) ? number(fields, ExtensionFields.TOPICS, 0) : null;
        Long timestamp = fields.has(ExtensionFields.TIMESTAMP) ? fields.number(ExtensionFields.TIMESTAMP) : null;
        Extensions extensions = new Extensions(
                freshness,
                tag,
                epoch,
                cluster,
                topics,
                timestamp,
                fields.text(ExtensionFields.AGENT),
                brokers(fields),
                fields.text(ExtensionFields.PROXY),
                fields.text(ExtensionFields.PARTS));
        return extensions.equals(Extensions.PLAIN) ? Extensions.PLAIN : extensions;
    }

    private static BrokerUse brokers(FieldReader fields) throws InvalidField {
        String used = fields.encodedNames(ExtensionFields.BROKERS);
        return used == null
                ? null
                : new BrokerUse(used, Objects.requireNonNullElse(fields.encodedNames(ExtensionFields.AVOIDED), ""));
    }

    private static ReadFreshness freshness(FieldReader fields) throws InvalidField {
        String asked = fields.text(ExtensionFields.READ);
        if (asked == null || asked.equals(ReadFreshness.LOCAL_VALUE)) {
            return ReadFreshness.LOCAL;
        }
        Duration timeout = Duration.ofMillis(
                number(fields, ExtensionFields.READ_TIMEOUT, ReadFreshness.DEFAULT_TIMEOUT.toMillis()));
        return asked.equals(ReadFreshness.LINEARIZABLE_VALUE)
                ? ReadFreshness.linearizable(timeout)
                : ReadFreshness.atLeast(number(fields, ExtensionFields.READ, 0), timeout);
    }

    private static Epoch epoch(FieldReader fields) throws InvalidField {
        long index = fields.number(ExtensionFields.EPOCH);
        if (index < 1) {
            throw new InvalidField(ExtensionFields.EPOCH + " is " + index + ", expected 1 or more");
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
