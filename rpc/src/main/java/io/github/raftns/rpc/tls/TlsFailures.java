package io.github.raftns.rpc.tls;

import io.netty.handler.ssl.NotSslRecordException;
import java.security.cert.CertificateException;
import java.util.Optional;
import javax.net.ssl.SSLException;

/** Finds the failure of TLS in what a Netty pipeline reports. Stateless. */
public final class TlsFailures {
    private TlsFailures() {}

    /** Returns whether one end has refused the other's certificate, or its lack of one. */
    public static boolean isAboutCertificate(Throwable fault) {
        for (Throwable cause = fault; cause != null; cause = cause.getCause()) {
            // A refusal by the peer arrives as an alert, which the JDK names only in its message.
            if (cause instanceof CertificateException
                    || (cause instanceof SSLException && TlsFault.reason(cause).contains("certificate"))) {
                return true;
            }
        }
        return false;
    }

    /** Returns one line about it, or nothing if the fault is not one of TLS. */
    public static Optional<String> reason(Throwable fault) {
        for (Throwable cause = fault; cause != null; cause = cause.getCause()) {
            if (cause instanceof NotSslRecordException) {
                return Optional.of("the peer does not speak TLS"); // Netty's message holds all the bytes
            }
            if (cause instanceof SSLException || cause instanceof PreambleRefused) {
                // Newer JDKs put the name of the TLS alert first.
                boolean unknownAuthority = TlsFault.reason(cause).contains("PKIX path building failed");
                return Optional.of(
                        unknownAuthority ? "its certificate is not from a trusted authority" : TlsFault.reason(cause));
            }
        }
        return Optional.empty();
    }
}
