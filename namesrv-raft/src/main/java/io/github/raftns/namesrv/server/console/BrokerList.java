package io.github.raftns.namesrv.server.console;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonInclude.Include;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.github.raftns.namesrv.server.http.RequestFailed;
import io.github.raftns.namesrv.state.inspect.LostBrokers.Departure;
import io.github.raftns.rpc.inspect.BrokerFilters;
import io.github.raftns.rpc.inspect.BrokerState;
import io.github.raftns.rpc.inspect.FenceText;
import io.github.raftns.rpc.inspect.GroupHealth;
import io.github.raftns.rpc.inspect.GroupReplica;
import io.github.raftns.rpc.model.BrokerAddress;
import io.github.raftns.rpc.model.BrokerId;
import io.github.raftns.rpc.model.BrokerIdentity;
import io.github.raftns.rpc.model.BrokerName;
import io.github.raftns.rpc.model.ClusterName;
import io.github.raftns.rpc.model.Printable;
import io.github.raftns.rpc.wire.BrokerRow;
import io.github.raftns.rpc.wire.FailoverStatus;
import io.github.raftns.rpc.wire.LostBroker;
import io.github.raftns.rpc.wire.RegisteredBrokers;
import io.github.raftns.rpc.wire.WriteMask;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Selects the rows of {@code /api/brokers} from a list of brokers, and counts the states of all rows. */
final class BrokerList {
    private static final Set<BrokerState> NOT_RUNNING =
            EnumSet.of(BrokerState.ABSENT, BrokerState.DOWN, BrokerState.FENCED, BrokerState.SUSPECT);

    private final String search;
    private final String onlyName;
    private final Set<BrokerState> wanted;
    private final boolean exactly;
    private final int limit;

    record Page(
            long index,
            int total,
            long running,
            Map<BrokerState, Long> counts,
            Map<String, Long> combinations,
            int matches,
            List<ShownRow> rows,
            Lost lost) {}

    @JsonInclude(Include.NON_ABSENT)
    record ShownRow(
            String name,
            Set<BrokerState> states,
            Optional<BrokerRow> broker,
            Optional<String> version,
            Optional<ShownReplica> replica,
            Optional<WriteMask> mask) {}

    record ShownReplica(String cluster, @JsonUnwrapped FailoverStatus.Replica replica) {}

    record Lost(int total, int matches, List<LostBroker> rows) {}

    private record Row(
            String name,
            Optional<BrokerRow> broker,
            Optional<GroupReplica> replica,
            Optional<WriteMask> mask,
            boolean lacksMaster) {
        Set<BrokerState> states() {
            Set<BrokerState> states = broker.isEmpty() && replica.isPresent()
                    ? EnumSet.of(replica.get().state())
                    : EnumSet.copyOf(BrokerState.of(broker, mask));
            if (lacksMaster) {
                states.remove(BrokerState.LIVE);
                states.add(BrokerState.NO_MASTER);
            }
            return states;
        }

        ShownRow shown(Map<BrokerIdentity, String> versions) {
            return new ShownRow(
                    name,
                    states(),
                    broker,
                    broker.map(BrokerList::identity).map(versions::get),
                    replica.map(each -> new ShownReplica(each.group().getCluster(), each.replica())),
                    mask);
        }
    }

    /**
     * @param onlyName a whole broker name, or empty for all
     * @param exactly whether a row must have all wanted states and no other, or just one of them
     */
    BrokerList(String search, String onlyName, Set<BrokerState> wanted, boolean exactly, int limit) {
        this.onlyName = onlyName;
        this.search = search.toLowerCase(Locale.ROOT);
        this.wanted = wanted;
        this.exactly = exactly;
        this.limit = limit;
    }

    Page page(RegisteredBrokers table, Map<BrokerIdentity, String> versions, List<Departure> lost) {
        List<Row> all = rows(table);
        List<Row> matches = all.stream().filter(this::matches).toList();
        long running = all.stream()
                .filter(row -> Collections.disjoint(row.states(), NOT_RUNNING))
                .count();
        Map<BrokerState, Long> counts = new EnumMap<>(BrokerState.class);
        for (BrokerState state : BrokerState.values()) {
            counts.put(
                    state,
                    all.stream().filter(row -> row.states().contains(state)).count());
        }
        Map<String, Long> combinations = all.stream()
                .collect(Collectors.groupingBy(
                        row -> row.states().stream().map(BrokerState::toString).collect(Collectors.joining(",")),
                        TreeMap::new,
                        Collectors.counting()));
        List<ShownRow> rows =
                matches.stream().limit(limit).map(row -> row.shown(versions)).toList();
        return new Page(
                table.getIndex(), all.size(), running, counts, combinations, matches.size(), rows, lost(table, lost));
    }

    /** Says that a broker, or a name without one, is in a state other than live. */
    record Trouble(BrokerState state, String name, String address, long sinceMillis, String reason) {}

    static List<Trouble> troubles(RegisteredBrokers table) {
        return rows(table).stream()
                .flatMap(row -> row.states().stream()
                        .filter(state -> state != BrokerState.LIVE)
                        .map(state -> trouble(row, state)))
                .toList();
    }

    private static Trouble trouble(Row row, BrokerState state) {
        BrokerRow broker = row.broker().orElse(BrokerRow.getDefaultInstance());
        String address = row.broker()
                .map(BrokerRow::getAddress)
                .or(() -> row.replica().map(each -> each.replica().getAddress()))
                .orElse("");
        return switch (state) {
            case FENCED -> new Trouble(state, row.name(), address, broker.getFencedSinceMillis(), FenceText.of(broker));
            case SUSPECT -> new Trouble(state, row.name(), address, 0, broker.getNotes());
            case DRAINED, WIPED ->
                new Trouble(
                        state,
                        row.name(),
                        address,
                        row.mask().map(WriteMask::getSinceMillis).orElse(0L),
                        "");
            default -> new Trouble(state, row.name(), address, 0, "");
        };
    }

    private static BrokerIdentity identity(BrokerRow broker) {
        return new BrokerIdentity(
                new ClusterName(broker.getCluster()),
                new BrokerName(broker.getName()),
                new BrokerId(broker.getId()),
                new BrokerAddress(broker.getAddress()));
    }

    /** Returns the lost brokers outside failover groups. A dead replica in such a group keeps a row until cleaned. */
    static List<Departure> withoutRows(RegisteredBrokers table, List<Departure> lost) {
        return lost.stream()
                .filter(left ->
                        !BrokerFilters.isUnderFailover(table, left.name().value()))
                .toList();
    }

    private Lost lost(RegisteredBrokers table, List<Departure> lost) {
        List<Departure> all = withoutRows(table, lost);
        List<Departure> matches = all.stream()
                .filter(left -> isSought(
                        left.name().value(),
                        Stream.of(left.name().value(), left.replica().address().value())))
                .sorted(Comparator.comparing(left -> left.name().value(), NaturalOrder::compare))
                .toList();
        return new Lost(
                all.size(),
                matches.size(),
                matches.stream().limit(limit).map(Departure::row).toList());
    }

    private static List<Row> rows(RegisteredBrokers table) {
        Map<String, WriteMask> masks =
                table.getMasksList().stream().collect(Collectors.toMap(WriteMask::getBrokerName, Function.identity()));
        Set<String> withMaster = table.getBrokersList().stream()
                .filter(broker -> broker.getId() == 0 && !broker.getFenced())
                .map(BrokerRow::getName)
                .collect(Collectors.toSet());
        Set<String> groupsWithoutMaster = GroupHealth.of(table.getGroupsList(), table).stream()
                .filter(GroupHealth::lacksMaster)
                .map(health -> health.group().getName())
                .collect(Collectors.toSet());
        List<GroupReplica> replicas = GroupReplica.of(table);
        Map<BrokerRow, GroupReplica> registered = new HashMap<>();
        replicas.forEach(replica -> replica.registration().ifPresent(broker -> registered.put(broker, replica)));
        List<Row> rows = new ArrayList<>();
        for (BrokerRow broker : table.getBrokersList()) {
            rows.add(new Row(
                    broker.getName(),
                    Optional.of(broker),
                    Optional.ofNullable(registered.get(broker)),
                    Optional.ofNullable(masks.get(broker.getName())),
                    groupsWithoutMaster.contains(broker.getName())
                            || (!broker.getFenced() && !withMaster.contains(broker.getName()))));
        }
        rows.forEach(row -> masks.remove(row.name()));
        masks.forEach(
                (name, mask) -> rows.add(new Row(name, Optional.empty(), Optional.empty(), Optional.of(mask), false)));
        for (GroupReplica replica : replicas) {
            if (replica.registration().isEmpty()) {
                String name = replica.group().getName();
                rows.add(new Row(
                        name,
                        Optional.empty(),
                        Optional.of(replica),
                        Optional.empty(),
                        groupsWithoutMaster.contains(name)));
            }
        }
        // The sort is stable, so the brokers of a name stay in the order of their ids.
        rows.sort(Comparator.comparing(Row::name, NaturalOrder::compare));
        return rows;
    }

    private boolean matches(Row row) {
        Stream<String> texts = row.broker()
                .map(broker -> Stream.of(
                        broker.getName(),
                        broker.getCluster(),
                        broker.getAddress(),
                        broker.getOuterAddress(),
                        broker.getZone()))
                .or(() -> row.replica()
                        .map(each -> Stream.of(
                                row.name(),
                                each.group().getCluster(),
                                each.replica().getAddress())))
                .orElseGet(() -> Stream.of(row.name()));
        return (exactly ? row.states().equals(wanted) : !Collections.disjoint(row.states(), wanted))
                && isSought(row.name(), texts);
    }

    private boolean isSought(String name, Stream<String> texts) {
        return (onlyName.isEmpty() || onlyName.equals(name))
                && texts.anyMatch(text -> text.toLowerCase(Locale.ROOT).contains(search));
    }

    /** Reads the names of states that are separated by commas. No name means all states. */
    static Set<BrokerState> parseStates(String names) {
        if (names.isEmpty()) {
            return EnumSet.allOf(BrokerState.class);
        }
        Set<BrokerState> states = EnumSet.noneOf(BrokerState.class);
        for (String name : names.split(",", -1)) {
            states.add(Arrays.stream(BrokerState.values())
                    .filter(state -> state.toString().equals(name))
                    .findFirst()
                    .orElseThrow(() -> RequestFailed.badRequest("state must be among "
                            + Arrays.toString(BrokerState.values()) + ", not \"" + Printable.excerpt(name) + "\"")));
        }
        return states;
    }
}
