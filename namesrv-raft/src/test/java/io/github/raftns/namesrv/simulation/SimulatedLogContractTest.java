package io.github.raftns.namesrv.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.namesrv.replication.leadership.Leadership;
import io.github.raftns.namesrv.replication.leadership.ReadPolicy;
import io.github.raftns.namesrv.state.cluster.Member;
import io.github.raftns.namesrv.state.command.Command;
import io.github.raftns.namesrv.state.outcome.Outcome;
import io.github.raftns.namesrv.state.row.Origin;
import io.github.raftns.namesrv.testing.LogContract;
import io.github.raftns.rpc.model.LogIndex;
import io.github.raftns.rpc.model.Term;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.MethodSource;

/** Checks that the simulated log keeps the contract of the real one, whatever the seed. */
@ParameterizedClass
@MethodSource("seeds")
class SimulatedLogContractTest extends LogContract {
    private static final long STABLE = 30 * EventScheduler.SECOND;
    private static final long LOOK = 5 * EventScheduler.MILLI;

    @Parameter
    private long seed;

    static LongStream seeds() {
        return LongStream.rangeClosed(1, 100);
    }

    @Override
    protected Group group() {
        return new Simulated(seed);
    }

    private static final class Simulated implements Group {
        private final EventScheduler world;
        private final SimulatedNetwork links;
        private final List<SimulatedNode> nodes = new ArrayList<>();
        private final SimulatedRaft raft;
        private final Set<Integer> isolated = new HashSet<>();

        Simulated(long seed) {
            world = new EventScheduler(seed);
            links = new SimulatedNetwork(world);
            List<Member> members =
                    IntStream.range(0, 3).mapToObj(SimulatedNode::member).toList();
            for (int i = 0; i < 3; i++) {
                nodes.add(new SimulatedNode(world, links, i, members, 1, NodeOverrides.NONE));
            }
            raft = new SimulatedRaft(world, links, nodes, (node, command) -> {}, entry -> {});
            SimulatedAddresses addresses = new SimulatedAddresses(links);
            for (SimulatedNode node : nodes) {
                node.connect(
                        new PeerTrafficListener() {},
                        raft,
                        member -> nodes.get(members.indexOf(member)),
                        addresses,
                        applied -> {});
                node.start(0);
            }
            raft.start();
        }

        private void await(BooleanSupplier condition) {
            long until = world.now() + STABLE;
            while (!condition.getAsBoolean()) {
                assertThat(world.now()).as(world.story()).isLessThan(until);
                world.runUntil(world.now() + LOOK);
            }
        }

        private Optional<SimulatedNode> agreed() {
            List<SimulatedNode> together = nodes.stream()
                    .filter(each -> each.isRunning() && !isolated.contains(each.number()))
                    .toList();
            List<SimulatedNode> leaders =
                    together.stream().filter(each -> each.belief().isLeader()).toList();
            if (leaders.size() != 1) {
                return Optional.empty();
            }
            SimulatedNode leader = leaders.get(0);
            Leadership belief = leader.belief();
            boolean all = together.stream()
                    .allMatch(each -> each.belief().leader().equals(Optional.of(leader.member()))
                            && each.belief().term().equals(belief.term()));
            return all ? Optional.of(leader) : Optional.empty();
        }

        @Override
        public int leader() {
            await(() -> agreed().isPresent());
            return agreed().orElseThrow().number();
        }

        @Override
        public Term term(int node) {
            return nodes.get(node).belief().term();
        }

        @Override
        public boolean believesItLeads(int node) {
            return nodes.get(node).belief().isLeader();
        }

        @Override
        public CompletionStage<Outcome> propose(int node, Command command) {
            return raft.proposer(nodes.get(node)).propose(command, Origin.NONE);
        }

        @Override
        public CompletionStage<Outcome> propose(int node, Command command, Term expected) {
            return raft.proposer(nodes.get(node)).propose(command, Origin.NONE, expected);
        }

        @Override
        public Outcome word(CompletionStage<Outcome> outcome) {
            CompletableFuture<Outcome> reply = outcome.toCompletableFuture();
            await(reply::isDone);
            return reply.join();
        }

        @Override
        public boolean reads(int node, Duration timeout) {
            CompletableFuture<Void> read = raft.barrier(nodes.get(node))
                    .await(new ReadPolicy.Linearizable(), timeout)
                    .toCompletableFuture();
            await(read::isDone);
            return !read.isCompletedExceptionally();
        }

        @Override
        public Set<String> brokers(int node) {
            Set<String> names = new TreeSet<>();
            nodes.get(node)
                    .views()
                    .view()
                    .groups()
                    .forEach(group -> group.replicas()
                            .values()
                            .forEach(each -> names.add(each.key().name().value())));
            return names;
        }

        @Override
        public void isolate(int node) {
            isolated.add(node);
            for (int i = 0; i < 3; i++) {
                if (i != node) {
                    links.cut(i, node);
                    links.cut(node, i);
                }
            }
        }

        @Override
        public void heal() {
            for (int node : isolated) {
                for (int i = 0; i < 3; i++) {
                    if (i != node) {
                        links.heal(i, node);
                        links.heal(node, i);
                    }
                }
            }
            isolated.clear();
        }

        @Override
        public void stop(int node) {
            nodes.get(node).crash();
        }

        @Override
        public void restart(int node) {
            nodes.get(node).start(0);
        }

        @Override
        public void keepLog(int node) {
            // all simulated nodes share one log, so a node has no log of its own to keep
        }

        @Override
        public void restartAhead(int node) {
            nodes.get(node).start(nodes.get(node).applied());
        }

        @Override
        public void awaitEqualAt(LogIndex index) {
            // the digest of an entry is gone once the next is applied, and nothing is proposed meanwhile
            await(() ->
                    nodes.stream().filter(SimulatedNode::isRunning).allMatch(each -> each.applied() >= index.value()));
            assertThat(nodes.stream()
                            .filter(SimulatedNode::isRunning)
                            .map(each -> each.point().digest())
                            .distinct())
                    .hasSize(1);
        }

        @Override
        public void close() {
            // nothing runs
        }
    }
}
