package io.github.raftns.agent;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

final class AgentLogTest {
    private final AtomicLong nanos = new AtomicLong();
    private final List<String> lines = new ArrayList<>();
    private final AgentLog log = new AgentLog(lines::add, nanos::get);

    @Test
    void aLineIsRepeatedOnlyAfterAMinute() {
        log.write("moved");
        log.write("moved");
        log.write("polls");
        nanos.addAndGet(Duration.ofMinutes(1).toNanos());
        log.write("moved");

        assertThat(lines).containsExactly("raftns-agent moved", "raftns-agent polls", "raftns-agent moved");
    }

    @Test
    void evenAnErrorBecomesOneLine() {
        log.guard("start", () -> {
            throw new NoClassDefFoundError("first\r\nsecond");
        });

        assertThat(lines)
                .singleElement()
                .asString()
                .contains("could not start: java.lang.NoClassDefFoundError: first second at ");
    }

    @Test
    void aStartWithoutRocketMqSaysWhatToDo() {
        new Agent(AgentOptions.parse(""), log, nanos::get).attachToOwnClassPath();

        assertThat(lines).singleElement().asString().contains("is not active", "beside rocketmq-client");
    }
}
