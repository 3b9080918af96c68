package io.github.raftns.namesrv.node;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.core.spi.FilterReply;
import com.alipay.sofa.jraft.core.NodeImpl;
import com.alipay.sofa.jraft.core.Replicator;
import com.alipay.sofa.jraft.core.ReplicatorGroupImpl;
import com.alipay.sofa.jraft.rpc.impl.AbstractClientService;
import io.github.raftns.namesrv.testing.ClassTexts;
import java.io.IOException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class UnreachablePeerFilterTest {
    @Test
    void everyDroppedFormatIsOneThatJRaftLogs() throws IOException {
        String texts =
                ClassTexts.of(NodeImpl.class, Replicator.class, ReplicatorGroupImpl.class, AbstractClientService.class);

        assertThat(UnreachablePeerFilter.FORMATS).allMatch(texts::contains);
    }

    @ParameterizedTest
    @CsvSource({
        "WARN, Fail to issue RPC to {}, DENY",
        "INFO, Fail to issue RPC to {}, NEUTRAL",
        "WARN, Fail to append entries, NEUTRAL"
    })
    void onlyLinesAboutUnreachablePeersAreDroppedAndNoneAtTheLevelInfo(String level, String format, FilterReply reply) {
        Logger logger = new LoggerContext().getLogger(Replicator.class);
        logger.setLevel(Level.valueOf(level));

        assertThat(new UnreachablePeerFilter().decide(null, logger, Level.WARN, format, null, null))
                .isEqualTo(reply);
    }
}
