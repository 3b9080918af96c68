package io.github.raftns.namesrv.replication.disk;

import io.github.raftns.rpc.model.Printable;
import io.github.raftns.store.Disk;
import io.github.raftns.store.StoreFault;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Replaces the content of a data directory so that a crash leaves the former content or the new one.
 *
 * <ol>
 *   <li>The new content is written to {@code staging/new} and synced.
 *   <li>{@code staging/commit} is written, with the name of the set-aside folder. This is the commit point.
 *   <li>The former content moves to that folder, and {@code commit} is renamed to {@code install}.
 *   <li>The new content moves into place, and {@code staging} is deleted.
 * </ol>
 */
final class Replacement {
    private static final Logger LOG = LoggerFactory.getLogger(Replacement.class);
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("yyyyMMdd'T'HHmmss'Z'", Locale.ROOT).withZone(ZoneOffset.UTC);

    private final Layout layout;
    private final Layout staged;
    private final Path commit;
    private final Path install;
    private final Runnable afterStep;
    private final ContentMover mover;

    /** @param afterStep runs after each change on disk; a test throws from it to imitate a crash */
    Replacement(Layout layout, Runnable afterStep) {
        this.layout = layout;
        this.staged = new Layout(layout.staging().resolve("new"));
        this.commit = layout.staging().resolve("commit");
        this.install = layout.staging().resolve("install");
        this.afterStep = afterStep;
        this.mover = new ContentMover(afterStep);
    }

    /** Returns the identity file that the directory will have after {@link #finish}. */
    Path futureIdentity() {
        return isCommitted() && Files.exists(staged.identity()) ? staged.identity() : layout.identity();
    }

    /** @param content writes the new content into an empty directory */
    void replace(Consumer<Layout> content, String reason, Instant now) {
        finish();
        try {
            Disk.createDirectory(layout.staging());
            Disk.createDirectory(staged.root());
            content.accept(staged);
            syncTree(staged.root());
            afterStep.run();
            ChecksummedFile.write(
                    commit, "folder=" + unusedFolder(TIME.format(now) + "-" + reason), "reason=" + reason);
        } finally {
            if (!isCommitted()) {
                Disk.deleteTree(layout.staging()); // it may be what filled the disk
            }
        }
        afterStep.run();
        finish();
    }

    /** Completes a replacement that was committed, and discards one that was not. */
    void finish() {
        if (!Files.exists(layout.staging())) {
            return;
        }
        if (Files.exists(commit)) {
            setAside();
            Disk.deleteTree(layout.promise());
            Disk.sync(layout.root());
            afterStep.run();
            mover.rename(commit, install);
        }
        // The identity file is moved in last, so all content is in place once it has left the staging folder.
        if (Files.exists(install) && Files.exists(staged.identity())) {
            List<String> content = new ArrayList<>(Layout.CONTENT);
            Collections.reverse(content);
            content.forEach(name ->
                    mover.moveIn(staged.root().resolve(name), layout.root().resolve(name)));
        }
        Disk.deleteTree(layout.staging());
        Disk.sync(layout.root());
    }

    private boolean isCommitted() {
        return Files.exists(commit) || Files.exists(install);
    }

    private void setAside() {
        Map<String, String> values;
        try {
            values = ChecksummedFile.read(commit);
        } catch (Damage damage) {
            throw new StoreFault("cannot finish replacing the content: " + damage.getMessage(), damage);
        }
        Path folder = layout.setAside().resolve(values.get("folder"));
        for (Path path : layout.content()) {
            mover.ensureDirectory(layout.setAside());
            mover.ensureDirectory(folder);
            mover.moveOut(path, folder.resolve(path.getFileName()));
        }
        if (Files.exists(folder)) {
            LOG.warn("event=set-aside path={} reason={}", Printable.field(folder), values.get("reason"));
        }
    }

    private String unusedFolder(String name) {
        String unused = name;
        for (int number = 2; Files.exists(layout.setAside().resolve(unused)); number++) {
            unused = name + "-" + number;
        }
        return unused;
    }

    private static void syncTree(Path path) {
        if (Files.isDirectory(path)) {
            Disk.list(path).forEach(Replacement::syncTree);
        }
        Disk.sync(path);
    }
}
