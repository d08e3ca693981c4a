package io.ngrid.node.loop.apply;

import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.api.DeliverySettings;
import io.ngrid.api.Names;
import io.ngrid.api.QueueSettings;
import io.ngrid.node.command.Action;
import io.ngrid.node.command.CatalogAction;
import io.ngrid.node.command.Command;
import io.ngrid.node.command.CommandCodec;
import io.ngrid.node.command.CompositeAction;
import io.ngrid.node.command.QueueAction;
import io.ngrid.node.loop.lanes.GroupLanes;
import io.ngrid.node.loop.lanes.Lane;
import io.ngrid.node.loop.leader.LeaderScript;
import io.ngrid.node.loop.leader.MemoryBodies;
import io.ngrid.node.state.GridState;
import io.ngrid.spi.ClusterId;
import io.ngrid.spi.Configuration;
import io.ngrid.spi.EntryKind;
import io.ngrid.spi.FeatureLevel;
import io.ngrid.spi.LogEntry;
import io.ngrid.spi.storage.ChangeLog;
import java.lang.reflect.Proxy;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.UUID;
import java.util.stream.LongStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A small entry can be much work and memory, if it has publications [Q36]. */
class ApplySchedulerTest {
    private static final int SUBSCRIPTIONS = 10;

    private final List<LogEntry> log = new ArrayList<>();
    private final List<Long> reported = new ArrayList<>();
    private final Deque<Runnable> tasks = new ArrayDeque<>();
    private final MemoryBodies bodies = new MemoryBodies();
    private final Lane lane = new Lane() {
        @Override
        public boolean execute(Runnable task) {
            return tasks.add(task);
        }

        @Override
        public void wake() {}

        @Override
        public void stop() {}
    };
    private final ApplyScheduler scheduler = new ApplyScheduler(
            GridState.EMPTY,
            inBatchesOfSeven(),
            bodies,
            new GroupLanes(lane, lane, lane, lane, lane, null),
            (state, changes) -> {},
            (state, outcomes, hashes, names) -> {
                assertThat(hashes).hasSizeGreaterThanOrEqualTo(outcomes.size()).endsWith(state.hash());
                outcomes.forEach(command -> reported.add(command.index()));
            });

    private ChangeLog inBatchesOfSeven() {
        return (ChangeLog) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {ChangeLog.class}, (proxy, entries, arguments) -> {
                    int from = Math.toIntExact((long) arguments[0] - 1);
                    return List.copyOf(log.subList(from, Math.min(log.size(), from + 7)));
                });
    }

    @BeforeEach
    void subscribe() {
        Configuration alone =
                new Configuration(new ClusterId(new UUID(1, 1)), List.of(LeaderScript.SELF), 0, FeatureLevel.LATEST);
        append(EntryKind.CONFIGURATION, alone.encode());
        append(
                EntryKind.COMMAND,
                CommandCodec.encode(new Command.OpenSession(LeaderScript.SESSION, LeaderScript.SELF, 1)));
        append(new CatalogAction.CreateQueue(QueueSettings.of(Names.ofTopic("t"), "bytes")));
        for (int i = 0; i < SUBSCRIPTIONS; i++) {
            append(new CatalogAction.CreateQueue(
                    QueueSettings.of("s" + i, "bytes").with(DeliverySettings.UNSET.withTopic("t"))));
        }
        scheduler.committed(log.size());
        runAll();
    }

    private void append(EntryKind kind, byte[] payload) {
        log.add(new LogEntry(log.size() + 1, 1, log.size(), kind, payload));
    }

    private void append(Action action) {
        long sequence = log.size() - 1;
        append(
                EntryKind.COMMAND,
                CommandCodec.encode(
                        new Command.Execute(LeaderScript.SESSION, sequence, sequence, List.of(), List.of(), action)));
    }

    private void offer(String target) {
        append(new QueueAction.Offer(target, List.of(new byte[1])));
    }

    private void runAll() {
        while (!tasks.isEmpty()) {
            tasks.remove().run();
        }
    }

    @Test
    void publicationIsNotAppliedOnTheEventLoop() {
        offer("s0");
        scheduler.committed(log.size());
        assertThat(scheduler.state().appliedIndex()).isEqualTo(log.size());

        offer(Names.ofTopic("t"));
        scheduler.committed(log.size());
        assertThat(scheduler.state().appliedIndex()).isEqualTo(log.size() - 1);
    }

    @Test
    void theTextOfAnElementDoesNotSelectTheLane() {
        append(new QueueAction.Offer("s0", List.of(Names.ofTopic("t").getBytes(StandardCharsets.UTF_8))));
        scheduler.committed(log.size());

        assertThat(scheduler.state().appliedIndex()).isEqualTo(log.size());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void publicationInABatchIsNotAppliedOnTheEventLoop(boolean atomic) {
        List<Action> offers = List.of(
                new QueueAction.Offer("s0", List.of(new byte[1])),
                new QueueAction.Offer(Names.ofTopic("t"), List.of(new byte[1])));
        List<Command.Step> steps =
                Command.steps(atomic ? List.of(new CompositeAction.Atomically(List.of(), offers)) : offers);
        long sequence = log.size() - 1;
        append(
                EntryKind.COMMAND,
                CommandCodec.encode(
                        new Command.Batch(LeaderScript.SESSION, sequence, sequence, List.of(), List.of(), steps)));
        scheduler.committed(log.size());

        assertThat(scheduler.state().appliedIndex()).isEqualTo(log.size() - 1);
    }

    @Test
    void applyingStopsWithinABatchAtTheMemoryLimitAndResumesAfterEachCheckpoint() {
        bodies.bytesPerPut = Applier.MAX_BODIES_BYTES / (5 * SUBSCRIPTIONS) + 1;
        long start = log.size();
        for (int i = 0; i < 50; i++) {
            offer(Names.ofTopic("t"));
        }
        scheduler.committed(log.size());

        for (int round = 1; round <= 10; round++) {
            runAll();
            assertThat(scheduler.state().appliedIndex()).isEqualTo(start + 5L * round);
            bodies.memoryBytes = 0;
            scheduler.schedule();
        }
        assertThat(reported)
                .isEqualTo(LongStream.rangeClosed(2, log.size()).boxed().toList());
    }
}
