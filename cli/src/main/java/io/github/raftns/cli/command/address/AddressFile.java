package io.github.raftns.cli.command.address;

import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import io.github.raftns.cli.command.CliFailure;
import io.github.raftns.cli.command.TextFile;
import io.github.raftns.cli.command.address.InputPlace.Problem;
import io.github.raftns.rpc.codec.JsonRecords;
import io.github.raftns.rpc.model.EncodedBody;
import io.github.raftns.rpc.model.FileText;
import io.github.raftns.rpc.model.Lookalikes;
import io.github.raftns.rpc.model.OuterAddressMapping;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;

/**
 * Reads the input of {@code ns address import}: lines with the arguments of {@code ns address set}, or either output of
 * {@code ns address list}. It collects the problems of all lines, unless there are too many.
 */
final class AddressFile {
    /** This fits the output of {@code ns address list} for as many mappings as a cluster can store. */
    private static final int BYTES_MAX = 16 << 20;

    private static final int PROBLEMS_MAX = 100;

    private static final String KIND = "address file";
    private static final String FORM = "NAME REGISTERED OUTER, such as: broker-a 10.0.0.5:10911 mq.example.com:30911";
    private static final Pattern COMMENT = Pattern.compile("(?s)(^|\\h)#.*");

    /** Concatenated files can have a byte-order mark on any line. */
    private static final Pattern WORD = Pattern.compile("[^\\h\\v\\x{feff}]+");

    private static final Pattern LISTED_ID = Pattern.compile("-?\\d+|" + AddressListCommand.ABSENT);
    private static final Pattern LISTED_ROW = Pattern.compile("(\\S.{0,4096}?) {2,}+(?:" + LISTED_ID
            + ") {2,}+(\\S++) {2,}+(" + AddressListCommand.NONE + ".*|\\S++) *+");

    private final String name;
    private final FileText text;
    private final List<AddressPlan.Wanted> wanted = new ArrayList<>();
    private final List<Problem> problems = new ArrayList<>();
    private final Map<String, Integer> numberOfKey = new HashMap<>();

    private AddressFile(String name, FileText text) {
        this.name = name;
        this.text = text;
    }

    /** @param file {@code -} stands for the standard input */
    static AddressFile read(Path file) throws CliFailure {
        boolean isPiped = file.toString().equals("-");
        String name = isPiped ? "the standard input" : file.toString();
        String advice = "give one with lines of " + FORM;
        FileText decoded = isPiped
                ? TextFile.read(System.in, name, KIND, BYTES_MAX, advice)
                : TextFile.read(file, KIND, BYTES_MAX, advice);
        AddressFile content = new AddressFile(name, decoded);
        if (decoded.text().stripLeading().startsWith("{")) {
            content.addJson();
        } else {
            content.addLines(decoded.text().lines().iterator());
        }
        if (content.wanted.isEmpty()) {
            Problem.requireNone(content.problems.stream());
            throw new CliFailure(content.name + " has no mappings; write lines of " + FORM);
        }
        return content;
    }

    /** Returns the mappings of the lines that have no problem. */
    List<AddressPlan.Wanted> wanted() {
        return wanted;
    }

    List<Problem> problems() {
        return problems;
    }

    private void addLines(Iterator<String> lines) throws CliFailure {
        for (int number = 1; lines.hasNext(); number++) {
            String line = lines.next();
            String content = COMMENT.matcher(line).replaceFirst("");
            List<String> words = WORD.matcher(content)
                    .results()
                    .limit(AddressListCommand.COLUMNS.size() + 1L)
                    .map(MatchResult::group)
                    .toList();
            InputPlace place = new InputPlace(name + ":" + number + ": ", number);
            boolean isListed =
                    words.size() > 3 && LISTED_ID.matcher(words.get(1)).matches();
            boolean hasNoMapping = words.isEmpty()
                    || words.equals(AddressListCommand.COLUMNS)
                    || (isListed && words.get(3).equals(AddressListCommand.NONE));
            // A row of 'ns address list' has the name that the broker really has.
            String typed = isListed ? content.replaceFirst(WORD.pattern(), "") : content;
            Optional<String> mistyped =
                    text.isCertain(content) ? Lookalikes.problem(typed) : Optional.of(TextFile.NOT_UNICODE);
            if (mistyped.isPresent()) {
                addProblem(place.problem("the line " + mistyped.get()));
            } else if (words.size() == 3) {
                add(words, place, "on line ");
            } else if (isListed && words.size() == 4 && !hasNoMapping) {
                add(List.of(words.get(0), words.get(2), words.get(3)), place, "on line ");
            } else if (!hasNoMapping) {
                addRowWithOddName(line, place);
            }
        }
    }

    /** A broker name in a row of {@code ns address list} may hold blanks, or what looks like a comment. */
    private void addRowWithOddName(String line, InputPlace place) throws CliFailure {
        Matcher row = LISTED_ROW.matcher(line);
        if (!row.matches()) {
            addProblem(place.problem("expected " + FORM));
        } else if (!row.group(3).startsWith(AddressListCommand.NONE)) {
            add(List.of(row.group(1), row.group(2), row.group(3)), place, "on line ");
        }
    }

    private void addProblem(Problem problem) throws CliFailure {
        problems.add(problem);
        if (problems.size() == PROBLEMS_MAX) {
            throw new CliFailure(
                    "nothing was changed, and " + name + " was not read beyond these " + PROBLEMS_MAX + " problems",
                    problems.stream().map(Problem::message).toList());
        }
    }

    private record Listing(
            @JsonSetter(nulls = Nulls.AS_EMPTY, contentNulls = Nulls.FAIL)
            List<Listed> brokers) {}

    /** @param outer null if the field is missing, and a node if it is JSON's null */
    private record Listed(
            @JsonSetter(nulls = Nulls.AS_EMPTY) String name,
            @JsonSetter(nulls = Nulls.AS_EMPTY) String registered,
            JsonNode outer) {}

    private void addJson() throws CliFailure {
        List<Listed> brokers;
        try {
            brokers = JsonRecords.read(EncodedBody.utf8(text.text()), Listing.class)
                    .brokers();
        } catch (IOException malformed) {
            String cause = Lookalikes.firstIn(text.text())
                    .map(found -> "; the file has " + found)
                    .orElse("");
            throw new CliFailure(name + " is not the JSON of 'ns address list': " + malformed.getMessage() + cause);
        }
        for (int number = 1; number <= brokers.size(); number++) {
            Listed broker = brokers.get(number - 1);
            // Only an explicit null means no mapping, so that --prune removes none because of a misspelt field.
            if (broker.outer() == null || !broker.outer().isNull()) {
                List<String> words = List.of(
                        broker.name(),
                        broker.registered(),
                        broker.outer() == null ? "" : broker.outer().asString(""));
                add(words, new InputPlace(name + ", entry " + number + ": ", number), "in entry ");
            }
        }
    }

    private void add(List<String> words, InputPlace place, String beforeNumber) throws CliFailure {
        if (!words.stream().allMatch(text::isCertain)) {
            addProblem(place.problem("the mapping " + TextFile.NOT_UNICODE));
            return;
        }
        try {
            OuterAddressMapping mapping = OuterAddressMapping.parse(words.get(0), words.get(1), words.get(2));
            Integer earlier = numberOfKey.putIfAbsent(mapping.key(), place.number());
            if (earlier == null) {
                wanted.add(new AddressPlan.Wanted(mapping, place));
            } else {
                addProblem(place.problem(mapping.broker() + " at " + mapping.registered() + " is also " + beforeNumber
                        + earlier + "; remove one of them"));
            }
        } catch (IllegalArgumentException malformed) {
            addProblem(place.problem(malformed.getMessage()));
        }
    }
}
