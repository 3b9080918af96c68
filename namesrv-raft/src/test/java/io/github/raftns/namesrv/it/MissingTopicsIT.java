package io.github.raftns.namesrv.it;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks what a real node and {@code ns topics} say of masters that lack topics. */
@Timeout(120)
class MissingTopicsIT {
    @AutoClose
    private static Cluster cluster;

    private static Operator operator;

    @BeforeAll
    static void start(@TempDir Path directory) throws IOException {
        cluster = Cluster.start(directory, 1, Map.of());
        operator = new Operator(cluster);
        cluster.broker("full")
                .at("127.0.0.1:1")
                .withTopics("full", "orders", "audit")
                .register(1);
        cluster.broker("partial").withTopics("partial", "orders").register(1);
        cluster.broker("empty").withTopics("empty", "TBW102", "%RETRY%billing").register(1);
        cluster.broker("headless").withId(1).withTopics("headless").register(1);
    }

    @Test
    void theConsoleWarnsOnlyOfAMasterWithoutApplicationTopics() {
        assertThat(cluster.page(1, "/api/problems"))
                .containsOnlyOnce("no-topics")
                .contains("ns topics spread --from full --to empty");
    }

    @Test
    void theCheckListsEveryMasterAndItsCommandsKeepToTheSelection() {
        assertThat(operator.fail("topics", "check"))
                .containsPattern("empty +2 +0 +audit, orders")
                .contains("on 2 of 3 masters", "headless has no master", "are not compared")
                .doesNotContain("RETRY");
        assertThat(operator.fail("topics", "check", "--all", "--cluster", "LabCluster"))
                .containsPattern("partial +audit +missing")
                .containsPattern("empty +orders +missing");
        assertThat(operator.fail("topics", "check", "--broker", "partial", "--topic", "audit"))
                .contains("ns topics spread --from full --to partial --topic audit")
                .doesNotContain("--to empty");
        assertThat(operator.fail("topics", "check", "--topic", "audit"))
                .contains("ns topics spread --from full --to empty --to partial --topic audit");
        assertThat(operator.fail("topics", "check", "--exclude", "audit", "--json")
                        .replace('"', '\'')
                        .strip())
                .startsWith(
                        "{'missing':[{'cluster':'LabCluster','broker':'empty','topic':'orders','state':'missing','source':'full'}],"
                                + "'commands':['ns topics spread --from full --to empty --exclude audit'],'settings':[],");
        assertThat(operator.run("topics", "check", "--exclude", "audit,orders")).contains("Every master has");
        assertThat(operator.run("explain", "audit")).contains("but not empty, partial");
    }

    @Test
    void aDryRunNamesTheTopicsThatWouldLoseTheirLastWritableBrokerAndDrainsNothing() {
        assertThat(operator.fail("drain", "full", "--dry-run"))
                .contains("audit")
                .doesNotContain("orders");
        assertThat(operator.run("drain", "partial", "--dry-run")).contains("has another writable broker");
        assertThat(operator.run("brokers")).doesNotContain("drained");
    }

    @ParameterizedTest
    @CsvSource({
        "check --exclude oders, did you mean 'orders'",
        "check --cluster LabCluste, did you mean 'LabCluster'",
        "check --broker emty, did you mean 'empty'",
        "spread --from full --to empty;full, full is the source",
        "spread --from full --to emty, did you mean 'empty'",
        "spread --from full --to headless, headless has no master",
        "spread --from full --to empty, connection refused; check that it runs"
    })
    void aMistakeGetsOneLine(String command, String message) {
        assertThat(operator.fail(("topics " + command).split(" ")))
                .contains(message)
                .hasLineCount(1);
    }
}
