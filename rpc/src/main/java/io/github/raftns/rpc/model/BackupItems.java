package io.github.raftns.rpc.model;

/**
 * Names the key-value items in which a cluster keeps what it knows of its backups. Each value begins with the cluster's
 * id, so that the items mean nothing in a copy for staging.
 */
public final class BackupItems {
    public static final KvNamespace NAMESPACE = new KvNamespace("raftns-backups");

    /** Its value ends with the time of the last backup that was written whole. */
    public static final KvKey LAST = new KvKey(NAMESPACE, "last");

    /** It exists from the first attempt of {@code ns backup --keep} until an operator deletes it. */
    public static final KvKey SCHEDULED = new KvKey(NAMESPACE, "scheduled");

    private BackupItems() {}
}
