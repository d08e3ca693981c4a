package io.ngrid.node.collect;

/** Passes ranges on, and joins each with the previous one if it continues it. */
final class JoinedRanges implements RangeConsumer {
    private final RangeConsumer consumer;
    private boolean pending;
    private long from;
    private long to;

    JoinedRanges(RangeConsumer consumer) {
        this.consumer = consumer;
    }

    @Override
    public void accept(long first, long last) {
        if (!pending || first <= to || first - 1 != to) {
            flush();
            from = first;
        }
        to = last;
        pending = true;
    }

    /** Must be called after the last range. */
    void flush() {
        if (pending) {
            consumer.accept(from, to);
        }
        pending = false;
    }
}
