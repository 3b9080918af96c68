package io.github.raftns.namesrv.replication.peer;

import com.alipay.remoting.CommandHandler;
import com.alipay.remoting.ProtocolCode;
import com.alipay.remoting.ProtocolManager;
import com.alipay.remoting.RemotingCommand;
import com.alipay.remoting.RemotingContext;
import com.alipay.remoting.TimerHolder;
import com.alipay.remoting.rpc.protocol.RpcCommandCode;
import com.alipay.remoting.rpc.protocol.RpcProtocol;
import com.alipay.remoting.rpc.protocol.RpcResponseProcessor;
import io.netty.util.HashedWheelTimer;
import java.lang.reflect.Field;
import java.time.Duration;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;

/** Keeps the threads that all of bolt's clients in the process share from waking without need. Any thread. */
final class BoltThreads {
    /** A call that gets no reply fails at most this long after its timeout. Raft's own timers do not depend on it. */
    static final Duration TIMER_TICK = Duration.ofMillis(100);

    private BoltThreads() {}

    /** Call it after a client has started, which registers bolt's protocol, and before its first call. Idempotent. */
    static synchronized void configure() {
        lengthenTick((HashedWheelTimer) TimerHolder.getTimer());
        commands().registerProcessor(RpcCommandCode.RPC_RESPONSE, new RepliesOnEventLoop());
    }

    /** Returns the pool for a callback that names none, and would otherwise run on an event loop. */
    static Executor callbackPool() {
        return commands().getDefaultExecutor();
    }

    private static CommandHandler commands() {
        return ProtocolManager.getProtocol(ProtocolCode.fromBytes(RpcProtocol.PROTOCOL_CODE))
                .getCommandHandler();
    }

    /**
     * Lengthens the 10 ms tick of bolt's timer, which can be neither configured nor replaced. A running timer is left
     * alone, because it computes its next deadline from the tick length and the number of past ticks.
     */
    static void lengthenTick(HashedWheelTimer timer) {
        try {
            if (timerField("workerState").getInt(timer) == HashedWheelTimer.WORKER_STATE_INIT) {
                timerField("tickDuration").setLong(timer, TIMER_TICK.toNanos());
            }
        } catch (ReflectiveOperationException changed) {
            throw new IllegalStateException("this release of Netty keeps the tick of its timer elsewhere", changed);
        }
    }

    private static Field timerField(String name) throws NoSuchFieldException {
        Field field = HashedWheelTimer.class.getDeclaredField(name);
        field.setAccessible(true);
        return field;
    }

    /** Passes a reply straight to its callback's executor, which decodes it. Bolt would add another thread hop. */
    private static final class RepliesOnEventLoop extends RpcResponseProcessor {
        @Override
        public void process(RemotingContext context, RemotingCommand reply, ExecutorService pool) {
            doProcess(context, reply);
        }
    }
}
