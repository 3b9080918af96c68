package io.github.raftns.client.registration;

import io.github.raftns.rpc.model.Epoch;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;

/**
 * Describes the state of a broker's registration at one moment.
 *
 * @param epoch under which the broker is registered as far as it knows; {@link Epoch#NONE} when it is not
 * @param acknowledgedAgo how long ago a node last acknowledged a registration or a heartbeat; empty when none ever did
 * @param unsaidTopics topics added or changed that no node has acknowledged yet
 * @param problem why the last attempt failed; empty when it did not
 */
public record RegistrationStatus(
        Phase phase, Epoch epoch, Optional<Duration> acknowledgedAgo, int unsaidTopics, Optional<Throwable> problem) {
    /** Names the stages of a registration. */
    public enum Phase {
        /** The broker is not registered yet, or no longer, and the client is registering it. */
        REGISTERING,
        REGISTERED,
        /** The broker is being unregistered. */
        LEAVING,
        LEFT
    }

    public RegistrationStatus {
        Objects.requireNonNull(phase, "phase");
        Objects.requireNonNull(epoch, "epoch");
        Objects.requireNonNull(acknowledgedAgo, "acknowledgedAgo");
        Objects.requireNonNull(problem, "problem");
    }

    /** Whether the listener must be notified when this status follows the other. */
    boolean isNewsAfter(RegistrationStatus other) {
        return phase != other.phase || !epoch.equals(other.epoch) || problem.isPresent() != other.problem.isPresent();
    }
}
