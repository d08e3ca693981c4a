package io.ngrid.jms.provider;

import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.apache.qpid.jms.provider.exceptions.ProviderOperationTimedOutException;
import org.jspecify.annotations.Nullable;

/** Decides when one blocking call stops waiting for its answer. The waiting thread polls it. */
interface Limit {
    Limit NONE = interrupted -> null;

    /** A working cluster answers within this time, so an interrupt usually leaves no outcome unknown. */
    Duration INTERRUPT_GRACE = Duration.ofSeconds(1);

    /** The caller has stopped waiting. The message is a clause that gives the reason. */
    final class Reached extends ProviderOperationTimedOutException {
        private static final long serialVersionUID = 1;

        Reached(String reason) {
            super(reason);
        }
    }

    /**
     * Returns why the call must end now, or null.
     *
     * @param interrupted whether the thread was interrupted before or during the call
     */
    @Nullable
    Reached check(boolean interrupted);

    /** Returns the time until the next {@link #check}. */
    default long pollNanos() {
        return TimeUnit.MILLISECONDS.toNanos(100);
    }

    static Limit after(Duration timeout) {
        long start = System.nanoTime();
        long nanos = TimeUnit.NANOSECONDS.convert(timeout);
        return new Limit() {
            @Override
            public @Nullable Reached check(boolean interrupted) {
                return pollNanos() > 0
                        ? null
                        : new Reached("NGrid has not answered within " + timeout.toMillis() + " ms");
            }

            @Override
            public long pollNanos() {
                return nanos - (System.nanoTime() - start);
            }
        };
    }

    /** Returns a limit that is reached when a condition has held for some time. The condition gets the argument of {@link #check}. */
    static Limit after(Predicate<Boolean> condition, Duration time, String reason) {
        return new Limit() {
            private @Nullable Long sinceNanos;

            @Override
            public @Nullable Reached check(boolean interrupted) {
                if (!condition.test(interrupted)) {
                    sinceNanos = null;
                    return null;
                }
                if (sinceNanos == null) {
                    sinceNanos = System.nanoTime();
                }
                return System.nanoTime() - sinceNanos < time.toNanos() ? null : new Reached(reason);
            }
        };
    }

    default Limit orInterrupt(Duration grace) {
        return or(after(interrupted -> interrupted, grace, "its thread was interrupted"));
    }

    default Limit or(Limit second) {
        Limit first = this;
        return new Limit() {
            @Override
            public @Nullable Reached check(boolean interrupted) {
                Reached reached = first.check(interrupted);
                return reached != null ? reached : second.check(interrupted);
            }

            @Override
            public long pollNanos() {
                return Math.min(first.pollNanos(), second.pollNanos());
            }
        };
    }
}
