/**
 * Provides the Netty pipeline that server and client share. {@code EventLoops} owns the I/O threads.
 * {@code FramePipeline} installs the idle timeout and the {@code FrameSplitter}, which cuts a connection's bytes into
 * frames within the memory of a {@code ReceiveBudget}.
 *
 * <p>The state of a pipeline belongs to its channel's event loop.
 */
package io.github.raftns.rpc.transport;
