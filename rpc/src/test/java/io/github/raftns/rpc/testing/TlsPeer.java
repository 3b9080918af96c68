package io.github.raftns.rpc.testing;

import io.github.raftns.testkit.RawPeer;
import io.netty.handler.ssl.util.InsecureTrustManagerFactory;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;

/** Puts the JDK's TLS, which trusts everybody, under a {@link RawPeer}. */
public final class TlsPeer {
    private static final int READ_TIMEOUT_MILLIS = 10_000;

    private TlsPeer() {}

    /** Connects and comes through the handshake. */
    public static SSLSocket connect(int port, String... protocols) throws IOException, GeneralSecurityException {
        return over(new Socket(InetAddress.getLoopbackAddress(), port), protocols);
    }

    /** The same on a connection that is there. */
    public static SSLSocket over(Socket connected, String... protocols) throws IOException, GeneralSecurityException {
        connected.setSoTimeout(READ_TIMEOUT_MILLIS);
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(null, InsecureTrustManagerFactory.INSTANCE.getTrustManagers(), null);
        SSLSocket socket =
                (SSLSocket) context.getSocketFactory().createSocket(connected, "localhost", connected.getPort(), true);
        if (protocols.length > 0) {
            socket.setEnabledProtocols(protocols);
        }
        socket.startHandshake();
        return socket;
    }

    /** Whose certificate the server showed, as {@code CN=...}. */
    public static String subject(SSLSocket socket) throws IOException {
        return ((X509Certificate) socket.getSession().getPeerCertificates()[0])
                .getSubjectX500Principal()
                .getName();
    }
}
