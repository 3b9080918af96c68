package io.github.raftns.agent.decision;

import io.github.raftns.agent.client.Connection;
import io.github.raftns.agent.client.Reply;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/** Stands for a NameServer or a broker, and the client's connection to it. */
final class FakeConnection implements Connection {
    final List<Integer> requestCodes = new ArrayList<>();
    final List<Map<String, String>> reports = new ArrayList<>();
    boolean answers = true;
    boolean carriesMessages;
    int watchResponseCode = Reply.SUCCESS;

    /** A stock server has none. */
    String leaderAgeMillis = "0";

    private final String address;

    FakeConnection(String address) {
        this.address = address;
    }

    List<String> reported(String field) {
        return reports.stream()
                .map(report -> report.get(field))
                .filter(Objects::nonNull)
                .toList();
    }

    @Override
    public String address() {
        return address;
    }

    @Override
    public boolean isOpen() {
        return true;
    }

    @Override
    public boolean carriesMessages() {
        return carriesMessages;
    }

    @Override
    public Optional<Reply> getKv(String namespace, String key, Map<String, String> extFields) {
        getKvOneway(namespace, key, extFields);
        return reply(Reply.SUCCESS);
    }

    @Override
    public void getKvOneway(String namespace, String key, Map<String, String> extFields) {
        reports.add(extFields);
    }

    @Override
    public Optional<Reply> lookUp(String topic) {
        return reply(Reply.SUCCESS);
    }

    @Override
    public Optional<Reply> request(int code, byte[] body) {
        sendOneway(code, body);
        return reply(watchResponseCode);
    }

    @Override
    public void sendOneway(int code, byte[] body) {
        requestCodes.add(code);
    }

    @Override
    public Optional<Reply> askBroker(int code, byte[] body) {
        return reply(Reply.SUCCESS);
    }

    private Optional<Reply> reply(int code) {
        return Optional.of(new Reply(code, null, Collections.singletonMap("raftnsAge", leaderAgeMillis)))
                .filter(any -> answers);
    }
}
