package io.ngrid.node.loop.lanes;

import io.ngrid.spi.callback.OutOfMemory;
import io.ngrid.spi.storage.CorruptionException;
import io.ngrid.spi.storage.StorageException;
import io.ngrid.spi.storage.UnfinishedException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The lanes of one group, which all halt when one of them runs out of memory [D5]. Any object of the group may be half
 * changed then, so nothing is applied, flushed or published any more, and no result reaches the event loop. Failures
 * are still reported, on the event loop.
 */
public final class GuardedLanes implements Lanes {
    private final Lanes source;
    private final Lane loop;

    /** Event loop only. The capacity suffices for a group, so that no lane is started without being recorded. */
    private final List<Lane> started = new ArrayList<>(8);

    private volatile @Nullable Throwable halted;

    public GuardedLanes(Lanes source, Lane loop) {
        this.source = source;
        this.loop = loop;
    }

    /** The event loop, for the group's tasks. */
    public Lane loop() {
        return new GuardedLane(loop);
    }

    @Override
    public Lane start(String role, Lane.Tick tick, Consumer<Throwable> failed) {
        Lane lane = source.start(role, now -> halted == null ? tick.run(now) : Long.MAX_VALUE, e -> report(e, failed));
        started.add(lane);
        // The other lanes also close files. Their writes take effect only through a tick or the event loop.
        return role.equals(GroupLanes.LOG) || role.equals(GroupLanes.APPLY) ? new GuardedLane(lane) : lane;
    }

    private void report(Throwable failure, Consumer<Throwable> failed) {
        if (OutOfMemory.caused(failure)) {
            halt(failure);
        }
        loop.execute(() -> {
            Throwable cause = halted;
            failed.accept(cause == null || isFatal(failure) ? failure : cause);
        });
    }

    /**
     * Whether a failure counts although the group has run out of memory [D1]. A half-changed object can cause any other
     * one, even apparent corruption. If the cause is real, it recurs when the group is reopened.
     */
    public static boolean isFatal(Throwable failure) {
        return !OutOfMemory.caused(failure)
                && !(failure instanceof UnfinishedException || failure instanceof CorruptionException)
                && (failure instanceof StorageException || failure instanceof Error);
    }

    /** Any thread. Allocates nothing. */
    public void halt(Throwable cause) {
        halted = cause;
    }

    /** Stops the lanes, even those of a group whose constructor has failed. May be repeated. */
    public void stop() {
        for (int i = started.size() - 1; i >= 0; i--) {
            started.get(i).stop();
        }
    }

    @Override
    public long nanoTime() {
        return source.nanoTime();
    }

    private final class GuardedLane implements Lane {
        private final Lane lane;

        GuardedLane(Lane lane) {
            this.lane = lane;
        }

        @Override
        public boolean execute(Runnable task) {
            return lane.execute(() -> {
                if (halted == null) {
                    task.run();
                }
            });
        }

        @Override
        public void wake() {
            lane.wake();
        }

        @Override
        public void stop() {
            lane.stop();
        }
    }
}
