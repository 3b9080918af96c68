package io.github.raftns.rpc.tls;

import java.nio.ByteBuffer;
import java.security.cert.X509Certificate;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLEngineResult;
import javax.net.ssl.SSLEngineResult.HandshakeStatus;
import javax.net.ssl.SSLException;

/**
 * Runs a TLS handshake in memory, to prove that the key, certificate, protocols and ciphers fit together. The JDK
 * builds a context from any key and certificate, and would fail only at the first client.
 */
final class TrialHandshake {
    /** The most round trips that are tried. A handshake needs only three or four flights. */
    private static final int ROUNDS_MAX = 16;

    private final SSLEngine from;
    private final SSLEngine to;
    private final ByteBuffer packets;
    private final ByteBuffer plain;

    private TrialHandshake(SSLEngine from, SSLEngine to) {
        this.from = from;
        this.to = to;
        packets = ByteBuffer.allocate(from.getSession().getPacketBufferSize() * 2);
        plain = ByteBuffer.allocate(to.getSession().getApplicationBufferSize());
    }

    /**
     * @return the certificate that the server presented
     * @throws SSLException if the handshake fails or does not finish
     */
    static X509Certificate between(SSLEngine asking, SSLEngine asked) throws SSLException {
        TrialHandshake there = new TrialHandshake(asking, asked);
        TrialHandshake back = new TrialHandshake(asked, asking);
        asking.beginHandshake();
        asked.beginHandshake();
        for (int round = 0; round < ROUNDS_MAX; round++) {
            there.carry();
            back.carry();
            if (isDone(asking) && isDone(asked)) {
                return (X509Certificate) asking.getSession().getPeerCertificates()[0];
            }
        }
        throw new SSLException("the handshake does not finish");
    }

    /** Passes one engine's pending handshake bytes to the other, as far as that one accepts them. */
    private void carry() throws SSLException {
        while (from.getHandshakeStatus() == HandshakeStatus.NEED_WRAP
                && from.wrap(ByteBuffer.allocate(0), packets).bytesProduced() > 0) {
            runTasks(from);
        }
        packets.flip();
        SSLEngineResult taken;
        do {
            taken = to.unwrap(packets, plain);
            runTasks(to);
        } while (taken.bytesConsumed() > 0 && packets.hasRemaining());
        packets.compact();
    }

    private static void runTasks(SSLEngine engine) {
        Runnable task = engine.getDelegatedTask();
        while (task != null) {
            task.run();
            task = engine.getDelegatedTask();
        }
    }

    private static boolean isDone(SSLEngine engine) {
        return engine.getHandshakeStatus() == HandshakeStatus.NOT_HANDSHAKING;
    }
}
