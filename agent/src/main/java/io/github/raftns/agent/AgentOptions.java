package io.github.raftns.agent;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Holds the agent's options, which every way of starting it gives as {@code name=value} pairs between commas. */
final class AgentOptions {
    private static final Pattern TOPIC_PATTERN = Pattern.compile("[%|\\w*-]+");
    private static final Pattern SECONDS = Pattern.compile("([1-9]|[12]\\d|30)s");

    private final Map<String, Pattern> excluded = new LinkedHashMap<>();
    private int pollSeconds = 5;
    private boolean retriesBusy = true;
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

    private void read(String option) {
        String[] parts = option.split("\\s*=\\s*", 2);
        if (parts.length < 2) {
            throw invalid(option, "write name=value, and for several topics exclude=orders,exclude=payments");
        }
        String value = parts[1];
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
            case "enabled":
                enabled = readBoolean(option, value);
                break;
            default:
                throw invalid(option, "the options are exclude, poll, retryBusy and enabled");
        }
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

    /** Returns whether the route of this topic is left to the client's own poll. */
    boolean excludes(String topic) {
        return excluded.values().stream()
                .anyMatch(pattern -> pattern.matcher(topic).matches());
    }

    /** Returns how often routes are looked up while no server pushes them. */
    Duration pollInterval() {
        return Duration.ofSeconds(pollSeconds);
    }

    boolean retriesBusy() {
        return retriesBusy;
    }

    boolean isEnabled() {
        return enabled;
    }

    @Override
    public String toString() {
        return "poll=" + pollSeconds + "s,retryBusy=" + retriesBusy
                + excluded.keySet().stream().map(topic -> ",exclude=" + topic).collect(Collectors.joining());
    }
}
