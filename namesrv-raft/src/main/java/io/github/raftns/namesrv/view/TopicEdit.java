package io.github.raftns.namesrv.view;

import io.github.raftns.rpc.model.BrokerName;
import io.github.raftns.rpc.model.ReportedTopic;
import io.github.raftns.rpc.model.TopicName;
import java.util.Arrays;
import java.util.Map;

/**
 * Applies a batch's changes to one topic and builds its next {@link TopicRows}. Owned by its {@link ViewEdit}.
 *
 * <p>A registration may bring tens of thousands of topics, so an edit is little more than the rows themselves.
 */
final class TopicEdit {
    private final TopicName topic;
    private final TopicRows before;
    private BrokerName[] brokers; // sorted; what they hold from size on says nothing
    private TopicSettings[] settings;
    private int size;
    private long weightChange;
    private boolean rowsChanged;
    private boolean brokersChanged;

    /** @param before null when the view does not have the topic */
    TopicEdit(TopicName topic, TopicRows before) {
        this.topic = topic;
        this.before = before;
        this.size = before == null ? 0 : before.size();
        this.brokers = new BrokerName[size + 1];
        this.settings = new TopicSettings[size + 1];
        for (int i = 0; i < size; i++) {
            brokers[i] = before.broker(i);
            settings[i] = before.settings(i);
        }
    }

    /** @return whether the broker name did not have the topic before */
    boolean put(BrokerName broker, ReportedTopic reported) {
        TopicSettings said = TopicSettings.of(reported);
        int found = find(broker);
        if (found >= 0) {
            TopicSettings replaced = settings[found];
            if (!replaced.equals(said)) {
                weightChange += RowWeight.of(broker, reported) - RowWeight.of(broker, replaced.of(topic));
                settings[found] = said;
                rowsChanged = true;
            }
            return false;
        }
        int at = -found - 1;
        if (size == brokers.length) {
            brokers = Arrays.copyOf(brokers, 2 * size);
            settings = Arrays.copyOf(settings, 2 * size);
        }
        System.arraycopy(brokers, at, brokers, at + 1, size - at);
        System.arraycopy(settings, at, settings, at + 1, size - at);
        brokers[at] = broker;
        settings[at] = said;
        size++;
        weightChange += RowWeight.of(broker, reported);
        rowsChanged = true;
        brokersChanged = true;
        return true;
    }

    /** @return whether the broker name had the topic */
    boolean remove(BrokerName broker) {
        int found = find(broker);
        if (found < 0) {
            return false;
        }
        weightChange -= RowWeight.of(broker, settings[found].of(topic));
        size--;
        System.arraycopy(brokers, found + 1, brokers, found, size - found);
        System.arraycopy(settings, found + 1, settings, found, size - found);
        rowsChanged = true;
        brokersChanged = true;
        return true;
    }

    private int find(BrokerName broker) {
        return Arrays.binarySearch(brokers, 0, size, broker);
    }

    TopicName topic() {
        return topic;
    }

    boolean isEmpty() {
        return size == 0;
    }

    /** What the batch adds to the weight of the topic's rows; may be negative. */
    long weightChange() {
        return weightChange;
    }

    /** Whether a broker name came to the topic or left it. */
    boolean brokersChanged() {
        return brokersChanged;
    }

    /**
     * What it was before, with its cached bodies, when nothing has changed.
     *
     * @param others rows of other topics that were changed with it; those that say the same are shared
     */
    TopicRows freeze(Map<TopicRows, TopicRows> others) {
        if (!rowsChanged) {
            return before;
        }
        shareEqualSettings();
        boolean isFull = size == brokers.length;
        TopicRows rows = TopicRows.of(
                isFull ? brokers : Arrays.copyOf(brokers, size), isFull ? settings : Arrays.copyOf(settings, size));
        TopicRows alike = others.putIfAbsent(rows, rows);
        return alike == null ? rows : alike;
    }

    /** Most brokers report a topic alike. */
    private void shareEqualSettings() {
        for (int i = 1; i < size; i++) {
            if (settings[i].equals(settings[i - 1])) {
                settings[i] = settings[i - 1];
            } else if (settings[i].equals(settings[0])) {
                settings[i] = settings[0];
            }
        }
    }
}
