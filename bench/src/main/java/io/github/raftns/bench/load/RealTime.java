package io.github.raftns.bench.load;

import io.netty.channel.EventLoop;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Lets an event loop have a core whenever it wants one, by chrt(1). Where that is not permitted, chrt says so and nothing changes. */
final class RealTime {
    private final String threadId;

    RealTime(EventLoop loop) throws InterruptedException {
        Path task = loop.submit(() -> Files.readSymbolicLink(Path.of("/proc/thread-self")))
                .sync()
                .getNow();
        threadId = task.getFileName().toString();
    }

    void begin() throws InterruptedException {
        schedule("--fifo", "1");
    }

    void end() throws InterruptedException {
        schedule("--other", "0");
    }

    private void schedule(String policy, String priority) throws InterruptedException {
        try {
            new ProcessBuilder("chrt", policy, "--pid", priority, threadId)
                    .redirectError(ProcessBuilder.Redirect.INHERIT)
                    .start()
                    .waitFor();
        } catch (IOException missing) {
            throw new UncheckedIOException(missing);
        }
    }
}
