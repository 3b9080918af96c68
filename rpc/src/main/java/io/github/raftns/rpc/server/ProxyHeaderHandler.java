package io.github.raftns.rpc.server;

import io.github.raftns.rpc.model.Printable;
import io.github.raftns.rpc.tls.PreambleRefused;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.handler.codec.DecoderException;
import io.netty.handler.codec.haproxy.HAProxyCommand;
import io.netty.handler.codec.haproxy.HAProxyMessage;
import io.netty.handler.codec.haproxy.HAProxyProtocolException;
import io.netty.handler.codec.haproxy.HAProxyProxiedProtocol.AddressFamily;

/**
 * Passes the client address of a PROXY header to the connection, then removes itself from the pipeline. One channel's
 * event loop.
 */
final class ProxyHeaderHandler extends SimpleChannelInboundHandler<HAProxyMessage> {
    private static final String VERSION_1 = "a PROXY header of version 1 that cannot be read";
    private static final String VERSION_1_FORM =
            "; expected PROXY and TCP4 or TCP6, two addresses and two ports, or UNKNOWN,"
                    + " with one blank between them, in one line of at most 107 bytes";
    private static final String VERSION_2 = "a PROXY header of version 2 that cannot be read";
    private static final String VERSION_2_FORM =
            "; expected a known command, a known family of addresses, and addresses and extensions as long as"
                    + " the header says";

    private final ServerConnection connection;
    private final boolean isVersion1;

    ProxyHeaderHandler(ServerConnection connection, boolean isVersion1) {
        this.connection = connection;
        this.isVersion1 = isVersion1;
    }

    @Override
    protected void channelRead0(ChannelHandlerContext context, HAProxyMessage header) {
        connection.markProxied();
        AddressFamily family = header.proxiedProtocol().addressFamily();
        boolean speaksForAnother = header.command() == HAProxyCommand.PROXY; // LOCAL is a health check
        // The path of a UNIX socket is arbitrary text, so only IP addresses are accepted.
        if (speaksForAnother && (family == AddressFamily.AF_IPv4 || family == AddressFamily.AF_IPv6)) {
            connection.announced(header.sourceAddress(), header.sourcePort());
        }
        context.pipeline().remove(this);
    }

    /** Reports any failure of the decoder before this handler as a malformed PROXY header. */
    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable thrown) {
        context.fireExceptionCaught(thrown instanceof DecoderException ? refusal(thrown) : thrown);
    }

    private PreambleRefused refusal(Throwable thrown) {
        return new PreambleRefused("it begins with "
                + (isVersion1
                        ? VERSION_1 + reason(thrown) + VERSION_1_FORM
                        : VERSION_2 + reason(thrown) + VERSION_2_FORM));
    }

    /** Returns Netty's message, unless it names Java classes. It is escaped, since it may quote the header. */
    private static String reason(Throwable thrown) {
        String reason = "";
        for (Throwable cause = thrown; cause != null; cause = cause.getCause()) {
            boolean isOfTheHeader =
                    cause instanceof HAProxyProtocolException || cause.getClass() == IllegalArgumentException.class;
            String message = cause.getMessage();
            if (isOfTheHeader && message != null && !message.contains("io.netty.") && !message.contains("java.")) {
                reason = ": " + Printable.excerpt(message);
            }
        }
        return reason;
    }
}
