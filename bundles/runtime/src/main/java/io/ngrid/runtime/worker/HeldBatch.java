package io.ngrid.runtime.worker;

import java.util.ArrayList;
import java.util.List;

/**
 * The deliveries for one call of a listener. Only a {@link io.ngrid.api.BatchListener} gets more than one.
 *
 * @param elements at least one, in the order of delivery
 */
record HeldBatch<E>(List<HeldDelivery<E>> elements) {
    /** Splits deliveries into batches, of which only the last can be smaller than {@code size}. */
    static <E> List<HeldBatch<E>> split(List<HeldDelivery<E>> held, int size) {
        List<HeldBatch<E>> batches = new ArrayList<>(held.size() / size + 1);
        for (int from = 0; from < held.size(); from += size) {
            // A view would keep all elements of the receive on the heap.
            batches.add(new HeldBatch<>(
                    size == 1
                            ? List.of(held.get(from))
                            : List.copyOf(held.subList(from, Math.min(from + size, held.size())))));
        }
        return batches;
    }

    static <E> List<HeldDelivery<E>> elementsOf(List<HeldBatch<E>> batches) {
        List<HeldDelivery<E>> all = new ArrayList<>();
        batches.forEach(batch -> all.addAll(batch.elements));
        return all;
    }

    HeldDelivery<E> last() {
        return elements.getLast();
    }

    /** Identifies the call in the log. */
    @Override
    public String toString() {
        return elements.getFirst() + (elements.size() == 1 ? "" : " batch_size=" + elements.size());
    }
}
