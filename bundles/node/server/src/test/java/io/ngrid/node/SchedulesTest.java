package io.ngrid.node;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;
import static org.awaitility.Awaitility.await;

import io.ngrid.api.AtomicPart;
import io.ngrid.api.Codecs;
import io.ngrid.api.Delivery;
import io.ngrid.api.DistributedQueue;
import io.ngrid.api.Durability;
import io.ngrid.api.NGridConfig;
import io.ngrid.api.NodeId;
import io.ngrid.api.QueueSettings;
import io.ngrid.api.Schedule;
import io.ngrid.api.ScheduleRegistration;
import io.ngrid.api.StorageFullException;
import io.ngrid.node.loop.NodeDependencies;
import io.ngrid.node.loop.lanes.ThreadLanes;
import io.ngrid.spi.FeatureLevel;
import io.ngrid.spi.admin.ScheduleFormat;
import io.ngrid.spi.election.ElectionFactory;
import io.ngrid.spi.finding.NodeCondition;
import io.ngrid.spi.replication.ReplicationFactory;
import io.ngrid.spi.storage.StorageFactory;
import io.ngrid.spi.transport.TransportFactory;
import io.ngrid.spi.view.ScheduleView;
import io.ngrid.spi.view.Schedules;
import io.ngrid.spi.view.Selection;
import io.ngrid.testkit.MemoryDisk;
import io.ngrid.testkit.TestCluster;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Schedules on real nodes whose wall clocks the test sets. */
class SchedulesTest {
    private static final Instant START = Instant.parse("2030-01-01T00:30:00Z");
    private static final Schedule HOURLY = Schedule.of("job", "0 * * * *", ZoneOffset.UTC);

    @TempDir
    Path directory;

    @AutoClose
    private TestCluster cluster;

    private final Map<String, Duration> errors = new ConcurrentHashMap<>();
    private volatile Instant now = START;
    private RunningNode node;
    private @Nullable MemoryDisk disk;

    private RunningNode start(NGridConfig config) {
        StorageFactory storage = NGridNodes.loadService(StorageFactory.class);
        RunningNode started = new RunningNode(
                config,
                new NodeDependencies(
                        NGridNodes.loadService(TransportFactory.class),
                        NGridNodes.loadService(ElectionFactory.class),
                        NGridNodes.loadService(ReplicationFactory.class),
                        storage,
                        () -> disk != null ? disk : storage.disk(config.dataDirectory()),
                        new ThreadLanes(config.nodeId()),
                        new Random(),
                        FeatureLevel.LATEST,
                        () -> now.plus(errors.getOrDefault(config.nodeId().value(), Duration.ZERO))));
        started.start();
        node = started;
        return started;
    }

    private void start(int size) {
        cluster = new TestCluster(directory, size, this::start)
                .with(config -> config.durability(Durability.OS).mapsMemoryMax(1 << 20))
                .start()
                .awaitReady();
    }

    private DistributedQueue<String> jobs() {
        return node.queue("jobs", Codecs.string());
    }

    private ScheduleRegistration declare(Schedule schedule) {
        ScheduleRegistration added = node.schedule(schedule, jobs().offering("e"));
        run();
        return added;
    }

    private void run() {
        node.scheduler().runDue();
        node.catchUp();
    }

    /** Sets the clock to half past an hour, and returns the hours of the occurrences that are offered. */
    private List<Long> at(long hour) {
        now = START.plus(Duration.ofHours(hour));
        run();
        return offered(jobs());
    }

    private static List<Long> offered(DistributedQueue<String> queue) {
        List<Delivery<String>> all =
                queue.receiveAsync(100, Duration.ZERO, Duration.ofHours(1)).join();
        all.forEach(Delivery::ack);
        return all.stream()
                .map(each -> Duration.between(
                                START.truncatedTo(ChronoUnit.HOURS),
                                Instant.parse(each.headers().get(Schedule.DUE_HEADER)))
                        .toHours())
                .toList();
    }

    private List<String> problems() {
        return node.scheduler().conditions().map(NodeCondition::summary).toList();
    }

    @ParameterizedTest
    @EnumSource
    void downtimeOffersOneOccurrenceOrNone(Schedule.Missed missed) {
        start(1);
        declare(HOURLY.withMissed(missed)).close();
        assertThat(at(5)).isEmpty();
        assertThat(node.schedules().list().get(0).overdue()).isTrue();

        cluster.start(1);
        declare(HOURLY.withMissed(missed));

        assertThat(at(5)).isEqualTo(missed == Schedule.Missed.ONCE ? List.of(5L) : List.of());
        now = now.plus(Duration.ofMinutes(31));
        run();
        assertThat(offered(jobs())).containsExactly(6L);
    }

    @Test
    void changedOrDeletedScheduleStartsFromNow() {
        start(1);
        Schedule changed = Schedule.of("job", "10 * * * *", ZoneOffset.UTC);
        declare(HOURLY).close();
        at(5);
        declare(changed).delete();
        assertThat(at(9)).isEmpty();
        assertThat(node.schedules().list()).isEmpty();

        declare(changed);

        assertThat(at(9)).isEmpty();
        assertThat(at(10)).containsExactly(10L);
    }

    @Test
    void editThatKeepsTheTimesKeepsTheDueOccurrence() {
        start(1);
        declare(HOURLY.withMissed(Schedule.Missed.SKIP)).close();
        now = START.plus(Duration.ofHours(1));

        node.schedule(HOURLY, jobs().offering("edited"));
        run();

        assertThat(jobs().peek()).isEqualTo("edited");
        assertThat(offered(jobs())).containsExactly(1L);
        assertThat(view().lastDroppedMillis()).isZero();
    }

    @ParameterizedTest
    @ValueSource(strings = {"expression", "dialect", "zone", "skip", "pause", "deletion"})
    void dueOccurrenceThatIsNotOfferedIsReported(String cause) {
        start(1);
        Schedule first = Schedule.of("job", "@hourly", ZoneOffset.UTC);
        declare(first).close();
        now = START.plus(Duration.ofHours(2));

        switch (cause) {
            case "expression" -> declare(HOURLY);
            case "dialect" -> declare(first.withDialect(Schedule.Dialect.SPRING));
            case "zone" -> declare(Schedule.of("job", first.cron(), ZoneOffset.ofHours(1)));
            case "skip" -> declare(first.withMissed(Schedule.Missed.SKIP));
            case "pause" -> {
                node.schedules().setPaused("job", true);
                node.schedules().setPaused("job", false);
                declare(first);
            }
            default -> {
                node.schedules().delete("job");
                declare(first);
            }
        }

        assertThat(offered(jobs())).isEmpty();
        assertThat(view().dropped()).isTrue();
        assertThat(Instant.ofEpochMilli(view().lastDroppedMillis())).isEqualTo("2030-01-01T02:00:00Z");
        now = now.plus(Duration.ofMinutes(30));
        run();
        assertThat(offered(jobs())).containsExactly(3L);
        assertThat(view().dropped()).isFalse();
    }

    @Test
    void occurrencesThatAreDueTogetherShareCommits() {
        start(1);
        List<ScheduleRegistration> all = declareHundred();
        all.forEach(ScheduleRegistration::close);
        now = START.plus(Duration.ofHours(1));
        long before = node.applied().appliedIndex();

        synchronized (node.scheduler()) { // keeps the timer from running the first ones alone
            declareHundred();
        }

        assertThat(jobs().size()).isEqualTo(100);
        assertThat(node.applied().appliedIndex() - before).isLessThan(10);
    }

    private List<ScheduleRegistration> declareHundred() {
        List<ScheduleRegistration> all = IntStream.range(0, 100)
                .mapToObj(
                        i -> node.schedule(Schedule.of("job" + i, HOURLY.cron(), HOURLY.zone()), jobs().offering("e")))
                .toList();
        run();
        return all;
    }

    @Test
    @Tag("slow")
    void newDeclarationBeatsAClosedOneButASupersededOneNeverReturns() {
        start(3);
        Schedule second = Schedule.of("job", "10 * * * *", ZoneOffset.UTC);
        node = (RunningNode) cluster.node(1);
        ScheduleRegistration old = declare(HOURLY);
        await().until(() -> !node.schedules().list().isEmpty());
        node = (RunningNode) cluster.node(2);
        ScheduleRegistration added = declare(second);
        await().until(() -> !problems().isEmpty());

        old.close();
        await().until(() -> view().cron().equals(second.cron()));
        added.close();
        node = (RunningNode) cluster.node(3);
        declare(HOURLY);
        await().until(() -> !problems().isEmpty());

        now = START.plus(Duration.ofHours(1));
        await().until(() -> view().lastDueMillis() > 0);
        assertThat(view().cron()).isEqualTo(second.cron());
    }

    private ScheduleView view() {
        return node.schedules().list().get(0);
    }

    @Test
    void correctedClockContinuesAndRepeatsNothing() {
        start(1);
        declare(HOURLY);
        assertThat(at(1)).containsExactly(1L);
        assertThat(at(40)).containsExactly(40L);
        assertThat(at(0)).isEmpty();
        assertThat(problems()).singleElement().asString().contains("omits", "2030-01-01T02:00:00Z");

        for (long hour = 1; hour < 43; hour++) {
            assertThat(at(hour)).isEqualTo(hour == 1 || hour == 40 ? List.of() : List.of(hour));
        }
        assertThat(problems()).isEmpty();
    }

    @Test
    void clockThatWasBehindOffersNothingFromBeforeTheStart() {
        start(1);
        declare(HOURLY);

        assertThat(at(-500)).isEmpty();
        assertThat(at(0)).isEmpty();
        assertThat(at(1)).containsExactly(1L);
        assertThat(view().lastDroppedMillis()).isZero();
    }

    @Test
    void shortJumpAfterManyDowntimesOmitsOnlyWhatItOffered() {
        start(1);
        declare(HOURLY);
        for (long hour = 10; hour <= 200; hour += 10) {
            assertThat(at(hour)).containsExactly(hour);
        }
        assertThat(at(204)).containsExactly(204L);

        assertThat(LongStream.rangeClosed(200, 205).mapToObj(this::at).flatMap(List::stream))
                .containsExactly(201L, 202L, 203L, 205L);
    }

    @Test
    void refusedOccurrenceSurvivesARestartEvenWithSkip() {
        start(1);
        Schedule skipping = new Schedule("job", "30 * * * *", ZoneOffset.UTC, Schedule.Missed.SKIP);
        node.schedule(skipping, new AtomicPart.Offer("jobs", "e".getBytes(UTF_8), Duration.ZERO));
        run();
        now = START.plus(Duration.ofHours(1));
        run();

        cluster.start(1);
        now = now.plus(Duration.ofMinutes(10));
        declare(skipping);

        assertThat(offered(jobs())).containsExactly(1L);
    }

    @Test
    @Tag("slow")
    void definitionOfARemovedNodeEnds() {
        start(3);
        node = (RunningNode) cluster.node(1);
        declare(HOURLY);
        node = (RunningNode) cluster.node(3);
        await().until(() -> !node.schedules().list().isEmpty());
        declare(Schedule.of("job", "0 0 1 6 *", ZoneOffset.UTC));
        await().until(() -> !problems().isEmpty());

        cluster.stop(1);
        cluster.node(2).catchUp();
        node.catchUp();
        node.remove(new NodeId("node-1"));

        await().untilAsserted(() -> assertThat(node.schedules().list())
                .extracting(ScheduleView::cron)
                .containsExactly("0 0 1 6 *"));
    }

    @Test
    void pauseSurvivesARestartAndOmitsItsOccurrences() {
        start(1);
        declare(HOURLY);
        assertThat(node.schedules().setPaused("job", true)).isTrue();
        cluster.start(1);
        declare(HOURLY);
        assertThat(at(3)).isEmpty();

        assertThat(node.schedules().runNow("job")).isEqualTo(now);
        assertThat(at(4)).containsExactly(3L);
        assertThat(node.schedules().setPaused("job", false)).isTrue();
        assertThat(at(4)).isEmpty();
        assertThat(at(5)).containsExactly(5L);
    }

    @Test
    void fullOrMissingTargetsAndFullMapsStopNoOtherSchedule() {
        start(1);
        node.map("large", Codecs.string(), Codecs.bytes()).put("k", new byte[1 << 20]);
        assertThatThrownBy(() -> IntStream.range(0, 100)
                        .forEach(i -> node.map("small" + i, Codecs.string(), Codecs.bytes())
                                .put("k", new byte[8_000])))
                .isInstanceOf(StorageFullException.class);
        DistributedQueue<String> full =
                node.queue(QueueSettings.of("full", "string").withCapacity(1), Codecs.string());
        full.add("old");
        node.schedule(
                new Schedule("a", "30 * * * *", ZoneOffset.UTC, Schedule.Missed.SKIP),
                full.offering("e".repeat(8_192)));
        node.schedule(
                Schedule.of("b", "0 0 1 1 *", ZoneOffset.UTC),
                new AtomicPart.Offer("missing", new byte[1], Duration.ZERO));
        declare(HOURLY);

        assertThat(at(1)).containsExactly(1L);
        assertThat(problems())
                .satisfiesExactly(
                        a -> assertThat(a).contains("queue full is full"),
                        b -> assertThat(b).contains("queue missing does not exist"));

        assertThat(node.schedules().list()).map(ScheduleFormat::state).containsExactly("blocked", "blocked", "active");

        full.clear();
        node.createQueue(QueueSettings.of("missing", "bytes"));
        now = now.plus(Duration.ofMinutes(10));
        run();
        assertThat(node.schedules().list()).map(ScheduleFormat::state).containsOnly("active");
        assertThat(offered(full)).containsExactly(1L);
        assertThat(problems()).isEmpty();
    }

    @Test
    void aFullDiskDelaysTheLatestOccurrence() throws IOException {
        disk = new MemoryDisk(1);
        disk.capacity(1L << 30);
        start(1);
        declare(HOURLY);
        assertThat(at(1)).containsExactly(1L);
        DistributedQueue<String> probe = node.queue("probe", Codecs.string());

        disk.capacity(disk.totalBytes() - disk.usableBytes() + (64 << 10));
        await().untilAsserted(() -> assertThatThrownBy(() -> probe.add("e")).isInstanceOf(StorageFullException.class));
        assertThat(at(2)).isEmpty();
        assertThat(at(3)).isEmpty();
        assertThat(problems()).singleElement().asString().contains("storage full");

        disk.capacity(1L << 30);
        await().ignoreException(StorageFullException.class).until(() -> probe.add("e"));
        now = now.plus(Duration.ofMinutes(10));
        run();
        assertThat(offered(jobs())).containsExactly(3L);
        assertThat(problems()).isEmpty();
    }

    @Test
    void noRestoreMovesAScheduleBack() {
        start(1);
        Path backup = directory.resolve("backup");
        declare(HOURLY);
        assertThat(node.applied().isProvisional()).isTrue();
        node.backup(backup, line -> {});
        assertThat(at(1)).containsExactly(1L);

        node.restore(backup, Selection.ALL, false, line -> {});
        assertThatThrownBy(() -> node.restore(backup, new Selection(null, Schedules.MAP, null), true, line -> {}))
                .hasMessageContaining("could repeat");
        assertThat(at(1)).isEmpty();

        NGridBackups.restore(backup, node.id(), directory.resolve("restored"), line -> {});
        cluster.start(1, config -> config.dataDirectory(directory.resolve("restored")));
        declare(HOURLY);
        assertThat(at(1)).isEmpty();
        assertThat(view().dropped()).isTrue();
        assertThat(at(2)).containsExactly(2L);
    }

    @Test
    void operatorsChangeWaitsForTheAgreedTime() {
        errors.put("node-1", Duration.ofDays(-400));
        start(3);
        declare(HOURLY);
        await().until(() -> !node.schedules().list().isEmpty());

        cluster.start(1);
        cluster.awaitReady();

        assertThat(node.schedules().runNow("job")).isCloseTo(START, within(1, ChronoUnit.MINUTES));
    }

    @Test
    @Tag("slow")
    void differingNodesAndOneWrongClockChangeNothing() {
        errors.put("node-1", Duration.ofDays(400));
        start(3);
        declare(HOURLY);
        await().until(() -> !node.schedules().list().isEmpty());
        for (long hour = 1; hour <= 2; hour++) {
            cluster.start(1);
            cluster.awaitReady();
            declare(Schedule.of("job", "0 0 1 6 *", ZoneOffset.UTC));
            await().untilAsserted(() -> assertThat(problems())
                    .satisfiesExactly(
                            clock -> assertThat(clock).contains("node-1", "ahead"),
                            differs -> assertThat(differs).contains("the definition of node-3 is in effect")));
            now = START.plus(Duration.ofHours(hour));
            await().until(() -> !jobs().isEmpty());
            assertThat(at(hour)).containsExactly(hour);
        }
    }

    @Test
    @Tag("slow")
    void thousandLargestSchedulesRunAndTheNextWaits() {
        start(1);
        for (int i = 0; i <= 1_000; i++) {
            node.schedule(Schedule.of("job" + i, HOURLY.cron(), HOURLY.zone()), jobs().offering("e".repeat(8_192)));
        }
        run();
        now = START.plus(Duration.ofHours(1));
        run();

        assertThat(jobs().size()).isEqualTo(1_000);
        assertThat(problems()).singleElement().asString().contains("1000 schedules");
    }
}
