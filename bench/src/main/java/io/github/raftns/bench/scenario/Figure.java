package io.github.raftns.bench.scenario;

import java.util.Locale;

/** What is measured of a server in one scenario. */
public enum Figure {
    CPU("server CPU", "µs/op"),
    RATE("rate", "op/s"),
    ALLOCATED("allocated", "B/op"),
    P50("p50", "µs"),
    P99("p99", "µs"),
    P999("p99.9", "µs"),
    /** From the time at which a request was due until the generator sent it; a part of the latencies. */
    LATE("sent late, p99", "µs"),
    LOG_ENTRIES("log entries", "per op"),
    LOG_BYTES("log", "B/op"),
    /** Of the machine that both share; more where answers come in smaller pieces. */
    GENERATOR_CPU("generator CPU", "µs/op"),
    /** Of the process that needs most, while there is next to nothing to do. */
    CORE_SHARE("share of a core", "%"),
    LIVE_HEAP("live heap", "MiB"),
    /** Of one process; all of its heap is, since that is touched at the start. */
    RESIDENT("resident", "MiB"),
    UNTIL_REGISTERED("until all are registered", "s"),
    CPU_OF_ALL("server CPU until then", "s"),
    REMOVALS("brokers fenced or removed until then", ""),
    REFUSALS("registrations told \"busy\" until then", ""),
    LOOKUP_P50("lookups until then, p50", "ms"),
    LOOKUP_P99("lookups until then, p99", "ms"),
    LOOKUP_P999("lookups until then, p99.9", "ms"),
    /** From the time at which a lookup was due until it was sent: for want of a core, whatever the server does. */
    LOOKUP_LATE("lookups until then, sent late, p99", "ms"),
    FIRST_ANSWER("first answer", "s");

    private final String title;
    private final String unit;

    Figure(String title, String unit) {
        this.title = title;
        this.unit = unit;
    }

    public String title() {
        return title;
    }

    public String unit() {
        return unit;
    }

    /** Of all others the smaller value is the better one. */
    public boolean moreIsBetter() {
        return this == RATE;
    }

    /** Of these one too many matters, so the most of all repetitions stands for them, and not the middle one. */
    boolean isCount() {
        return this == LOG_ENTRIES || this == REMOVALS;
    }

    /** A value as people read it, without its unit. */
    public static String text(double value) {
        return String.format(Locale.ROOT, Math.abs(value) < 100 ? "%.1f" : "%,.0f", value);
    }
}
