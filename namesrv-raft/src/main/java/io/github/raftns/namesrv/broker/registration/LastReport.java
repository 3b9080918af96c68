package io.github.raftns.namesrv.broker.registration;

import io.github.raftns.namesrv.broker.proposal.RegistrationDifference;
import io.github.raftns.namesrv.state.view.RouteView;
import io.github.raftns.rpc.codec.RegistrationFingerprint;
import io.github.raftns.rpc.model.BrokerName;
import io.github.raftns.rpc.model.LogIndex;

/**
 * Remembers a report that the state contains, so that its repeats need not be parsed.
 *
 * @param revision the broker name's revision when the report was compared with the state
 * @param deletesOmitted whether {@code deleteTopicWithBrokerRegistration} was on then
 * @param counting whether a repeat must be parsed, because it counts towards a removal
 */
record LastReport(RegistrationFingerprint fingerprint, LogIndex revision, boolean deletesOmitted, boolean counting) {
    static LastReport of(RouteView view, PendingRegistration report, boolean counting) {
        return new LastReport(
                report.fingerprint(),
                view.group(report.broker().name()).row().revision(),
                OmittedTopics.deletesOmitted(view),
                counting);
    }

    /** Returns whether a report repeats this one, and the broker name has not changed since. */
    boolean isRepeatedBy(RegistrationFingerprint other, RouteView view, BrokerName name) {
        return fingerprint.equals(other) && revision.equals(RegistrationDifference.revision(view, name));
    }

    /** Returns whether parsing a repeat could change something all the same. */
    boolean mustBeParsedAgain(RouteView view) {
        return counting || deletesOmitted != OmittedTopics.deletesOmitted(view);
    }
}
