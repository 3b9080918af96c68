package io.github.raftns.e2e.sidebyside;

import io.github.raftns.rpc.model.StockQueueOrder;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.function.Function;

/**
 * Gives bodies an order where stock has none: lists and tables that come out of its hash tables. The queues of a
 * route keep their order, except among names in one bucket, which stock lists as they registered. Fields of beans stay
 * where they are, and so do the tables of a route in standard JSON, which stock sorts unless it filters them by zone.
 */
final class Order {
    private static final Set<String> LISTS = Set.of("brokerDatas", "topicList");
    private static final Set<String> TABLES = Set.of(
            "brokerAddrTable",
            "clusterAddrTable",
            "brokerAddrs",
            "filterServerTable",
            "topicQueueMappingByBroker",
            "currIdMap",
            "table");

    private Order() {}

    /** A body that is no JSON is left alone. */
    static String defined(Ask ask, String body) {
        if (!body.startsWith("{")) {
            return body;
        }
        boolean sorted = ask.code() == Codes.ROUTE && standard(ask) && !Boolean.parseBoolean(ask.field("__ZONE_MODE"));
        return order(Json.parse(body), "", !sorted).raw();
    }

    static boolean standard(Ask ask) {
        return ask.version().getsStandardRoutes() || Boolean.parseBoolean(ask.field("acceptStandardJsonOnly"));
    }

    private static Json order(Json json, String name, boolean tables) {
        if (json instanceof Json.Items items) {
            List<Json> elements =
                    items.elements().stream().map(one -> order(one, "", tables)).toList();
            if (name.equals("queueDatas")) {
                return new Json.Items(sortedWithinBuckets(elements));
            }
            return new Json.Items(LISTS.contains(name) ? sorted(elements, Json::raw) : elements);
        }
        if (json instanceof Json.Fields table) {
            boolean clusters = name.equals("clusterAddrTable");
            List<Json.Field> fields = table.fields().stream()
                    .map(field -> new Json.Field(
                            field.key(), order(field.value(), clusters ? "topicList" : field.name(), tables)))
                    .toList();
            return new Json.Fields(tables && TABLES.contains(name) ? sorted(fields, Json.Field::key) : fields);
        }
        return json;
    }

    private static List<Json> sortedWithinBuckets(List<Json> queues) {
        Comparator<Json> byBucket = Comparator.comparing(Order::brokerName, StockQueueOrder.among(queues.size()));
        return StockQueueOrder.isFollowedBy(
                        queues.stream().map(Order::brokerName).toList())
                ? queues.stream().sorted(byBucket.thenComparing(Json::raw)).toList()
                : queues;
    }

    private static String brokerName(Json queues) {
        return ((Json.Fields) queues).text("brokerName");
    }

    private static <T> List<T> sorted(List<T> all, Function<T, String> key) {
        return all.stream().sorted(Comparator.comparing(key)).toList();
    }
}
