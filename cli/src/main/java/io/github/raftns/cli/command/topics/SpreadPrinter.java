package io.github.raftns.cli.command.topics;

import static io.github.raftns.cli.topics.Phrases.count;

import io.github.raftns.cli.command.Json;
import io.github.raftns.cli.command.NsContext;
import io.github.raftns.cli.command.Table;
import io.github.raftns.cli.topics.Phrases;
import io.github.raftns.cli.topics.SpreadPlan;
import io.github.raftns.cli.topics.SpreadRequest;
import io.github.raftns.cli.topics.SpreadResult;
import io.github.raftns.rpc.model.BrokerName;
import io.github.raftns.rpc.model.TopicName;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Prints the plans and the results of {@code ns topics spread}. With {@code --json}, each target is one document. */
record SpreadPrinter(NsContext ns, SpreadRequest request, List<SpreadPlan> plans, Duration consumerWait) {
    /** By default, a consumer polls its routes every 30 s and rebalances every 20 s. */
    private static final Duration USUAL_CONSUMER_DELAY = Duration.ofSeconds(50);

    boolean hasObstacles() {
        return plans.stream().anyMatch(plan -> !plan.obstacles().isEmpty());
    }

    void printPlans() {
        if (ns.json()) {
            return;
        }
        for (SpreadPlan plan : plans) {
            if (plans.size() > 1) {
                ns.print("From " + request.source() + " to " + plan.target() + ":");
            }
            printTopics(plan);
            printGroups(plan);
        }
        List<SpreadPlan.Cause> causes = plans.stream()
                .flatMap(SpreadPrinter::skipped)
                .map(entry -> entry.reason().orElseThrow().cause())
                .toList();
        if (causes.stream().anyMatch(SpreadPlan.Cause::isOverruledByName)) {
            ns.print("--topic also copies an ordered, closed, deleted, placed or forbidden topic."
                    + (causes.contains(SpreadPlan.Cause.PLACED)
                            ? " If another master that lacks it is new too, add that one to --to."
                            : ""));
        }
    }

    /** Prints a warning that several plans share only at its last position, so that the generic ones stay last. */
    void printWarnings() {
        Set<String> warnings = new LinkedHashSet<>();
        plans.stream().flatMap(plan -> warningsOf(plan).stream()).forEach(warning -> {
            warnings.remove(warning);
            warnings.add(warning);
        });
        warnings.forEach(warning -> ns.note("warning: " + warning));
    }

    private List<String> warningsOf(SpreadPlan plan) {
        List<String> warnings = new ArrayList<>(plan.warnings());
        if (consumerWait.compareTo(USUAL_CONSUMER_DELAY) <= 0
                && !plan.topicsToOpen().isEmpty()) {
            warnings.add(0, "consumers with RocketMQ's default settings need a --wait of 60s");
        }
        return warnings;
    }

    private void printTopics(SpreadPlan plan) {
        Table table = new Table("TOPIC", "ACTION");
        int systemTopics = 0;
        for (SpreadPlan.Entry entry : plan.topics()) {
            if (entry.reason()
                    .filter(reason -> reason.cause() == SpreadPlan.Cause.SYSTEM)
                    .isPresent()) {
                systemTopics++;
            } else {
                table.row(entry.topic(), describe(entry));
            }
        }
        for (SpreadPlan.FirstOffsets first : plan.offsets()) {
            table.row(
                    first.topic(),
                    "give group " + first.group() + " an offset in "
                            + count(first.byQueue().size(), "queue") + "; it will read "
                            + count(first.messages(), "stored message"));
        }
        if (systemTopics > 0) {
            table.row("(" + count(systemTopics, "system topic") + ")", "skip: brokers create these themselves");
        }
        if (table.hasNewRows()) {
            table.printTo(ns.out());
        }
    }

    private void printGroups(SpreadPlan plan) {
        if (!plan.groups().isEmpty()) {
            ns.print("Groups to copy: " + Phrases.some(plan.groups()));
        }
        if (!plan.overwrittenGroups().isEmpty()) {
            ns.print("Groups that have only default settings on " + plan.target() + ", and get those of "
                    + request.source() + ": " + Phrases.some(plan.overwrittenGroups()));
        }
    }

    private static String describe(SpreadPlan.Entry entry) {
        if (entry.action() == SpreadPlan.Action.SKIP) {
            return "skip: " + entry.reason().orElseThrow().text();
        }
        return code(entry.action()) + " " + count(entry.queues(), "queue")
                + (entry.groups().isEmpty()
                        ? ""
                        : ", with offset 0 for " + count(entry.groups().size(), "group"))
                + entry.reason().map(reason -> ", although " + reason.text()).orElse("");
    }

    private static Stream<SpreadPlan.Entry> skipped(SpreadPlan plan) {
        return plan.topics().stream().filter(entry -> entry.action() == SpreadPlan.Action.SKIP);
    }

    /**
     * Prints what was done, and then what remains to be done.
     *
     * @param results empty if nothing was carried out
     * @return whether nothing is left
     */
    boolean printResults(Map<BrokerName, SpreadResult> results) {
        List<String> allLeft = new ArrayList<>();
        for (SpreadPlan plan : plans) {
            Optional<SpreadResult> result = Optional.ofNullable(results.get(plan.target()));
            List<String> left = left(plan, result);
            allLeft.addAll(left);
            result.ifPresent(this::noteDeleted);
            if (result.flatMap(SpreadResult::failure).isPresent()) {
                continue;
            }
            if (ns.json()) {
                Json.print(ns.out(), report(plan, result, left));
            } else if (plan.changesNothing()) {
                ns.print("There is nothing to copy from " + request.source() + " to " + plan.target() + ".");
            } else {
                result.ifPresent(done -> ns.print(summary(plan, done)));
            }
        }
        if (!ns.json() && results.isEmpty() && !plans.stream().allMatch(SpreadPlan::changesNothing)) {
            ns.print(
                    hasObstacles()
                            ? "Nothing was changed, because messages could be stranded."
                            : "Nothing was changed. To carry this out, add --apply.");
        }
        allLeft.stream().distinct().forEach(ns::note);
        return allLeft.isEmpty();
    }

    private List<String> left(SpreadPlan plan, Optional<SpreadResult> result) {
        List<String> left = new ArrayList<>(plan.obstacles());
        skipped(plan)
                .filter(entry -> request.topics().named().contains(entry.topic()))
                .forEach(entry -> left.add(entry.topic() + " cannot be copied, because "
                        + entry.reason().orElseThrow().text()));
        List<TopicName> closed = skipped(plan)
                .filter(entry -> entry.reason().orElseThrow().cause() == SpreadPlan.Cause.HAS_MESSAGES)
                .map(SpreadPlan.Entry::topic)
                .toList();
        if (!closed.isEmpty()) {
            left.add("these unfinished copies have messages, and stay read-only on " + plan.target() + ": "
                    + Phrases.some(closed) + ". If a failover has interrupted their run, name them with --topic;"
                    + " if they were closed on purpose, with --exclude");
        }
        result.ifPresent(done -> {
            left.addAll(done.left());
            done.failure().ifPresent(left::add);
        });
        return left;
    }

    private void noteDeleted(SpreadResult result) {
        result.outcomes().forEach((topic, outcome) -> {
            if (outcome == SpreadResult.Outcome.DELETED) {
                ns.note(topic + " was deleted meanwhile, and is not copied");
            }
        });
    }

    private static String summary(SpreadPlan plan, SpreadResult result) {
        long groups = Stream.concat(plan.groups().stream(), plan.overwrittenGroups().stream())
                .filter(group -> !result.refusedGroups().contains(group))
                .count();
        long subscriptions = plan.offsets().stream()
                .filter(first -> !result.refusedGroups().contains(first.group()))
                .count();
        return "Copied "
                + count(Collections.frequency(result.outcomes().values(), SpreadResult.Outcome.OPENED), "topic")
                + " and " + count(groups, "group") + " to " + plan.target()
                + (subscriptions == 0 ? "" : ", and stored offsets for " + count(subscriptions, "subscription"))
                + (result.left().isEmpty() ? "." : ", but not all:");
    }

    private Report report(SpreadPlan plan, Optional<SpreadResult> result, List<String> left) {
        return new Report(
                request.source().value(),
                plan.target().value(),
                result.isPresent(),
                plan.topics().stream().map(entry -> new TopicJson(entry, result)),
                plan.groups(),
                plan.overwrittenGroups(),
                plan.offsets().stream().map(OffsetsJson::new),
                warningsOf(plan),
                left);
    }

    private record Report(
            String from,
            String to,
            boolean applied,
            Stream<TopicJson> topics,
            List<String> groups,
            List<String> overwrittenGroups,
            Stream<OffsetsJson> offsets,
            List<String> warnings,
            List<String> problems) {}

    private record TopicJson(
            String topic,
            String action,
            Optional<String> cause,
            Optional<String> reason,
            int queues,
            List<String> groups,
            Optional<String> outcome) {
        TopicJson(SpreadPlan.Entry entry, Optional<SpreadResult> result) {
            this(
                    entry.topic().value(),
                    code(entry.action()),
                    entry.reason().map(why -> code(why.cause())),
                    entry.reason().map(SpreadPlan.Reason::text),
                    entry.queues(),
                    entry.groups(),
                    result.map(done -> done.outcomes().get(entry.topic())).map(SpreadPrinter::code));
        }
    }

    private record OffsetsJson(String topic, String group, int queues, long messages) {
        OffsetsJson(SpreadPlan.FirstOffsets first) {
            this(first.topic().value(), first.group(), first.byQueue().size(), first.messages());
        }
    }

    private static String code(Enum<?> value) {
        return value.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
