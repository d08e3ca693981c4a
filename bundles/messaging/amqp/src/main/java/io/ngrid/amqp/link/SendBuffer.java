package io.ngrid.amqp.link;

import java.util.HashMap;
import java.util.Map;
import java.util.function.LongConsumer;

/**
 * Keeps the messages that wait for full queues within a part of {@code buffer.max}, so that all other work has memory.
 * Thread-safe.
 *
 * <p>Each sender stops when its credit is used up, but credit counts messages of any size. What exceeds that part moves
 * to temporary files. Shortly before those reach their limit too, the senders to the destinations with the most waiting
 * messages get no credit at all. That comes last, because it also stops messages that would fit.
 */
public final class SendBuffer {
    /** The multiple of {@code buffer.max} that may wait in memory and in files together. */
    private static final int TOTAL_FACTOR = 4;

    private final long max;

    // Guarded by this.
    private final Map<String, Long> byDestination = new HashMap<>();
    private long inMemory;

    private volatile long total;

    /** Creates the buffer of a server, for its {@code buffer.max}. */
    public SendBuffer(long max) {
        this.max = max;
    }

    /** Returns whether the senders to a destination may get credit. */
    public boolean allowsCredit(String destination) {
        return total < (TOTAL_FACTOR - 1) * max || hasShareLeft(destination);
    }

    private synchronized boolean hasShareLeft(String destination) {
        return byDestination.getOrDefault(destination, 0L) < max / 8;
    }

    /** The waiting messages of one pipeline or transaction. Use it only on its connection's loop. */
    public final class Hold {
        private final LongConsumer onMemory;
        private String destination = "";
        private long ownInMemory;
        private long ownSpared;
        private long ownTotal;

        /** @param onMemory gets each change of the bytes that do not count against the connection's share */
        public Hold(LongConsumer onMemory) {
            this.onMemory = onMemory;
        }

        /**
         * Replaces what it holds.
         *
         * @param memory the bytes that wait in memory
         * @param spared whether those do not count against the connection's share
         * @param all the weight of all that waits or is in files
         */
        public void set(String name, long memory, boolean spared, long all) {
            if (all == 0 && ownTotal == 0) {
                return;
            }
            synchronized (SendBuffer.this) {
                count(destination, -ownTotal);
                count(name, all);
                inMemory += memory - ownInMemory;
            }
            long next = spared ? memory : 0;
            onMemory.accept(next - ownSpared);
            ownSpared = next;
            destination = name;
            ownInMemory = memory;
            ownTotal = all;
        }

        /** Returns whether its messages should move to a file. */
        public boolean shouldSpill() {
            synchronized (SendBuffer.this) {
                return inMemory > max / 4;
            }
        }

        /** Returns whether the files have room for messages that do not wait for a queue. */
        public boolean hasSpareFiles() {
            return total < TOTAL_FACTOR / 2 * max;
        }

        /**
         * Returns whether its newest message must be rejected.
         *
         * @param withoutCredit whether its sender is not stopped by credit
         */
        public boolean isExceeded(boolean withoutCredit) {
            synchronized (SendBuffer.this) {
                return total > TOTAL_FACTOR * max
                        || (ownInMemory > 0 && inMemory > max / 2)
                        || (withoutCredit && ownTotal > max / 4);
            }
        }
    }

    private synchronized void count(String destination, long change) {
        total += change;
        byDestination.compute(destination, (name, bytes) -> {
            long sum = change + (bytes == null ? 0 : bytes);
            return sum == 0 ? null : sum;
        });
    }
}
