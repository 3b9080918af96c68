package io.github.raftns.client.cli;

import com.fasterxml.jackson.core.JsonGenerator;
import io.github.raftns.client.topics.Spread;
import io.github.raftns.client.topics.SpreadPlan;
import io.github.raftns.rpc.model.BrokerName;
import io.github.raftns.rpc.model.TopicName;
import java.io.IOException;
import java.util.Collections;
import java.util.Locale;
import java.util.Map;

/** Prints the plan and the result of {@code ns topics spread}. With {@code --json}, both are one document at the end. */
record SpreadPrinter(NsMain ns, BrokerName from, BrokerName to, SpreadPlan plan) {
    void printPlan() {
        if (!ns.json()) {
            printTable();
        }
        plan.warnings().forEach(warning -> ns.note("warning: " + warning));
    }

    private void printTable() {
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
        if (systemTopics > 0) {
            table.row("(" + count(systemTopics, "system topic") + ")", "skip: brokers create these themselves");
        }
        if (table.hasNewRows()) {
            table.printTo(ns.out());
        }
        if (!plan.groups().isEmpty()) {
            ns.print("Groups to copy: " + String.join(", ", plan.groups()));
        }
        if (plan.topics().stream()
                .anyMatch(entry -> entry.action() == SpreadPlan.Action.SKIP
                        && entry.reason().orElseThrow().cause().isOverruledByName())) {
            ns.print("--topic also copies an ordered, deleted, placed or forbidden topic.");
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

    void printResult(boolean applied, Map<TopicName, Spread.Outcome> outcomes) {
        outcomes.forEach((topic, outcome) -> {
            switch (outcome) {
                case DELETED -> ns.note(topic + " was deleted meanwhile, and is not copied");
                case CHANGED -> ns.note(topic + " was changed meanwhile, and is left as it is; run this command again");
                case OPENED -> {}
            }
        });
        if (ns.json()) {
            Json.print(ns.out(), json -> write(json, applied, outcomes));
        } else if (plan.changesNothing()) {
            ns.print("There is nothing to copy from " + from + " to " + to + ".");
        } else if (applied) {
            ns.print("Copied " + count(Collections.frequency(outcomes.values(), Spread.Outcome.OPENED), "topic")
                    + " and " + count(plan.groups().size(), "group") + " to " + to + ".");
        } else {
            ns.print("Nothing was changed. To carry this out, add --apply.");
        }
    }

    private void write(JsonGenerator json, boolean applied, Map<TopicName, Spread.Outcome> outcomes)
            throws IOException {
        json.writeStartObject();
        json.writeStringField("from", from.value());
        json.writeStringField("to", to.value());
        json.writeBooleanField("applied", applied);
        json.writeArrayFieldStart("topics");
        for (SpreadPlan.Entry entry : plan.topics()) {
            json.writeStartObject();
            json.writeStringField("topic", entry.topic().value());
            json.writeStringField("action", code(entry.action()));
            json.writeStringField(
                    "cause", entry.reason().map(reason -> code(reason.cause())).orElse(null));
            json.writeStringField(
                    "reason", entry.reason().map(SpreadPlan.Reason::text).orElse(null));
            json.writeNumberField("queues", entry.queues());
            Json.texts(json, "groups", entry.groups());
            json.writeStringField(
                    "outcome", outcomes.containsKey(entry.topic()) ? code(outcomes.get(entry.topic())) : null);
            json.writeEndObject();
        }
        json.writeEndArray();
        Json.texts(json, "groups", plan.groups());
        Json.texts(json, "warnings", plan.warnings());
        json.writeEndObject();
    }

    private static String code(Enum<?> value) {
        return value.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    private static String count(int number, String noun) {
        return number + " " + noun + (number == 1 ? "" : "s");
    }
}
