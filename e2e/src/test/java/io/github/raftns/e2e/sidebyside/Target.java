package io.github.raftns.e2e.sidebyside;

import io.github.raftns.rpc.model.HostPort;
import java.util.HashMap;
import java.util.Map;

/** Sends requests to one server, over one connection for each sender. Used by one thread at a time. */
sealed class Target implements AutoCloseable permits StockTarget {
    /** Harmless, known to every server, answered at once. */
    static final Ask BEHIND = Ask.of(Codes.GET_KV).with("namespace", "none").with("key", "none");

    private final HostPort address;
    private final Map<String, Line> lines = new HashMap<>();

    Target(HostPort address) {
        this.address = address;
    }

    HostPort address() {
        return address;
    }

    Answer ask(Ask ask) {
        Line line = lines.computeIfAbsent(ask.speaker(), speaker -> new Line(address));
        Answer answer = answer(line, ask);
        if (answer.kind() == Answer.Kind.CLOSED) {
            hangUp(ask.speaker());
        }
        return answer;
    }

    Answer answer(Line line, Ask ask) {
        return ask.oneway() ? line.ask(ask, false, BEHIND) : line.ask(ask);
    }

    /** The speaker's next request goes over another connection. */
    void hangUp(String speaker) {
        Line line = lines.remove(speaker);
        if (line != null) {
            line.close();
        }
    }

    @Override
    public void close() {
        lines.values().forEach(Line::close);
        lines.clear();
    }
}
