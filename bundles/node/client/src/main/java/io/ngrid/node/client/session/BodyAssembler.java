package io.ngrid.node.client.session;

import io.ngrid.spi.HeapSizes;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/**
 * Collects the bodies of a result that arrives in several responses. A repeated response may overlap one that was cut
 * off; the overlapping bodies are identical.
 */
final class BodyAssembler {
    /** Keeps the position of a body that was discarded. */
    private static final byte[] DISCARDED = {};

    private final long maxBytes;
    private List<byte[]> bodies = List.of();
    private long bytes;

    /** @param maxBytes the total size from which further bodies are discarded */
    BodyAssembler(long maxBytes) {
        this.maxBytes = maxBytes;
    }

    /** The number of leading bodies that are within the limit. The last of them may exceed it. */
    int keptCount(List<byte[]> all) {
        int count = 0;
        for (long sum = 0; count < all.size() && sum < maxBytes; count++) {
            sum += all.get(count).length;
        }
        return count;
    }

    void clear() {
        bodies = List.of();
        bytes = 0;
    }

    /** The heap that its bodies take. */
    long bytes() {
        return bytes;
    }

    boolean hasBegun() {
        return !bodies.isEmpty();
    }

    void add(int from, List<byte[]> more) {
        if (from <= bodies.size()) {
            List<byte[]> merged = new ArrayList<>(bodies.subList(0, from));
            merged.addAll(more);
            Collections.fill(merged.subList(keptCount(merged), merged.size()), DISCARDED);
            bytes = merged.stream()
                    .mapToLong(body -> HeapSizes.ofArray(body.length))
                    .sum();
            bodies = merged;
        }
    }

    /** Returns all bodies, followed by the final ones, and resets the assembler. */
    List<byte[]> finish(List<byte[]> last) {
        if (bodies.isEmpty()) {
            return last;
        }
        add(bodies.size(), last);
        List<byte[]> all = bodies;
        clear();
        return all;
    }
}
