package io.github.raftns.rpc.codec;

import io.github.raftns.rpc.message.ExtensionFields;
import io.github.raftns.rpc.model.BrokerAddress;
import io.github.raftns.rpc.model.BrokerId;
import io.github.raftns.rpc.model.BrokerIdentity;
import io.github.raftns.rpc.model.BrokerName;
import io.github.raftns.rpc.model.ClusterName;
import io.github.raftns.rpc.model.KvKey;
import io.github.raftns.rpc.model.KvNamespace;
import io.github.raftns.rpc.model.KvValue;
import io.github.raftns.rpc.model.Names;
import io.github.raftns.rpc.model.SessionId;
import io.github.raftns.rpc.model.TopicName;
import io.github.raftns.rpc.model.WriteNumber;
import java.util.Optional;
import java.util.function.Function;

/** Reads the ext-fields of one request as typed values. Every error names the field and what was expected. */
final class FieldReader {
    private final ExtFields fields;

    FieldReader(ExtFields fields) {
        this.fields = fields;
    }

    BrokerIdentity broker() throws InvalidField {
        return new BrokerIdentity(cluster(), brokerName(), new BrokerId(number("brokerId")), brokerAddress());
    }

    ClusterName cluster() throws InvalidField {
        return named("clusterName", ClusterName::new);
    }

    BrokerName brokerName() throws InvalidField {
        return named("brokerName", BrokerName::new);
    }

    Optional<BrokerName> brokerNameIfSaid() throws InvalidField {
        return fields.get("brokerName") == null ? Optional.empty() : Optional.of(brokerName());
    }

    BrokerAddress brokerAddress() throws InvalidField {
        return named("brokerAddr", BrokerAddress::new);
    }

    TopicName topic() throws InvalidField {
        return named("topic", TopicName::new);
    }

    KvNamespace kvNamespace() throws InvalidField {
        return named("namespace", KvNamespace::new);
    }

    KvKey kvKey() throws InvalidField {
        KvNamespace namespace = kvNamespace();
        return named("key", key -> new KvKey(namespace, key));
    }

    KvValue kvValue() throws InvalidField {
        return named("value", KvValue::new);
    }

    /** Returns whether the request has any of the three session fields. */
    boolean saysSession() {
        return has(ExtensionFields.SESSION) || has(ExtensionFields.SEQUENCE) || has(ExtensionFields.LOWEST);
    }

    WriteNumber writeNumber() throws InvalidField {
        long session = number(ExtensionFields.SESSION);
        long sequence = number(ExtensionFields.SEQUENCE);
        long lowest = number(ExtensionFields.LOWEST);
        try {
            return new WriteNumber(new SessionId(session), sequence, lowest);
        } catch (IllegalArgumentException refused) {
            throw new InvalidField(refused.getMessage());
        }
    }

    /** Returns null if the cluster was not sent or is blank. */
    ClusterName clusterIfSaid() throws InvalidField {
        return text("clusterName") == null ? null : cluster();
    }

    /** Returns the text, or null if it was not sent or is blank. */
    String text(String name) throws InvalidField {
        String value = fields.get(name);
        if (value == null || value.isBlank()) {
            return null;
        }
        try {
            Names.checkText(name, value);
        } catch (IllegalArgumentException refused) {
            throw new InvalidField(refused.getMessage());
        }
        return value;
    }

    /** Does the same for a list of URL-encoded names, which may be longer than one name. */
    String encodedNames(String name) throws InvalidField {
        String value = fields.get(name);
        boolean isEncoded = value != null && !value.isEmpty() && value.chars().allMatch(c -> c > ' ' && c <= '~');
        return isEncoded ? value : text(name);
    }

    /** Returns true for {@code true} in any case, and false for all else, as stock does. */
    boolean flag(String name) {
        return Boolean.parseBoolean(fields.get(name));
    }

    boolean has(String name) {
        return fields.get(name) != null;
    }

    long number(String name) throws InvalidField {
        if (fields.get(name) == null) {
            throw new InvalidField(name + " is missing, expected a decimal number");
        }
        return number(name, 0);
    }

    long number(String name, long whenAbsent) throws InvalidField {
        String value = fields.get(name);
        if (value == null) {
            return whenAbsent;
        }
        try {
            return Long.parseLong(value);
        } catch (NumberFormatException notANumber) {
            throw new InvalidField(name + " is '" + shortened(value) + "', expected a decimal number");
        }
    }

    <T> T named(String name, Function<String, T> type) throws InvalidField {
        String value = fields.get(name);
        if (value == null) {
            throw new InvalidField(name + " is missing, expected a text");
        }
        try {
            return type.apply(value);
        } catch (IllegalArgumentException refused) {
            throw new InvalidField(name + ": " + refused.getMessage());
        }
    }

    private static String shortened(String value) {
        return value.length() <= 40 ? value : value.substring(0, 40) + "...";
    }
}
