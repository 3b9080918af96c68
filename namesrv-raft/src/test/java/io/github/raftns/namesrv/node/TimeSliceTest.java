package io.github.raftns.namesrv.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class TimeSliceTest {
    private static final Path SCHEDULING = Path.of("/proc/thread-self/sched");

    private final ExecutorService thread = Executors.newSingleThreadExecutor();

    @AfterEach
    void end() {
        thread.shutdown();
    }

    @Test
    void theThreadGetsItAndOneThatItStartsDoesNot() throws Exception {
        assumeTrue(Files.isReadable(SCHEDULING) && kernelHeedsIt(), "needs Linux 6.12 and " + SCHEDULING);
        FutureTask<Long> ofChild = new FutureTask<>(TimeSliceTest::sliceNanos);

        TimeSlice.shorten(List.of(thread));
        thread.execute(() -> new Thread(ofChild).start());

        assertThat(thread.submit(TimeSliceTest::sliceNanos).get()).isEqualTo(TimeSlice.NANOS);
        assertThat(ofChild.get()).isGreaterThan(TimeSlice.NANOS);
    }

    private static boolean kernelHeedsIt() {
        int[] release = Arrays.stream(System.getProperty("os.version").split("\\D", 3))
                .limit(2)
                .mapToInt(Integer::parseInt)
                .toArray();
        return Arrays.compare(release, new int[] {6, 12}) >= 0;
    }

    private static long sliceNanos() throws IOException {
        return Long.parseLong(Files.readString(SCHEDULING).replaceFirst("(?s).*se\\.slice\\D+(\\d+).*", "$1"));
    }
}
