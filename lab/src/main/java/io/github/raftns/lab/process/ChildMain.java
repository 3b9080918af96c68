package io.github.raftns.lab.process;

import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/**
 * Runs the real main class of every child JVM, and ends the child when its parent is gone (the pipe on standard input
 * closes, however the parent died) or its maximum lifetime is over. Stands on the JDK alone, since it is packed by
 * itself into a jar of its own ({@link ChildMainJar}). No agent: with one the JVM shows it every class, also those that
 * it could take from an archive.
 */
final class ChildMain {
    static final int PARENT_GONE = 90;
    static final int LIFETIME_OVER = 91;

    private ChildMain() {}

    /** @param arguments the longest lifetime in seconds, the main class to start, and its own arguments */
    public static void main(String[] arguments) throws Throwable {
        long seconds = Long.parseLong(arguments[0]);
        watch("lab-parent", ChildMain::untilParentIsGone, PARENT_GONE);
        watch("lab-lifetime", () -> untilLifetimeIsOver(seconds), LIFETIME_OVER);
        Method main = Class.forName(arguments[1]).getMethod("main", String[].class);
        main.setAccessible(true); // the JVM does not mind either when the class is not public
        try {
            main.invoke(null, (Object) Arrays.copyOfRange(arguments, 2, arguments.length));
        } catch (InvocationTargetException thrown) {
            throw thrown.getCause();
        }
    }

    /** Halts: the shutdown hooks of the program under test may hang, which is what a test may be about. */
    private static void watch(String name, Runnable untilTheEnd, int exitCode) {
        Thread thread = new Thread(
                () -> {
                    untilTheEnd.run();
                    Runtime.getRuntime().halt(exitCode);
                },
                name);
        thread.setDaemon(true);
        thread.start();
    }

    private static void untilParentIsGone() {
        byte[] ignored = new byte[64];
        try {
            while (System.in.read(ignored) >= 0) {
                // nobody writes to a child; only the end of the stream has a meaning
            }
        } catch (IOException broken) {
            // a broken pipe means the same as a closed one
        }
    }

    private static void untilLifetimeIsOver(long seconds) {
        CountDownLatch never = new CountDownLatch(1);
        try {
            if (never.await(seconds, TimeUnit.SECONDS)) {
                throw new AssertionError("nobody counts this latch down");
            }
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }
}
