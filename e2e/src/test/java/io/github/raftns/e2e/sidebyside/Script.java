package io.github.raftns.e2e.sidebyside;

import io.github.raftns.rpc.message.HeaderForm;
import io.github.raftns.rpc.model.EncodedBody;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** Writes one section of the corpus as one kind of client, and keeps what has to be cleared away after it. */
final class Script {
    private final String section;
    private final String prefix;
    private final ClientVersion version;
    private final HeaderForm form;
    private final List<Ask> asks = new ArrayList<>();
    private final Set<Ask> unregistrations = new LinkedHashSet<>();
    private final List<Ask> after = new ArrayList<>();

    /** @param prefix of all names, so that no section meets what another one left */
    Script(String section, String prefix, ClientVersion version, HeaderForm form) {
        this.section = section;
        this.prefix = prefix;
        this.version = version;
        this.form = form;
    }

    String name(String suffix) {
        return prefix + suffix;
    }

    ClientVersion version() {
        return version;
    }

    HeaderForm form() {
        return form;
    }

    Replica replica(String cluster, String broker, long id, int port) {
        return new Replica(name(cluster), name(broker), id, "127.9.0.1:" + port, version, form);
    }

    Ask ask(int code) {
        return Ask.of(code).as(version, form);
    }

    Script add(Ask... more) {
        for (Ask ask : more) {
            asks.add(ask);
            clearAfter(ask);
        }
        return this;
    }

    /** What the request leaves is taken away at the end. */
    private void clearAfter(Ask ask) {
        if (ask.code() == Codes.REGISTER_BROKER && ask.fields().containsKey("brokerAddr")) {
            Ask unregister = new Ask(
                    ask.speaker(),
                    Codes.UNREGISTER_BROKER,
                    ask.version(),
                    HeaderForm.JSON,
                    false,
                    ask.fields(),
                    EncodedBody.EMPTY);
            unregistrations.add(unregister);
        } else if (ask.code() == Codes.PUT_KV && ask.fields().containsKey("key")) {
            after.add(new Ask(
                    ask.speaker(),
                    Codes.DELETE_KV,
                    ask.version(),
                    HeaderForm.JSON,
                    false,
                    ask.fields(),
                    EncodedBody.EMPTY));
        }
    }

    Script reads(String cluster, String... topics) {
        for (String topic : topics) {
            add(route(topic));
        }
        return add(
                ask(Codes.CLUSTER_INFO),
                ask(Codes.ALL_TOPICS),
                ask(Codes.CLUSTER_TOPICS).with("cluster", name(cluster)),
                ask(Codes.SYSTEM_TOPICS),
                ask(Codes.UNIT_TOPICS),
                ask(Codes.UNIT_SUBSCRIBED),
                ask(Codes.UNIT_SUBSCRIBED_NOT_UNIT));
    }

    Ask route(String topic) {
        return ask(Codes.ROUTE).with("topic", name(topic));
    }

    Script setting(String key, boolean on) {
        return add(ask(Codes.UPDATE_CONFIG).body(key + "=" + on + "\n"));
    }

    Section end() {
        return end(false);
    }

    Section end(boolean damages) {
        List<Ask> all = new ArrayList<>(unregistrations);
        all.addAll(after);
        return new Section(section + client(version, form), asks, all, damages);
    }

    /** The end of a section's name, which says who sends it. */
    static String client(ClientVersion version, HeaderForm form) {
        return " as " + version + " in " + form;
    }
}
