/**
 * This package watches the node itself. {@code EventLoopLagMonitor}, {@code PauseDetector} and {@code IsolationMonitor}
 * tell the request handlers whether this node is slow, has just paused, or has lost its leader. {@code Watchdog} runs
 * each {@code HealthCheck} to find stuck threads, {@code DiskSpaceMonitor} watches the data directory, and
 * {@code SystemdNotifier} reports to the service manager. {@code NodeCondition} sums up the result.
 *
 * <p>Delays are measured on three kinds of thread, because each can be late while the others run:
 *
 * <pre>
 * measured by          thread            limit           consequence
 * PauseDetector        shared timer      2 s late        for 6 s, requests may be stale and closes are ignored
 * LivenessService      liveness thread   1 s late        all leases are extended by the gap
 * EventLoopLagMonitor  each event loop   200 ms to 2 s   probe timeouts, expiries and closes wait or are ignored
 * </pre>
 *
 * <p>The first two measure the gap between two runs of a thread, each with its own
 * {@code ThreadPauseDetector}. They cannot share one instance: the liveness thread must account for its own
 * pause before its next task, whether or not another thread has noticed one. The third measures something else, how
 * long a task waits in an event loop's queue. That grows under load while every thread keeps running, and must not
 * extend leases, or a node that always lags a little would never expire one.
 *
 * <p>The package owns no thread; its checks run on timers that the node gives it. It may depend on {@code leadership},
 * {@code metrics}, {@code request}, {@code rpc.server} and {@code rpc.time}, but not on
 * {@code handler} or {@code registration}.
 */
package io.github.raftns.namesrv.request.health;
