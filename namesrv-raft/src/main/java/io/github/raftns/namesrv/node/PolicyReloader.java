package io.github.raftns.namesrv.node;

import io.github.raftns.namesrv.node.config.AccessPolicyFile;
import io.github.raftns.namesrv.node.config.ConfigFault;
import io.github.raftns.namesrv.request.access.AccessPolicy;
import io.github.raftns.rpc.model.Printable;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps a node's access policy equal to its file. A changed file is used only once it has stayed the same from one check
 * to the next, because the first half of a policy may be a valid one that refuses brokers. A file that is wrong leaves
 * the former policy in use. {@link #check} belongs to one thread.
 */
final class PolicyReloader {
    private static final Logger LOG = LoggerFactory.getLogger(NameServerNode.class); // where operators find the events

    private final Path file;
    private final Consumer<AccessPolicy> user;
    private byte[] lastRead;
    private byte[] lastParsed; // null while the file cannot be read
    private volatile Optional<String> refusal = Optional.empty();

    /** Passes the file's policy to {@code user} at once, and each later one from {@link #check}. */
    PolicyReloader(Path file, Consumer<AccessPolicy> user) throws ConfigFault {
        this.file = file;
        this.user = user;
        lastRead = AccessPolicyFile.content(file);
        use(lastRead);
    }

    void check() {
        try {
            byte[] before = lastRead;
            lastRead = null;
            lastRead = AccessPolicyFile.content(file);
            if (Arrays.equals(lastRead, before) && !Arrays.equals(lastRead, lastParsed)) {
                use(lastRead);
            }
        } catch (ConfigFault wrong) {
            lastParsed = lastRead;
            if (!refusal.equals(Optional.of(wrong.getMessage()))) {
                refusal = Optional.of(wrong.getMessage());
                LOG.error("event=access-policy-refused reason={}", Printable.quoted(wrong.getMessage()));
            }
        }
    }

    /** Returns why the file's present content is not in use, if it is not. Any thread. */
    Optional<String> refusal() {
        return refusal;
    }

    private void use(byte[] content) throws ConfigFault {
        AccessPolicy policy = AccessPolicyFile.parse(file, content);
        user.accept(policy);
        lastParsed = content;
        refusal = Optional.empty();
        LOG.info(
                "event=access-policy mode={} anonymous={} keys={} certificates={} digest={}",
                policy.mode(),
                policy.anonymous(),
                policy.keys().size(),
                policy.certificates().size(),
                policy.digest());
        policy.publishedSecretWarnings()
                .forEach(warning -> LOG.warn("event=access-policy-weak reason={}", Printable.quoted(warning)));
    }
}
