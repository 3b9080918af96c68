/**
 * Writes and reads backups of the replicated state. {@code BackupFile} holds the file format, which
 * {@code docs/design/backup-format.md} describes; it has no state and runs on its caller's thread.
 * {@code BackupExports} writes such files for {@code ns backup} to download, and owns them on the thread
 * {@code raftns-backup}.
 */
package io.github.raftns.namesrv.replication.backup;
