package io.github.raftns.namesrv.simulation.pairs;

import io.github.raftns.namesrv.simulation.failover.ModelBroker;
import io.github.raftns.namesrv.state.row.FailoverGroup;
import io.github.raftns.rpc.wire.FailoverHeartbeat;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * Judges the elections of raftns without regard to stock. A loss is avoidable if the heartbeats that had reached the
 * leader showed its danger. Any other needs a {@link LossCause}.
 */
final class LossJudge {
    /** A log that grows this long after its master's last heartbeat is not just copying that master's last messages. */
    private static final long MASTER_WORKS_AFTER_MILLIS = 2_500;

    /** A master whose slave has got no message for longer may have failed since. */
    private static final long GROWTH_COUNTS_MILLIS = 8_000;

    private record Heard(int server, long millis, FailoverHeartbeat heartbeat) {}

    private final Side side;
    private final List<Heard> heard = new ArrayList<>();
    private final Set<LossCause> causes = EnumSet.noneOf(LossCause.class);
    private boolean ignoredADanger;

    LossJudge(Side side) {
        this.side = side;
    }

    void heard(int server, FailoverHeartbeat heartbeat) {
        heard.add(new Heard(server, side.millis(), heartbeat));
    }

    void restarted(int server) {
        heard.removeIf(each -> each.server() == server);
    }

    /** Judges an election that has just been committed. */
    void elected(FailoverGroup.Roles before, long winnerId, long decidedMillis) {
        if (before.master() == FailoverGroup.NO_MASTER) {
            return;
        }
        Optional<BrokerHost> former = hostOf(before.master());
        List<ModelBroker> winner =
                hostOf(winnerId).stream().map(host -> host.broker).toList();
        if (former.filter(host -> host.works() && host.broker.isMaster()).isPresent()) {
            causes.add(LossCause.MASTER_WORKED_UNSEEN);
            ignoredADanger |= before.inSync().stream().anyMatch(id -> wasSeenFed(id, before.master(), decidedMillis));
        }
        if (side.group.messagesMissingAt(winner) > 0) {
            causes.add(LossCause.NOT_KNOWN_TO_BE_CONFIRMED);
            long confirmed = before.inSync().stream()
                    .mapToLong(id -> confirmedOffset(id, before.masterEpoch(), decidedMillis))
                    .max()
                    .orElseThrow();
            ignoredADanger |= lastLength(winnerId, decidedMillis) < confirmed
                    && before.inSync().stream()
                            .flatMap(id -> hostOf(id).stream())
                            .anyMatch(host -> host.broker.logLength() >= confirmed);
        }
        if (former.filter(BrokerHost::hangs).isPresent()) {
            causes.add(LossCause.REPLACED_MASTER_RESUMED);
        }
    }

    boolean ignoredADanger() {
        return ignoredADanger;
    }

    Optional<LossCause> cause() {
        return side.group.wasCutByFormerMaster
                ? Optional.of(LossCause.SLAVE_MATCHED_SHORTER_LOG)
                : causes.stream().findFirst();
    }

    private boolean wasSeenFed(long slave, long master, long decidedMillis) {
        long silentSinceMillis = heard.stream()
                .filter(each -> each.heartbeat().getId() == master && each.millis() < decidedMillis)
                .mapToLong(Heard::millis)
                .max()
                .orElse(0);
        long fromMillis = Math.max(silentSinceMillis + MASTER_WORKS_AFTER_MILLIS, decidedMillis - GROWTH_COUNTS_MILLIS);
        return atLeader(slave, decidedMillis).stream()
                        .filter(each -> each.millis() >= fromMillis)
                        .mapToLong(each -> each.heartbeat().getMaxOffset())
                        .distinct()
                        .count()
                > 1;
    }

    /** Returns what a replica had shown as confirmed by its last heartbeat but one. */
    private long confirmedOffset(long id, int epoch, long decidedMillis) {
        List<Heard> ofEpoch = atLeader(id, decidedMillis).stream()
                .filter(each -> each.heartbeat().getEpoch() == epoch)
                .toList();
        // Heartbeats that a link has held up arrive together, and count as one.
        return IntStream.range(1, ofEpoch.size())
                .filter(next ->
                        ofEpoch.get(next).millis() - ofEpoch.get(next - 1).millis() > 500)
                .mapToLong(next -> ofEpoch.get(next - 1).heartbeat().getConfirmOffset())
                .max()
                .orElse(0);
    }

    /** Returns a log's length by the last heartbeat at any node, since the leader asks the others. */
    private long lastLength(long id, long untilMillis) {
        List<Heard> all = heard.stream()
                .filter(each -> each.heartbeat().getId() == id && each.millis() < untilMillis)
                .toList();
        return all.isEmpty() ? 0 : all.getLast().heartbeat().getMaxOffset();
    }

    private List<Heard> atLeader(long id, long untilMillis) {
        return heard.stream()
                .filter(each -> each.server() == side.servers.leader()
                        && each.heartbeat().getId() == id
                        && each.millis() < untilMillis)
                .toList();
    }

    /** A replica that has lost its store has another id by now. */
    private Optional<BrokerHost> hostOf(long id) {
        return side.replicas().stream().filter(host -> host.broker.id == id).findFirst();
    }
}
