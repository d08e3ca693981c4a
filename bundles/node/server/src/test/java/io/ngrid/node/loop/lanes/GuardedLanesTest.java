package io.ngrid.node.loop.lanes;

import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.api.NodeId;
import io.ngrid.spi.storage.CorruptionException;
import io.ngrid.spi.storage.StorageException;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;

/** After one lane of a group has run out of memory, the group does nothing more, and only real faults count [D5]. */
class GuardedLanesTest {
    private final OutOfMemoryError outOfMemory = new OutOfMemoryError("planned");
    private final List<Object> events = new CopyOnWriteArrayList<>();
    private final Lanes source = new ThreadLanes(new NodeId("node-1"));
    private final Lane loop = source.start("loop", now -> Long.MAX_VALUE, events::add);
    private final GuardedLanes lanes = new GuardedLanes(source, loop);

    private Lane failedLane(String role) {
        Lane lane = lanes.start(role, now -> Long.MAX_VALUE, events::add);
        lane.execute(() -> {
            throw outOfMemory;
        });
        return lane;
    }

    private void finish() {
        lanes.stop();
        loop.stop();
    }

    @Test
    void D5_nothingIsAppliedPublishedOrDeliveredAfterTheError() {
        Lane apply = failedLane(GroupLanes.APPLY);
        apply.execute(() -> events.add("frozen"));
        apply.stop();
        lanes.loop().execute(() -> events.add("delivered"));
        lanes.start("checkpoint", now -> events.add("published") ? Long.MAX_VALUE : 0, events::add);

        finish();

        assertThat(events).containsExactly(outOfMemory);
    }

    @Test
    void D1_failedFsyncStaysFatalButApparentCorruptionDoesNot() {
        StorageException fsync = new StorageException("fsync failed", new IOException());
        Lane checkpoint = failedLane("checkpoint");
        for (RuntimeException failure : List.of(new CorruptionException("file", 0, "planned"), fsync)) {
            checkpoint.execute(() -> {
                throw failure;
            });
        }

        finish();

        assertThat(events).containsExactly(outOfMemory, outOfMemory, fsync);
    }
}
