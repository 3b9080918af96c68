package io.github.raftns.rpc.log;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.util.LogbackMDCAdapter;
import ch.qos.logback.core.read.ListAppender;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class NonBlockingAppenderTest {
    @Test
    void whileTheOutputIsBlockedLinesAreDroppedAndCountedButTheLastErrorIsKept() {
        CompletableFuture<Void> blocked = new CompletableFuture<>();
        CompletableFuture<Void> readAgain = new CompletableFuture<>();
        ListAppender<ILoggingEvent> output = new ListAppender<>() {
            @Override
            protected void append(ILoggingEvent line) {
                blocked.complete(null);
                readAgain.join();
                super.append(line);
            }
        };
        output.start();
        LoggerContext context = new LoggerContext();
        context.setMDCAdapter(new LogbackMDCAdapter());
        NonBlockingAppender queue = new NonBlockingAppender();
        queue.setContext(context);
        queue.setMaxFlushTime(0);
        queue.addAppender(output);
        queue.start();
        Logger log = context.getLogger("test");
        log.addAppender(queue);
        log.info("first");
        blocked.join();
        long droppedBefore = NonBlockingAppender.droppedLines();

        for (int line = 0; line < NonBlockingAppender.LINES_MAX; line++) {
            log.info("change");
        }
        log.error("fault");
        readAgain.complete(null);
        queue.stop();

        int dropped = NonBlockingAppender.RESERVED_FOR_ERRORS;
        assertThat(NonBlockingAppender.droppedLines() - droppedBefore).isEqualTo(dropped);
        assertThat(output.list)
                .map(ILoggingEvent::getMessage)
                .endsWith("change", "event=log-dropped lines=" + dropped, "fault");
    }
}
