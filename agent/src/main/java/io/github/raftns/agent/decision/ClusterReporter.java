package io.github.raftns.agent.decision;

import java.io.UnsupportedEncodingException;
import java.net.URLEncoder;
import java.time.Duration;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.StringJoiner;
import java.util.concurrent.Executor;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Logs and reports the state of all client instances that list the same NameServers, so that an application with fifty
 * instances logs each change once, and counts once at the nodes.
 */
final class ClusterReporter {
    /** One slow check, as at the start of a JVM, is worth no warning. */
    private static final Duration UNANSWERED_FOR = Duration.ofSeconds(2);

    private static final String USED = "raftnsBrokers";
    private static final String AVOIDED = "raftnsAvoided";

    /** The maximum length of a field, in characters. Nodes ignore the broker names beyond it. */
    private static final int LENGTH_MAX = 2_048;

    private final String servers;
    private final AgentLog log;
    private final NodeReport report;
    private final Deadline warning;

    private boolean isPushed;
    private boolean isAnswered = true;

    ClusterReporter(Set<String> servers, AgentLog log, Executor workers, LongSupplier nanoClock) {
        this.servers = String.join(";", servers);
        this.log = log;
        this.report =
                new NodeReport(fields(Collections.emptyList()), log.guarding("report to a node", workers), nanoClock);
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

        List<BrokerHealth> brokers =
                instances.stream().flatMap(ManagedInstance::brokers).collect(Collectors.toList());
        report.poll(instances.stream().flatMap(ManagedInstance::connectionToNode), fields(brokers));
    }

    /** Withdraws the report, as no instance lists these servers any more. */
    void close() {
        report.withdraw();
    }

    /** Names the brokers that the application sends to, and those that it avoids. */
    static Map<String, String> fields(Collection<BrokerHealth> brokers) {
        Map<String, String> fields = new HashMap<>();
        fields.put(USED, names(brokers, BrokerHealth::isUsed));
        fields.put(AVOIDED, names(brokers, BrokerHealth::isAvoided));
        return fields;
    }

    /** Silent brokers that no send avoids come last, so that retired ones cannot fill the field. */
    private static String names(Collection<BrokerHealth> brokers, Predicate<BrokerHealth> wanted) {
        StringJoiner text = new StringJoiner(",");
        Map<Boolean, Set<String>> byMayBeRetired = brokers.stream()
                .filter(wanted)
                .collect(Collectors.partitioningBy(
                        broker -> broker.state() == BrokerHealth.State.SILENT && !broker.isAvoided(),
                        Collectors.mapping(broker -> encoded(broker.name()), Collectors.toSet())));
        Stream.of(false, true)
                .flatMap(mayBeRetired ->
                        byMayBeRetired.get(mayBeRetired).stream().sorted())
                .distinct()
                .filter(name -> text.length() + 1 + name.length() <= LENGTH_MAX)
                .forEachOrdered(text::add);
        return text.length() == 0 ? "," : text.toString(); // an empty field counts as absent
    }

    @SuppressWarnings("JdkObsolete") // Java 8 has no overload with a Charset
    private static String encoded(String name) {
        try {
            return URLEncoder.encode(name, "UTF-8");
        } catch (UnsupportedEncodingException impossible) {
            throw new IllegalStateException(impossible);
        }
    }
}
