package io.github.raftns.agent;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.agent.decision.AgentLog;
import io.github.raftns.agent.decision.AgentState;
import java.io.ByteArrayOutputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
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
    void aLineAndItsNewlineReachStandardErrorInOneWrite() {
        List<String> writes = new CopyOnWriteArrayList<>();
        OutputStream recorder = new ByteArrayOutputStream() {
            @Override
            public synchronized void write(byte[] bytes, int offset, int length) {
                writes.add(new String(bytes, offset, length, StandardCharsets.UTF_8));
            }
        };
        PrintStream original = System.err;
        System.setErr(new PrintStream(recorder, true, StandardCharsets.UTF_8) {}); // a subclass writes as in Java 8
        try {
            RaftnsAgent.LOG.info("moved");
        } finally {
            System.setErr(original);
        }

        assertThat(writes).anyMatch(text -> text.endsWith("Z raftns-agent moved" + System.lineSeparator()));
    }

    @Test
    void laterOptionsAreMergedAndOneThatIsDroppedIsNamed() {
        AgentState agent = new AgentState(nanos::get);
        agent.addOptions("poll=2s,exclude=orders", log);

        agent.addOptions("exclude=payments,exclude=orders,poll=9s,resendAfter=1s", log);

        assertThat(agent.options())
                .hasToString("poll=2s,retryBusy=true,resendAfter=1s,exclude=orders,exclude=payments");
        assertThat(lines)
                .containsExactly("raftns-agent ignores the option poll=9s, because an earlier start gave poll=2s.");
    }

    @Test
    void aBadLaterOptionTurnsTheAgentOffForGood() {
        AgentState agent = new AgentState(nanos::get);
        agent.addOptions("enabled=true", log);

        agent.addOptions("exclud=orders", log);
        agent.addOptions("exclude=orders", log);

        assertThat(agent.options().isEnabled()).isFalse();
        assertThat(lines).hasSize(2).first().asString().contains("is not active", "'exclud=orders'");
        assertThat(lines).last().asString().contains("ignores the options 'exclude=orders'");
    }

    @Test
    void aStartWithoutRocketMqSaysWhatToDo() {
        new Agent(log).attachToOwnClassPath();

        assertThat(lines).singleElement().asString().contains("is not active", "beside rocketmq-client");
    }
}
