package io.github.raftns.agent;

import io.github.raftns.agent.stock.Connection;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;

/**
 * Logs and reports the state of all client instances that list the same NameServers, so that an application with fifty
 * instances logs each change once, and counts once at the nodes.
 */
final class ClusterReporter {
    /** One slow check, as at the start of a JVM, is worth no warning. */
    private static final Duration UNANSWERED_FOR = Duration.ofSeconds(2);

    private final String servers;
    private final AgentLog log;
    private final BrokerReport report;
    private final Deadline warning;

    private boolean isPushed;
    private boolean isAnswered = true;

    ClusterReporter(Set<String> servers, AgentLog log, BrokerReport report, LongSupplier nanoClock) {
        this.servers = String.join(";", servers);
        this.log = log;
        this.report = report;
        this.warning = new Deadline(nanoClock);
        warning.reset(UNANSWERED_FOR);
    }

    /** @param instances at least one */
    void poll(List<ManagedInstance> instances) {
        boolean pushed = instances.stream().anyMatch(ManagedInstance::isPushed);
        if (pushed && !isPushed) {
            log.info("gets pushed routes from " + servers + ".");
        } else if (!pushed && isPushed) {
            log.warn("no longer gets pushed routes from " + servers + ", and polls for them meanwhile.");
        }
        isPushed = pushed;

        if (!instances.stream().allMatch(ManagedInstance::hasNoNameServer)) {
            warning.reset(UNANSWERED_FOR);
        }
        boolean answered = !warning.hasPassed();
        if (!answered && isAnswered) {
            log.warn("gets no answer from any NameServer of " + servers + ". The client keeps its last routes.");
        } else if (answered && !isAnswered) {
            log.info("gets an answer from a NameServer of " + servers + " again.");
        }
        isAnswered = answered;

        List<Connection> toNodes = instances.stream()
                .map(ManagedInstance::connectionToNode)
                .filter(Optional::isPresent)
                .map(Optional::get)
                .collect(Collectors.toList());
        report.poll(
                toNodes, instances.stream().flatMap(ManagedInstance::brokers).collect(Collectors.toList()));
    }

    /** Withdraws the report, as no instance lists these servers any more. */
    void close() {
        report.withdraw();
    }
}
