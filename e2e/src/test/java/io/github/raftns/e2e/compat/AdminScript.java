package io.github.raftns.e2e.compat;

import io.github.raftns.lab.process.Lab;
import io.github.raftns.lab.rocketmq.RocketmqVersion;
import io.github.raftns.lab.rocketmq.StockBroker;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Holds the {@code mqadmin} commands that are compared, and runs them against a list of NameServers. */
final class AdminScript {
    private static final Duration SCRIPT_MAX = Duration.ofMinutes(8);

    private final List<Step> steps;
    private final AdminBatch batch;

    private AdminScript(List<Step> steps, AdminBatch batch) {
        this.steps = steps;
        this.batch = batch;
    }

    /** What of a command's output is compared. */
    enum Compared {
        ALL,
        /** Numbers differ from run to run. */
        ALL_BUT_DIGITS,
        /** Of each line only what stands before its first colon. */
        NAMES
    }

    /**
     * One command of the script.
     *
     * @param text as it stands there, with its placeholders
     */
    record Step(String text, Compared compared) {
        String name() {
            String[] words = text.split(" ", -1);
            return words[0].equals("until") || words[0].equals("unless") ? words[2] : words[0];
        }
    }

    /** What a command printed and how it ended. */
    record Printed(Step step, List<String> lines, String end) {}

    static List<Step> steps(RocketmqVersion version) {
        return lines("commands.txt", version).stream().map(AdminScript::step).toList();
    }

    /** Commands that are left out of a version, each with its reason behind it. */
    static SortedSet<String> leftOut(RocketmqVersion version) {
        return lines("left-out.txt", version).stream()
                .map(line -> line.substring(0, line.indexOf(':')))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** Those lines of a resource that are meant for the version, without the versions they begin with. */
    private static List<String> lines(String resource, RocketmqVersion version) {
        return resource(resource).stream()
                .map(line -> line.split(" ", 2))
                .filter(parts -> parts[0].contains(version.number().substring(0, 1)))
                .map(parts -> parts[1])
                .toList();
    }

    private static Step step(String line) {
        if (line.startsWith("~ ")) {
            return new Step(line.substring(2), Compared.ALL_BUT_DIGITS);
        }
        return line.startsWith("= ") ? new Step(line.substring(2), Compared.NAMES) : new Step(line, Compared.ALL);
    }

    /** Starts all commands of the version; does not wait. */
    static AdminScript start(Lab lab, RocketmqVersion version, String nameServers, StockBroker broker)
            throws InterruptedException {
        Path home = lab.directory(
                "admin-" + version.number() + "-" + broker.address().port());
        Map<String, String> values = Map.of(
                "${ns}",
                nameServers,
                "${broker}",
                broker.address().toString(),
                "${name}",
                broker.spec().name(),
                "${cluster}",
                broker.spec().cluster(),
                "${dir}",
                home.toString());
        write(home.resolve("topics.json"), "[{\"topicName\":\"Listed\",\"readQueueNums\":2,\"writeQueueNums\":2}]");
        write(home.resolve("groups.json"), "[{\"groupName\":\"listed-group\"}]");
        List<Step> steps = steps(version);
        List<List<String>> commands = new ArrayList<>();
        for (Step step : steps) {
            List<String> words = new ArrayList<>();
            for (String word : step.text().split(" ", -1)) {
                String filled = word;
                for (Map.Entry<String, String> value : values.entrySet()) {
                    filled = filled.replace(value.getKey(), value.getValue());
                }
                words.add(filled);
            }
            commands.add(words);
        }
        return new AdminScript(steps, AdminBatch.start(lab, version, home, commands));
    }

    /** Waits for the end of all commands. */
    List<Printed> awaitPrinted() throws InterruptedException {
        List<AdminBatch.Answer> answers = batch.awaitAnswers(SCRIPT_MAX);
        List<Printed> all = new ArrayList<>();
        for (int i = 0; i < steps.size(); i++) {
            all.add(new Printed(
                    steps.get(i), answers.get(i).lines(), answers.get(i).end()));
        }
        return all;
    }

    private static void write(Path file, String text) {
        try {
            Files.writeString(file, text);
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    private static List<String> resource(String name) {
        try (InputStream text = AdminScript.class.getResourceAsStream("/rocketmq/admin/" + name)) {
            if (text == null) {
                throw new IllegalStateException("/rocketmq/admin/" + name + " is not on the class path of the tests");
            }
            return new String(text.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .filter(line -> !line.isBlank() && !line.startsWith("#"))
                    .toList();
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }
}
