package io.github.raftns.namesrv.state.view;

import io.github.raftns.rpc.codec.BodyDialect;
import io.github.raftns.rpc.codec.RouteBody;
import io.github.raftns.rpc.message.OuterAddresses;
import io.github.raftns.rpc.message.TopicRoute;
import io.github.raftns.rpc.model.Digests;
import io.github.raftns.rpc.model.EncodedBody;
import io.github.raftns.rpc.model.HeapBytes;
import io.github.raftns.rpc.model.OrderMark;
import io.github.raftns.rpc.model.ReportedTopic;
import io.github.raftns.rpc.model.TopicName;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.Base64;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Caches the encoded route bodies of one topic for one set of group summaries and options, encoding each on first use.
 * Thread-safe: two threads may encode the same body at once, and get equal bytes.
 *
 * <p>For each of the two dialects it holds at most one whole route, one body for each zone of the topic's groups, and
 * one for all other zones. It keeps no {@link OuterAddresses}, because each stale route could then retain another
 * version of all mappings. Callers pass the outer addresses of a view for which the bodies are valid.
 */
final class RouteBodies {
    /** The cache key of all zones that no group is in. Other keys have a prefix, so none can equal this one. */
    private static final String FOREIGN_ZONE = "";

    /** The heap size of this object with its options, lists and tag, and of its cache entry. */
    private static final long ROUTE_BYTES = 352;

    /** The heap size of a {@link TopicReport}, and of its elements in {@link #reports} and {@link #summaries}. */
    private static final long REPORT_BYTES = 36;

    /** The heap size of a {@link ReportedTopic} without its name and mapping. */
    private static final long TOPIC_BYTES = 72;

    private static final long BODY_BYTES = 64;
    private static final long ZONE_BYTES = 88;

    private final List<TopicReport> reports;
    private final BrokerGroupSummary[] summaries;
    private final AddressView addresses;
    private final RouteOptions options;
    private final Optional<OrderMark> orderMark;
    /**
     * The last basis for which these bodies were found valid. Readers of different views may overwrite each other's
     * value, which is harmless because the bodies are valid for each.
     */
    private volatile RouteBasis basis;

    private volatile Optional<EncodedBody> legacy;
    private volatile Optional<EncodedBody> standard;
    private volatile String tag; // of the body in the standard dialect
    /** The bodies for each zone. The map is copied at each write, because zones are few and are read often. */
    private volatile Map<String, EncodedBody> zoned = Collections.emptyMap();

    private volatile long bytes; // grows under this object's lock
    private volatile long countedBytes; // written under the lock of the cache

    RouteBodies(TopicName topic, List<TopicReport> reports, RouteView view, AddressView addresses) {
        this.addresses = addresses;
        this.reports = reports;
        this.summaries =
                reports.stream().map(report -> view.listed(report.broker())).toArray(BrokerGroupSummary[]::new);
        this.options = view.configuration().routeOptions(topic);
        this.orderMark = RouteAssembly.orderMark(reports, options);
        this.basis = view.routeBasis();
        this.bytes = ROUTE_BYTES
                + HeapBytes.ofText(topic.value())
                + (options.order() == null
                        ? 0
                        : HeapBytes.ofText(options.order().text()))
                + bytesOf(reports);
    }

    @SuppressWarnings("ReferenceEquality") // an instance that adjacent reports share is counted once
    private static long bytesOf(List<TopicReport> reports) {
        long sum = REPORT_BYTES * reports.size();
        ReportedTopic previous = null;
        for (TopicReport report : reports) {
            if (report.topic() != previous) {
                previous = report.topic();
                sum += TOPIC_BYTES
                        + HeapBytes.ofText(previous.name().value())
                        + HeapBytes.ofMapping(previous.mapping());
            }
        }
        return sum;
    }

    /** Returns the heap that this route took at the last {@link #count}. */
    long countedBytes() {
        return countedBytes;
    }

    /** Returns whether a body was encoded since the last {@link #count}. */
    boolean hasGrown() {
        return bytes != countedBytes;
    }

    /** Returns the heap that this route takes now. */
    long count() {
        long now = bytes;
        countedBytes = now;
        return now;
    }

    private synchronized void grow(long more) {
        bytes += more;
    }

    Optional<OrderMark> orderMark() {
        return orderMark;
    }

    /** Returns whether the merely silent masters of the whole route lose their write permission. */
    boolean fenceTakesWrite() {
        return RouteAssembly.fenceTakesWrite(reports, summaries, options, orderMark.isPresent(), null);
    }

    AddressView addresses() {
        return addresses;
    }

    List<TopicReport> reports() {
        return reports;
    }

    /**
     * Returns whether the view has the same summary instances and options that these bodies show. That usually takes
     * one comparison, and after a change one for each broker name. An outer route is valid for one basis only, since
     * its mappings are not kept.
     */
    @SuppressWarnings(
            "ReferenceEquality") // an unchanged summary is the same instance; comparing contents would cost as much as
    // encoding
    boolean areValidFor(TopicName topic, RouteView view) {
        if (basis == view.routeBasis()) {
            return true;
        }
        if (addresses == AddressView.OUTER) {
            return false;
        }
        for (int i = 0; i < summaries.length; i++) {
            if (summaries[i] != view.listed(reports.get(i).broker())) {
                return false;
            }
        }
        if (!options.equals(view.configuration().routeOptions(topic))) {
            return false;
        }
        basis = view.routeBasis();
        return true;
    }

    /** @param zone null for the whole route */
    TopicRoute describe(String zone) {
        return RouteAssembly.route(reports, summaries, options, orderMark.isPresent(), zone);
    }

    /** Returns the whole route, or empty if routes list none of the topic's broker names. */
    Optional<EncodedBody> body(BodyDialect dialect, OuterAddresses mappings) {
        Optional<EncodedBody> known = switch (dialect) {
            case LEGACY -> legacy;
            case STANDARD -> standard;
        };
        return known == null ? encode(dialect, mappings) : known;
    }

    /**
     * Returns the tag of the standard body, or an empty text if there is no route. A body that is encoded only for its
     * tag is not kept, because watchers receive the tags of all topics and look up only some routes.
     */
    String tag(OuterAddresses mappings) {
        String known = tag;
        if (known == null) {
            Optional<EncodedBody> body = standard;
            known = (body == null ? encoded(BodyDialect.STANDARD, mappings) : body)
                    .map(RouteTag::of)
                    .orElse("");
            tag = known;
        }
        return known;
    }

    /** Returns the route without the groups of other zones. As in stock, it may have no group at all. */
    Optional<EncodedBody> body(BodyDialect dialect, String zone, OuterAddresses mappings) {
        String seen = FOREIGN_ZONE;
        boolean anyLeftOut = false;
        for (BrokerGroupSummary summary : summaries) {
            if (summary == null) {
                continue;
            }
            if (!summary.servesZone(zone, options)) {
                anyLeftOut = true;
            } else if (summary.showsMaster(options) && seen.equals(FOREIGN_ZONE)) {
                seen = "z" + summary.group().zone();
            }
        }
        if (!anyLeftOut) {
            return body(dialect, mappings);
        }
        String variant = dialect.name() + ' ' + seen;
        EncodedBody known = zoned.get(variant);
        if (known == null) {
            known = RouteBody.encode(mappings.applyTo(describe(zone)), dialect);
            grow(ZONE_BYTES + HeapBytes.ofText(variant) + BODY_BYTES + known.length());
            Map<String, EncodedBody> more = new TreeMap<>(zoned);
            more.put(variant, known);
            zoned = more;
        }
        return Optional.of(known);
    }

    private Optional<EncodedBody> encoded(BodyDialect dialect, OuterAddresses mappings) {
        return !anySummary()
                ? Optional.empty()
                : Optional.of(RouteBody.encode(mappings.applyTo(describe(null)), dialect));
    }

    private Optional<EncodedBody> encode(BodyDialect dialect, OuterAddresses mappings) {
        Optional<EncodedBody> encoded = encoded(dialect, mappings);
        encoded.ifPresent(body -> grow(BODY_BYTES + body.length()));
        switch (dialect) {
            case LEGACY -> legacy = encoded;
            case STANDARD -> standard = encoded;
        }
        return encoded;
    }

    private boolean anySummary() {
        for (BrokerGroupSummary summary : summaries) {
            if (summary != null) {
                return true;
            }
        }
        return false;
    }

    /**
     * Computes a short digest of a route's bytes, like an HTTP ETag, so that a client that has the route is not sent it
     * again. Stateless, any thread.
     */
    private static final class RouteTag {
        /** Twelve bytes give 16 Base64 characters, and make a collision between two routes practically impossible. */
        private static final int BYTES = 12;

        private RouteTag() {}

        static String of(EncodedBody route) {
            MessageDigest digest = Digests.sha256();
            digest.update(route.buffer());
            return Base64.getUrlEncoder().withoutPadding().encodeToString(Arrays.copyOf(digest.digest(), BYTES));
        }
    }
}
