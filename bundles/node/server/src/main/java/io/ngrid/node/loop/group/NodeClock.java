package io.ngrid.node.loop.group;

import io.ngrid.spi.LogPosition;
import io.ngrid.spi.message.ClockReport;
import io.ngrid.spi.storage.SavedClock;

/** What one node knows about log time in addition to its log [T1] [T2]. Pure: every clock reading is an argument. */
final class NodeClock {
    private static final long MILLI = 1_000_000L;

    private final LogPosition lastAtStart;
    private final long timeAtStart;
    private final long startNanos;
    private final long wallOffsetMillis;

    private long syncedEpoch;
    private long timeline;

    /** Whether it was synchronized since this start; only then are the next two fields valid. */
    private boolean running;

    private long syncedTime;
    private long syncedNanos;

    NodeClock(SavedClock saved, LogPosition last, long now) {
        lastAtStart = last;
        timeAtStart = saved.measuredIn(last.epoch());
        startNanos = now;
        syncedEpoch = saved.syncedEpoch();
        timeline = saved.timeline();
        wallOffsetMillis = saved.wallOffsetMillis();
    }

    /** Adopts a leader's log time, even an earlier one, so that the drift of this node's clock does not accumulate. */
    void sync(long epoch, long leadersTimeline, long time, long now) {
        running = true;
        syncedEpoch = epoch;
        timeline = leadersTimeline;
        syncedTime = time;
        syncedNanos = now;
    }

    /** A lower bound of log time that depends on no wall clock, for a log with the given end; 0 if there is none. */
    long measured(LogPosition last, long now) {
        if (running && syncedEpoch == last.epoch()) {
            return extrapolated(now);
        }
        return last.equals(lastAtStart) ? timeAtStart + (now - startNanos) : 0;
    }

    ClockReport report(long lastEpoch, long measured, long now, long wallMillis) {
        long byWall = Math.clamp(wallMillis - wallOffsetMillis, 0, ClockReport.MAX_TIME / MILLI) * MILLI;
        long estimate = running ? extrapolated(now) : byWall;
        return new ClockReport(lastEpoch, measured, syncedEpoch, timeline, syncedEpoch == 0 ? 0 : estimate, running);
    }

    /** Until the next synchronization the offset stays as it was loaded, so repeated restarts neither lose nor repeat a gap. */
    SavedClock toSave(long lastEpoch, long measured, boolean idle, long now, long wallMillis) {
        long offset = running ? wallMillis - extrapolated(now) / MILLI : wallOffsetMillis;
        return new SavedClock(lastEpoch, measured, syncedEpoch, timeline, offset, idle);
    }

    private long extrapolated(long now) {
        return syncedTime + (now - syncedNanos);
    }
}
