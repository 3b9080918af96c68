package io.github.raftns.e2e.applications;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.sun.management.OperatingSystemMXBean;
import io.github.raftns.lab.process.DueTime;
import io.github.raftns.lab.process.Lab;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** Plays one part. One thread feeds the topics and makes the event happen, so it never sends to a stopped broker. */
final class PartRun {
    private static final long STEP_MILLIS = 1_000;
    /** This outlasts the two minutes for which a resumed broker can list a consumer twice. */
    private static final long LAST_READS_MAX_MILLIS = 120_000;

    private static final long SEND_MAX_MILLIS = 1_000;
    private static final OperatingSystemMXBean MACHINE =
            ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class);

    private final Lab lab;
    private final Part part;
    private final Deployment deployment;
    private final Applications applications;
    private final Feed feed;
    private final Timeline timeline;
    private final RouteLog routes = new RouteLog();
    private final DoubleSummaryStatistics loadAverage = new DoubleSummaryStatistics();
    private final DoubleSummaryStatistics processorUse = new DoubleSummaryStatistics();

    PartRun(Lab lab, Part part) throws IOException, InterruptedException {
        this.lab = lab;
        this.part = part;
        deployment = new Deployment(lab, part);
        applications = new Applications(lab, part, deployment);
        feed = new Feed(deployment);
        timeline = Timeline.beginningAt(System.currentTimeMillis(), part.event());
    }

    /** Writes the table of the cells to that file, and returns what has failed. */
    List<String> play(Path table) throws IOException, InterruptedException {
        applications.schedule(timeline);
        feed(timeline.eventMillis() - Timeline.LEAD_MILLIS, timeline.eventMillis(), true);
        assertThat(applications.startFailures(timeline, timeline.eventMillis()))
                .as("clients that are out of phase; is the machine busy?")
                .isEmpty();
        assertThat(System.currentTimeMillis() - timeline.eventMillis())
                .as("by how many milliseconds the event is late")
                .isLessThan(Timeline.EVENT_DELAY_MAX_MILLIS);
        deployment.beginEvent();
        feed(timeline.eventMillis(), timeline.eventEndMillis(), part.event() == Event.DRAIN);
        deployment.endEvent();
        feed(timeline.eventEndMillis(), timeline.stopMillis(), true);
        Results results = await("the last reads")
                .pollInSameThread()
                .pollInterval(Duration.ofSeconds(1))
                .forever()
                .until(
                        this::results,
                        now -> !now.awaitsMessages()
                                || System.currentTimeMillis() > timeline.stopMillis() + LAST_READS_MAX_MILLIS);

        List<String> failures = new ArrayList<>(routes.failures(part.event(), timeline));
        failures.addAll(applications.startFailures(timeline, timeline.stopMillis()));
        Judgement.failures(part, results.outcomes()).forEach(failure -> failures.add(failure.toString()));
        List<Trials.Hits> hits = Trials.hits(part, results.outcomes());
        hits.stream().filter(Trials.Hits::fails).forEach(each -> failures.add(each.toString()));
        if (part.event() == Event.RESTART) {
            failures.addAll(Judgement.missedPhases(results.outcomes()));
        }
        if (results.sendMillis(0.95) > SEND_MAX_MILLIS) {
            failures.add("sends to the healthy broker were slow, so the machine was too busy for a comparison");
        }
        Path records = lab.directory("records");
        List<String> remarks = remarks(records, results);
        hits.stream()
                .filter(each -> each.underRaftns() + each.underStock() > 0)
                .forEach(each -> remarks.add(each + "."));
        failures.forEach(failure -> remarks.add("FAILED: " + failure));
        results.writeRecords(records);
        results.writeTable(table, remarks);
        return failures;
    }

    private void feed(long fromMillis, long untilMillis, boolean affectedRuns) throws IOException {
        for (long due = fromMillis; due < untilMillis; due += STEP_MILLIS) {
            routes.look(deployment);
            feed.step(affectedRuns && routes.anyServerListsAffected(), due >= timeline.idleUntilMillis());
            if (due >= timeline.countFromMillis()) {
                loadAverage.accept(MACHINE.getSystemLoadAverage());
                processorUse.accept(MACHINE.getCpuLoad());
            }
            DueTime.await(
                    System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(due + STEP_MILLIS - System.currentTimeMillis()));
        }
    }

    private Results results() {
        return new Results(
                part,
                timeline,
                Stream.concat(feed.sends().stream(), applications.sends()),
                applications.receipts(),
                System.currentTimeMillis());
    }

    private List<String> remarks(Path records, Results results) {
        List<String> remarks = new ArrayList<>();
        remarks.add("The event began at %s. All sends and reads are in %s."
                .formatted(Instant.ofEpochMilli(timeline.eventMillis()), records));
        remarks.add(String.format(
                Locale.ROOT,
                "The load average was %.1f to %.1f, and the %d processors were %.0f%% busy.",
                loadAverage.getMin(),
                loadAverage.getMax(),
                MACHINE.getAvailableProcessors(),
                100 * processorUse.getAverage()));
        remarks.add("The healthy broker acknowledged half of its sends within %s ms, and 95%% within %s ms."
                .formatted(results.sendMillis(0.5), results.sendMillis(0.95)));
        remarks.addAll(routes.describe(timeline));
        return remarks;
    }
}
