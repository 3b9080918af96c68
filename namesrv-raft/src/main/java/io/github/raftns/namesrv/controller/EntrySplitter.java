package io.github.raftns.namesrv.controller;

import io.github.raftns.rpc.model.ReportedTopic;
import io.github.raftns.rpc.model.TopicMapping;
import io.github.raftns.rpc.model.TopicName;
import java.util.List;

/** Computes how many topics of a list fit into one log entry, from an upper bound of their encoded size. */
public final class EntrySplitter {
    /** An upper bound for the tags, lengths and numbers of one topic in an entry. */
    private static final int TOPIC_BYTES = 48;
    /** The same for a static-topic mapping, and for one queue in it. */
    private static final int MAPPING_BYTES = 64;

    private static final int QUEUE_BYTES = 16;
    /** UTF-8 bytes of one character, at most. */
    private static final int CHARACTER_BYTES = 3;

    private static final char ASCII_MAX = 0x7F;

    private EntrySplitter() {}

    /** Returns how many leading topics fit. That is at least one, so that every part makes progress. */
    static int fitting(List<ReportedTopic> topics, int bytesMax) {
        long bytes = 0;
        for (int i = 0; i < topics.size(); i++) {
            bytes += bytesAtMost(topics.get(i));
            if (bytes > bytesMax && i > 0) {
                return i;
            }
        }
        return topics.size();
    }

    /** Returns how many leading topic names fit, and at least one. */
    public static int namesFitting(List<TopicName> names, int bytesMax) {
        long bytes = 0;
        for (int i = 0; i < names.size(); i++) {
            bytes += bytesAtMost(names.get(i));
            if (bytes > bytesMax && i > 0) {
                return i;
            }
        }
        return names.size();
    }

    private static long bytesAtMost(TopicName name) {
        return TOPIC_BYTES + bytesAtMost(name.value());
    }

    private static long bytesAtMost(String text) {
        long bytes = 0;
        for (int i = 0; i < text.length(); i++) {
            bytes += text.charAt(i) <= ASCII_MAX ? 1 : CHARACTER_BYTES;
        }
        return bytes;
    }

    private static long bytesAtMost(ReportedTopic topic) {
        long bytes = bytesAtMost(topic.name());
        TopicMapping mapping = topic.mapping();
        if (mapping != null) {
            bytes += MAPPING_BYTES
                    + (long) QUEUE_BYTES * mapping.logicalToPhysical().size();
            bytes += bytesAtMost(mapping.topic().value())
                    + bytesAtMost(mapping.broker().value())
                    + (mapping.scope() == null ? 0 : bytesAtMost(mapping.scope()));
        }
        return bytes;
    }
}
