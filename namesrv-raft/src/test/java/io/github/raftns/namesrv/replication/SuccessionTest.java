package io.github.raftns.namesrv.replication;

import static org.assertj.core.api.Assertions.assertThat;

import com.alipay.sofa.jraft.entity.PeerId;
import com.alipay.sofa.jraft.util.Endpoint;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class SuccessionTest {
    private static final Endpoint ELDER = new Endpoint("elder", 1);
    private static final Endpoint YOUNGER = new Endpoint("younger", 1);
    private static final List<Endpoint> SENIORITY = List.of(ELDER, YOUNGER);

    @Test
    void theElderSucceedsThoughSomeEntriesAreOnTheirWay() {
        assertThat(Succession.heirAmong(Map.of(ELDER, 100L, YOUNGER, 100 + Succession.LAG_MAX), SENIORITY))
                .isEqualTo(new PeerId("elder", 1));
    }

    @Test
    void notWhenItLags() {
        assertThat(Succession.heirAmong(Map.of(ELDER, 100L, YOUNGER, 101 + Succession.LAG_MAX), SENIORITY))
                .isEqualTo(new PeerId("younger", 1));
    }

    @Test
    void norWhenItIsConnectedAndSilent() {
        assertThat(Succession.heirAmong(Map.of(YOUNGER, 100L), SENIORITY)).isEqualTo(new PeerId("younger", 1));
    }

    @Test
    void raftChoosesWhenNobodyIsKnownToDo() {
        assertThat(Succession.heirAmong(Map.of(), SENIORITY)).isEqualTo(PeerId.ANY_PEER);
        assertThat(Succession.heirAmong(Map.of(ELDER, 100L), List.of())).isEqualTo(PeerId.ANY_PEER);
    }
}
