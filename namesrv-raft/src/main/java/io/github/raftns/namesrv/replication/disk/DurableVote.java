package io.github.raftns.namesrv.replication.disk;

import com.alipay.sofa.jraft.core.NodeImpl;
import com.alipay.sofa.jraft.entity.EnumOutter.ErrorType;
import com.alipay.sofa.jraft.entity.PeerId;
import com.alipay.sofa.jraft.error.RaftError;
import com.alipay.sofa.jraft.error.RaftException;
import com.alipay.sofa.jraft.option.RaftMetaStorageOptions;
import com.alipay.sofa.jraft.storage.RaftMetaStorage;
import com.alipay.sofa.jraft.util.Utils;
import io.github.raftns.store.StoreFault;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stores Raft's current term and vote in a file with a checksum; JRaft's own file has none. JRaft calls it under the
 * node's lock.
 */
class DurableVote implements RaftMetaStorage {
    private static final Logger LOG = LoggerFactory.getLogger(DurableVote.class);
    private static final String NAME = "term-and-vote";

    private final Path directory;
    private NodeImpl node;
    private volatile long term;
    private volatile PeerId votedFor = PeerId.emptyPeer();
    private volatile boolean open;

    DurableVote(Path directory) {
        this.directory = directory;
    }

    static Path path(Path directory) {
        return directory.resolve(NAME);
    }

    static void write(Path directory, long term, PeerId votedFor) {
        ChecksummedFile.write(path(directory), "term=" + term, "votedFor=" + text(votedFor));
    }

    static long readTerm(Path directory) throws Damage {
        return Long.parseLong(ChecksummedFile.read(path(directory)).get("term"));
    }

    @Override
    public boolean init(RaftMetaStorageOptions options) {
        node = options.getNode();
        try {
            if (!Files.exists(path(directory))) {
                Files.createDirectories(directory);
                write(directory, 0, PeerId.emptyPeer());
            }
            Map<String, String> values = ChecksummedFile.read(path(directory));
            term = Long.parseLong(values.get("term"));
            String vote = values.get("votedFor");
            if (!vote.isEmpty() && !votedFor.parse(vote)) {
                throw new Damage(path(directory), "has no readable votedFor: '" + vote + "'");
            }
            open = true;
            return true;
        } catch (Damage | IOException | StoreFault failed) {
            LOG.error("cannot open {}", path(directory), failed);
            return false;
        }
    }

    /** Returns whether the file has the term and the vote that were saved last. No save may be in progress. */
    boolean matchesFile() throws Damage {
        Map<String, String> values = ChecksummedFile.read(path(directory));
        return Long.toString(term).equals(values.get("term")) && text(votedFor).equals(values.get("votedFor"));
    }

    private static String text(PeerId vote) {
        return vote.isEmpty() ? "" : vote.toString();
    }

    @Override
    public void shutdown() {
        open = false;
    }

    @Override
    public long getTerm() {
        return term;
    }

    @Override
    public PeerId getVotedFor() {
        return votedFor;
    }

    @Override
    public boolean setTerm(long newTerm) {
        return setTermAndVotedFor(newTerm, votedFor);
    }

    @Override
    public boolean setVotedFor(PeerId peer) {
        return setTermAndVotedFor(term, peer);
    }

    @Override
    public boolean setTermAndVotedFor(long newTerm, PeerId peer) {
        if (!open) {
            return false; // the directory may belong to another incarnation by now
        }
        long begun = Utils.monotonicMs();
        try {
            write(directory, newTerm, peer);
            term = newTerm;
            votedFor = peer;
            return true;
        } catch (StoreFault failed) {
            LOG.error("cannot save the term and the vote", failed);
            node.onError(new RaftException(ErrorType.ERROR_TYPE_META, RaftError.EIO, "%s", failed.getMessage()));
            return false;
        } finally {
            node.getNodeMetrics().recordLatency("save-raft-meta", Utils.monotonicMs() - begun);
        }
    }
}
