package io.github.raftns.cli.topics;

import io.github.raftns.rpc.model.Permission;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/** Lists the settings of a broker that decide whether it delivers a message which another broker would deliver. */
public enum DeliverySetting {
    PROPERTY_FILTER("enablePropertyFilter", 4, Rule.STAYS_ON, "consumers with SQL filters could not read"),
    LIGHT_QUEUES("enableLmq", 4, Rule.STAYS_ON, "light queues would get no messages"),
    MULTI_DISPATCH("enableMultiDispatch", 4, Rule.STAYS_ON, "light queues would get no messages"),
    GROUP_CREATION("autoCreateSubscriptionGroup", 4, Rule.STAYS_ON, "a new consumer group could not read"),
    PERMISSION("brokerPermission", 4, Rule.STAYS_READABLE, "no consumer could read"),
    DELAY_LEVELS("messageDelayLevel", 4, Rule.SAME_DELAYS, "delayed messages would come at other times"),
    MESSAGE_SIZE("maxMessageSize", 4, Rule.NOT_SMALLER, "large messages would be refused"),
    TRANSACTIONS("rejectTransactionMessage", 4, Rule.STAYS_OFF, "transactions would be refused"),
    TIMER("timerWheelEnable", 5, Rule.STAYS_ON, "timed messages and pop consumers would be refused"),
    LONGEST_DELAY("timerMaxDelaySec", 5, Rule.NOT_SMALLER, "long delays would be refused"),
    LITE_PULL("litePullMessageEnable", 5, Rule.STAYS_ON, "lite pull consumers could not read"),
    PULL("rejectPullConsumerEnable", 5, Rule.STAYS_OFF, "pull consumers could not read"),
    REQUEST_MODE("defaultMessageRequestMode", 5, Rule.SAME, "consumers would change between pop and pull");

    private static final Pattern DELAY = Pattern.compile("(\\d{1,9})([smhd])");
    private static final Map<String, Long> SECONDS = Map.of("s", 1L, "m", 60L, "h", 3_600L, "d", 86_400L);

    /** Says how the target's value must relate to the source's. */
    private enum Rule {
        STAYS_ON,
        STAYS_OFF,
        STAYS_READABLE,
        NOT_SMALLER,
        SAME_DELAYS,
        SAME
    }

    private final String key;
    private final int firstMajorRelease;
    private final Rule rule;

    /** This text follows "where" in a message about the broker with the worse value. */
    final String effect;

    DeliverySetting(String key, int firstMajorRelease, Rule rule, String effect) {
        this.key = key;
        this.firstMajorRelease = firstMajorRelease;
        this.rule = rule;
        this.effect = effect;
    }

    /** Returns the value as the broker has it, or empty if its release lacks the key. */
    Optional<String> valueIn(BrokerSettings settings) {
        return settings.get(key).filter(value -> firstMajorRelease < 5 || settings.isVersion5());
    }

    /** Returns the same text for all values that mean the same, such as the delays {@code 60s} and {@code 1m}. */
    String meaningOf(String value) {
        return switch (rule) {
            case STAYS_ON, STAYS_OFF -> Boolean.toString(Boolean.parseBoolean(value));
            case STAYS_READABLE ->
                Boolean.toString(Permission.of((int) number(value)).isReadable());
            case NOT_SMALLER -> Long.toString(number(value));
            case SAME_DELAYS ->
                DELAY.matcher(value.replaceAll("\\s+", " "))
                        .replaceAll(delay -> Long.parseLong(delay.group(1)) * SECONDS.get(delay.group(2)) + "s");
            case SAME -> value.toUpperCase(Locale.ROOT);
        };
    }

    /** Returns whether a topic that works with the source's value can fail with the target's. */
    boolean isWorse(String atTarget, String atSource) {
        String target = meaningOf(atTarget);
        return !target.equals(meaningOf(atSource))
                && switch (rule) {
                    case STAYS_ON, STAYS_READABLE -> !Boolean.parseBoolean(target);
                    case STAYS_OFF -> Boolean.parseBoolean(target);
                    case NOT_SMALLER -> number(atTarget) < number(atSource);
                    case SAME_DELAYS, SAME -> true;
                };
    }

    /** A broker prints the number that it has parsed. Any other text counts as the smallest number. */
    private static long number(String value) {
        return value.matches("-?\\d{1,18}") ? Long.parseLong(value) : Long.MIN_VALUE;
    }

    /** Returns the key in a broker's file. */
    @Override
    public String toString() {
        return key;
    }
}
