package io.github.raftns.client;

import io.github.raftns.client.api.ClusterListener;
import io.github.raftns.client.cluster.AddressText;
import io.github.raftns.client.leader.AddressSource;
import io.github.raftns.rpc.auth.Credentials;
import io.github.raftns.rpc.tls.TlsOptions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Executor;

/**
 * Holds the immutable settings of a client, as in {@code
 * ClientOptions.of("ns-1:9876;ns-2:9876").withTimeout(Duration.ofSeconds(1))}.
 *
 * @param addresses where the cluster is: {@code host:port;host:port}, {@code dns:///name:port} or
 *     {@code http://host:port/path} of a page with such a list. Empty when there is a source
 * @param source a custom source of addresses; null when there are addresses
 * @param timeout the total time for a call, including all retries
 * @param ageMax a node without leader contact for longer is asked only when no other is better
 * @param callsMax the most calls in flight; a further call fails at once
 * @param cacheBytesMax the approximate heap limit of the route cache
 * @param callbacks runs what depends on the client's futures, and the listeners of broker registrations. By default the
 *     client starts a virtual thread for each, on which it may block. With {@code Runnable::run} they run on the
 *     threads that serve the connections, which is the quickest and must never block. The same holds for a pool with a
 *     caller-runs policy
 * @param listeners receive changes of leader and node health
 * @param tls empty for plain connections
 * @param credentials the key that signs every request, if any
 */
public record ClientOptions(
        String addresses,
        AddressSource source,
        Duration timeout,
        Duration ageMax,
        int callsMax,
        long cacheBytesMax,
        Executor callbacks,
        List<ClusterListener> listeners,
        Optional<TlsOptions> tls,
        Optional<Credentials> credentials) {
    private static final Duration TIMEOUT = Duration.ofSeconds(3);
    private static final Duration AGE_MAX = Duration.ofSeconds(10);
    private static final int CALLS_MAX = 10_000;
    private static final long CACHE_BYTES_MAX = 64L << 20;

    /** @throws IllegalArgumentException when a limit is not positive, or the addresses are malformed */
    public ClientOptions {
        Objects.requireNonNull(callbacks, "callbacks");
        Objects.requireNonNull(tls, "tls");
        Objects.requireNonNull(credentials, "credentials");
        listeners = List.copyOf(listeners);
        Objects.requireNonNull(addresses, "addresses");
        if (addresses.isBlank() && source == null) {
            throw new IllegalArgumentException(
                    "no address of a node is given, expected host:port;host:port, dns:///name:port or http://host:port/path");
        }
        if (!addresses.isBlank() && source != null) {
            throw new IllegalArgumentException(
                    "addresses are given and a source of addresses too, expected one of them");
        }
        if (source == null) {
            AddressText.check(addresses);
        }
        if (timeout.toMillis() < 1 || ageMax.toMillis() < 1 || callsMax < 1 || cacheBytesMax < 0) {
            throw new IllegalArgumentException("timeout, ageMax and callsMax must be positive, got " + timeout + ", "
                    + ageMax + " and " + callsMax);
        }
    }

    /** Returns the default options, with a timeout of 3 s for each call. */
    public static ClientOptions of(String addresses) {
        return defaults(addresses, null);
    }

    /** Returns the defaults with a custom address source, which the client closes. */
    public static ClientOptions of(AddressSource source) {
        return defaults("", source);
    }

    private static ClientOptions defaults(String addresses, AddressSource source) {
        return new ClientOptions(
                addresses,
                source,
                TIMEOUT,
                AGE_MAX,
                CALLS_MAX,
                CACHE_BYTES_MAX,
                ApplicationExecutors.DEFAULT,
                List.of(),
                Optional.empty(),
                Optional.empty());
    }

    public ClientOptions withTimeout(Duration other) {
        return new ClientOptions(
                addresses, source, other, ageMax, callsMax, cacheBytesMax, callbacks, listeners, tls, credentials);
    }

    public ClientOptions withAgeMax(Duration other) {
        return new ClientOptions(
                addresses, source, timeout, other, callsMax, cacheBytesMax, callbacks, listeners, tls, credentials);
    }

    public ClientOptions withCallsMax(int other) {
        return new ClientOptions(
                addresses, source, timeout, ageMax, other, cacheBytesMax, callbacks, listeners, tls, credentials);
    }

    public ClientOptions withCacheBytesMax(long other) {
        return new ClientOptions(
                addresses, source, timeout, ageMax, callsMax, other, callbacks, listeners, tls, credentials);
    }

    public ClientOptions withCallbacks(Executor other) {
        return new ClientOptions(
                addresses, source, timeout, ageMax, callsMax, cacheBytesMax, other, listeners, tls, credentials);
    }

    /** Makes every connection to a node use TLS. The files are read when the client starts, and again when they change. */
    public ClientOptions withTls(TlsOptions other) {
        return new ClientOptions(
                addresses,
                source,
                timeout,
                ageMax,
                callsMax,
                cacheBytesMax,
                callbacks,
                listeners,
                Optional.of(other),
                credentials);
    }

    /** Signs every request with a key of the cluster's access policy. */
    public ClientOptions withCredentials(Credentials other) {
        return new ClientOptions(
                addresses,
                source,
                timeout,
                ageMax,
                callsMax,
                cacheBytesMax,
                callbacks,
                listeners,
                tls,
                Optional.of(other));
    }

    public ClientOptions withListener(ClusterListener another) {
        List<ClusterListener> all = new ArrayList<>(listeners);
        all.add(another);
        return new ClientOptions(
                addresses, source, timeout, ageMax, callsMax, cacheBytesMax, callbacks, all, tls, credentials);
    }
}
