package io.github.raftns.namesrv.replication.lifecycle;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.namesrv.state.cluster.Bootstrap;
import io.github.raftns.namesrv.state.cluster.LogPosition;
import io.github.raftns.namesrv.state.cluster.RaftConfiguration;
import io.github.raftns.rpc.testing.ManualTime;
import io.github.raftns.rpc.wire.AdminReply;
import io.github.raftns.rpc.wire.AdminRequest;
import io.github.raftns.rpc.wire.AdminResult;
import io.github.raftns.rpc.wire.RecoverCluster;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class LostFilesTest {
    private static final MemberReports ALL_DAMAGED =
            ReportBuilder.damaged(1).hearing(ReportBuilder.damaged(2), ReportBuilder.damaged(3));
    private static final MemberReports WITH_LEADER =
            ReportBuilder.damaged(1).hearing(ReportBuilder.leader(2), ReportBuilder.follower(3));

    private final ManualTime time = new ManualTime();
    private final List<Long> saves = new ArrayList<>();
    private long applied = 10;
    private Optional<String> failure = Optional.empty();
    private final LostFiles lost = new LostFiles(runtime(), "000004.log was deleted", time);

    @Test
    void anEntryThatIsAppliedAfterASaveIsSavedToo() {
        lost.saveIfDue();
        lost.saveIfDue();
        applied = 11;
        lost.saveIfDue();

        assertThat(saves).containsExactly(10L, 11L);
    }

    @Test
    void aFailedSaveIsReportedAndRepeated() {
        failure = Optional.of("the disk is full");
        lost.saveIfDue();
        assertThat(lost.adjust(new Step.Wait("no majority"), ALL_DAMAGED))
                .asString()
                .contains("the disk is full");

        failure = Optional.empty();
        time.advance(Duration.ofSeconds(10));
        lost.saveIfDue();

        assertThat(lost.adjust(new Step.Wait("no majority"), ALL_DAMAGED))
                .asString()
                .contains("has saved its state");
    }

    @Test
    void theNodeHealsOnlyFromALeaderThatHasLasted() {
        Step join = new Step.Join(ReportBuilder.leader(2).report(), "damaged");
        assertThat(lost.adjust(join, WITH_LEADER)).isInstanceOf(Step.Wait.class);
        time.advance(Duration.ofMinutes(1));
        assertThat(lost.adjust(join, ALL_DAMAGED)).isInstanceOf(Step.Wait.class);
        assertThat(lost.adjust(join, WITH_LEADER)).isInstanceOf(Step.Wait.class);

        time.advance(Duration.ofSeconds(5));

        assertThat(lost.adjust(join, WITH_LEADER)).isEqualTo(join);
    }

    @Test
    void aRecoveryFromAStateThatCannotBeSavedIsRefusedWithTheCause() {
        failure = Optional.of("the disk is full");
        AdminCommands commands = new AdminCommands(
                ReportBuilder.damaged(1).settings(Bootstrap.NEVER), null, UUID::randomUUID, lost::save);
        AdminRequest confirmed = AdminRequest.newBuilder()
                .setRecover(RecoverCluster.newBuilder()
                        .setConfirm(ReportBuilder.HISTORY.id().toString()))
                .build();
        CompletableFuture<AdminReply> reply = new CompletableFuture<>();

        assertThat(commands.execute(new AdminCommands.Call(confirmed, true, reply), ALL_DAMAGED, Optional.empty()))
                .isEmpty();
        assertThat(reply.join().getResult()).isEqualTo(AdminResult.REFUSED);
        assertThat(reply.join().getMessage()).contains("node n1", "the disk is full", "--lost");
    }

    private RaftRuntime runtime() {
        return (RaftRuntime) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {RaftRuntime.class}, (proxy, method, arguments) -> {
                    if (method.getName().equals("status")) {
                        return new RaftStatus(
                                false,
                                1,
                                RaftConfiguration.NONE,
                                LogPosition.NONE,
                                applied,
                                ReportBuilder.THREE,
                                LogPosition.NONE);
                    }
                    saves.add(applied);
                    return failure;
                });
    }
}
