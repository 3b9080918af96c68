package io.github.raftns.bench.lab.network;

import io.github.raftns.bench.lab.process.Command;
import java.util.Optional;

/** What of the operating system the lab may use here: namespaces and mounts want root, and containers often have neither. */
public final class RootAccess {
    private RootAccess() {}

    /** Makes something that wants rights. */
    public interface Attempt<T> {
        /** @throws IllegalStateException where it is not permitted, with the reason */
        T make() throws InterruptedException;
    }

    /** What was made; empty where that is not permitted, which is printed with its reason. */
    public static <T> Optional<T> permitted(String what, Attempt<T> attempt) throws InterruptedException {
        try {
            Command.run("unshare", "-n", "-m", "true");
            return Optional.of(attempt.make());
        } catch (IllegalStateException notPermitted) {
            System.out.println("skipped for want of " + what + ": " + notPermitted.getMessage());
            return Optional.empty();
        }
    }
}
