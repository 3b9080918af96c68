package io.github.raftns.client.cli;

import io.github.raftns.rpc.model.OuterAddressMapping;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** Reads the file of {@code ns address import}. One wrong line rejects all of it. */
final class AddressFile {
    private static final int BYTES_MAX = 1 << 20;
    private static final String FORM = "NAME REGISTERED OUTER, such as: broker-a 10.0.0.5:10911 mq.example.com:30911";
    private static final Pattern COMMENT = Pattern.compile("(?s)(^|\\h)#.*");

    /** Files that were joined can have a byte-order mark or an end-of-file mark on any line. */
    private static final Pattern WORD = Pattern.compile("[^\\h\\v\\x{feff}\\x1a]+");

    private AddressFile() {}

    static List<AddressPlan.Wanted> read(Path file) throws CliFailure {
        List<String> lines = TextFile.read(file, "address file", BYTES_MAX, "give one with lines of " + FORM)
                .lines()
                .toList();
        Map<String, Integer> lineOfKey = new HashMap<>();
        List<AddressPlan.Wanted> wanted = new ArrayList<>();
        for (int number = 1; number <= lines.size(); number++) {
            String content = COMMENT.matcher(lines.get(number - 1)).replaceFirst("");
            List<String> words =
                    WORD.matcher(content).results().map(MatchResult::group).toList();
            if (words.isEmpty()) {
                continue;
            }
            String place = file + ":" + number + ": ";
            OuterAddressMapping mapping = mapping(words, place);
            Integer earlier = lineOfKey.put(mapping.key(), number);
            if (earlier != null) {
                throw new CliFailure(place + mapping.broker() + " at " + mapping.registered() + " is also on line "
                        + earlier + "; remove one line");
            }
            wanted.add(new AddressPlan.Wanted(mapping, place));
        }
        if (wanted.isEmpty()) {
            throw new CliFailure(file + " has no mappings; write lines of " + FORM);
        }
        return wanted;
    }

    private static OuterAddressMapping mapping(List<String> words, String place) throws CliFailure {
        if (words.size() != 3) {
            throw new CliFailure(place + "expected " + FORM);
        }
        try {
            return OuterAddressMapping.parse(words.get(0), words.get(1), words.get(2));
        } catch (IllegalArgumentException malformed) {
            throw new CliFailure(place + malformed.getMessage());
        }
    }
}
