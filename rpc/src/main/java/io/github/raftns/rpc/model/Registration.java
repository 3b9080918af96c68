package io.github.raftns.rpc.model;

import java.time.Duration;
import java.util.Objects;

/**
 * Holds all that a broker reports in one {@code REGISTER_BROKER} (code 103), decoded.
 *
 * @param haServerAddress null when not sent
 * @param heartbeatTimeoutMillis how long silence is tolerated; 0 when not sent (then 120 s holds)
 * @param actingMaster whether and how {@code enableActingMaster} was sent
 * @param zone null when not sent
 */
public record Registration(
        BrokerIdentity broker,
        String haServerAddress,
        long heartbeatTimeoutMillis,
        ActingMaster actingMaster,
        String zone,
        TopicTable table) {
    /** How long a stock broker of 5.0 or later waits for the reply. No broker waits longer. */
    public static final Duration REPLY_TIMEOUT = StockTiming.REPLY_TIMEOUT;

    /** @throws IllegalArgumentException when the timeout is negative, or a text holds half a surrogate pair */
    public Registration {
        Objects.requireNonNull(broker, "broker");
        Objects.requireNonNull(actingMaster, "actingMaster");
        Objects.requireNonNull(table, "table");
        Names.checkText("haServerAddr", haServerAddress);
        Names.checkText("zoneName", zone);
        if (heartbeatTimeoutMillis < 0) {
            throw new IllegalArgumentException("heartbeatTimeoutMillis is negative: " + heartbeatTimeoutMillis);
        }
    }

    public Registration withTable(TopicTable other) {
        return new Registration(broker, haServerAddress, heartbeatTimeoutMillis, actingMaster, zone, other);
    }
}
