package io.github.raftns.lab.network;

import io.github.raftns.lab.process.Command;
import java.io.UncheckedIOException;

/**
 * Checks that this host lets the lab create network namespaces and mounts. A test that needs them fails with the reason
 * and the remedy. It is never skipped, so a green build has run it.
 */
public final class RootAccess {
    private RootAccess() {}

    /** Creates something that needs root. */
    public interface Attempt<T> {
        /** @throws IllegalStateException if the host refuses, with the reason */
        T make() throws InterruptedException;
    }

    /**
     * Runs the attempt and returns what it created.
     *
     * @param what the test needs, for the message
     * @throws IllegalStateException if a permission or a tool is missing
     */
    public static <T> T require(String what, Attempt<T> attempt) throws InterruptedException {
        try {
            Command.run("unshare", "-n", "-m", "true");
            return attempt.make();
        } catch (IllegalStateException | UncheckedIOException refused) {
            throw new IllegalStateException(
                    "This test needs " + what + ", and the host refused: "
                            + refused.getMessage().strip()
                            + "\nRun it as root on Linux (in a container: --privileged) with util-linux, iproute2 and"
                            + " e2fsprogs installed, or leave the group out with -Dgroups=compat,scale.",
                    refused);
        }
    }
}
