package io.ngrid.itests.sizes;

import static io.ngrid.itests.sizes.Limits.MAX_LEASE;
import static io.ngrid.itests.sizes.Limits.MAX_PAGE;
import static io.ngrid.itests.sizes.Limits.MAX_RECEIVE;
import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.api.Delivery;
import io.ngrid.api.DistributedQueue;
import io.ngrid.api.ElementPage;
import io.ngrid.api.ElementState;
import io.ngrid.api.QueueElement;
import io.ngrid.testkit.Timeouts;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.IntFunction;
import java.util.function.LongFunction;

/** Reads of whole queues, through the calls that may return less than was requested. */
final class Queues {
    private Queues() {}

    static List<Blob> drained(DistributedQueue<Blob> queue) {
        List<Blob> elements = new ArrayList<>();
        int count = queue.drainTo(elements);
        assertThat(elements).hasSize(count);
        return elements;
    }

    /** Repeats a read, which gets the number of items so far, until it has returned the expected number. */
    static <T> List<T> collected(int count, IntFunction<List<T>> read) {
        List<T> all = new ArrayList<>();
        while (all.size() < count) {
            List<T> more = read.apply(all.size());
            assertThat(more).as("the read after %d of %d", all.size(), count).isNotEmpty();
            all.addAll(more);
        }
        return all;
    }

    static List<Delivery<Blob>> received(DistributedQueue<Blob> queue, int count) {
        return collected(
                count,
                done -> queue.receiveAsync(MAX_RECEIVE, Timeouts.HANG, MAX_LEASE)
                        .join());
    }

    static List<QueueElement<Blob>> listed(DistributedQueue<Blob> queue, ElementState state) {
        return paged(from -> queue.admin().list(state, from, MAX_PAGE));
    }

    static List<QueueElement<Blob>> paged(LongFunction<ElementPage<Blob>> read) {
        List<QueueElement<Blob>> all = new ArrayList<>();
        for (OptionalLong from = OptionalLong.of(0); from.isPresent(); ) {
            ElementPage<Blob> page = read.apply(from.getAsLong());
            all.addAll(page.elements());
            from = page.next();
        }
        return all;
    }
}
