package io.github.raftns.namesrv.simulation;

import static io.github.raftns.namesrv.testing.Brokers.broker;

import io.github.raftns.namesrv.broker.probe.ProbeResult;
import io.github.raftns.namesrv.testing.Brokers;
import io.github.raftns.namesrv.testing.RegistrationRequests;
import io.github.raftns.rpc.message.HeartbeatRequest;
import io.github.raftns.rpc.message.QueryDataVersionRequest;
import io.github.raftns.rpc.message.Request;
import io.github.raftns.rpc.message.Response;
import io.github.raftns.rpc.message.UnregisterBrokerRequest;
import io.github.raftns.rpc.model.ActingMaster;
import io.github.raftns.rpc.model.BrokerAddress;
import io.github.raftns.rpc.model.BrokerIdentity;
import io.github.raftns.rpc.model.DataVersion;
import io.github.raftns.rpc.model.ReportedTopic;
import io.github.raftns.rpc.model.TopicName;
import io.github.raftns.rpc.model.TopicSet;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * Simulates a stock broker's process. It registers with every node periodically, closes a connection whose reply is
 * late, and unregisters from every node. The process can hang, die, lose power or move, and several brokers may share
 * its connections.
 */
final class SimulatedBroker implements Channel.Client {
    enum State {
        RUNNING,
        /** Stopped: the kernel keeps its connections, and takes new ones. */
        HUNG,
        /** The process has ended, and its host refuses connections. */
        DEAD,
        /** The host is down, so connections are neither refused nor closed. */
        OFF
    }

    /**
     * How it is set up.
     *
     * @param isNative it speaks through a native client, with one node at a time
     * @param queries it registers only if a node says that its data version has changed ({@code forceRegister=false})
     */
    record Manner(
            int brokers,
            boolean beats,
            long registerMillis,
            long timeoutMillis,
            int parts,
            long replyTimeoutMillis,
            boolean isNative,
            boolean queries) {}

    private static final long FIRST_VERSION = 1_000_000;

    /** How much lower the data version of a lost store is. No run counts that far. */
    private static final long LOST_VERSIONS = 1_000;

    private final EventScheduler world;
    private final SimulatedNetwork links;
    private final SimulatedAddresses addresses;
    private final List<SimulatedNode> nodes;
    private final GroundTruth truth;
    private final int number;
    private final int group;
    private final Manner manner;
    private final Channel[] channels;
    private final List<Channel> all = new ArrayList<>();
    private NodeTime time;
    private State state = State.DEAD;
    private long since;
    private long notBefore;
    private long nextStall;
    private int moves;
    private long id;
    private long version = FIRST_VERSION;
    private long lowestVersion = FIRST_VERSION;
    private int processNumber;
    private final Map<Long, Integer> processesByVersion = new HashMap<>();
    private final Set<TopicName> everHad = new TreeSet<>();
    private boolean dialable;
    private boolean everDialable;
    private boolean answeredOnChannel;
    private Set<BrokerIdentity> connectedAtEnd = Set.of();
    private List<Channel> openAtEnd = List.of();
    private long dialableSince;
    private List<Brokers> brokers = List.of();
    private List<SimulatedNativeClient> speeches = List.of();
    private final Map<BrokerIdentity, Set<TopicName>> told = new HashMap<>();
    private final List<Consumer<ProbeResult>> unansweredProbes = new ArrayList<>();

    /** @param group the number of the first broker of its name, which begins as the master */
    SimulatedBroker(
            EventScheduler world,
            SimulatedNetwork links,
            SimulatedAddresses addresses,
            List<SimulatedNode> nodes,
            GroundTruth truth,
            int number,
            int group,
            Manner manner,
            boolean dialable) {
        this.world = world;
        this.links = links;
        this.addresses = addresses;
        this.nodes = nodes;
        this.truth = truth;
        this.number = number;
        this.group = group;
        this.id = (long) number - group;
        this.manner = manner;
        this.dialable = dialable;
        this.everDialable = dialable;
        this.channels = new Channel[nodes.size()];
    }

    @Override
    public long now() {
        return world.now();
    }

    @Override
    public int place() {
        return SimulatedNetwork.BROKERS + number;
    }

    @Override
    public NodeTime time() {
        return time;
    }

    State state() {
        return state;
    }

    /** Returns when the process entered its present state. */
    long since() {
        return since;
    }

    boolean hasRunFor(long nanos) {
        return state == State.RUNNING && world.now() - since >= nanos;
    }

    boolean isDialable() {
        return dialable;
    }

    Manner manner() {
        return manner;
    }

    /** Returns the brokers that the process runs, or ran last. */
    List<BrokerIdentity> identities() {
        return brokers.stream().map(Brokers::identity).toList();
    }

    /** Returns whether a node has acknowledged this registration to the process, which has not unregistered since. */
    boolean wasTold(BrokerIdentity identity) {
        return told.containsKey(identity);
    }

    /** Returns the broker's present topics whose registration a node has acknowledged. */
    Set<TopicName> toldOf(BrokerIdentity identity) {
        return told.getOrDefault(identity, Set.of());
    }

    /**
     * Returns whether that node has acknowledged the registration on a connection that neither end has closed. A host
     * that has lost its power has closed nothing.
     */
    boolean hasChannelAt(SimulatedNode node, BrokerIdentity identity) {
        all.removeIf(each -> !each.isOpenAtNode());
        return all.stream().anyMatch(each -> each.node() == node && each.isOpenAtBroker() && each.has(identity));
    }

    /**
     * Returns since when the broker has run and could answer that node on a connection with this registration, or
     * {@code Long.MAX_VALUE} if it cannot now.
     */
    long answersOnChannelSince(SimulatedNode node, BrokerIdentity identity) {
        if (state != State.RUNNING) {
            return Long.MAX_VALUE;
        }
        all.removeIf(each -> !each.isOpenAtNode());
        return all.stream()
                .filter(each -> each.node() == node && each.isOpenAtBroker() && each.isWhole() && each.has(identity))
                .mapToLong(each -> Math.max(since, each.since(identity)))
                .min()
                .orElse(Long.MAX_VALUE);
    }

    /** Records that the broker has answered a probe on a channel. */
    @Override
    public void answersOnChannel() {
        answeredOnChannel = true;
    }

    boolean hasAnsweredOnChannel() {
        return answeredOnChannel;
    }

    /** Returns whether the broker has a connection to some node, and the nodes would see all of those close. */
    private boolean isSeenToEnd(BrokerIdentity identity) {
        List<Channel> known = all.stream()
                .filter(each -> each.isOpenAtNode() && each.has(identity))
                .toList();
        return !known.isEmpty()
                && known.stream().allMatch(each -> each.isOpenAtBroker() && each.isWhole() && each.isServed());
    }

    /** Returns whether the nodes saw the broker's connections close when it was last killed, and owed it no reply. */
    boolean wasConnectedAtItsEnd(BrokerIdentity identity) {
        // on a link that is cut, the close may be the first thing to be lost
        return connectedAtEnd.contains(identity)
                && openAtEnd.stream().noneMatch(each -> each.has(identity) && each.hasLostWordsOfBroker());
    }

    /** Whether its own address could ever be dialled. */
    boolean wasEverDialable() {
        return everDialable;
    }

    /** Starts a new process, at another address if {@code moving} is set. */
    void start(boolean moving) {
        if (state == State.RUNNING || state == State.HUNG) {
            return;
        }
        if (world.now() < notBefore) {
            world.after(notBefore - world.now(), () -> start(moving));
            return;
        }
        all.forEach(Channel::peerIsGone); // the former process may have left them open
        moves += moving ? 1 : 0;
        boolean lostItsStore = world.chance(0.25);
        if (lostItsStore) {
            lowestVersion -= LOST_VERSIONS;
            version = lowestVersion;
        }
        processNumber++;
        nextVersion();
        everHad.clear();
        told.clear();
        brokers = new ArrayList<>();
        for (int i = 0; i < manner.brokers(); i++) {
            brokers.add(build(i));
        }
        brokers.forEach(each -> addresses.belongs(each.identity().address(), this));
        identities().forEach(each -> everHad.addAll(has(each).names()));
        time = new NodeTime(world, 1.0);
        change(State.RUNNING);
        truth.started(this);
        if (manner.isNative()) {
            speeches = brokers.stream()
                    .map(each -> new SimulatedNativeClient(this, nodes, truth, each, number))
                    .toList();
            speeches.forEach(SimulatedNativeClient::begin);
            return;
        }
        register();
        if (manner.beats()) {
            time.every(Duration.ofSeconds(1), this::beat);
        }
        time.every(Duration.ofMillis(manner.registerMillis()), manner.queries() ? this::query : this::register);
    }

    private Brokers build(int of) {
        List<String> topics = new ArrayList<>();
        for (int i = 0; i < manner.parts() * 2; i++) {
            topics.add("t" + i);
        }
        Brokers named = broker("b" + group + (of == 0 ? "" : "x"), id).in("c" + group % 3);
        return withTopics(named, topics)
                .at("10.1." + moves + "." + number + ":" + (10_911 + of))
                .timeout(manner.timeoutMillis())
                .acting(manner.beats() ? ActingMaster.ENABLED : ActingMaster.DISABLED)
                .versioned(dataVersion());
    }

    private void nextVersion() {
        version++;
        processesByVersion.put(version, processNumber);
    }

    /** The native client stamps all tables of a registration with the time at which that began. */
    DataVersion dataVersion() {
        return new DataVersion(0, manner.isNative() ? processNumber : 1, version);
    }

    /** Returns the number of its process, or of the last one. */
    int processNumber() {
        return processNumber;
    }

    /** Returns whether that process has sent its unregistration. */
    boolean hasUnregistered() {
        return brokers.isEmpty();
    }

    /** Returns the number of the process that reported this data version. */
    int processOf(DataVersion reported) {
        return processesByVersion.get(reported.counter());
    }

    /** Returns the topics that this broker of the process holds now. */
    TopicSet has(BrokerIdentity identity) {
        return TopicSet.of(brokers.stream()
                .filter(each -> each.identity().equals(identity))
                .flatMap(each -> each.topics().stream())
                .toList());
    }

    /** Returns the topics that its process has held at any time. */
    Set<TopicName> everHad() {
        return everHad;
    }

    /** Gives the broker these topics, and the two that every broker has: those named after it and after its cluster. */
    private static Brokers withTopics(Brokers broker, List<String> topics) {
        List<String> all = new ArrayList<>(List.of(broker.name(), broker.cluster()));
        all.addAll(topics);
        return broker.with(all.toArray(String[]::new));
    }

    /** Changes the broker's topics, as an operator would. */
    void changeTopics() {
        if (state == State.RUNNING) {
            nextVersion();
            told.replaceAll((identity, topics) -> new TreeSet<>());
            brokers = new ArrayList<>(brokers.stream()
                    .map(each -> withTopics(each.versioned(dataVersion()), List.of("t0", "t1", "v" + version)))
                    .toList());
            identities().forEach(each -> everHad.addAll(has(each).names()));
            // A process that is unregistering has no brokers.
            for (int i = 0; i < Math.min(speeches.size(), brokers.size()); i++) {
                speeches.get(i).changes(brokers.get(i));
            }
        }
    }

    /** Returns the table of the running process's first broker. */
    List<ReportedTopic> table() {
        return brokers.get(0).topics();
    }

    /** Replaces the table under a new data version, and reports only the given topics. */
    void changeTable(List<ReportedTopic> table, List<ReportedTopic> update) {
        nextVersion();
        told.replaceAll((identity, topics) -> new TreeSet<>());
        brokers = List.of(brokers.get(0).versioned(dataVersion()).with(table));
        if (!update.isEmpty()) {
            nodes.forEach(node -> register(node, brokers.get(0).with(update)));
        }
    }

    int group() {
        return group;
    }

    long id() {
        return id;
    }

    /** Takes another id, as after an election by DLedger. It tells no node yet. */
    void takeId(long next) {
        id = next;
        brokers = brokers.stream().map(each -> build(0).with(each.topics())).toList();
    }

    /** Sends its whole table to every node. */
    void register() {
        List<Brokers> parts =
                brokers.stream().flatMap(each -> parts(each).stream()).toList();
        nodes.forEach(node -> parts.forEach(part -> register(node, part)));
    }

    /** Chunks come in any order, so its own topic may be in the last one of a pass and the first one of the next. */
    private List<Brokers> parts(Brokers whole) {
        int half = whole.topics().size() / 2;
        if (manner.parts() == 1 || half < 2) {
            return List.of(whole);
        }
        Brokers first = whole.with(whole.topics().subList(0, half));
        Brokers second = whole.with(whole.topics().subList(half, whole.topics().size()));
        return world.chance(0.5) ? List.of(first, second) : List.of(second, first);
    }

    private void query() {
        boolean[] registered = {false};
        for (SimulatedNode node : nodes) {
            for (Brokers each : brokers) {
                ask(node, each, new QueryDataVersionRequest(each.identity(), each.version()), 322, response -> {
                    if (Boolean.parseBoolean(response.extFields().get("changed")) && !registered[0]) {
                        registered[0] = true;
                        register();
                    }
                });
            }
        }
    }

    private void register(SimulatedNode node, Brokers each) {
        long sent = world.now();
        long sentVersion = version;
        ask(node, each, RegistrationRequests.request(each), 103, response -> {
            if (response.code() == 0) {
                isTold(each, sentVersion == version, node, sent);
            }
        });
    }

    private void ask(SimulatedNode node, Brokers sender, Request request, int code, Consumer<Response> next) {
        Channel channel = channel(node);
        if (channel == null) {
            return;
        }
        boolean[] answered = {false};
        channel.send(request, code, () -> truth.sign(sender.identity(), node), response -> {
            answered[0] = true;
            next.accept(response);
        });
        time.after(Duration.ofMillis(manner.replyTimeoutMillis()), () -> {
            if (!answered[0] && channel.equals(channels[node.number()])) {
                giveUp(channel);
            }
        });
    }

    /** Resets the connections that have lost data or their process. Until then, their fault has not ended. */
    void resetBrokenChannels() {
        all.stream().filter(each -> each.isOpenAtBroker() && !each.isWhole()).forEach(this::giveUp);
        all.stream()
                .filter(each -> each.isOpenAtNode() && !each.isOpenAtBroker())
                .forEach(Channel::closeAfterReplies);
    }

    private void isTold(Brokers registered, boolean present, SimulatedNode node, long sent) {
        BrokerIdentity identity = registered.identity();
        if (truth.isProvisional(identity, node, sent)) {
            return;
        }
        List<TopicName> topics =
                present ? registered.topics().stream().map(ReportedTopic::name).toList() : List.of();
        truth.registrationAnswered(identity, topics, node, sent);
        if (identities().contains(identity)) {
            told.computeIfAbsent(identity, any -> new TreeSet<>()).addAll(topics);
        }
    }

    private void beat() {
        for (SimulatedNode node : nodes) {
            for (Brokers each : brokers) {
                Channel channel = channel(node);
                if (channel != null) {
                    BrokerIdentity identity = each.identity();
                    channel.send(
                            new HeartbeatRequest(identity.cluster(), identity.name(), identity.address()),
                            904,
                            () -> truth.sign(identity, node),
                            null);
                }
            }
        }
    }

    /** Closes a connection on which the node has not replied with success. */
    void giveUp(Channel channel) {
        channel.closeByPeer();
        if (channel.equals(channels[channel.node().number()])) {
            channels[channel.node().number()] = null;
        }
    }

    /** Returns the open connection to the node, or a new one, or null if the node cannot be reached. */
    Channel channel(SimulatedNode node) {
        Channel known = channels[node.number()];
        if (known != null && known.isOpenAtBroker()) {
            return known;
        }
        channels[node.number()] = null;
        if (!node.isUp() || !links.areOpen(place(), node.number())) {
            return null;
        }
        channels[node.number()] = new Channel(truth.nextConnection(), links, this, node, node.remotingPort());
        channels[node.number()].stall(nextStall);
        nextStall = 0;
        all.add(channels[node.number()]);
        return channels[node.number()];
    }

    /** Makes the node wait this long before it reads from the broker's next connection. */
    void stallNextChannel(long nanos) {
        nextStall = nanos;
    }

    /** Closes the broker's channels, as its client library may. Its next request opens new ones. */
    void closeChannels() {
        if (state == State.RUNNING) {
            closeAll();
        }
    }

    private void closeAll() {
        for (int i = 0; i < channels.length; i++) {
            if (channels[i] != null) {
                channels[i].closeByPeer();
                channels[i] = null;
            }
        }
    }

    void nodeEnded(SimulatedNode node) {
        Channel channel = channels[node.number()];
        if (channel != null) {
            channel.reset();
            channels[node.number()] = null;
        }
    }

    void hang() {
        if (state == State.RUNNING) {
            time.pause();
            change(State.HUNG);
        }
    }

    void goOn() {
        if (state == State.HUNG) {
            change(State.RUNNING);
            List<Consumer<ProbeResult>> late = List.copyOf(unansweredProbes);
            unansweredProbes.clear();
            late.forEach(each -> each.accept(ProbeResult.ANSWERED));
            time.goOn();
        }
    }

    void kill() {
        if (state == State.RUNNING || state == State.HUNG) {
            time.end();
            unansweredProbes.clear();
            change(State.DEAD);
            connectedAtEnd = identities().stream().filter(this::isSeenToEnd).collect(Collectors.toSet());
            openAtEnd = all.stream().filter(Channel::isOpenAtNode).toList();
            closeAll();
        }
    }

    void powerOff() {
        if (state == State.RUNNING || state == State.HUNG) {
            time.end();
            unansweredProbes.clear();
            change(State.OFF);
            for (int i = 0; i < channels.length; i++) {
                channels[i] = null; // the nodes' ends stay open
            }
        }
    }

    /** Unregisters from every node, and ends the process after they have had a second to reply. */
    void sendUnregister() {
        if (state != State.RUNNING) {
            return;
        }
        notBefore = world.now() + truth.restartNanos();
        NodeTime leaving = time;
        long sent = world.now();
        List<BrokerIdentity> going = identities();
        brokers = List.of();
        told.clear();
        speeches.forEach(SimulatedNativeClient::sendUnregister);
        for (SimulatedNode node : speeches.isEmpty() ? nodes : List.<SimulatedNode>of()) {
            Channel channel = channel(node);
            if (channel != null) {
                for (BrokerIdentity each : going) {
                    channel.send(
                            new UnregisterBrokerRequest(each),
                            104,
                            () -> truth.unregistrationRead(each, node),
                            response -> {
                                if (response.code() == 0 && !truth.isProvisional(each, node, sent)) {
                                    truth.unregistrationAnswered(each);
                                }
                            });
                }
            }
        }
        leaving.after(Duration.ofSeconds(1), () -> {
            if (time == leaving && state == State.RUNNING) {
                kill();
                truth.left(going);
            }
        });
    }

    void firewall(boolean open) {
        dialable = open;
        everDialable |= open;
        dialableSince = world.now();
    }

    /**
     * Returns since when the broker has run and been reachable at its present address, or {@code Long.MAX_VALUE} if it
     * is not now.
     */
    long answersSince() {
        return state == State.RUNNING && dialable ? Math.max(since, dialableSince) : Long.MAX_VALUE;
    }

    /** Handles a probe of an address that this broker has, or had earlier. */
    void dialled(BrokerAddress address, Consumer<ProbeResult> reply) {
        if (!dialable || state == State.OFF) {
            return;
        }
        boolean listening =
                brokers.stream().anyMatch(each -> each.identity().address().equals(address));
        if (state == State.DEAD || !listening) {
            reply.accept(ProbeResult.REFUSED);
        } else if (state == State.HUNG) {
            unansweredProbes.add(reply);
        } else {
            reply.accept(ProbeResult.ANSWERED);
        }
    }

    private void change(State next) {
        if (next == State.DEAD || next == State.OFF) {
            told.clear();
        }
        world.tell("broker b" + number + " is " + next);
        state = next;
        since = world.now();
    }
}
