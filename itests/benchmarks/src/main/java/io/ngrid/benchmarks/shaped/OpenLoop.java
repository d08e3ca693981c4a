package io.ngrid.benchmarks.shaped;

import io.ngrid.benchmarks.cluster.CommandLoop;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** An application that makes calls on a schedule, whether or not earlier calls have been answered. */
abstract class OpenLoop implements CommandLoop.Handler {
    static final int ELEMENT_BYTES = 64 << 10;

    /** The command that sets the calls per second and the limit of pending calls. */
    static final String OFFER = "offer";

    static final String COUNTS = "counts";
    static final String LEADS = "leads";
    static final String VERSION = "version";

    /** A blocked caller omits calls that are later than this, or else it would owe an ever larger burst. */
    private static final long LATEST_NANOS = TimeUnit.SECONDS.toNanos(1);

    private long intervalNanos;
    private long dueNanos;
    private int window;
    private int pending;
    private long completed;
    private long refused;
    private long unknown;

    /** Starts a write. It may block, which is how a system slows its callers down. */
    abstract CompletableFuture<?> write(byte[] element) throws Exception;

    /** Whether a write that has failed in this way certainly had no effect. */
    abstract boolean isRefusal(Throwable failure);

    abstract long epoch() throws Exception;

    /** Whether the node on this host is the leader. */
    abstract boolean leads() throws Exception;

    /** Says which code really runs. */
    abstract String version() throws Exception;

    /** Executes commands until the input closes, and then ends the process. */
    final void serve(CommandLoop loop) throws Exception {
        new Thread(this::makeCalls, "load").start();
        loop.run(this);
        System.exit(0); // the data is discarded, so nothing needs closing
    }

    @Override
    public final String handle(String[] command) throws Exception {
        return switch (command[0]) {
            case OFFER -> {
                offer(Double.parseDouble(command[1]), Integer.parseInt(command[2]));
                yield OFFER;
            }
            case COUNTS -> counts(epoch()).toString();
            case LEADS -> String.valueOf(leads());
            case VERSION -> version();
            default -> throw new IllegalArgumentException("unknown command " + command[0]);
        };
    }

    private synchronized void offer(double perSecond, int maxPending) {
        intervalNanos = Math.round(1e9 / perSecond);
        dueNanos = System.nanoTime();
        window = maxPending;
        notifyAll();
    }

    private synchronized Counts counts(long epoch) {
        return new Counts(System.nanoTime(), completed, refused, unknown, epoch);
    }

    /** Runs until the thread is interrupted. */
    @SuppressWarnings("FutureReturnValueIgnored") // the callback counts every outcome
    final void makeCalls() {
        byte[] element = new byte[ELEMENT_BYTES];
        new Random(0).nextBytes(element); // no layer can compress it
        while (true) {
            try {
                TimeUnit.NANOSECONDS.sleep(reserve() - System.nanoTime());
                write(element).whenComplete((result, failure) -> count(failure));
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                return;
            } catch (Exception e) {
                count(e);
            }
        }
    }

    /** Waits for room in the window, and returns the time at which the next call is due. */
    private synchronized long reserve() throws InterruptedException {
        while (pending >= window) {
            wait();
        }
        pending++;
        dueNanos = Math.max(dueNanos + intervalNanos, System.nanoTime() - LATEST_NANOS);
        return dueNanos;
    }

    private synchronized void count(@Nullable Throwable failure) {
        pending--;
        notifyAll();
        if (failure == null) {
            completed++;
            return;
        }
        Throwable cause =
                failure instanceof CompletionException && failure.getCause() != null ? failure.getCause() : failure;
        long number = isRefusal(cause) ? ++refused : ++unknown;
        if (Long.bitCount(number) == 1) {
            System.err.println(cause); // a few examples explain the counts without slowing the run
        }
    }
}
