package io.ngrid.node.loop.leader;

import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.node.loop.lanes.Lane;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * A missing body must be reported only after the state that released it. Otherwise a healthy node would treat it as
 * data loss.
 */
class ElementReaderTest {
    private final ManualLane reader = new ManualLane();
    private final ManualLane apply = new ManualLane();
    private final ManualLane loop = new ManualLane();
    private final List<String> events = new ArrayList<>();

    @Test
    void reportsReleasedBodyOnlyAfterStateThatReleasedIt() {
        ElementReader bodies = new ElementReader(released(false), reader, apply, loop);
        apply.execute(
                () -> { // the body is released, but the apply task has not finished
                    bodies.read(1, List.of(1L), 1, found -> events.add("found"), e -> events.add("missed"));
                    reader.run();
                    loop.run();
                    loop.execute(() -> events.add("state"));
                });
        runAll();
        assertThat(events).containsExactly("state", "missed");
    }

    @Test
    void reportsReleasedInMemoryBodyOnlyAfterStateThatReleasedIt() {
        ElementReader bodies = new ElementReader(released(true), reader, apply, loop);
        apply.execute(() -> {
            bodies.read(1, List.of(1L), 1, found -> events.add("found"), e -> events.add("missed"));
            loop.run();
            loop.execute(() -> events.add("state"));
        });
        runAll();
        assertThat(events).containsExactly("state", "missed");
    }

    @Test
    void readsAheadOnDisk() {
        MemoryBodies onDisk = new MemoryBodies();
        onDisk.inMemory = false;
        ElementReader bodies = new ElementReader(onDisk, reader, apply, loop);
        bodies.read(1, List.of(7L), 1, found -> events.add("7"), e -> events.add("missed"));
        assertThat(events).as("the read runs on another lane").isEmpty();
        runAll();
        bodies.read(1, List.of(8L), 1, found -> events.add("8 is " + found.get(0)[0]), e -> events.add("missed"));
        assertThat(events).containsExactly("7", "8 is 8");
        bodies.read(2, List.of(8L), 1, found -> events.add("of another queue"), e -> events.add("missed"));
        assertThat(events).hasSize(2);
    }

    private void runAll() {
        for (int i = 0; i < 3; i++) {
            reader.run();
            apply.run();
            loop.run();
        }
    }

    /** A lane that runs its tasks only on request. */
    private static final class ManualLane implements Lane {
        private final Deque<Runnable> tasks = new ArrayDeque<>();

        void run() {
            for (int left = tasks.size(); left > 0; left--) {
                tasks.remove().run();
            }
        }

        @Override
        public boolean execute(Runnable task) {
            return tasks.add(task);
        }

        @Override
        public void wake() {}

        @Override
        public void stop() {}
    }

    /** Bodies that have just been released. */
    private static MemoryBodies released(boolean wereInMemory) {
        MemoryBodies bodies = new MemoryBodies();
        bodies.lost = true;
        bodies.inMemory = wereInMemory;
        return bodies;
    }
}
