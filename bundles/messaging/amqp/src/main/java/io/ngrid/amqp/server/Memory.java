package io.ngrid.amqp.server;

import io.ngrid.amqp.link.Budget;
import io.ngrid.amqp.link.Loop;
import io.ngrid.amqp.link.SendBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** The memory that the connections of a server use for messages. Thread-safe. */
final class Memory {
    /** A connection that holds less than this is not held back because of others, so that it can commit and settle. */
    static final int LITTLE = 16 << 10;

    private final long max;
    private final AtomicLong used = new AtomicLong();
    private final SendBuffer sends;

    /** If all connections stopped within a message, none would ever release one, so one at a time may finish. */
    private final AtomicReference<@Nullable Account> finishing = new AtomicReference<>();

    Memory(long max) {
        this.max = max;
        this.sends = new SendBuffer(max);
    }

    long used() {
        return used.get();
    }

    Account open(Loop loop) {
        return new Account(loop);
    }

    /** One connection's share. Used only on its loop. */
    final class Account implements Budget {
        /** What other connections release is noticed by polling, which spares each release a search for waiters. */
        private static final Duration POLL = Duration.ofMillis(50);

        private final Loop loop;
        private final List<Waiter> waiters = new ArrayList<>();
        private long own;

        /** The part of {@link #own} that waits for room in a queue. */
        private long waiting;

        private boolean polling;
        private boolean checking;
        private boolean closed;

        private record Waiter(BooleanSupplier condition, Runnable task) {}

        private Account(Loop loop) {
            this.loop = loop;
        }

        @Override
        public void add(long bytes) {
            if (!closed) {
                own += bytes;
                used.addAndGet(bytes);
            }
        }

        @Override
        public void release(long bytes) {
            add(-bytes);
            if (!waiters.isEmpty() && !checking) {
                checking = true;
                loop.execute(() -> {
                    checking = false;
                    check();
                });
            }
        }

        @Override
        public boolean hasRoom() {
            long total = used.get();
            return holdsLittle() ? total < max : own - waiting < max / 4 && total < max / 4 * 3;
        }

        @Override
        public boolean holdsLittle() {
            return own - waiting < LITTLE;
        }

        @Override
        public boolean allowsCredit(String destination) {
            return sends.allowsCredit(destination);
        }

        @Override
        public SendBuffer.Hold newHold() {
            return sends.new Hold(change -> waiting += change);
        }

        /** Whether the connection may read on after a transfer, which may have left its message incomplete. */
        boolean mayRead(boolean withinMessage) {
            long total = used.get();
            if (own - waiting > max / 2) {
                messageEnded();
                return false;
            }
            return holdsLittle()
                    || total <= max
                    || equals(finishing.get())
                    || (withinMessage && total - max < max / 2 && finishing.compareAndSet(null, this));
        }

        /** Lets another connection finish its message. */
        void messageEnded() {
            finishing.compareAndSet(this, null);
        }

        @Override
        public void await(BooleanSupplier condition, Runnable task) {
            if (!closed) {
                waiters.add(new Waiter(condition, task));
                release(0);
            }
        }

        private void check() {
            List<Waiter> waiting = List.copyOf(waiters);
            waiters.clear();
            for (Waiter waiter : waiting) {
                if (waiter.condition.getAsBoolean()) {
                    loop.execute(waiter.task);
                } else {
                    waiters.add(waiter);
                }
            }
            if (!waiters.isEmpty() && !polling) {
                polling = true;
                var _ = loop.schedule(POLL, () -> {
                    polling = false;
                    check();
                });
            }
        }

        void stopWaiting() {
            waiters.clear();
            messageEnded();
        }

        void close() {
            stopWaiting();
            add(-own);
            closed = true;
        }
    }
}
