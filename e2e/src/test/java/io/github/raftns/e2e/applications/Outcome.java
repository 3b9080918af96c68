package io.github.raftns.e2e.applications;

/**
 * Holds the figures of one cell on one side.
 *
 * @param hadTraffic whether it read before the event, unless its topic was idle, read what was sent after the event, and
 *     read from both brokers
 * @param skipped the acknowledged messages that were not read, although a later one of their key was
 * @param unread the other acknowledged messages that were not read
 * @param oldCopies the deliveries that came after one of a newer message of their key
 * @param healthyDelayMillis the longest wait of a message on the healthy broker
 * @param affectedDelayMillis the same for the affected broker, without the time in which that did not run
 * @param recoveryMillis from the start of the event to the start of the last failed send
 */
record Outcome(
        boolean hadTraffic,
        int acknowledged,
        int skipped,
        int unread,
        int oldCopies,
        long healthyDelayMillis,
        long affectedDelayMillis,
        int failedSends,
        long recoveryMillis) {
    int lost() {
        return skipped + unread;
    }
}
