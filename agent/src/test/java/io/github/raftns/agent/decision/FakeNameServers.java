package io.github.raftns.agent.decision;

import io.github.raftns.agent.client.Connection;
import io.github.raftns.agent.client.NameServers;
import io.github.raftns.rpc.wire.RoutesChanged;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.function.BiConsumer;

/** Lists two nodes, of which the client uses the first. */
final class FakeNameServers implements NameServers {
    final FakeConnection first = new FakeConnection("node-1");
    final FakeConnection second = new FakeConnection("node-2");
    List<String> listed = List.of("node-1", "node-2");
    String chosen = "node-1";
    private BiConsumer<Connection, byte[]> receiver = (connection, body) -> {};

    void push(FakeConnection from, String... topics) {
        RoutesChanged.Builder message = RoutesChanged.newBuilder().setIndex(7);
        for (String topic : topics) {
            message.addChangesBuilder().setTopic(topic).setTag("tag");
        }
        receiver.accept(from, message.build().toByteArray());
    }

    @Override
    public boolean usesTls() {
        return false;
    }

    @Override
    public List<String> listed() {
        return List.copyOf(listed);
    }

    @Override
    public Optional<String> chosen() {
        return Optional.of(chosen);
    }

    @Override
    public boolean choose(Optional<String> expected, String address) {
        chosen = address;
        return true;
    }

    @Override
    public Optional<Connection> connection(String address) {
        return Optional.of(address.equals(first.address()) ? first : second);
    }

    @Override
    public Optional<Connection> connect(String address) {
        return connection(address);
    }

    @Override
    public void receive(int code, ExecutorService executor, BiConsumer<Connection, byte[]> given) {
        receiver = given;
    }
}
