package io.ngrid.amqp.consume;

import io.ngrid.amqp.link.Dialect;
import io.ngrid.amqp.link.Loop;
import io.ngrid.runtime.LimitedPrefetch;
import java.time.Duration;
import java.util.concurrent.Future;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Limits how many messages a consumer gets ahead of its application. Use it only on the connection's loop.
 *
 * <p>The credit of a JMS client is only the size of its buffer. The window of such a consumer grows while its application takes messages
 * quickly, and is small otherwise, so that the messages stay in the queue for idle consumers. Only the application's own time counts,
 * not its waits for a backlog, a send or a commit. Any consumer gets a suspect message alone.
 *
 * <p>A <em>report</em> is the client's first disposition of a message.
 */
final class PrefetchWindow {
    /** An application that has held a message for this time is busy. */
    static final Duration BUSY = Duration.ofMillis(50);

    /** After this time at its limit, an application is assumed to need more messages before it acknowledges any. */
    private static final Duration STALL = Duration.ofMillis(200);

    private static final Duration SUSPECT_STALL = Duration.ofSeconds(5);

    /** After a longer wait, the backlog is assumed to have been for other consumers. */
    private static final Duration MAX_STARVATION = Duration.ofSeconds(2);

    private static final int SLOW_WINDOW = 2;

    /** This covers a refill for an application that needs a commit per message. More would only keep work from other consumers. */
    private static final int SERVER_BOUND_WINDOW = 8;

    private static final int SOLE_RECEIVES = 2;
    private static final int BACKLOG_SHARE = 8;
    private static final int MAX_WINDOW = 1 << 20;

    /** NGrid's factory gets more messages than this only if its application takes them within {@link #LOOKAHEAD}. */
    private static final int ORDINARY_WINDOW = 100;

    private static final Duration LOOKAHEAD = Duration.ofMillis(100);

    /** The average time per message covers roughly this number of messages. */
    private static final int AVERAGED_MESSAGES = 256;

    /** NGrid's factory gets no further read while its untaken messages have this size. */
    private static final long MAX_UNTAKEN_BYTES = 4 << 20;

    /** The messages that the consumer holds. */
    interface Held {
        /** Returns the number of messages without a report. */
        int untaken();

        /** Returns that number, plus the messages that the application has taken and not finished. */
        int unfinished();

        long untakenBytes();

        boolean hasSuspect();
    }

    /** The consumer's queue in the local replica. */
    interface Source {
        long readyCount();

        long lastReceipt();
    }

    /** What the next report can show about the application. Unless noted, a report leads to {@link #STEADY}. */
    private enum Phase {
        /** The consumer is new or has been idle, so the report shows nothing about its speed. */
        RESUMED,
        /** A slow consumer has the first message of a burst, and counts as busy. A report leads to {@link #BURST_TAKEN}. */
        BURST_BEGUN,
        /** The application may still be working on that message, so it counts as busy until a second report. */
        BURST_TAKEN,
        /** The time since the previous report is the time that the application needs for a message. */
        STEADY,
        /** The window has grown without a report, because the application may acknowledge in batches. */
        STALLED
    }

    /** Whether the server keeps up with the application. */
    private enum Supply {
        /** The consumer has messages, or its queue has none. */
        SUFFICIENT,
        /** The application has taken its last message, although the queue has more. */
        STARVED,
        /** Messages have arrived after a noticeable time of starvation, and the first has no report yet. */
        REFILLED_LATE
    }

    /** When the client reports a message. */
    private enum Reporting {
        UNKNOWN,
        WHEN_FINISHED,
        WHEN_TAKEN
    }

    private final Loop loop;
    private final Dialect dialect;
    private final Held held;
    private final Source source;
    private final LongSupplier serverTime;
    private final boolean paced;
    private final Runnable onChange;

    private final LimitedPrefetch limited = new LimitedPrefetch();

    private Phase phase = Phase.RESUMED;
    private Supply supply = Supply.SUFFICIENT;
    private Reporting reporting = Reporting.UNKNOWN;
    private int size = 1;

    /** The moving average of the time per message, including the application's sends and commits. */
    private long averageNanos = LOOKAHEAD.toNanos() / ORDINARY_WINDOW;

    /** When the application could begin its current message, and the session's server time at that moment. */
    private long beganNanos;

    private long beganServerNanos;

    /** False once an application has shown that it needs more messages before it finishes a suspect one. */
    private boolean isolatesSuspect = true;

    /** The number of the latest receives between which no other consumer has received. */
    private int soleReceives;

    private long lastReceipt;
    private long receivedNanos;

    /** Until this time, a refill waits for the credit that the application is about to return, because each one takes long. */
    private long refillNanos;

    private @Nullable Future<?> timer;
    private long timerDueNanos;

    /**
     * @param serverTime see {@link io.ngrid.amqp.link.ServerTime#nanos}
     * @param paced whether the window applies
     * @param onChange runs when {@link #room} or {@link #isBusy} may have changed with time alone
     */
    PrefetchWindow(
            Loop loop,
            Dialect dialect,
            Held held,
            Source source,
            LongSupplier serverTime,
            boolean paced,
            Runnable onChange) {
        this.loop = loop;
        this.dialect = dialect;
        this.held = held;
        this.source = source;
        this.serverTime = serverTime;
        this.paced = paced;
        this.onChange = onChange;
        refillNanos = loop.nanoTime();
        restartClock();
    }

    boolean isPaced() {
        return paced;
    }

    /** Whether the client reports that its application takes a message, before it settles that message. */
    boolean reportsTaking() {
        return reporting == Reporting.WHEN_TAKEN;
    }

    /**
     * Notes a receive, before its messages are held. The receipts of a queue are consecutive.
     *
     * @return whether the consumer may keep only one message, because other consumers may be waiting for the same burst
     */
    boolean received(long receipt) {
        soleReceives = receipt == lastReceipt + 1 ? Math.min(SOLE_RECEIVES, soleReceives + 1) : 0;
        lastReceipt = receipt;
        receivedNanos = loop.nanoTime();
        isolatesSuspect |= held.unfinished() == 0;
        if (supply == Supply.STARVED && !hasWaited(MAX_STARVATION)) {
            supply = hasWaited(BUSY) ? Supply.REFILLED_LATE : Supply.SUFFICIENT;
            if (supply == Supply.REFILLED_LATE && size > SERVER_BOUND_WINDOW) {
                refillNanos = receivedNanos + BUSY.toNanos();
            }
            restartClock();
            return false;
        }
        if (held.unfinished() > 0) {
            return false;
        }
        boolean beginsBurst = paced && size <= SLOW_WINDOW && hasWaited(STALL);
        if (beginsBurst) {
            phase = Phase.BURST_BEGUN;
        } else if (hasWaited(BUSY)) {
            phase = Phase.RESUMED;
        }
        supply = Supply.SUFFICIENT;
        restartClock();
        return beginsBurst;
    }

    /**
     * Notes a report, after its message has stopped counting as untaken.
     *
     * @param stillHeld whether the application has only taken the message
     */
    void reported(boolean stillHeld) {
        limited.finished(loop.nanoTime());
        averageNanos += (Math.min(loop.nanoTime() - beganNanos, BUSY.toNanos()) - averageNanos) / AVERAGED_MESSAGES;
        size = Math.min(nextSize(), maxSize());
        phase = phase == Phase.BURST_BEGUN ? Phase.BURST_TAKEN : Phase.STEADY;
        supply = paced && held.untaken() == 0 && source.readyCount() > 0 ? Supply.STARVED : Supply.SUFFICIENT;
        reporting = stillHeld || reportsTaking() ? Reporting.WHEN_TAKEN : Reporting.WHEN_FINISHED;
        restartClock();
    }

    private int maxSize() {
        return dialect == Dialect.NGRID_JMS
                ? (int) Math.max(ORDINARY_WINDOW, LOOKAHEAD.toNanos() / averageNanos)
                : MAX_WINDOW;
    }

    private int nextSize() {
        long ownNanos = loop.nanoTime() - beganNanos - (serverTime.getAsLong() - beganServerNanos);
        boolean isMeasured = phase == Phase.STEADY || phase == Phase.BURST_TAKEN;
        if (!isMeasured || ownNanos >= BUSY.toNanos()) {
            return SLOW_WINDOW;
        }
        boolean waitedForServer = supply == Supply.REFILLED_LATE || hasWaited(BUSY);
        return Math.min(size + 2, waitedForServer ? Math.max(size, SERVER_BOUND_WINDOW) : MAX_WINDOW);
    }

    /** Whether the application is working on a message, so that other consumers should get the next one. */
    boolean isBusy() {
        if (!paced || held.unfinished() == 0) {
            return false;
        }
        // An application that acknowledges in batches holds messages while it waits.
        // Without competitors, yielding would only delay it.
        // A new competitor shows in the next receipt, so this holds only while messages keep arriving.
        boolean holdsBatch = reportsTaking() ? held.unfinished() - held.untaken() > 1 : phase == Phase.STALLED;
        if (holdsBatch && soleReceives == SOLE_RECEIVES && loop.nanoTime() - receivedNanos < STALL.toNanos()) {
            wakeAt(receivedNanos + STALL.toNanos());
            return false;
        }
        wakeAfter(BUSY);
        return phase == Phase.BURST_BEGUN || phase == Phase.BURST_TAKEN || hasWaited(BUSY);
    }

    /**
     * Called with the limit that the queue had at the latest receive. Returns whether that receive was sized without a new in-flight limit. A rate
     * has already bounded the batch, and a release would waste its grants.
     */
    boolean setQueueLimit(LimitedPrefetch.Limit limit) {
        return limited.set(limit);
    }

    /** Whether the consumer must get each message only when its application is ready for it. Only NGrid's factory can ensure that. */
    boolean isOnDemand() {
        return paced && dialect == Dialect.NGRID_JMS && limited.forbidsPrefetch();
    }

    /** Returns how many messages a consumer that gets them on demand still lacks. Any other consumer has no such bound. */
    int demand() {
        return isOnDemand() ? Math.max(0, 1 - held.untaken()) : Integer.MAX_VALUE;
    }

    /** Returns how many messages may be read now. */
    int room(boolean draining) {
        int room = roomInWindow(draining);
        if (!limited.isLimited() || isOnDemand()) {
            return Math.min(room, demand());
        }
        // One message is the application's current one, and the others are prefetched.
        int withinLimit = 1 + limited.max(loop.nanoTime()) - inUse();
        return Math.min(room, Math.max(withinLimit, draining ? 1 : 0));
    }

    private int inUse() {
        return held.untaken() + (reportsTaking() && held.unfinished() > held.untaken() ? 1 : 0);
    }

    private int roomInWindow(boolean draining) {
        // NGrid's factory reports every message that its application takes.
        boolean mayNeedMore = dialect != Dialect.NGRID_JMS || held.untaken() == 0;
        if (held.hasSuspect() && isolatesSuspect && !draining) {
            isolatesSuspect = !mayNeedMore || !hasWaited(SUSPECT_STALL);
            wakeAfter(SUSPECT_STALL);
            if (isolatesSuspect) {
                return 0;
            }
        }
        if (!paced) {
            return Integer.MAX_VALUE;
        }
        int inUse = inUse();
        if (inUse >= size && mayNeedMore && !reportsTaking()) {
            growIfStalled(inUse);
        }
        // A client that reports each message frees its window steadily.
        // Refilling it in halves avoids a log entry for each message.
        boolean refillsLater = (reportsTaking() || dialect == Dialect.NGRID_JMS) && inUse > size / 2;
        refillsLater |= dialect == Dialect.NGRID_JMS && held.untakenBytes() >= MAX_UNTAKEN_BYTES;
        if (held.untaken() > 0 && refillNanos - loop.nanoTime() > 0) {
            refillsLater = true;
            wakeAt(refillNanos);
        }
        return Math.max(refillsLater ? 0 : size - inUse, draining ? 1 : 0);
    }

    private void growIfStalled(int inUse) {
        if (hasWaited(STALL)) {
            // Doubling alone would take seconds to reach the first batch.
            // A part of a backlog that has no other consumer is safe to give.
            boolean getsShare = reporting == Reporting.UNKNOWN && source.lastReceipt() == lastReceipt;
            long share = getsShare ? source.readyCount() / BACKLOG_SHARE : 0;
            size = (int) Math.min(MAX_WINDOW, Math.max(2L * inUse, share));
            phase = Phase.STALLED;
            beganNanos = loop.nanoTime() - BUSY.toNanos(); // the application stays busy
        }
        wakeAfter(STALL);
    }

    private void restartClock() {
        beganNanos = loop.nanoTime();
        beganServerNanos = serverTime.getAsLong();
    }

    private boolean hasWaited(Duration time) {
        return loop.nanoTime() - beganNanos >= time.toNanos();
    }

    private void wakeAfter(Duration sinceBegin) {
        wakeAt(beganNanos + sinceBegin.toNanos());
    }

    private void wakeAt(long due) {
        long left = due - loop.nanoTime();
        if (left > 0 && (timer == null || due - timerDueNanos < 0)) {
            cancel();
            timerDueNanos = due;
            timer = loop.schedule(Duration.ofNanos(left), () -> {
                timer = null;
                onChange.run();
            });
        }
    }

    void cancel() {
        if (timer != null) {
            timer.cancel(false);
            timer = null;
        }
    }
}
