package io.github.raftns.bench.scenario;

import io.github.raftns.bench.cluster.SecuredNodes;
import io.github.raftns.bench.cluster.Server;
import io.github.raftns.bench.load.Sender;
import io.github.raftns.rpc.auth.RequestSigner;
import io.github.raftns.rpc.tls.ClientTls;
import io.github.raftns.rpc.tls.TlsFault;
import io.github.raftns.rpc.tls.TlsOptions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;

/**
 * Measures the CPU time of one kind of request on a cluster with every security feature on, against the same request,
 * unsigned and plain, on a cluster with none. Both run at once and take turns. The differences are small, so there are
 * more and shorter rounds than elsewhere, and each gives a ratio of its own.
 */
public final class SecurityCost implements Scenario {
    private static final int ROUNDS_FACTOR = 3;

    /** Says what the requests to the secured cluster have. */
    public enum Protection {
        UNSIGNED,
        SIGNED,
        TLS;

        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    private final String kind;
    private final Protection protection;
    private final Function<Sender, RequestScenario> requests;

    private SecurityCost(String kind, Protection protection, Function<Sender, RequestScenario> requests) {
        this.kind = kind;
        this.protection = protection;
        this.requests = requests;
    }

    public static SecurityCost ofLookups(Topics topics, Protection protection) {
        return new SecurityCost("lookup", protection, sender -> new Lookups("lookup", topics, false, sender));
    }

    /** Measures registrations that change nothing, which are the usual ones and otherwise the cheapest. */
    public static SecurityCost ofRegistrations(int topics, Protection protection) {
        return new SecurityCost("registration", protection, sender -> new Registrations(topics, false, sender));
    }

    @Override
    public String name() {
        return "security-" + kind + "-" + protection;
    }

    @Override
    public String title() {
        return kind + (protection == Protection.TLS ? ", unsigned over TLS" : ", " + protection + " and plain");
    }

    @Override
    public Rounds run(Setup setup) throws InterruptedException {
        List<Figures> rounds = new ArrayList<>();
        try (Resources resources = new Resources()) {
            Server openServer =
                    resources.add(setup.launcher().raftns(name() + "-off", RequestScenario.HEAP), Server::close);
            Server securedServer =
                    resources.add(setup.launcher().secured().raftns(name(), RequestScenario.HEAP), Server::close);
            RequestScenario.Trial open = prepare(openServer, Sender.PLAIN, resources);
            RequestScenario.Trial secured = prepare(securedServer, sender(), resources);
            // They take turns, since a node closes a connection that is idle for two minutes.
            setup.progress().println("  warming up ...");
            for (int turn = 0; turn < setup.pace().rounds(); turn++) {
                open.measure(setup.pace().warmUp());
                secured.measure(setup.pace().warmUp());
            }

            Setup longer = setup.withMoreRounds(ROUNDS_FACTOR);
            Duration each = setup.pace().each().dividedBy(2);
            for (int round = 1; round <= longer.pace().rounds(); round++) {
                double off = open.cpu(each);
                double on = secured.cpu(each);
                rounds.add(longer.show(
                        Setup.OURS,
                        round,
                        Figures.NONE
                                .with(Figure.OPEN_CPU, off)
                                .with(Figure.SECURED_CPU, on)
                                .with(Figure.SECURED_RATIO, on / off)));
            }
        }
        return new Rounds(List.of(), rounds);
    }

    /**
     * The trial leaves out the JIT compilers. They work for many minutes after a start, also on nodes that get no
     * requests, and have more to compile on a secured node.
     */
    private RequestScenario.Trial prepare(Server server, Sender sender, Resources resources)
            throws InterruptedException {
        return requests.apply(sender).prepare(server, CpuMeter.withoutCompilers(server), resources);
    }

    private Sender sender() {
        try {
            return switch (protection) {
                case UNSIGNED -> Sender.PLAIN;
                case SIGNED -> new Sender(RequestSigner.stock(SecuredNodes.BROKER_KEY), Optional.empty());
                case TLS -> new Sender(RequestSigner.NONE, Optional.of(new ClientTls(TlsOptions.unverified())));
            };
        } catch (TlsFault none) {
            throw new IllegalStateException("this JVM has no TLS", none);
        }
    }
}
