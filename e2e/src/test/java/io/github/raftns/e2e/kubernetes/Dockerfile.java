package io.github.raftns.e2e.kubernetes;

import io.github.raftns.lab.process.TestJvm;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads the project's Dockerfile. It knows only the syntax that this file uses, and fails on any other instruction.
 *
 * @param instructions with their variables replaced
 * @param environment that of the base image and of all ENV instructions
 */
record Dockerfile(List<Instruction> instructions, Map<String, String> environment) {
    /** Where the base image has its JRE. */
    static final String JAVA_HOME = "/opt/java/openjdk";

    static final Map<String, String> BASE_ENVIRONMENT =
            Map.of("JAVA_HOME", JAVA_HOME, "PATH", JAVA_HOME + "/bin:/usr/sbin:/usr/bin:/sbin:/bin", "HOME", "/root");

    private static final Pattern VARIABLE = Pattern.compile("\\$\\{(\\w+)}");

    enum Keyword {
        ARG,
        FROM,
        LABEL,
        ADD,
        RUN,
        ENV,
        USER,
        WORKDIR,
        VOLUME,
        EXPOSE,
        ENTRYPOINT
    }

    record Instruction(Keyword keyword, String text) {
        List<String> words() {
            return List.of(text.split("\\s+", -1));
        }
    }

    static Dockerfile read() throws IOException {
        String text = Files.readString(TestJvm.projectDirectory().resolve("Dockerfile"));
        List<Instruction> instructions = new ArrayList<>();
        Map<String, String> environment = new LinkedHashMap<>(BASE_ENVIRONMENT);
        Map<String, String> variables = new HashMap<>(environment);
        for (String line : text.replace("\\\n", "").lines().toList()) {
            if (line.isBlank() || line.startsWith("#")) {
                continue;
            }
            String[] parts = line.split(" ", 2);
            Instruction instruction = new Instruction(Keyword.valueOf(parts[0]), expand(parts[1], variables));
            instructions.add(instruction);
            if (instruction.keyword() == Keyword.ARG || instruction.keyword() == Keyword.ENV) {
                variables.putAll(assignments(instruction));
            }
            if (instruction.keyword() == Keyword.ENV) {
                environment.putAll(assignments(instruction));
            }
        }
        return new Dockerfile(instructions, environment);
    }

    private static String expand(String text, Map<String, String> variables) {
        return VARIABLE.matcher(text)
                .replaceAll(found -> Matcher.quoteReplacement(
                        Objects.requireNonNull(variables.get(found.group(1)), found.group() + " is not set")));
    }

    private static Map<String, String> assignments(Instruction instruction) {
        Map<String, String> assignments = new LinkedHashMap<>();
        for (String word : instruction.words()) {
            String[] sides = word.split("=", 2);
            assignments.put(sides[0], sides[1]);
        }
        return assignments;
    }

    /** Returns the text of the last such instruction. */
    String text(Keyword keyword) {
        return instructions.stream()
                .filter(instruction -> instruction.keyword() == keyword)
                .reduce((earlier, later) -> later)
                .orElseThrow(() -> new AssertionError("the Dockerfile has no " + keyword))
                .text();
    }

    List<String> entryPoint() {
        return YamlNode.parse(text(Keyword.ENTRYPOINT)).get(0).items().stream()
                .map(YamlNode::text)
                .toList();
    }
}
