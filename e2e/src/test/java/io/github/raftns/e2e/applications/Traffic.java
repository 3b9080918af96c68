package io.github.raftns.e2e.applications;

import io.github.raftns.lab.rocketmq.Receipt;
import io.github.raftns.lab.rocketmq.Send;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Holds what one cell has sent and read on one side, and computes its figures. A message's id is {@code KEY:NUMBER}.
 *
 * @param receipts in the order of delivery
 */
record Traffic(List<Send> sends, List<Receipt> receipts) {
    /**
     * A skipped message waits until a later one of its key is read, and an unread one until now. So a side that loses
     * messages does not seem faster for it.
     */
    Outcome outcome(Workload workload, Event event, Timeline timeline, long nowMillis) {
        Map<Boolean, List<Send>> byFailure = sends.stream()
                .filter(send -> send.startMillis() >= timeline.countFromMillis())
                .collect(Collectors.partitioningBy(Send::failed));
        Map<String, Receipt> first = receipts.stream()
                .collect(Collectors.toMap(Receipt::id, receipt -> receipt, (earlier, later) -> earlier));
        long affectedRunsFrom = event == Event.DRAIN ? 0 : timeline.eventEndMillis();
        int skipped = 0;
        int unread = 0;
        long healthyDelay = 0;
        long affectedDelay = 0;
        for (Send send : byFailure.get(false)) {
            Optional<Receipt> read = Optional.ofNullable(first.get(send.id())).or(() -> firstNewerThan(send.id()));
            if (read.isEmpty()) {
                unread++;
            } else if (!first.containsKey(send.id())) {
                skipped++;
            }
            long readMillis = read.map(Receipt::millis).orElse(nowMillis);
            if (read.map(Receipt::broker).orElse(send.broker()).equals(Deployment.HEALTHY)) {
                healthyDelay = Math.max(healthyDelay, readMillis - send.endMillis());
            } else {
                affectedDelay = Math.max(affectedDelay, readMillis - Math.max(send.endMillis(), affectedRunsFrom));
            }
        }
        List<Send> failed = byFailure.get(true);
        long recovery = failed.stream()
                .mapToLong(send -> send.startMillis() - timeline.eventMillis())
                .reduce(0, Math::max);
        return new Outcome(
                hadTraffic(workload, timeline, first.keySet()),
                byFailure.get(false).size(),
                skipped,
                unread,
                workload.consumesInOrder() ? oldCopies(timeline) : 0,
                healthyDelay,
                affectedDelay,
                failed.size(),
                recovery);
    }

    private boolean hadTraffic(Workload workload, Timeline timeline, Set<String> read) {
        boolean before = receipts.stream().anyMatch(receipt -> receipt.millis() < timeline.eventMillis());
        boolean after = sends.stream()
                .anyMatch(send -> send.startMillis() > timeline.eventEndMillis() && read.contains(send.id()));
        return (before || workload.isNewGroup())
                && after
                && receipts.stream().map(Receipt::broker).distinct().count() == 2;
    }

    private Optional<Receipt> firstNewerThan(String id) {
        return receipts.stream()
                .filter(receipt -> key(receipt.id()).equals(key(id)) && number(receipt.id()) > number(id))
                .findFirst();
    }

    private int oldCopies(Timeline timeline) {
        Map<String, Integer> newest = new HashMap<>();
        int oldCopies = 0;
        for (Receipt receipt : receipts) {
            int number = number(receipt.id());
            if (newest.merge(key(receipt.id()), number, Math::max) > number
                    && receipt.millis() >= timeline.eventMillis()) {
                oldCopies++;
            }
        }
        return oldCopies;
    }

    private static String key(String id) {
        return id.substring(0, id.indexOf(':'));
    }

    private static int number(String id) {
        return Integer.parseInt(id.substring(id.indexOf(':') + 1));
    }
}
