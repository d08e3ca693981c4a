package io.ngrid.node.metrics;

import io.ngrid.spi.view.ConsumerReport;
import io.ngrid.spi.view.Holder;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The activity of one bundle's consumers of one queue. The unsettled deliveries form an intrusive list, so that adding and removing one
 * needs no allocation or lookup. Thread-safe.
 */
public final class ConsumerMeter {
    /** A bundle counts as a consumer for this long after its last call. */
    static final long GRACE_NANOS = 60_000_000_000L;

    private static final long NO_SEQUENCE = -1;

    /** How the handling time of a delivery is known. */
    private enum Stage {
        /** Its consumer reports nothing, so it counts from the last settlement in its batch. */
        UNREPORTED,
        WAITING,
        STARTED
    }

    final LatencyRecorder handling = new LatencyRecorder();
    private volatile long lastCallNanos;
    private volatile long waitEndNanos;
    private volatile boolean uninstalled;

    /** Guarded by this, like all mutable fields of batches and handlings. */
    private @Nullable Handling newest;

    public ConsumerMeter(long now) {
        lastCallNanos = now;
        waitEndNanos = now;
    }

    /** Records a poll or receive that may block for the given time. */
    public void called(long now, long waitNanos) {
        lastCallNanos = now;
        if (waitNanos > 0 && now + waitNanos - waitEndNanos > 0) {
            waitEndNanos = now + waitNanos;
        }
    }

    /** Starts timing the deliveries of one receive. */
    public Batch received(long now, long leaseNanos) {
        return new Batch(now, leaseNanos);
    }

    /** Starts timing a delivery of an earlier node. It is never listed, because each call on it may resume it again. */
    public Handling resumed(long now) {
        return new Handling(new Batch(now, 0), NO_SEQUENCE);
    }

    /** A consumer that is blocked, or is working on an element for longer than the grace time, still counts. */
    synchronized boolean isActive(long now) {
        forgetExpired(now);
        return newest != null || (!uninstalled && (now - lastCallNanos < GRACE_NANOS || now - waitEndNanos < 0));
    }

    void bundleUninstalled() {
        uninstalled = true;
    }

    long idleNanos(long now) {
        return Math.max(0, now - lastCallNanos);
    }

    private void forgetExpired(long now) {
        for (Handling each = newest; each != null; ) {
            Handling older = each.older;
            if (now - each.leaseEndNanos >= 0) {
                each.unlink();
            }
            each = older;
        }
    }

    /** Reports the deliveries that were held at the last call of {@link #isActive}, and have not been settled since. */
    ConsumerReport report(String queue, String node, String bundle, long now) {
        int held = 0;
        long sequence = NO_SEQUENCE;
        long longest = 0;
        synchronized (this) {
            for (Handling each = newest; each != null; each = each.older) {
                held++;
                long nanos =
                        Math.max(0, now - (each.stage == Stage.STARTED ? each.sinceNanos : each.batch.settledNanos));
                if (each.stage != Stage.WAITING && nanos >= longest) {
                    longest = nanos;
                    sequence = each.sequence;
                }
            }
        }
        return new ConsumerReport(
                queue,
                node,
                bundle,
                idleNanos(now) / 1_000_000,
                handling.recent(now),
                0,
                held,
                sequence,
                longest / 1_000_000);
    }

    /** Adds the holders of some elements. If an element was delivered again, its latest delivery counts. */
    synchronized void addHolders(Set<Long> sequences, String bundle, long now, Map<Long, Holder> found) {
        forgetExpired(now);
        for (Handling each = newest; each != null; each = each.older) {
            if (sequences.contains(each.sequence)) {
                Holder holder = new Holder(
                        each.holder.isEmpty() ? bundle : each.holder,
                        Math.max(0, now - each.batch.receivedNanos) / 1_000_000);
                found.merge(each.sequence, holder, (a, b) -> a.heldMillis() <= b.heldMillis() ? a : b);
            }
        }
    }

    /** The deliveries of one receive. */
    public final class Batch {
        private final long receivedNanos;
        private final long leaseNanos;
        private long settledNanos;

        private Batch(long now, long leaseNanos) {
            this.receivedNanos = now;
            this.settledNanos = now;
            this.leaseNanos = leaseNanos;
        }

        /** Starts timing one of them. */
        public Handling delivered(long sequence) {
            Handling started = new Handling(this, sequence);
            started.extended(receivedNanos, leaseNanos);
            return started;
        }
    }

    /** The handling of one delivery. */
    public final class Handling {
        private final Batch batch;
        private final long sequence;
        private @Nullable Handling older;
        private @Nullable Handling newer;
        private boolean linked;
        private boolean lost;
        private boolean ended;
        private String holder = "";
        private Stage stage = Stage.UNREPORTED;
        private long sinceNanos;
        private long startNanos;
        private long leaseEndNanos;

        private Handling(Batch batch, long sequence) {
            this.batch = batch;
            this.sequence = sequence;
            startNanos = batch.receivedNanos;
            leaseEndNanos = batch.receivedNanos;
        }

        /** Records the call of a listener, which excludes the time that the delivery has spent in a prefetch buffer. */
        public void restart(long now) {
            synchronized (ConsumerMeter.this) {
                startNanos = now;
                sinceNanos = now;
                stage = Stage.STARTED;
            }
        }

        /** See {@link io.ngrid.api.Delivery#reportHolder}. */
        public void heldBy(String name, boolean started, long now) {
            synchronized (ConsumerMeter.this) {
                holder = name;
                if (stage != Stage.STARTED) {
                    sinceNanos = now;
                }
                stage = started ? Stage.STARTED : Stage.WAITING;
            }
        }

        public void extended(long now, long leaseNanos) {
            synchronized (ConsumerMeter.this) {
                if (now + leaseNanos - leaseEndNanos > 0) {
                    leaseEndNanos = now + leaseNanos;
                }
                if (!linked && !ended && !lost && sequence != NO_SEQUENCE) { // a lease can outlast its local estimate
                    linked = true;
                    older = newest;
                    if (newest != null) {
                        newest.newer = this;
                    }
                    newest = this;
                }
            }
        }

        /** Records that the cluster no longer knows the lease. */
        public void lost() {
            synchronized (ConsumerMeter.this) {
                lost = true;
                unlink();
            }
        }

        /**
         * Ends the handling. Idempotent.
         *
         * @param handled false if the element is returned without an attempt
         */
        public void end(long now, boolean handled) {
            long nanos;
            synchronized (ConsumerMeter.this) {
                if (ended) {
                    return;
                }
                ended = true;
                unlink();
                batch.settledNanos = now;
                nanos = now - startNanos;
            }
            lastCallNanos = now;
            if (handled) {
                handling.record(nanos, now);
            }
        }

        private void unlink() {
            if (!linked) {
                return;
            }
            if (newer == null) {
                newest = older;
            } else {
                newer.older = older;
            }
            if (older != null) {
                older.newer = newer;
            }
            older = null;
            newer = null;
            linked = false;
        }
    }
}
