package io.github.raftns.namesrv.replication.backup;

import io.github.raftns.rpc.model.Printable;
import java.io.IOException;
import java.nio.file.Path;

/** Signals that a file cannot be used as a backup. The message is one line: the path, the cause and what to do. */
public final class BackupUnreadable extends Exception {
    private static final long serialVersionUID = 1L;

    private final String problem;

    private BackupUnreadable(Path file, String problem, String advice, IOException cause) {
        super(Printable.of(file + " " + problem + "; " + advice), cause);
        this.problem = problem;
    }

    static BackupUnreadable missing(Path file) {
        return new BackupUnreadable(file, "does not exist", "check the path, or copy the backup there", null);
    }

    static BackupUnreadable inaccessible(Path file, IOException cause) {
        return new BackupUnreadable(
                file, "cannot be read (" + cause + ")", "check its permissions and its disk", cause);
    }

    static BackupUnreadable notABackup(Path file) {
        return new BackupUnreadable(file, "is not a raftns backup", "name a file that ns backup wrote", null);
    }

    static BackupUnreadable damaged(Path file, String finding) {
        return new BackupUnreadable(
                file, "is cut off or altered (" + finding + ")", "copy it again, or use another backup", null);
    }

    static BackupUnreadable newerFormat(Path file, int format) {
        return new BackupUnreadable(
                file,
                "has the newer backup format " + format + ", and this release reads format " + BackupFile.FORMAT,
                "use the release that wrote it, or a later one",
                null);
    }

    /** Returns the message without the path and the advice. */
    String problem() {
        return problem;
    }
}
