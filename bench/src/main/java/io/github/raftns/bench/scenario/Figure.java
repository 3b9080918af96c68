package io.github.raftns.bench.scenario;

/** Names what a benchmark measures. Less is better, except for the rate of lookups and the shares of threads. */
public enum Figure {
    FLOOD_TIME("until all are on all servers", "s"),
    FLOOD_CPU("CPU until then", "s"),
    SHUTDOWN_TIME("mass shutdown, until all are gone", "s"),
    SHUTDOWN_CPU("mass shutdown, CPU", "s"),
    SHUTDOWN_REFUSALS("mass shutdown, refused unregistrations", ""),
    SECOND_FLOOD_TIME("second flood, until all are back", "s"),
    SECOND_FLOOD_CPU("second flood, CPU", "s"),
    REFUSALS("refusals", ""),
    TIMEOUTS("timeouts", ""),
    ELECTIONS("elections", ""),
    FENCES("fences", ""),
    LOOKUP_P99("lookup p99", "ms"),
    /** The part of the latency for which the load generator waited for a core. */
    SENT_LATE_P99("lookups sent late, p99", "ms"),
    LIVE_HEAP("live heap", "MiB"),
    RESIDENT_MEMORY("resident memory", "MiB"),
    IDLE_CPU("CPU", "% of a core"),
    LATER_IDLE_CPU("CPU after ten minutes", "% of a core"),
    POLL_CPU("CPU of all servers", "% of a core"),
    WAKE_UPS("wake-ups", "per second"),
    RESTART("restart to the first right answer", "s"),
    ONE_ANSWERS("until one answers", "s"),
    ONE_ANSWERS_WITH_TLS("until one answers, stock with its default TLS", "s"),
    ONE_ANSWERS_WITHOUT_ARCHIVE("until one answers, nodes without a class archive", "s"),
    ALL_ANSWER("until all answer", "s"),
    ALL_ANSWER_WITH_TLS("until all answer, stock with its default TLS", "s"),
    ALL_ANSWER_WITHOUT_ARCHIVE("until all answer, nodes without a class archive", "s"),
    FIRST_LOOKUPS_P99("the first lookups of one, p99", "ms"),
    CPU("CPU", "µs"),
    CALL_TIME("elapsed", "ms"),
    CALL_CPU("CPU of the servers", "ms"),
    OPEN_CPU("CPU with everything off", "µs"),
    SECURED_CPU("CPU with everything on", "µs"),
    SECURED_RATIO("on against off", "times"),
    OUTER_RATIO("CPU against the main port", "times"),
    LOG_BYTES("log", "bytes"),
    VISIBLE_P50("p50", "ms"),
    VISIBLE_P90("p90", "ms"),
    MEDIAN_WAIT("next write, median", "s"),
    LONGEST_WAIT("next write, longest", "s"),
    SLOWEST_LOOKUP("slowest lookup", "ms"),
    LOOKUP_RATE("lookups", "per second"),
    SLOWEST_RECOVERY("slowest application", "s"),
    MEDIAN_RECOVERY("median application", "s"),
    FASTEST_RECOVERY("fastest application", "s"),
    /** The time until a failed broker is closed for sending, whether it was fenced or removed. */
    FENCE_TIME("broker closed for sending", "s"),
    FAILED_SENDS("failed sends", ""),
    MEDIAN_FAILED("failed sends of the median producer", ""),
    FEWEST_FAILED("fewest failed sends of a producer", ""),
    MOST_FAILED("most failed sends of a producer", ""),
    SLOW_SENDS("slow sends", ""),
    NO_ROUTE("of those, \"No route info\"", ""),
    AUTO_CREATED("auto-created topics", ""),
    SENDS_TO_DRAINED("sends to a broker that was drained", ""),
    SENDS_TO_DELETED("sends to a topic that was deleted", ""),
    MESSAGES("messages", ""),
    REPEATED("repeated messages", ""),
    UNCONSUMED("unread messages", ""),
    FAILED_ACKNOWLEDGEMENTS("failed acknowledgements to the healthy broker", ""),
    CONSUMER_DELAY("longest delay of a read", "s"),
    /** The time from the end of a fault until a send to that broker has succeeded. */
    USED_AGAIN("broker used again", "s"),
    MASTER_ROUTED("until the new master is routed", "s"),
    FIRST_SEND("until the first successful send, with the agent", "s"),
    SEND_AFTER_BOTH("until a send succeeds, if both brokers return", "s"),
    SEND_AFTER_MASTER("until a send succeeds, if only the master returns", "s"),
    COMPILER_SHARE("JIT compilers", "% of the CPU"),
    EVENT_LOOP_SHARE("event loops", "%"),
    WORKER_SHARE("workers", "%"),
    APPLY_SHARE("apply threads", "%"),
    OTHER_SHARE("other threads", "%");

    private final String title;
    private final String unit;

    Figure(String title, String unit) {
        this.title = title;
        this.unit = unit;
    }

    public String title() {
        return title;
    }

    /** Empty for a count. */
    public String unit() {
        return unit;
    }

    /** Tells whether it counts faults. One of those matters, so rounds are added up instead of taking their median. */
    boolean isCount() {
        return unit.isEmpty();
    }
}
