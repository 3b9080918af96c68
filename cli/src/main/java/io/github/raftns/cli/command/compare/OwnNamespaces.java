package io.github.raftns.cli.command.compare;

import io.github.raftns.rpc.model.BackupItems;
import io.github.raftns.rpc.model.KvNamespace;
import io.github.raftns.rpc.model.MasterOrder;
import io.github.raftns.rpc.model.UnorderedTopics;
import java.util.Set;

/** Names the key-value namespaces that mean nothing to a stock NameServer, which are neither compared nor exported. */
public final class OwnNamespaces {
    private static final Set<KvNamespace> ALL =
            Set.of(UnorderedTopics.NAMESPACE, MasterOrder.NAMESPACE, BackupItems.NAMESPACE);

    private OwnNamespaces() {}

    public static boolean contains(KvNamespace namespace) {
        return ALL.contains(namespace);
    }
}
