package io.github.raftns.agent.decision;

import io.github.raftns.agent.client.Part;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import java.util.function.Predicate;

/** Holds what all client instances of the process share: the options, the monitors and the metrics. Thread-safe. */
public final class AgentState {
    public static final String VERSION = Optional.ofNullable(AgentState.class.getPackage())
            .map(Package::getImplementationVersion)
            .orElse("unknown");

    /** Producers list this topic, but look it up afresh whenever they need it. */
    private static final String DEFAULT_TOPIC = "TBW102";

    final LongSupplier nanoClock;
    final ServerMonitor servers;
    final BrokerMonitor brokers;
    final Set<ManagedInstance> instances = ConcurrentHashMap.newKeySet();
    private final Map<Metric, Long> counters = new ConcurrentHashMap<>();
    private final Set<String> givenOptions = new HashSet<>(); // guarded by this
    private volatile AgentOptions options = AgentOptions.parse("");
    private volatile boolean isAttached;

    public AgentState(LongSupplier nanoClock) {
        this.nanoClock = nanoClock;
        this.servers = new ServerMonitor(nanoClock);
        this.brokers = new BrokerMonitor(nanoClock, () -> count(Metric.AVOIDANCES));
    }

    public AgentOptions options() {
        return options;
    }

    /** Merges the options of a start into those of earlier ones, and returns whether any has changed. */
    public synchronized boolean addOptions(String text, AgentLog log) {
        AgentOptions former = options;
        if (text.isEmpty() || !givenOptions.add(text)) {
            return false;
        }
        if (!former.isEnabled()) {
            log.write("ignores the options '" + text
                    + "', because an earlier start has turned it off until the JVM ends.");
            return false;
        }
        AgentOptions given;
        try {
            given = AgentOptions.parse(text);
        } catch (IllegalArgumentException invalid) {
            // The invalid option may have been meant to exclude an ordered topic.
            options = AgentOptions.parse("enabled=false");
            log.inactive(invalid.getMessage());
            return true;
        }
        former.conflictsWith(given).forEach(conflict -> log.write("ignores " + conflict + "."));
        options = former.mergedWith(given);
        boolean changed = !options.toString().equals(former.toString());
        if (!options.isEnabled()) {
            log.inactive("it has the option enabled=false");
        } else if (changed && isAttached) {
            log.write("now has the options " + options + ".");
        }
        return changed;
    }

    /** Writes the start line. Later changes of the options get a line of their own. */
    public void attached(String client, Set<Part> parts, AgentLog log) {
        isAttached = true;
        log.write(VERSION + " is active for " + client + ", with " + options + ". Parts: " + Part.names(parts) + ".");
    }

    boolean serves(String topic) {
        return !topic.equals(DEFAULT_TOPIC) && !options.excludes(topic);
    }

    void count(Metric counter) {
        counters.merge(counter, 1L, Long::sum);
    }

    /** Returns the attributes of the MBean. */
    public Map<String, Object> describe() {
        List<String> avoided =
                options.isEnabled() && options.avoids() ? brokers.avoidedNames() : Collections.emptyList();
        Map<Metric, Long> values = new HashMap<>(counters);
        values.put(Metric.AVOIDED_BROKERS, (long) avoided.size());
        values.put(Metric.INSTANCES, (long) instances.size());
        values.put(Metric.INSTANCES_WITH_PUSHES, instances(ManagedInstance::isPushed));
        values.put(Metric.INSTANCES_WITHOUT_NAMESERVER, instances(ManagedInstance::hasNoNameServer));
        Set<Part> parts =
                Part.active(part -> instances(instance -> instance.activeParts().contains(part)) > 0
                        && instances(instance -> instance.hasTurnedOff(part)) == 0);
        Map<String, Object> attributes = new LinkedHashMap<>();
        attributes.put("Version", VERSION);
        attributes.put("Options", options.toString());
        attributes.put("ActiveParts", Part.names(parts));
        attributes.put("AvoidedBrokers", avoided.toArray(new String[0]));
        for (Metric metric : Metric.values()) {
            attributes.put(metric.attribute, values.getOrDefault(metric, 0L));
        }
        return attributes;
    }

    private long instances(Predicate<ManagedInstance> condition) {
        return instances.stream().filter(condition).count();
    }
}
