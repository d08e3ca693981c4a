package io.ngrid.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.api.MapSettings;
import io.ngrid.api.QueueSettings;
import io.ngrid.node.command.Action;
import io.ngrid.node.command.CatalogAction;
import io.ngrid.node.command.LockAction;
import io.ngrid.node.command.MapAction;
import io.ngrid.node.command.QueueAction;
import io.ngrid.node.command.Result;
import io.ngrid.spi.FeatureLevel;
import io.ngrid.spi.view.NodeStatus;
import io.ngrid.testkit.MemoryDisk;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A node with large maps takes only the checkpoints that are worthwhile [C3]. */
class CheckpointScheduleTest {
    private static final long SECOND = SimulatedCluster.SECOND;
    private static final int MB = 1_000_000;

    private final SimulatedCluster cluster = new SimulatedCluster(1, 0, 5);
    private final SimulatedNode node = cluster.node(1);

    private Result write(Action action) {
        return cluster.await(node.client().write(action, 20 * SECOND)).result();
    }

    private void startWithMap(int megabytes) {
        node.machine().segmentBytes = 16 << 20;
        cluster.startAll();
        cluster.time().runUntil(() -> node.client().level() == FeatureLevel.LATEST, 60 * SECOND);
        write(new CatalogAction.CreateMap(MapSettings.of("catalog", "bytes", "bytes")));
        write(new CatalogAction.CreateQueue(QueueSettings.of("orders", "bytes")));
        put(megabytes);
        cluster.time().runFor(40 * SECOND);
    }

    private void put(int megabytes) {
        for (int i = 0; i < megabytes; i++) {
            write(new MapAction.Put("catalog", new byte[] {(byte) i}, new byte[MB], MapAction.Condition.ALWAYS, 0));
        }
    }

    /** Whether a checkpoint covers the whole log after some time. */
    private boolean isSavedAfter(long seconds) {
        cluster.time().runFor(seconds * SECOND);
        NodeStatus status = Objects.requireNonNull(node.status());
        return status.applied().checkpointIndex() == status.log().lastIndex();
    }

    /** The bytes per day that a node writes while it only renews a lock. Each write counts with a page more than its size. */
    private long dailyBytesWithALock(int hours) {
        long token =
                ((Result.Locked) write(new LockAction.Acquire("report", new UUID(1, 1), "test", 30 * SECOND))).token();
        renew(token, 10); // after a start, the log first prepares its next segment
        MemoryDisk.Counters before = node.disk().counters();
        renew(token, hours * 60);

        MemoryDisk.Counters after = node.disk().counters();
        return (after.bytesWritten() - before.bytesWritten() + 4_096 * (after.writes() - before.writes())) * 24 / hours;
    }

    private void renew(long token, int minutes) {
        for (int i = 0; i < minutes * 6; i++) {
            cluster.time().runFor(10 * SECOND);
            write(new LockAction.Renew("report", token, 30 * SECOND));
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    @Tag("slow")
    void heldLockCausesFewWrites(boolean restarted) {
        startWithMap(4);
        if (restarted) {
            node.crash();
            node.start();
            cluster.awaitLeader();
        }

        assertThat(dailyBytesWithALock(1)).isLessThan(1_000L * MB);
    }

    @Test
    @Tag("proof")
    void heldLockCausesFewWritesInADayWithLargeMaps() {
        startWithMap(25); // the simulated disk and the monitors keep many copies on the heap

        assertThat(dailyBytesWithALock(24)).isLessThan(1_000L * MB);
    }

    @Test
    void smallChangeIsSavedLate() {
        startWithMap(1);

        write(new QueueAction.Offer("orders", List.of(new byte[9])));

        assertThat(isSavedAfter(400)).isFalse();
        assertThat(isSavedAfter(100)).isTrue();
    }

    @Test
    void growingLogAndFreedSpaceAreSavedSoon() {
        startWithMap(6);

        write(new QueueAction.Offer("orders", Collections.nCopies(200, new byte[MB / 100])));
        assertThat(isSavedAfter(40)).as("a log of a third of the state").isTrue();

        write(new QueueAction.Poll("orders", 1));
        write(new QueueAction.Poll("orders", 1));
        assertThat(isSavedAfter(40)).as("a slowly consumed backlog").isFalse();

        write(new QueueAction.Clear("orders"));
        assertThat(isSavedAfter(40)).as("consumed elements").isTrue();

        write(new MapAction.ClearMap("catalog"));
        assertThat(isSavedAfter(40)).as("removed entries").isTrue();
    }
}
