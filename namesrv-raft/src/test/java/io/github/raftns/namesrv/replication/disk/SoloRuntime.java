package io.github.raftns.namesrv.replication.disk;

import static org.assertj.core.api.Assertions.assertThat;

import com.alipay.sofa.jraft.Closure;
import com.alipay.sofa.jraft.Iterator;
import com.alipay.sofa.jraft.NodeManager;
import com.alipay.sofa.jraft.Status;
import com.alipay.sofa.jraft.core.NodeImpl;
import com.alipay.sofa.jraft.core.StateMachineAdapter;
import com.alipay.sofa.jraft.entity.PeerId;
import com.alipay.sofa.jraft.entity.Task;
import com.alipay.sofa.jraft.option.NodeOptions;
import com.alipay.sofa.jraft.storage.snapshot.SnapshotReader;
import com.alipay.sofa.jraft.storage.snapshot.SnapshotWriter;
import io.github.raftns.namesrv.replication.config.PeerIds;
import io.github.raftns.namesrv.replication.lifecycle.DiskState;
import io.github.raftns.namesrv.state.cluster.Peer;
import io.github.raftns.namesrv.state.codec.CommandCodec;
import io.github.raftns.namesrv.state.command.Command;
import io.github.raftns.namesrv.state.command.PutKv;
import io.github.raftns.namesrv.state.machine.Batch;
import io.github.raftns.namesrv.state.machine.StateMachine;
import io.github.raftns.namesrv.state.row.AppliedPoint;
import io.github.raftns.rpc.model.KvKey;
import io.github.raftns.rpc.model.KvNamespace;
import io.github.raftns.rpc.model.KvValue;
import io.github.raftns.rpc.model.LogIndex;
import io.github.raftns.rpc.model.Term;
import io.github.raftns.store.checkpoint.CheckpointVerifier;
import io.github.raftns.store.checkpoint.CheckpointWriter;
import io.github.raftns.store.checkpoint.Manifest;
import io.github.raftns.store.checkpoint.StateDirectory;
import io.github.raftns.store.checkpoint.VerifiedCheckpoint;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** Runs JRaft with the real storages and state machine as the only voter of a data directory, without a network. */
final class SoloRuntime extends StateMachineAdapter implements AutoCloseable {
    private final CompletableFuture<Void> leading = new CompletableFuture<>();
    private final StateDirectory state;
    private final PeerId self;
    private final NodeImpl node;
    private StateMachine machine;

    private SoloRuntime(Layout layout, DiskState disk) {
        state = StateDirectory.open(layout.state(), Directories.STORES);
        machine = new StateMachine(state.current());
        self = PeerIds.of(new Peer(Directories.NODE, disk.incarnation().orElseThrow()));
        node = new NodeImpl(PeerIds.group(disk.history().orElseThrow().id()), self);
    }

    /** Returns once it leads and has applied its whole log. */
    static SoloRuntime start(Path path, DiskState disk) {
        Layout layout = new Layout(path);
        SoloRuntime runtime = new SoloRuntime(layout, disk);
        NodeOptions options = new NodeOptions();
        options.setFsm(runtime);
        options.setServiceFactory(new DurableStorages());
        options.setLogUri(layout.log().toString());
        options.setRaftMetaUri(layout.meta().toString());
        options.setSnapshotUri(layout.snapshots().toString());
        options.getRaftOptions().setEnableLogEntryChecksum(true);
        options.getRaftOptions().setSyncMeta(true);
        options.getRaftOptions().setDisruptorBufferSize(64);
        NodeManager.getInstance().addAddress(runtime.self.getEndpoint());
        assertThat(runtime.node.init(options)).isTrue();
        runtime.leading.orTimeout(30, TimeUnit.SECONDS).join();
        return runtime;
    }

    void put(String... keys) {
        for (String key : keys) {
            apply(new PutKv(new KvKey(new KvNamespace("n"), key), new KvValue("value of " + key)));
        }
    }

    void apply(Command command) {
        await(done -> node.apply(new Task(ByteBuffer.wrap(CommandCodec.encode(command)), done)));
    }

    void snapshot() {
        await(node::snapshot);
    }

    private static void await(Consumer<Closure> action) {
        CompletableFuture<Status> done = new CompletableFuture<>();
        action.accept(done::complete);
        assertThat(done.orTimeout(30, TimeUnit.SECONDS).join()).isEqualTo(Status.OK());
    }

    @Override
    public void onLeaderStart(long term) {
        leading.complete(null);
    }

    @Override
    public void onApply(Iterator entries) {
        for (; entries.hasNext(); entries.next()) {
            if (entries.getIndex() > machine.applied().index().value()) {
                Batch batch = machine.begin();
                batch.apply(
                        new LogIndex(entries.getIndex()),
                        new Term(entries.getTerm()),
                        CommandCodec.decode(entries.getData()));
                batch.commit();
            }
            if (entries.done() != null) {
                entries.done().run(Status.OK());
            }
        }
    }

    @Override
    public void onSnapshotSave(SnapshotWriter writer, Closure done) {
        Path checkpoint = Path.of(writer.getPath(), "state");
        state.current().checkpoint(checkpoint);
        AppliedPoint point = machine.applied();
        Manifest manifest = CheckpointWriter.seal(
                checkpoint,
                point.index().value(),
                point.term().number(),
                point.digest().toString());
        writer.addFile("state/" + Manifest.FILE_NAME);
        manifest.files().forEach(file -> writer.addFile("state/" + file.name()));
        done.run(Status.OK());
    }

    @Override
    public boolean onSnapshotLoad(SnapshotReader reader) {
        VerifiedCheckpoint checkpoint = CheckpointVerifier.verify(Path.of(reader.getPath(), "state"));
        if (checkpoint.manifest().index() > machine.applied().index().value()) {
            machine = new StateMachine(state.replaceWith(checkpoint, store -> {}));
        }
        return reader.listFiles().size() == checkpoint.manifest().files().size() + 1;
    }

    @Override
    public void close() {
        node.shutdown();
        try {
            node.join();
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(interrupted);
        }
        NodeManager.getInstance().removeAddress(self.getEndpoint());
        state.close();
    }
}
