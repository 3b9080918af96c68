package io.github.raftns.lab.demo;

import io.github.raftns.lab.comparison.NameServerSpec;
import io.github.raftns.lab.process.Lab;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/** Runs the demo, and ends only after its processes have ended, also on a signal or a failure. */
public final class DemoMain {
    private static final int STOP_SECONDS = 30;

    private final Thread mainThread = Thread.currentThread();
    private final CountDownLatch stopped = new CountDownLatch(1);
    private volatile boolean signalled;

    private DemoMain() {}

    /** @param arguments the class path of a node, and then flags for its JVM */
    public static void main(String[] arguments) {
        DemoMain main = new DemoMain();
        Runtime.getRuntime().addShutdownHook(new Thread(main::stop, "demo-stop"));
        int code = main.run(NameServerSpec.raftns()
                .from(arguments[0])
                .withFlags(List.of(arguments).subList(1, arguments.length)));
        if (!main.signalled) { // otherwise the JVM is already ending, with the signal's exit code
            System.exit(code);
        }
    }

    @SuppressWarnings("IllegalCatch") // every failure is reported as a message instead of a stack trace
    private int run(NameServerSpec nodes) {
        try {
            Demo.download(System.out);
            runInLab(nodes);
            System.out.println("\nAll processes of the demo have stopped. Next: docs/quickstart.md");
            return 0;
        } catch (Exception | AssertionError failure) {
            System.err.println(
                    signalled
                            ? "\ndemo: interrupted; all its processes have stopped"
                            : "demo: failed: " + Objects.requireNonNullElse(failure.getMessage(), failure.toString()));
            return 1;
        } finally {
            stopped.countDown();
        }
    }

    private static void runInLab(NameServerSpec nodes) throws IOException, InterruptedException {
        try (Lab lab = Lab.open("demo")) {
            try {
                System.out.println("The logs are in " + lab.directory("") + ".");
                Demo.run(lab, nodes, System.out);
            } finally {
                Thread.interrupted(); // clears the flag, so that the lab waits for its children and deletes their data
            }
        }
    }

    private void stop() {
        signalled = true;
        mainThread.interrupt();
        try {
            if (!stopped.await(STOP_SECONDS, TimeUnit.SECONDS)) {
                System.err.println("demo: its processes were killed, but their data may be left in target/lab");
            }
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }
}
