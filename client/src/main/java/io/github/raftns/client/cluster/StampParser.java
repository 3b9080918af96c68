package io.github.raftns.client.cluster;

import io.github.raftns.client.api.Member;
import io.github.raftns.client.api.Stamp;
import io.github.raftns.rpc.message.ExtensionFields;
import io.github.raftns.rpc.model.LogIndex;
import io.github.raftns.rpc.model.Term;
import java.time.Duration;
import java.util.Optional;
import java.util.SortedMap;

/**
 * Parses the {@link Stamp} from the ext-fields of a response. It caches the last leader, which nearly every response
 * repeats. Any thread.
 */
final class StampParser {
    private record Read(String text, Optional<Member> leader) {}

    private volatile Read last = new Read("", Optional.empty());

    /** @return {@link Stamp#NONE} when there is none, or one that cannot be read */
    Stamp read(SortedMap<String, String> fields) {
        String index = fields.get(ExtensionFields.INDEX);
        String term = fields.get(ExtensionFields.TERM);
        String node = fields.get(ExtensionFields.NODE);
        String age = fields.get(ExtensionFields.AGE);
        if (index == null || term == null || node == null || node.isEmpty() || age == null) {
            return Stamp.NONE;
        }
        try {
            long ageMillis = Long.parseLong(age);
            return new Stamp(
                    new LogIndex(Long.parseLong(index)),
                    new Term(Long.parseLong(term)),
                    node,
                    leader(fields.get(ExtensionFields.LEADER)),
                    ageMillis < 0 ? Stamp.NEVER : Duration.ofMillis(ageMillis));
        } catch (IllegalArgumentException unreadable) {
            return Stamp.NONE;
        }
    }

    private Optional<Member> leader(String text) {
        if (text == null) {
            return Optional.empty();
        }
        Read known = last;
        if (known.text().equals(text)) {
            return known.leader();
        }
        Optional<Member> leader = Optional.of(Member.parse(text));
        last = new Read(text, leader);
        return leader;
    }
}
