package io.ngrid.node.loop.repair;

import io.ngrid.node.loop.lanes.GroupLanes;
import io.ngrid.node.loop.lanes.RateLimiter;
import io.ngrid.node.loop.snapshot.BackgroundFileTask;
import io.ngrid.spi.storage.CheckProgress;
import io.ngrid.spi.storage.Group;
import io.ngrid.spi.storage.UnfinishedException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads all of a group's files at a low rate, once per interval, so that damage is found while the peers still have intact copies [D8].
 * Runs on the event loop. It reads one queue file at a time on the checkpoint lane, and then the other files on a temporary lane.
 */
public final class BackgroundCheck {

    private static final Logger LOG = LoggerFactory.getLogger(BackgroundCheck.class);

    /** Reads 2.3 TiB in a week. */
    private static final long BYTES_PER_SECOND = 4 << 20;

    /** Opening a file counts as this many bytes. */
    private static final long MIN_FILE_BYTES = 64 << 10;

    /** The first pass of a directory waits this long, so that it does not compete with catching up. */
    private static final Duration FIRST_DELAY = Duration.ofMinutes(10);

    private static final long SAVE_NANOS = 10_000_000_000L;
    private static final long IDLE_NANOS = 1_000_000_000L;

    private final Group store;
    private final GroupLanes lanes;
    private final BackgroundFileTask task;
    private final InstantSource clock;
    private final Duration interval;
    private final RateLimiter rate;

    private CheckProgress progress;
    private long notBeforeNanos;
    private long savedNanos;
    private boolean busy;
    private boolean stopped;

    /** @param interval zero if the check is turned off */
    public BackgroundCheck(Group store, GroupLanes lanes, InstantSource clock, Duration interval) {
        this.store = store;
        this.lanes = lanes;
        this.clock = clock;
        this.interval = interval;
        long now = lanes.nanoTime();
        task = new BackgroundFileTask(lanes.lanes(), lanes.loop());
        rate = new RateLimiter(BYTES_PER_SECOND, now);
        progress = store.checkProgress();
        notBeforeNanos =
                now + (progress.equals(CheckProgress.NONE) ? Math.min(interval.toNanos(), FIRST_DELAY.toNanos()) : 0);
        savedNanos = now - SAVE_NANOS;
    }

    long completedMillis() {
        return progress.completedMillis();
    }

    /** Needs no timer, because heartbeats wake the event loop. */
    public void tick(long now) {
        if (busy || stopped || interval.isZero() || now - notBeforeNanos < 0 || !rate.allows(now)) {
            return;
        }
        CheckProgress.Position position = progress.position();
        if (position != null) {
            checkBefore(position);
        } else if (Math.abs(clock.millis() - progress.startedMillis())
                >= interval.toMillis()) { // the clock may have been set back
            progress = new CheckProgress(clock.millis(), progress.completedMillis(), CheckProgress.Position.START);
        } else {
            notBeforeNanos = now + IDLE_NANOS;
        }
    }

    private void checkBefore(CheckProgress.Position position) {
        busy = true;
        lanes.checkpoint().execute(() -> {
            try {
                CheckProgress.Position checked = store.repairs().checkBefore(position);
                lanes.loop().execute(() -> checked(checked));
            } catch (UnfinishedException e) {
                lanes.loop().execute(this::postpone);
            }
        });
    }

    private void checked(CheckProgress.@Nullable Position position) {
        busy = false;
        if (position == null) {
            verifyMetadata(this::complete);
            return;
        }
        long now = lanes.nanoTime();
        rate.record(Math.max(MIN_FILE_BYTES, position.bytes()), now);
        progress = new CheckProgress(progress.startedMillis(), progress.completedMillis(), position);
        if (now - savedNanos >= SAVE_NANOS) {
            save();
        }
    }

    /** Verifies the files outside the queues, unless another step is running. Returns whether it has started. */
    boolean verifyMetadata(Runnable then) {
        if (busy || stopped) {
            return false;
        }
        busy = true;
        CompletableFuture<Boolean> result = new CompletableFuture<>();
        var _ = result.whenComplete((done, failure) -> lanes.loop().execute(() -> {
            postpone();
            if (failure == null && !stopped) {
                then.run();
            }
        }));
        task.start(
                reading -> {
                    store.verifyMetadata(reading);
                    return true;
                },
                result);
        return true;
    }

    private void complete() {
        progress = new CheckProgress(progress.startedMillis(), clock.millis(), null);
        LOG.info("event=storage_checked seconds={}", (progress.completedMillis() - progress.startedMillis()) / 1_000);
        save();
    }

    private void postpone() {
        busy = false;
        notBeforeNanos = lanes.nanoTime() + IDLE_NANOS;
    }

    private void save() {
        CheckProgress saved = progress;
        savedNanos = lanes.nanoTime();
        if (!stopped) {
            lanes.checkpoint().execute(() -> {
                try {
                    store.saveCheckProgress(saved);
                } catch (UnfinishedException e) { // a restart repeats more of the pass
                    LOG.debug("the progress of the check was not saved: {}", e.getMessage());
                }
            });
        }
    }

    /** Blocks until the temporary lane has stopped reading. */
    public void stop() {
        stopped = true;
        task.close();
    }
}
