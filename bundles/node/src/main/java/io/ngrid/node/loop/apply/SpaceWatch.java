package io.ngrid.node.loop.apply;

import io.ngrid.spi.storage.Group;
import io.ngrid.spi.storage.Group.Space;
import io.ngrid.spi.storage.Shortage;
import io.ngrid.spi.storage.UnfinishedException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Watches the space on the disk [D3]: says in time when nothing more is to be taken on that takes space, and holds a
 * reserve once there is something to lose. Checkpoint lane; the reason may be read by any.
 */
public final class SpaceWatch {
    private static final Logger LOG = LoggerFactory.getLogger(SpaceWatch.class);
    private static final long EVERY_NANOS = 1_000_000_000L;
    private static final long STEP_NANOS = 20_000_000L;

    private final Group store;
    private volatile String full = "";
    private volatile String shortage = "";
    private String reserveFailure = "";
    private boolean begun;
    private long nextNanos;

    public SpaceWatch(Group store) {
        this.store = store;
    }

    /** Why nothing is taken on that takes space, and others should lead; empty if there is enough. Any thread. */
    public String full() {
        return full;
    }

    /** Why the storage cannot open or write files, apart from a full disk; empty if it can. Any thread. */
    public String shortage() {
        return shortage;
    }

    /** Returns when to be called again. */
    public long tick(long now) {
        if (begun && now - nextNanos < 0) {
            return nextNanos;
        }
        begun = true;
        nextNanos = now + EVERY_NANOS;
        try {
            Space space = store.space();
            reportShortage("");
            judge(space);
            long plenty = space.isCritical() ? space.enoughBytes() + space.reserveLacks() : 4 * space.lowBytes();
            if (space.leftBytes() >= plenty && store.checkpoints().index() > 0 && buildReserve()) {
                nextNanos = now + STEP_NANOS;
            }
        } catch (UnfinishedException e) {
            Shortage cause = Shortage.of(e);
            if (cause == null) {
                LOG.debug("the space is not known", e);
            } else if (cause.isDiskFull()) {
                reportFull("storage full: " + e.getMessage());
            } else {
                reportShortage(String.valueOf(e.getMessage()));
            }
        }
        return nextNanos;
    }

    /** Makes one step, and returns whether the next one should follow at once. */
    private boolean buildReserve() {
        try {
            boolean held = store.reserve();
            reserveFailure = held ? "" : reserveFailure;
            return !held;
        } catch (UnfinishedException e) {
            reserveFailure = "; " + e.getMessage();
            return false;
        }
    }

    private void reportShortage(String why) {
        if (why.isEmpty() && !shortage.isEmpty()) {
            LOG.info("state=shortage_ended");
        } else if (!why.isEmpty() && shortage.isEmpty()) {
            LOG.warn("state=shortage reason=\"{}\"", why);
        }
        shortage = why;
    }

    private void reportFull(String why) {
        if (why.isEmpty() != full.isEmpty()) {
            LOG.warn("state={} {}", why.isEmpty() ? "storage_not_full" : "storage_full", why);
        }
        full = why;
    }

    /** A disk that was full is so until there is a quarter more than is needed, and the reserve is held again. */
    private void judge(Space space) {
        boolean wasFull = !full.isEmpty();
        long wanted = wasFull || space.isCritical() ? space.enoughBytes() : space.lowBytes();
        if (space.isCritical()) {
            wanted += space.reserveLacks();
        }
        boolean low = space.leftBytes() < wanted || space.isCritical();
        String why = "";
        if (low) {
            why = "storage full: " + Math.max(0, space.leftBytes() >> 20) + " MiB will be left on the disk after the"
                    + " next checkpoint, " + mibUp(wanted) + " MiB are needed to take more"
                    + (space.isCritical() ? "; the log ran out of space, and no reserve is held" + reserveFailure : "")
                    + ". Take elements, or make room";
        }
        reportFull(why);
    }

    /** Rounded up, as what is left is rounded down: so that the one never seems to suffice for the other. */
    private static long mibUp(long bytes) {
        return (bytes + (1 << 20) - 1) >> 20;
    }
}
