package io.ngrid.itests.processes;

import static io.ngrid.itests.processes.PlainCluster.LONG;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ngrid.api.Codecs;
import io.ngrid.api.DistributedLock;
import io.ngrid.api.DistributedQueue;
import io.ngrid.api.NGridNode;
import io.ngrid.api.OfferOptions;
import io.ngrid.api.QueueSettings;
import io.ngrid.api.Schedule;
import io.ngrid.api.ScheduleRegistration;
import io.ngrid.spi.view.ScheduleView;
import io.ngrid.spi.view.Schedules;
import java.time.Duration;
import java.time.ZoneId;
import java.util.List;
import java.util.Optional;

/** The schedules and the lock name that need feature level 13. The schedules use the queue of the {@link ScheduleFixture}, whose probe runs them. */
final class DialectFixture {
    private final NGridNode node;
    private final Schedules schedules;
    private final DistributedQueue<String> queue;
    private final String prefix;

    DialectFixture(NGridNode node, String prefix) {
        this.node = node;
        this.schedules = NodeAccess.of(node).schedules();
        this.queue = node.queue(QueueSettings.of(prefix + "-scheduled", "string"), Codecs.string());
        this.prefix = prefix;
    }

    void write() {
        declare("-macro", "@yearly", Schedule.Dialect.UNIX);
        declare("-stepped", "*/60 4 29 2 *", Schedule.Dialect.UNIX);
        declare("-quartz", "15 30 4 ? 2 6L 2150", Schedule.Dialect.QUARTZ);
        declare("-spring", "0 30 4 29 2 MON", Schedule.Dialect.SPRING);
        declare("-superseded", "0 1 29 2 *", Schedule.Dialect.UNIX);
        declare("-superseded", "0 2 29 2 *", Schedule.Dialect.UNIX);
        assertThat(node.lock(prefix + "-order:4711 / Größe", DistributedLock.MAX_LEASE)
                        .tryAcquire())
                .isPresent();
    }

    /** No node runs this schedule while the other one becomes due, so the pause passes an occurrence without an offer. Takes up to a minute. */
    void writeDroppedOccurrence() {
        String name = prefix + "-dropped";
        declare("-dropped", "* * * * *", Schedule.Dialect.UNIX);
        new ScheduleFixture(node, prefix).writeOccurrence();
        schedules.setPaused(name, true);
        await().atMost(LONG).until(() -> view(name).orElseThrow().lastDroppedMillis() > 0);
    }

    static List<String> probe(NGridNode node) {
        return NodeAccess.of(node).schedules().list().stream()
                .map(view -> "schedule " + view.name() + " dialect=" + view.dialect() + " dropped="
                        + view.lastDroppedMillis())
                .toList();
    }

    private void declare(String suffix, String cron, Schedule.Dialect dialect) {
        String name = prefix + suffix;
        Schedule schedule = new Schedule(name, cron, ZoneId.of("Asia/Tokyo"), Schedule.Missed.ONCE, dialect);
        OfferOptions options = OfferOptions.NONE.withOrderingKey(name).withTimeToLive(Duration.ofDays(30));
        ScheduleRegistration registration = node.schedule(schedule, queue.offering(name, options));
        await().atMost(LONG)
                .until(() -> view(name).filter(view -> view.cron().equals(cron)).isPresent());
        registration.close();
    }

    private Optional<ScheduleView> view(String name) {
        return schedules.list().stream()
                .filter(view -> view.name().equals(name))
                .findAny();
    }
}
