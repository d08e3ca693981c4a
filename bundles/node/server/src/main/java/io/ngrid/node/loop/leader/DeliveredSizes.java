package io.ngrid.node.loop.leader;

/**
 * The sizes of the bodies that this node has read most recently. The state does not know sizes, and admission must not wait for a read [Q34].
 * Recording allocates nothing, because every delivery passes here. Event loop only.
 */
final class DeliveredSizes {
    static final int UNKNOWN = -1;
    private static final int SLOTS = 1 << 14;

    /** Creation index, sequence and size of each slot. Allocated on first use, since a node may never read a body. */
    private long[] slots = {};

    void record(long queue, long sequence, int size) {
        if (slots.length == 0) {
            slots = new long[3 * SLOTS];
        }
        int at = offset(queue, sequence);
        slots[at] = queue;
        slots[at + 1] = sequence;
        slots[at + 2] = size;
    }

    /** The size of a body, or {@link #UNKNOWN}. */
    int get(long queue, long sequence) {
        int at = offset(queue, sequence);
        return slots.length > 0 && slots[at] == queue && slots[at + 1] == sequence ? (int) slots[at + 2] : UNKNOWN;
    }

    /** Consecutive elements never displace each other. */
    private static int offset(long queue, long sequence) {
        return 3 * (int) ((sequence + (queue * 0x9E37_79B9_7F4A_7C15L >>> 32)) & (SLOTS - 1));
    }
}
