package io.github.raftns.namesrv.request;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.namesrv.request.RequestContextFactory.RequestTimer;
import io.github.raftns.namesrv.request.access.AccessDecision;
import io.github.raftns.namesrv.state.view.AddressView;
import io.github.raftns.namesrv.testing.RecordedCall;
import io.github.raftns.namesrv.testing.TestNode;
import io.github.raftns.rpc.message.ClusterInfoRequest;
import io.github.raftns.rpc.message.FrameworkReplies;
import io.github.raftns.rpc.message.HeaderForm;
import io.github.raftns.rpc.message.RequestHeader;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class RequestContextTest {
    private final TestNode node = new TestNode();

    static Stream<Consumer<RequestContext>> ends() {
        return Stream.of(
                context -> context.reply(FrameworkReplies.busy()),
                context -> {
                    context.releaseView();
                    context.reply(FrameworkReplies.busy());
                },
                RequestContext::closeInstead);
    }

    /** A context may be collected late, and an old view retains everything that newer views have dropped. */
    @ParameterizedTest
    @MethodSource("ends")
    void oneThatIsOverHoldsNoView(Consumer<RequestContext> end) {
        RequestHeader header = new RequestHeader(0, 0, 1, false, HeaderForm.JSON, null);
        RequestContextFactory contexts = new RequestContextFactory(
                "n1",
                AddressView.REGISTERED,
                node.log.views()::view,
                node.leadership,
                () -> 0,
                node.time,
                new IgnoringTimer());
        RequestContext context = contexts.create(
                new RecordedCall(header, new ClusterInfoRequest(), node.peer), AccessDecision.UNCHECKED);
        assertThat(context.view()).isNotNull();

        end.accept(context);

        assertThat(context.view()).isNull();
    }

    private static final class IgnoringTimer implements RequestTimer {
        @Override
        public int samplingInterval(int code) {
            return 1;
        }

        @Override
        public void record(int code, long nanos, int requests) {}
    }
}
