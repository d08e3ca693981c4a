package io.ngrid.services;

import io.ngrid.api.OfferOptions;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;

/**
 * Records what the application's function returns for each position of a batch. The function may have side effects, such as
 * counting deduplication keys, so a retried call must not run it again. Not thread-safe.
 */
final class RecordedOptions {
    private final Function<Object, OfferOptions> function;
    private final List<OfferOptions> results = new ArrayList<>();

    RecordedOptions(Function<Object, OfferOptions> function) {
        this.function = function;
    }

    /** Returns the function for one attempt, which must apply it to the elements in order. */
    Function<Object, OfferOptions> forAttempt() {
        AtomicInteger next = new AtomicInteger();
        return element -> {
            int position = next.getAndIncrement();
            if (position == results.size()) {
                results.add(function.apply(element));
            }
            return results.get(position);
        };
    }
}
