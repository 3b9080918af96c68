package io.github.raftns.agent.decision;

import io.github.raftns.agent.client.Client;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Holds the agent's options, which are given as comma-separated {@code name=value} pairs. */
public final class AgentOptions {
    private static final Pattern TOPIC_PATTERN = Pattern.compile("[%|\\w*-]+");
    private static final Pattern SECONDS = Pattern.compile("([1-9]|[12]\\d|30)s");
    private static final Pattern MILLISECONDS = Pattern.compile("([3-9]\\d\\d|[1-9]\\d{3})ms");
    private static final Pattern PACKAGE = Pattern.compile("[\\w$]+(\\.[\\w$]+)*");

    /** The options that may be repeated. */
    private final Set<String> additive = new LinkedHashSet<>();

    /** The other options that were given, by name. */
    private final Map<String, String> single = new LinkedHashMap<>();

    private final Map<String, Pattern> excluded = new LinkedHashMap<>();
    private final Set<String> packages = new LinkedHashSet<>(Collections.singleton(Client.STOCK_PACKAGE));
    private int pollSeconds = 5;
    private boolean retriesBusy = true;
    private boolean avoids = true;
    private Optional<Duration> resendAfter = Optional.empty();
    private boolean enabled = true;

    private AgentOptions() {}

    /** @throws IllegalArgumentException with a message for the user */
    static AgentOptions parse(String text) {
        AgentOptions options = new AgentOptions();
        for (String option : text.split(",", -1)) {
            if (!option.trim().isEmpty()) {
                options.read(option.trim());
            }
        }
        return options;
    }

    /** Adds the options of a later start. Where both give an option that cannot be repeated, the earlier one counts. */
    AgentOptions mergedWith(AgentOptions later) {
        return parse(Stream.of(additive, later.additive, later.single.values(), single.values())
                .flatMap(Collection::stream)
                .collect(Collectors.joining(",")));
    }

    /** Names the options that {@link #mergedWith} would drop, each with the reason. */
    List<String> conflictsWith(AgentOptions later) {
        List<String> conflicts = new ArrayList<>();
        later.single.forEach((name, option) -> {
            if (!single.getOrDefault(name, option).equalsIgnoreCase(option)) {
                conflicts.add("the option " + option + ", because an earlier start gave " + single.get(name));
            }
        });
        return conflicts;
    }

    private void read(String option) {
        String[] parts = option.split("\\s*=\\s*", 2);
        if (parts.length < 2) {
            throw invalid(option, "write name=value, and for several topics exclude=orders,exclude=payments");
        }
        String value = parts[1];
        if (parts[0].equals("exclude") || parts[0].equals("package")) {
            additive.add(parts[0] + "=" + value);
        } else {
            single.put(parts[0], parts[0] + "=" + value);
        }
        switch (parts[0]) {
            case "exclude":
                if (!TOPIC_PATTERN.matcher(value).matches()) {
                    throw invalid(
                            option,
                            "name one topic or pattern each time, of letters, digits and %|_-*,"
                                    + " as in exclude=orders,exclude=payments-*");
                }
                // The client knows a topic as namespace%topic, and the application may know it without the namespace.
                excluded.put(
                        value,
                        Pattern.compile("([^%]+%)?" + value.replace("|", "\\|").replace("*", ".*")));
                break;
            case "poll":
                Matcher seconds = SECONDS.matcher(value);
                if (!seconds.matches()) {
                    throw invalid(option, "write whole seconds from 1s to 30s");
                }
                pollSeconds = Integer.parseInt(seconds.group(1));
                break;
            case "retryBusy":
                retriesBusy = readBoolean(option, value);
                break;
            case "avoid":
                avoids = readBoolean(option, value);
                break;
            case "resendAfter":
                resendAfter = readResendAfter(option, value);
                break;
            case "package":
                if (!PACKAGE.matcher(value).matches()) {
                    throw invalid(
                            option,
                            "name the package that stands for org.apache.rocketmq, as in package=com.example.shaded.rocketmq");
                }
                packages.add(value);
                break;
            case "enabled":
                enabled = readBoolean(option, value);
                break;
            default:
                throw invalid(
                        option, "the options are exclude, poll, retryBusy, avoid, resendAfter, package and enabled");
        }
    }

    private static Optional<Duration> readResendAfter(String option, String value) {
        Matcher seconds = SECONDS.matcher(value);
        Matcher millis = MILLISECONDS.matcher(value);
        if (seconds.matches()) {
            return Optional.of(Duration.ofSeconds(Long.parseLong(seconds.group(1))));
        }
        if (millis.matches()) {
            return Optional.of(Duration.ofMillis(Long.parseLong(millis.group(1))));
        }
        if (value.equalsIgnoreCase("off")) {
            return Optional.empty();
        }
        throw invalid(option, "write off, or a time from 300ms to 9999ms or from 1s to 30s");
    }

    private static boolean readBoolean(String option, String value) {
        if (!value.equalsIgnoreCase("true") && !value.equalsIgnoreCase("false")) {
            throw invalid(option, "write true or false");
        }
        return Boolean.parseBoolean(value);
    }

    private static IllegalArgumentException invalid(String option, String advice) {
        return new IllegalArgumentException("the option '" + option + "' is not valid; " + advice);
    }

    /** Returns whether the route of this topic, its offsets and the choice among its queues are left to the client. */
    boolean excludes(String topic) {
        return !excluded.isEmpty()
                && excluded.values().stream()
                        .anyMatch(pattern -> pattern.matcher(topic).matches());
    }

    /** Returns how often routes are looked up while no server pushes them. */
    Duration pollInterval() {
        return Duration.ofSeconds(pollSeconds);
    }

    boolean retriesBusy() {
        return retriesBusy;
    }

    boolean avoids() {
        return avoids;
    }

    Optional<Duration> resendAfter() {
        return resendAfter;
    }

    /** Returns the packages in which a client is served. */
    public Set<String> packages() {
        return Collections.unmodifiableSet(packages);
    }

    public boolean isEnabled() {
        return enabled;
    }

    @Override
    public String toString() {
        return "poll=" + pollSeconds + "s,retryBusy=" + retriesBusy
                + (avoids ? "" : ",avoid=false")
                + (resendAfter.isPresent() ? "," + single.get("resendAfter") : "")
                + (enabled ? "" : ",enabled=false")
                + additive.stream().map(option -> "," + option).collect(Collectors.joining());
    }
}
