package io.ngrid.node.command;

import java.util.Arrays;
import java.util.List;

/**
 * Element bodies stored back to back in one array, which avoids an object per body.
 *
 * @param data the array, which may contain other bytes too
 * @param bounds the start offset of each body, followed by the end offset of the last
 */
public record PackedBodies(byte[] data, int[] bounds) {
    /** Copies bodies into one array. A single body is shared instead. */
    public static PackedBodies of(List<byte[]> bodies) {
        if (bodies.size() == 1) {
            return new PackedBodies(bodies.getFirst(), new int[] {0, bodies.getFirst().length});
        }
        int[] bounds = new int[bodies.size() + 1];
        for (int i = 0; i < bodies.size(); i++) {
            bounds[i + 1] = Math.addExact(bounds[i], bodies.get(i).length);
        }
        byte[] data = new byte[bounds[bodies.size()]];
        for (int i = 0; i < bodies.size(); i++) {
            System.arraycopy(bodies.get(i), 0, data, bounds[i], bodies.get(i).length);
        }
        return new PackedBodies(data, bounds);
    }

    public int count() {
        return bounds.length - 1;
    }

    /** Returns a copy of one body. */
    public byte[] get(int position) {
        return Arrays.copyOfRange(data, bounds[position], bounds[position + 1]);
    }

    /** One body, without a copy. */
    public Slice slice(int position) {
        return new Slice(data, bounds[position], bounds[position + 1]);
    }

    public long bytes() {
        return (long) bounds[bounds.length - 1] - bounds[0];
    }

    @Override
    public boolean equals(Object other) {
        if (!(other instanceof PackedBodies elements) || elements.count() != count()) {
            return false;
        }
        for (int i = 0; i < count(); i++) {
            if (!Arrays.equals(get(i), elements.get(i))) {
                return false;
            }
        }
        return true;
    }

    @Override
    public int hashCode() {
        int hash = count();
        for (int i = 0; i < count(); i++) {
            hash = 31 * hash + Arrays.hashCode(get(i));
        }
        return hash;
    }
}
