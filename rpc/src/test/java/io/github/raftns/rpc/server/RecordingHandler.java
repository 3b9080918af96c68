package io.github.raftns.rpc.server;

import static org.awaitility.Awaitility.await;

import io.github.raftns.rpc.message.Response;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;

/** Remembers everything; answers only when told to. */
final class RecordingHandler implements RequestHandler {
    final List<Call> calls = new CopyOnWriteArrayList<>();
    final List<Peer> opened = new CopyOnWriteArrayList<>();
    final List<Boolean> closed = new CopyOnWriteArrayList<>(); // by the peer?
    volatile Response inlineReply;
    volatile Supplier<Response> newReply;
    volatile RuntimeException failure;

    @Override
    public void handle(Call call) {
        calls.add(call);
        if (failure != null) {
            throw failure;
        }
        if (inlineReply != null) {
            call.reply(inlineReply);
        } else if (newReply != null) {
            call.reply(newReply.get());
        }
    }

    @Override
    public void opened(Peer peer) {
        opened.add(peer);
    }

    @Override
    public void closed(Peer peer, Ending ending) {
        closed.add(ending.byPeer());
    }

    List<Call> calls(int count) {
        await().until(() -> calls.size() >= count);
        return List.copyOf(calls);
    }

    /** Counts the calls on the first connection's event loop, and so never in the middle of a read. */
    int callsBetweenReads() {
        return CompletableFuture.supplyAsync(calls::size, calls.get(0).peer()::execute)
                .join();
    }
}
