package io.ngrid.itests.processes;

import static io.ngrid.itests.processes.PlainCluster.LONG;
import static org.awaitility.Awaitility.await;

import io.ngrid.api.AtomicPart;
import io.ngrid.api.Codecs;
import io.ngrid.api.Delivery;
import io.ngrid.api.DistributedQueue;
import io.ngrid.api.NGridNode;
import io.ngrid.api.OfferOptions;
import io.ngrid.api.QueueSettings;
import io.ngrid.api.Schedule;
import io.ngrid.api.ScheduleRegistration;
import io.ngrid.spi.view.ScheduleView;
import io.ngrid.spi.view.Schedules;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The schedules of feature level 12, and their probe. No node keeps running them, so the data does not depend on the date of a test. */
final class ScheduleFixture {
    private static final String LEAP_DAY = "30 4 29 2 *";

    private final NGridNode node;
    private final Schedules schedules;
    private final DistributedQueue<String> queue;
    private final String prefix;

    ScheduleFixture(NGridNode node, String prefix) {
        this.node = node;
        this.schedules = NodeAccess.of(node).schedules();
        this.queue = node.queue(QueueSettings.of(prefix + "-scheduled", "string"), Codecs.string());
        this.prefix = prefix;
    }

    void write() {
        OfferOptions options =
                OfferOptions.NONE.withHeader("report", "leap year").withPriority(7);
        declare(schedule("-report", LEAP_DAY), queue.offering("report", options))
                .close();
        schedules.runNow(prefix + "-report");
        declare(schedule("-suspended", LEAP_DAY).withMissed(Schedule.Missed.SKIP), queue.offering("suspended"))
                .close();
        schedules.setPaused(prefix + "-suspended", true);
        declare(schedule("-withdrawn", LEAP_DAY), queue.offering("withdrawn")).delete();
    }

    /** Takes up to a minute. */
    void writeOccurrence() {
        ScheduleRegistration running = declare(schedule("-minutely", "* * * * *"), queue.offering("minutely"));
        await().atMost(LONG.plusMinutes(1)).until(() -> queue.contains("minutely"));
        running.close();
    }

    /** Runs each schedule once, which shows the offer in its stored definition. */
    List<String> probe() throws InterruptedException {
        List<String> lines = new ArrayList<>();
        while (!queue.isEmpty()) {
            Delivery<String> offered = take();
            lines.add("occurrence " + queue.name() + " " + offered.element() + " " + new TreeMap<>(offered.headers()));
        }
        for (ScheduleView view : schedules.list()) {
            if (view.name().startsWith(prefix)) {
                lines.add("schedule " + view.name() + " cron=" + view.cron() + " zone=" + view.zone() + " target="
                        + view.target() + " missed=" + view.missed() + " paused=" + view.paused() + " due="
                        + view.lastDueMillis() + " run=" + view.lastRunMillis() + " next=" + view.nextMillis()
                        + " nodes=" + view.nodes() + " offers=" + run(view.name()));
            }
        }
        return lines;
    }

    private String run(String name) throws InterruptedException {
        schedules.runNow(name);
        Delivery<String> offered = take();
        Map<String, String> headers = new TreeMap<>(offered.headers());
        headers.remove(Schedule.DUE_HEADER);
        return offered.element() + " priority=" + offered.priority() + " headers=" + headers;
    }

    private Delivery<String> take() throws InterruptedException {
        Delivery<String> next = queue.receive(LONG, Delivery.MAX_LEASE).orElseThrow();
        next.ack();
        return next;
    }

    private Schedule schedule(String suffix, String cron) {
        return Schedule.of(prefix + suffix, cron, ZoneId.of("Asia/Tokyo"));
    }

    private ScheduleRegistration declare(Schedule schedule, AtomicPart offer) {
        ScheduleRegistration registration = node.schedule(schedule, offer);
        await().atMost(LONG)
                .until(() -> schedules.list().stream().map(ScheduleView::name).anyMatch(schedule.name()::equals));
        return registration;
    }
}
