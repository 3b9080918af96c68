package io.github.raftns.namesrv.replication.disk;

import com.alipay.sofa.jraft.core.NodeImpl;
import com.alipay.sofa.jraft.entity.EnumOutter.ErrorType;
import com.alipay.sofa.jraft.entity.LocalStorageOutter.StablePBMeta;
import com.alipay.sofa.jraft.entity.PeerId;
import com.alipay.sofa.jraft.error.RaftError;
import com.alipay.sofa.jraft.error.RaftException;
import com.alipay.sofa.jraft.option.RaftMetaStorageOptions;
import com.alipay.sofa.jraft.storage.RaftMetaStorage;
import com.alipay.sofa.jraft.util.Utils;
import io.github.raftns.rpc.offline.DirectorySummary.Vote;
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

    static Path formatOnePath(Path directory) {
        return directory.resolve("raft_meta");
    }

    static Vote read(Path directory) throws Damage {
        Map<String, String> values = ChecksummedFile.read(path(directory));
        return new Vote(Long.parseLong(values.get("term")), values.get("votedFor"));
    }

    /** Reads JRaft's own file, which format 1 used. */
    static Vote readFormatOne(Path directory) throws Damage {
        StablePBMeta meta = JRaftFile.read(formatOnePath(directory), "jraft.StablePBMeta", StablePBMeta.parser());
        boolean voted = !meta.getVotedfor().equals(PeerId.emptyPeer().toString());
        return new Vote(meta.getTerm(), voted ? meta.getVotedfor() : "");
    }

    @Override
    public boolean init(RaftMetaStorageOptions options) {
        node = options.getNode();
        try {
            if (!Files.exists(path(directory))) {
                Files.createDirectories(directory);
                write(directory, 0, PeerId.emptyPeer());
            }
            Vote stored = read(directory);
            term = stored.term();
            String vote = stored.votedFor();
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
        return read(directory).equals(new Vote(term, text(votedFor)));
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
