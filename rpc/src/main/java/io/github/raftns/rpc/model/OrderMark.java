package io.github.raftns.rpc.model;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Lists what shows that a topic binds each key to one queue. Such a topic is called <em>ordered</em>. A key's queue is
 * chosen by its position among the writable queues, so a change of those moves keys.
 *
 * <p>A topic's {@code order} flag is not listed, because brokers never clear it. The other attributes of RocketMQ 5.5
 * bind no key: the type PRIORITY chooses a queue within any broker, and MIXED says nothing about the messages. If a
 * topic has several marks, the first one in this list counts.
 */
public enum OrderMark {
    /** The topic has an item in this key-value namespace, whatever {@code orderMessageEnable} says. */
    ORDER_TOPIC_CONFIG(null),
    /** The proxy hashes a message group to a queue. */
    FIFO("message.type"),
    /** The proxy and the brokers hash a lite topic to a queue. */
    LITE("message.type"),
    /** Compaction works within a queue, so a key that has moved keeps a stale value in its former one. */
    COMPACTION("cleanup.policy");

    private static final List<OrderMark> ATTRIBUTES =
            Arrays.stream(values()).filter(OrderMark::isAttribute).toList();

    private final String attribute;

    OrderMark(String attribute) {
        this.attribute = attribute;
    }

    /** Returns the marks that are attributes of a topic on a 5.x broker. */
    public static List<OrderMark> attributes() {
        return ATTRIBUTES;
    }

    /** Returns the mark of a topic with these attributes. */
    public static Optional<OrderMark> among(Map<String, ?> attributes) {
        return ATTRIBUTES.stream()
                .filter(mark -> mark.name().equals(attributes.get(mark.attribute)))
                .findFirst();
    }

    /**
     * Returns the mark of a topic after one more of its attributes was read.
     *
     * @param known the mark by its other attributes; null for none, as in the result
     */
    public static OrderMark after(OrderMark known, String attribute, String value) {
        for (OrderMark mark : ATTRIBUTES) {
            if (mark == known
                    || (mark.attribute.equals(attribute) && mark.name().equals(value))) {
                return mark;
            }
        }
        return null;
    }

    public boolean isAttribute() {
        return attribute != null;
    }

    /** Returns the name of the attribute that has this mark's name as its value, or null if it is no attribute. */
    public String attribute() {
        return attribute;
    }
}
