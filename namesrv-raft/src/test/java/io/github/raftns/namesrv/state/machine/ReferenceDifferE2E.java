package io.github.raftns.namesrv.state.machine;

import io.github.raftns.testkit.Group;
import org.junit.jupiter.api.Tag;

/** The contract on the reference; the production differ is held to it where it lives. */
@Tag(Group.SIMULATION)
class ReferenceDifferE2E implements DifferenceContract {
    @Override
    public RegistrationDiffer differ() {
        return new ReferenceDiffer();
    }
}
