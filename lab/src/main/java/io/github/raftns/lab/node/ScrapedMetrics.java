package io.github.raftns.lab.node;

import java.util.Map;
import java.util.TreeMap;

/**
 * Holds one scrape of a node's metrics.
 *
 * @param values by name and labels, as they are printed
 */
public record ScrapedMetrics(Map<String, Double> values) {
    static ScrapedMetrics parse(String text) {
        Map<String, Double> values = new TreeMap<>();
        text.lines().filter(line -> !line.startsWith("#") && !line.isBlank()).forEach(line -> {
            int end = line.lastIndexOf(' ');
            values.put(line.substring(0, end), Double.valueOf(line.substring(end + 1)));
        });
        return new ScrapedMetrics(values);
    }

    public long appliedIndex() {
        return of("raftns_applied_index");
    }

    /** Of all entries since the start. */
    public long appliedBytes() {
        return of("raftns_applied_bytes");
    }

    /** Brokers that this node fenced or expired while it led. */
    public long removals() {
        return transitions("fenced") + transitions("expired") + transitions("hung_up") + transitions("refused");
    }

    private long transitions(String transition) {
        return of("raftns_transitions_total{transition=\"" + transition + "\"}");
    }

    public long topics() {
        return of("raftns_topics");
    }

    public long term() {
        return of("raftns_term");
    }

    /** Last entry in the last snapshot taken since the start; 0 before any. */
    public long snapshotIndex() {
        return of("raftns_snapshot_index");
    }

    /** Broker names whose write permission is wiped. */
    public long writeMasks() {
        return of("raftns_write_masks");
    }

    /** Registrations that were found to add nothing. */
    public long renewals() {
        return registrations("renewal_recognised") + registrations("renewal_parsed");
    }

    /** Registrations with another end than that: applied, refused or failed. */
    public long otherRegistrations() {
        return registrations("changed") + registrations("refused") + registrations("failed");
    }

    /** How often a new certificate came into use. */
    public long certificatesRenewed() {
        return of("raftns_tls_reloads_total{result=\"renewed\"}");
    }

    /** Registrations that changed something. */
    public long changes() {
        return registrations("changed");
    }

    private long registrations(String result) {
        return of("raftns_registrations_total{result=\"" + result + "\"}");
    }

    /** A meter by its name and labels, rounded. */
    public long of(String meter) {
        Double value = values.get(meter);
        if (value == null) {
            throw new AssertionError("no metric " + meter + " among " + values.keySet());
        }
        return Math.round(value);
    }
}
