package io.github.raftns.e2e.applications;

import io.github.raftns.lab.process.FormerRelease;
import io.github.raftns.lab.rocketmq.ApplicationSpec;
import java.util.Locale;
import java.util.Optional;

/** Names the NameServer that an application uses, and the agent in its process or in its proxy. */
record Side(Server server, Agent agent) {
    static final Side STOCK = new Side(Server.STOCK, Agent.NONE);

    /** Puts the node and the agent of a release in place of this build's, to see that the comparison finds their faults. */
    static final Optional<FormerRelease> FORMER = Optional.ofNullable(System.getProperty("raftns.applications.former"))
            .map(FormerRelease::valueOf);

    enum Server {
        STOCK,
        RAFTNS
    }

    enum Agent {
        NONE,
        CURRENT,
        /** That of the last release, which must work with this build's node. */
        FORMER;

        ApplicationSpec addTo(ApplicationSpec spec) throws InterruptedException {
            return switch (this) {
                case NONE -> spec;
                case CURRENT ->
                    Side.FORMER.isPresent()
                            ? spec.withFlags("-javaagent:" + Side.FORMER.get().agentJar())
                            : spec.withAgent();
                case FORMER ->
                    spec.withFlags("-javaagent:" + FormerRelease.latest().agentJar());
            };
        }
    }

    @Override
    public String toString() {
        return server.name().toLowerCase(Locale.ROOT)
                + switch (agent) {
                    case NONE -> "";
                    case CURRENT -> "-agent";
                    case FORMER -> "-former-agent";
                };
    }
}
