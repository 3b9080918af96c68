package io.github.raftns.namesrv.state.inspect;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.namesrv.state.view.RouteViewHolder;
import io.github.raftns.rpc.wire.FailoverStatus;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class GroupReportTest {
    private final List<FailoverStatus> groups = new ArrayList<>();

    @Test
    void manyProblemsAreCutAndAGroupWithoutAMasterComesFirst() {
        for (int i = 0; i < 11; i++) {
            groups.add(withLiveMaster("held-" + i).setHeld(true).build());
        }
        groups.add(FailoverStatus.newBuilder().setName("z").setLacksMaster(true).build());

        assertThat(report().problems())
                .hasSize(11)
                .endsWith("These are 10 of 12 groups. To see all, run: ns failover status")
                .first()
                .asString()
                .startsWith("z has no live master");
        assertThat(report().countWithoutMaster()).isOne();
    }

    @Test
    void aGroupOfOneReplicaIsAWarningButRaisesNoAlert() {
        groups.add(withLiveMaster("single").build());
        groups.add(withLiveMaster("pair")
                .addReplicas(FailoverStatus.Replica.newBuilder().setId(2).setInSync(true))
                .build());

        assertThat(report().warnings()).hasSize(2);
        assertThat(report().problems()).isEmpty();
        assertThat(report().countWithoutSuccessor()).isOne();
    }

    private static FailoverStatus.Builder withLiveMaster(String name) {
        return FailoverStatus.newBuilder()
                .setName(name)
                .setMasterId(1)
                .addReplicas(FailoverStatus.Replica.newBuilder()
                        .setId(1)
                        .setInSync(true)
                        .setAlive(true));
    }

    private GroupReport report() {
        return new GroupReport(groups, new RouteViewHolder().view());
    }
}
