package io.github.raftns.lab.network;

import java.time.Duration;
import java.util.List;

/**
 * Describes a link of the lab's network. Each direction has its own loss and rate.
 *
 * @param loss the share of packets that are dropped at random, from 0 to 1
 * @param bitsPerSecond a packet that would wait over 100 ms for this rate is dropped, as by a router whose buffer is
 *     full
 */
public record LinkQuality(Duration roundTrip, double loss, long bitsPerSecond) {
    private static final long UNLIMITED = Long.MAX_VALUE;

    /** Describes a link without a loss or a limit on its rate. */
    public static LinkQuality ofRoundTrip(Duration roundTrip) {
        return new LinkQuality(roundTrip, 0, UNLIMITED);
    }

    public LinkQuality withLoss(double share) {
        return new LinkQuality(roundTrip, share, bitsPerSecond);
    }

    public LinkQuality withMegabitsPerSecond(int megabits) {
        return new LinkQuality(roundTrip, loss, megabits * 1_000_000L);
    }

    List<String> toArguments() {
        return List.of(roundTrip.toString(), Double.toString(loss), Long.toString(bitsPerSecond));
    }

    static LinkQuality fromArguments(List<String> words) {
        return new LinkQuality(
                Duration.parse(words.get(0)), Double.parseDouble(words.get(1)), Long.parseLong(words.get(2)));
    }
}
