package io.github.raftns.namesrv.leadership;

import io.github.raftns.rpc.model.Registration;
import java.time.Duration;

/**
 * Says how long a registration may take from a node to the log. A large table may wait behind hundreds of others in a
 * flood. A small one is given up sooner, because the longer it lives, the likelier its broker has restarted meanwhile.
 * Stateless.
 */
public final class RegistrationTimeouts {
    /** As long as any broker waits for the reply. */
    public static final Duration LARGE = Duration.ofSeconds(24);

    private static final Duration SMALL = Duration.ofSeconds(5);
    private static final long SMALL_TOPIC_BYTES_MAX = 4 << 10;

    private RegistrationTimeouts() {}

    public static Duration of(Registration registration) {
        return isLarge(registration) ? LARGE : SMALL;
    }

    public static boolean isLarge(Registration registration) {
        return registration.table().topics().bytes() > SMALL_TOPIC_BYTES_MAX;
    }
}
