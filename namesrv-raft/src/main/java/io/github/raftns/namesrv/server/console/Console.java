package io.github.raftns.namesrv.server.console;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.github.raftns.namesrv.replication.leadership.LeaderAge;
import io.github.raftns.namesrv.request.access.Privilege;
import io.github.raftns.namesrv.server.http.Readiness;
import io.github.raftns.namesrv.server.http.Request;
import io.github.raftns.namesrv.server.http.RequestFailed;
import io.github.raftns.namesrv.server.http.Response;
import io.github.raftns.namesrv.server.http.Route;
import io.github.raftns.namesrv.state.cluster.Member;
import io.github.raftns.namesrv.state.inspect.LostBrokers;
import io.github.raftns.namesrv.state.inspect.TopicRemovals;
import io.github.raftns.namesrv.state.inspect.UnroutedTopics;
import io.github.raftns.namesrv.state.row.FailoverGroup;
import io.github.raftns.namesrv.state.row.ReplicaRecord;
import io.github.raftns.namesrv.state.view.GroupView;
import io.github.raftns.namesrv.state.view.RouteView;
import io.github.raftns.rpc.inspect.AvoidedBrokers;
import io.github.raftns.rpc.inspect.BrokerFilters;
import io.github.raftns.rpc.inspect.EventPages;
import io.github.raftns.rpc.inspect.GroupHealth;
import io.github.raftns.rpc.message.RequestCode;
import io.github.raftns.rpc.model.BrokerIdentity;
import io.github.raftns.rpc.model.BrokerName;
import io.github.raftns.rpc.model.ClusterName;
import io.github.raftns.rpc.model.Names;
import io.github.raftns.rpc.model.TopicName;
import io.github.raftns.rpc.time.Futures;
import io.github.raftns.rpc.time.MonotonicClock;
import io.github.raftns.rpc.time.WallClock;
import io.github.raftns.rpc.wire.AdminReply;
import io.github.raftns.rpc.wire.ClientQuery;
import io.github.raftns.rpc.wire.EventPage;
import io.github.raftns.rpc.wire.EventQuery;
import io.github.raftns.rpc.wire.ExplainRequest;
import io.github.raftns.rpc.wire.RegisteredBrokers;
import io.github.raftns.rpc.wire.TopicExplanation;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Answers the routes of the web console. None of them changes anything. */
public final class Console {
    private static final Logger LOG = LoggerFactory.getLogger(Console.class);
    private static final String WORKER = "console";
    private static final int ROWS_DEFAULT = 100;

    /** Every list has the same row limit as a page of events. */
    private static final int ROWS_MAX = EventPages.SIZE_MAX;

    private final Node node;
    private final ClusterReport clusterWithCallers;
    private final ClusterReport clusterWithoutCallers;

    /**
     * Holds the parts of the node that the console reads, which last as long as the process.
     *
     * @param listMembers answers as {@code ns member list} is answered, also while the node waits to join
     * @param runtime empty while the node serves no clients
     */
    public record Node(
            Member self,
            String version,
            Supplier<Readiness> readiness,
            Supplier<CompletionStage<AdminReply>> listMembers,
            Supplier<Optional<Serving>> runtime,
            WallClock wallClock,
            MonotonicClock clock) {}

    /**
     * Holds the parts of a serving runtime that the console reads.
     *
     * @param lookups counts the route lookups since the runtime started
     * @param registrations counts the registration requests since then
     */
    public record Serving(
            Supplier<RouteView> view,
            LostBrokers lostBrokers,
            TopicRemovals topicRemovals,
            LeaderAge leaderAge,
            Supplier<Map<BrokerIdentity, String>> brokerVersions,
            MemberRequests members,
            LongSupplier lookups,
            LongSupplier registrations) {}

    /** @param load null while the node serves no clients */
    record NodePage(
            String nodeId,
            String version,
            long timeMillis,
            @JsonUnwrapped Readiness readiness,
            boolean serving,
            @JsonUnwrapped Load load) {}

    record Load(
            int brokers, int topics, List<String> clusters, long leaderAgeMillis, long lookups, long registrations) {}

    record UnroutedPage(
            int withoutRoute,
            int withoutMaster,
            int unnamed,
            int closed,
            @JsonUnwrapped TopicSearch.Page topics) {}

    record Explained(TopicExplanation explanation) {}

    record Events(EventPage page) {}

    private Console(Node node) {
        this.node = node;
        clusterWithCallers = new ClusterReport(node);
        clusterWithoutCallers = new ClusterReport(node);
    }

    public static List<Route> routes(Node node) {
        Console console = new Console(node);
        return List.of(
                // The page shows brokers and events, so a browser is asked for the key once, before it loads.
                local("/", request -> ConsoleFiles.page()).needing(Privilege.of(RequestCode.LIST_EVENTS)),
                local("/console/*", request -> ConsoleFiles.at(request.path())),
                local("/api/node", request -> console.describeNode()),
                Route.get("/api/cluster", WORKER, console::cluster),
                Route.get("/api/brokers", WORKER, console::brokers).needing(Privilege.of(RequestCode.BROKER_TABLE)),
                Route.get("/api/groups", WORKER, console::groups).needing(Privilege.of(RequestCode.BROKER_TABLE)),
                Route.get("/api/clients", WORKER, console::clients).needing(Privilege.of(RequestCode.LIST_CLIENTS)),
                Route.get("/api/lookups", WORKER, console::lookups)
                        .needing(Privilege.of(RequestCode.LIST_FAILED_LOOKUPS)),
                local("/api/topics", console::topics),
                local("/api/unrouted", console::unrouted).needing(Privilege.of(RequestCode.LIST_EVENTS)),
                local("/api/kv", console::items),
                Route.get("/api/problems", WORKER, console::problems).needing(Privilege.of(RequestCode.LIST_EVENTS)),
                Route.get("/api/explain", WORKER, console::explain).needing(Privilege.of(RequestCode.EXPLAIN_TOPIC)),
                Route.get("/api/events", WORKER, console::events).needing(Privilege.of(RequestCode.LIST_EVENTS)));
    }

    private static Route local(String path, Function<Request, Response> answer) {
        return Route.get(path, WORKER, request -> CompletableFuture.completedFuture(answer.apply(request)));
    }

    private CompletionStage<Response> cluster(Request request) {
        return (request.showsCallers() ? clusterWithCallers : clusterWithoutCallers).get(request);
    }

    private Response describeNode() {
        Optional<Load> load = node.runtime().get().map(Console::loadOf);
        return Response.json(new NodePage(
                node.self().id().value(),
                node.version(),
                node.wallClock().millis(),
                node.readiness().get(),
                load.isPresent(),
                load.orElse(null)));
    }

    private static Load loadOf(Serving runtime) {
        RouteView view = runtime.view().get();
        return new Load(
                view.brokerCount(),
                view.topicCount(),
                clustersOf(view),
                runtime.leaderAge().millis(),
                runtime.lookups().getAsLong(),
                runtime.registrations().getAsLong());
    }

    private static List<String> clustersOf(RouteView view) {
        return Stream.concat(
                        view.groups().stream()
                                .flatMap(group -> group.replicas().values().stream())
                                .map(ReplicaRecord::cluster),
                        view.failoverGroups().map(FailoverGroup::cluster))
                .map(ClusterName::value)
                .distinct()
                .sorted(NaturalOrder::compare)
                .toList();
    }

    private CompletionStage<Response> brokers(Request request) {
        BrokerList list = new BrokerList(
                name(request, "search"),
                name(request, "name"),
                BrokerList.parseStates(request.text("state")),
                request.flag("exactly"),
                limit(request));
        Serving runtime = runtime();
        String only = name(request, "cluster");
        return fromRegisteredBrokers(request, table -> {
            RouteView view = runtime.view().get();
            List<LostBrokers.Departure> lost = runtime.lostBrokers().of(view).stream()
                    .filter(left -> only.isBlank() || left.mayBeOf(new ClusterName(only), view))
                    .toList();
            return list.page(table, runtime.brokerVersions().get(), lost);
        });
    }

    private CompletionStage<Response> groups(Request request) {
        return fromRegisteredBrokers(request, new GroupList(name(request, "search"), limit(request))::page);
    }

    private CompletionStage<Response> fromRegisteredBrokers(Request request, Function<RegisteredBrokers, ?> page) {
        String only = name(request, "cluster");
        return registeredBrokers()
                .thenApplyAsync(
                        answer -> {
                            RegisteredBrokers all = answer.parse(RegisteredBrokers.parser());
                            return answer.response(
                                    page.apply(only.isBlank() ? all : ofCluster(all, new ClusterName(only))));
                        },
                        request.executor());
    }

    /** The table has no cluster for the write mask of a name without brokers, but the view has. */
    private RegisteredBrokers ofCluster(RegisteredBrokers all, ClusterName cluster) {
        RouteView view = runtime().view().get();
        RegisteredBrokers chosen = BrokerFilters.ofCluster(all, cluster.value()::equals);
        return chosen.toBuilder()
                .clearMasks()
                .addAllMasks(chosen.getMasksList().stream()
                        .filter(mask -> {
                            GroupView group = view.group(new BrokerName(mask.getBrokerName()));
                            return group == null || group.isOf(cluster);
                        })
                        .toList())
                .build();
    }

    private CompletionStage<Answer> registeredBrokers() {
        return runtime().members().askLeader(RequestCode.BROKER_TABLE, new byte[0]);
    }

    private CompletionStage<Response> clients(Request request) {
        ClientQuery query = ClientQuery.newBuilder()
                .setSearch(name(request, "search"))
                .setLimit(limit(request))
                .build();
        return ClusterClients.get(runtime().members().onBehalfOf(request), query, request.executor());
    }

    private CompletionStage<Response> lookups(Request request) {
        return ClusterLookups.get(
                runtime().members().onBehalfOf(request), name(request, "search"), limit(request), request.executor());
    }

    private Response topics(Request request) {
        String broker = name(request, "broker");
        TopicSearch search = topicSearch(request);
        RouteView view = runtime().view().get();
        String only = name(request, "cluster");
        Predicate<GroupView> isShown = only.isBlank() ? any -> true : group -> group.isOf(new ClusterName(only));
        List<TopicName> topics = broker.isBlank()
                ? view.topicsOfGroups(isShown)
                : view.topicsOf(new BrokerName(broker)).names().stream()
                        .filter(topic -> view.hasTopic(topic, name -> isShown.test(view.group(name))))
                        .toList();
        return Response.json(search.page(view, topics));
    }

    private Response unrouted(Request request) {
        TopicSearch search = topicSearch(request);
        Serving runtime = runtime();
        RouteView view = runtime.view().get();
        UnroutedTopics unrouted = runtime.topicRemovals().unroutedTopics(view);
        List<TopicName> closed = unrouted.findClosed();
        return Response.json(new UnroutedPage(
                unrouted.countWithoutRoute(),
                unrouted.countWithoutMaster(),
                unrouted.countUnnamed(),
                closed.size(),
                search.page(
                        view, Stream.concat(unrouted.names(), closed.stream()).toList())));
    }

    private static TopicSearch topicSearch(Request request) {
        return new TopicSearch(
                name(request, "search"), request.flag("hideSystem"), name(request, "after"), limit(request));
    }

    private Response items(Request request) {
        KvSearch search = new KvSearch(name(request, "search"), limit(request));
        RouteView view = runtime().view().get();
        return Response.json(search.page(view));
    }

    /** Only the leader knows which replicas are alive. If no node answers, this node's own problems are still shown. */
    private CompletionStage<Response> problems(Request request) {
        Serving runtime = runtime();
        int limit = limit(request);
        boolean withStates = request.flag("states");
        CompletionStage<RegisteredBrokers> leaders =
                !withStates && runtime.view().get().failoverGroups().findAny().isEmpty()
                        ? CompletableFuture.completedStage(RegisteredBrokers.getDefaultInstance())
                        : registeredBrokers()
                                .thenApplyAsync(answer -> answer.parse(RegisteredBrokers.parser()), request.executor())
                                .exceptionally(fault -> {
                                    LOG.warn(
                                            "the console's list of problems lacks what the leader knows: {}",
                                            Futures.cause(fault).toString());
                                    return RegisteredBrokers.getDefaultInstance();
                                });
        return leaders.thenCombineAsync(
                ClusterClients.brokerLists(runtime.members(), request.executor()),
                (table, clients) -> {
                    RouteView view = runtime.view().get();
                    List<LostBrokers.Departure> lost = runtime.lostBrokers().of(view);
                    ProblemList problems = new ProblemList(
                            view,
                            GroupHealth.of(table.getGroupsList(), table),
                            withStates ? BrokerList.troubles(table) : List.of(),
                            withStates ? BrokerList.withoutRows(table, lost) : lost,
                            AvoidedBrokers.findings(clients),
                            node.wallClock().millis());
                    return Response.json(problems.page(limit));
                },
                request.executor());
    }

    private CompletionStage<Response> explain(Request request) {
        String topic = name(request, "topic");
        if (topic.isBlank()) {
            throw RequestFailed.badRequest("topic is missing or blank; ask for /api/explain?topic=NAME");
        }
        ExplainRequest question = ExplainRequest.newBuilder()
                .setTopic(topic)
                .setZone(name(request, "zone"))
                .build();
        MemberRequests members = runtime().members().onBehalfOf(request);
        return members.askLeader(RequestCode.EXPLAIN_TOPIC, question.toByteArray())
                .thenCombineAsync(
                        ClusterClients.brokerLists(members, request.executor()),
                        (answer, clients) -> answer.response(
                                new Explained(AvoidedBrokers.addTo(answer.parse(TopicExplanation.parser()), clients))),
                        request.executor());
    }

    private CompletionStage<Response> events(Request request) {
        EventQuery query = EventQuery.newBuilder()
                .setBroker(name(request, "broker"))
                .setTopic(name(request, "topic"))
                .setLimit(limit(request))
                .setNewest(true)
                .build();
        return runtime()
                .members()
                .onBehalfOf(request)
                .askLeader(RequestCode.LIST_EVENTS, query.toByteArray())
                .thenApplyAsync(
                        answer -> answer.response(new Events(answer.parse(EventPage.parser()))), request.executor());
    }

    private Serving runtime() {
        return node.runtime()
                .get()
                .orElseThrow(
                        () -> RequestFailed.unavailable("node " + node.self().id() + " is not serving: "
                                + node.readiness().get().why()));
    }

    private static String name(Request request, String parameter) {
        String name = request.text(parameter);
        try {
            Names.checkText(parameter, name);
        } catch (IllegalArgumentException impossible) {
            throw RequestFailed.badRequest(impossible.getMessage());
        }
        return name;
    }

    private static int limit(Request request) {
        return request.number("limit", ROWS_MAX, ROWS_DEFAULT);
    }
}
