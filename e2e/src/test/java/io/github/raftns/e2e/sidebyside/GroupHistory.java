package io.github.raftns.e2e.sidebyside;

import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Follows the requests that concern one broker name, to tell where the rules for deletions, wipes and restarts allow a
 * difference from stock. It reads no reply and no clock. Used by one thread.
 */
final class GroupHistory {
    private static final String MASTER = "0";
    private static final String STRING = "(\"(?:[^\"\\\\]++|\\\\.)*+\")";
    private static final Pattern TOPIC = Pattern.compile("\"topicName\":" + STRING);
    private static final Pattern MAPPING = Pattern.compile("\"topic\":" + STRING);
    private static final Pattern COUNTER = Pattern.compile("\"dataVersion\":\\{\"counter\":(\\d+)");
    private static final int TABLES_TO_DROP = 3;

    private final String name;
    private final Map<String, String> addressesById = new HashMap<>();
    private final Set<String> clusters = new HashSet<>();
    private final Set<String> topics = new HashSet<>();
    private final Set<String> deleted = new HashSet<>();
    private final Set<String> reportedAfterDeletion = new HashSet<>();
    private final Set<String> editedInStock = new HashSet<>();
    private final Set<String> mapped = new HashSet<>();
    /** For each topic that the master's last registration lacked, the number of whole tables that have lacked it. */
    private final Map<String, Integer> omissions = new HashMap<>();

    private long newestCounter = -1;
    private boolean wiped;
    private boolean hadDeletion;
    private Ask equalTable; // null unless the last change was a table of the master with all topics

    GroupHistory(String name) {
        this.name = name;
    }

    void note(Ask ask) {
        if (ask.code() == Codes.DELETE_TOPIC) {
            noteDeletion(ask.field("topic"), ask.field("clusterName"));
        } else if (ask.code() == Codes.REGISTER_TOPIC && text(ask).contains(Json.quoted(name))) {
            topics.add(ask.field("topic"));
            equalTable = null;
        } else if (name.equals(ask.field("brokerName"))) {
            switch (ask.code()) {
                case Codes.REGISTER_BROKER -> noteRegistration(ask);
                case Codes.UNREGISTER_BROKER -> noteUnregistration(ask.field("brokerAddr"));
                case Codes.WIPE -> {
                    wiped = !addressesById.isEmpty();
                    editedInStock.addAll(topics);
                }
                case Codes.ADD_WRITE -> {
                    wiped = false;
                    editedInStock.addAll(topics);
                }
                default -> {}
            }
        }
    }

    private void noteDeletion(String topic, String cluster) {
        if ((cluster == null || clusters.contains(cluster)) && topics.remove(topic)) {
            deleted.add(topic);
            reportedAfterDeletion.remove(topic);
            mapped.remove(topic);
            hadDeletion = true;
        }
    }

    private void noteRegistration(Ask ask) {
        String address = ask.field("brokerAddr");
        boolean master = MASTER.equals(ask.field("brokerId"));
        if (master && address != null && !address.equals(addressesById.get(MASTER))) {
            wiped = false;
            deleted.clear();
            reportedAfterDeletion.clear();
            omissions.clear();
        }
        addressesById.values().remove(address);
        addressesById.put(ask.field("brokerId"), address);
        clusters.add(ask.field("clusterName"));
        String body = text(ask);
        Set<String> reported = matches(TOPIC, body);
        topics.addAll(reported);
        equalTable = master && reported.contains(name) && reported.size() > 1 && reported.equals(topics) ? ask : null;
        reported.stream().filter(deleted::contains).forEach(reportedAfterDeletion::add);
        if (master) {
            noteMastersTable(body, reported);
        }
    }

    private void noteMastersTable(String body, Set<String> reported) {
        Matcher counter = COUNTER.matcher(body);
        if (counter.find() && Long.parseLong(counter.group(1)) > newestCounter) {
            newestCounter = Long.parseLong(counter.group(1));
            deleted.removeAll(reported);
            reportedAfterDeletion.removeAll(reported);
            editedInStock.removeAll(reported);
        }
        matches(MAPPING, body).stream()
                .filter(topic -> !deleted.contains(topic))
                .forEach(mapped::add);
        int whole = reported.contains(name) && reported.size() > 1 ? 1 : 0;
        topics.forEach(topic -> omissions.merge(topic, whole, Integer::sum));
        omissions.keySet().removeAll(reported);
    }

    private void noteUnregistration(String address) {
        addressesById.values().remove(address);
        if (addressesById.isEmpty()) {
            wiped = false;
            hadDeletion = false;
            Stream.of(clusters, topics, deleted, reportedAfterDeletion, editedInStock, mapped)
                    .forEach(Set::clear);
            omissions.clear();
        }
    }

    /** Returns whether the topic was reported after its deletion, but not under a newer version of the master. */
    boolean isReportedDespiteDeletion(String topic) {
        return reportedAfterDeletion.contains(topic);
    }

    /** Returns whether three tables of the master in a row have omitted the topic. */
    boolean isDropped(String topic) {
        return omissions.getOrDefault(topic, 0) >= TABLES_TO_DROP;
    }

    /** Returns whether the master's last registration lacked the topic, but fewer than three tables have. */
    boolean isOmittedByAPart(String topic) {
        return omissions.getOrDefault(topic, TABLES_TO_DROP) < TABLES_TO_DROP;
    }

    /** Returns false if the query follows a table of its sender that the stored topics certainly equal. */
    boolean mayNeedTable(Ask query) {
        return hadDeletion
                || equalTable == null
                || !equalTable.speaker().equals(query.speaker())
                || !MASTER.equals(query.field("brokerId"));
    }

    /** Returns the topics that the name's replicas have reported, and that were not deleted since. */
    Set<String> topics() {
        return new HashSet<>(topics);
    }

    boolean isWiped() {
        return wiped;
    }

    /** Returns whether stock has changed the topic's permission, and no newer report has replaced that. */
    boolean isEditedInStock(String topic) {
        return editedInStock.contains(topic);
    }

    /** Returns whether the master has reported a mapping since the topic last left this name. */
    boolean hasMapping(String topic) {
        return mapped.contains(topic) && !isDropped(topic);
    }

    private static Set<String> matches(Pattern pattern, String body) {
        return pattern.matcher(body)
                .results()
                .map(match -> new Json.Scalar(match.group(1)).scalarText())
                .collect(Collectors.toSet());
    }

    private static String text(Ask ask) {
        return new String(ask.body().toByteArray(), StandardCharsets.UTF_8);
    }
}
