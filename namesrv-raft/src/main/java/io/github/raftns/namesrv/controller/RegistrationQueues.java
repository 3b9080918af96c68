package io.github.raftns.namesrv.controller;

import io.github.raftns.rpc.model.BrokerName;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;

/**
 * Keeps one FIFO queue of registrations for each broker name, so that only one of them runs at a time. Identical
 * registrations that arrive through several nodes share one job, but only a job that has not started: a running job was
 * evaluated before the newcomer arrived, so its outcome may not be valid for it.
 *
 * <p>Thread-safe. A queue is an immutable value that is replaced atomically in the map.
 */
final class RegistrationQueues {
    private final int waitingMax;
    private final ConcurrentMap<BrokerName, BrokerQueue> queues = new ConcurrentHashMap<>();

    RegistrationQueues(int waitingMax) {
        this.waitingMax = waitingMax;
    }

    /** Where a new job was placed. */
    enum Place {
        /** The queue was empty, and the caller starts the job. */
        FIRST,
        WAITS,
        /** It shares the result of the identical job in the entry. */
        JOINED,
        FULL
    }

    record Entry(Place place, RegistrationJob job) {}

    Entry enter(RegistrationJob job) {
        BrokerQueue queue = Objects.requireNonNull(queues.compute(
                job.registration().broker().name(),
                (name, old) -> old == null ? new BrokerQueue(job, List.of()) : old.with(job, waitingMax)));
        if (queue.running == job) {
            return new Entry(Place.FIRST, job);
        }
        if (queue.waiting.contains(job)) {
            return new Entry(Place.WAITS, job);
        }
        return queue.identical(job)
                .map(other -> new Entry(Place.JOINED, other))
                .orElseGet(() -> new Entry(Place.FULL, job));
    }

    /** Removes the running job and returns the next one of its queue, which the caller must start. */
    Optional<RegistrationJob> leave(RegistrationJob job) {
        BrokerQueue queue =
                queues.computeIfPresent(job.registration().broker().name(), (name, old) -> old.without(job));
        return queue == null ? Optional.empty() : Optional.of(queue.running);
    }

    private static final class BrokerQueue {
        private final RegistrationJob running;
        private final List<RegistrationJob> waiting;

        BrokerQueue(RegistrationJob running, List<RegistrationJob> waiting) {
            this.running = running;
            this.waiting = waiting;
        }

        BrokerQueue with(RegistrationJob job, int waitingMax) {
            if (waiting.size() >= waitingMax || identical(job).isPresent()) {
                return this;
            }
            if (running.isIdenticalTo(job)) {
                job.inheritArrival(running);
            }
            List<RegistrationJob> longer = new ArrayList<>(waiting);
            longer.add(job);
            return new BrokerQueue(running, longer);
        }

        Optional<RegistrationJob> identical(RegistrationJob newcomer) {
            return waiting.stream().filter(newcomer::isIdenticalTo).findFirst();
        }

        BrokerQueue without(RegistrationJob job) {
            if (running != job) {
                throw new IllegalStateException(
                        "job is not running: " + job.registration().broker());
            }
            return waiting.isEmpty() ? null : new BrokerQueue(waiting.get(0), waiting.subList(1, waiting.size()));
        }
    }
}
