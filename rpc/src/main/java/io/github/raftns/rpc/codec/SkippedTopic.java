package io.github.raftns.rpc.codec;

import io.github.raftns.rpc.model.Printable;
import io.github.raftns.rpc.model.TopicName;

/**
 * Names a topic, or its static mapping, that a registration reports but that cannot be stored.
 *
 * @param name the name as it is shown: escaped, shortened, and fit to stand between double quotes
 * @param reason what is wrong with it
 */
public record SkippedTopic(String name, String reason) {
    /** At most this many are named for one body, and for one broker. */
    public static final int NAMED_MAX = 16;

    private static final int CHARACTERS_SHOWN = 64;

    /** Returns whether it is this topic, as far as the shown name tells. */
    public boolean isOf(TopicName topic) {
        return equals(of(topic.value(), reason));
    }

    /** @param reported the name as the broker sent it; null if it sent none */
    static SkippedTopic of(String reported, String reason) {
        String name = reported == null ? "" : reported;
        StringBuilder shown = new StringBuilder();
        int end = Math.min(name.length(), CHARACTERS_SHOWN);
        for (int i = 0; i < end; i++) {
            char c = name.charAt(i);
            boolean escaped = Printable.isSteering(c) || Character.isSurrogate(c) || c == '"' || c == '\\';
            shown.append(escaped ? Printable.escape(c) : String.valueOf(c));
        }
        return new SkippedTopic(shown + (end < name.length() ? "..." : ""), reason);
    }
}
