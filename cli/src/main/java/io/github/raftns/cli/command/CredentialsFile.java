package io.github.raftns.cli.command;

import io.github.raftns.rpc.auth.Credentials;
import io.github.raftns.rpc.model.FileText;
import io.github.raftns.rpc.model.Lookalikes;
import java.io.StringReader;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.error.Mark;
import org.yaml.snakeyaml.error.MarkedYAMLException;
import org.yaml.snakeyaml.error.YAMLException;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.NodeTuple;
import org.yaml.snakeyaml.nodes.ScalarNode;
import org.yaml.snakeyaml.nodes.Tag;
import org.yaml.snakeyaml.reader.ReaderException;
import org.yaml.snakeyaml.scanner.ScannerException;

/**
 * Reads an access key and its secret from a file like RocketMQ's {@code conf/tools.yml}, so that one file serves both
 * {@code ns} and {@code mqadmin}. It accepts YAML, and hence JSON. A value such as {@code 0123} or {@code no} stays
 * text, as in the access policy, but {@code null} and {@code ~} without quotes are no value. No error message quotes a
 * line, since it may hold the secret.
 */
final class CredentialsFile {
    private static final int BYTES_MAX = 64 << 10;
    private static final String EXPECTED_JSON =
            "expected {\"accessKey\": \"NAME\", \"secretKey\": \"SECRET\"} in JSON, without comments";
    private static final String EXPECTED_YAML =
            "expected 'accessKey: NAME' or 'secretKey: SECRET' in YAML, with a space after the colon"
                    + " and quotes around a value that begins with punctuation";

    /** SnakeYAML refuses a tab before a value, and silently takes a no-break or ideographic space for a part of it. */
    private static final String BLANKS_AROUND_VALUE = "(?m)(?<=(access|secret)Key:)\\h++|[\\h&&[^ ]]++(?=\\h*+(#|$))";

    private final Path file;
    private final FileText text;

    private CredentialsFile(Path file, FileText text) {
        this.file = file;
        this.text = text;
    }

    static Credentials read(Path file) throws CliFailure {
        CredentialsFile content = new CredentialsFile(
                file, TextFile.read(file, "credentials file", BYTES_MAX, "give one like RocketMQ's tools.yml"));
        List<NodeTuple> entries = content.entries();
        return new Credentials(content.value(entries, "accessKey"), content.value(entries, "secretKey"));
    }

    private List<NodeTuple> entries() throws CliFailure {
        LoaderOptions options = new LoaderOptions();
        options.setMergeOnCompose(true);
        Node document;
        try {
            document = new Yaml(options).compose(new StringReader(text.text().replaceAll(BLANKS_AROUND_VALUE, " ")));
        } catch (MarkedYAMLException wrong) {
            // The scanner notices an unclosed quote or a missing colon only later, and its context is where that began.
            boolean began = wrong instanceof ScannerException && wrong.getContextMark() != null;
            throw notYaml(line(began ? wrong.getContextMark() : wrong.getProblemMark()));
        } catch (ReaderException control) {
            String upToIt = text.text().substring(0, text.text().indexOf(control.getCodePoint()) + 1);
            throw notYaml(upToIt.lines().count());
        } catch (YAMLException beyondLimits) {
            throw new CliFailure(file + ": " + expected());
        }
        return switch (document) {
            case null -> List.of();
            case MappingNode mapping -> mapping.getValue();
            default -> throw notYaml(line(document.getStartMark()));
        };
    }

    /** If a key is repeated, its last value counts, as it does for mqadmin. */
    private String value(List<NodeTuple> entries, String key) throws CliFailure {
        NodeTuple entry = entries.reversed().stream()
                .filter(each -> each.getKeyNode() instanceof ScalarNode name
                        && name.getValue().equals(key))
                .findFirst()
                .orElseThrow(() -> mistyped(Long.MAX_VALUE)
                        .orElseGet(() -> new CliFailure(
                                file + (isJson() ? " has no field \"" + key + "\"" : " has no line '" + key + ": ...'")
                                        + "; add one")));
        int line = line(entry.getKeyNode().getStartMark());
        if (!(entry.getValueNode() instanceof ScalarNode value)) {
            throw new CliFailure(file + ":" + line + ": " + expected());
        }
        if (value.getValue().isBlank()) {
            throw new CliFailure(file + ":" + line + ": " + key + " is empty; give it a value");
        }
        if (value.getTag().equals(Tag.NULL)) {
            throw new CliFailure(file + ":" + line + ": " + key + " is null; give it a value");
        }
        if (!text.isCertain(value.getValue())) {
            throw new CliFailure(file + ":" + line + ": " + key + " " + TextFile.NOT_UNICODE);
        }
        Optional<String> first =
                value.isPlain() ? Lookalikes.firstIn(value.getValue().substring(0, 1)) : Optional.empty();
        if (first.isPresent()) {
            throw new CliFailure(file + ":" + line + ": " + key + " begins with " + first.get()
                    + "; remove it, or put the value in plain quotes to keep it");
        }
        return value.getValue();
    }

    private CliFailure notYaml(long line) {
        return mistyped(line).orElseGet(() -> new CliFailure(file + ":" + line + ": " + expected()));
    }

    private String expected() {
        return isJson() ? EXPECTED_JSON : EXPECTED_YAML;
    }

    private boolean isJson() {
        return text.text().lines().anyMatch(line -> line.stripLeading().startsWith("{"));
    }

    /** Looks for the cause of a failure up to this line, because YAML takes a line without a plain colon for text. */
    private Optional<CliFailure> mistyped(long lastLine) {
        List<String> lines = text.text().lines().limit(lastLine).toList();
        for (int number = 1; number <= lines.size(); number++) {
            String line = lines.get(number - 1).replaceFirst("(^|\\h)#.*", "");
            Optional<String> problem =
                    text.isCertain(line) ? Lookalikes.problem(line) : Optional.of(TextFile.NOT_UNICODE);
            if (problem.isPresent()) {
                return Optional.of(new CliFailure(file + ":" + number + ": the line " + problem.get()));
            }
        }
        return Optional.empty();
    }

    private static int line(Mark place) {
        return place.getLine() + 1;
    }
}
