package io.ngrid.spi.selector;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;

/**
 * Remembers parsed selectors by their text, and forgets all of them when it is full. Thread-safe.
 *
 * @param <T> the parsed form
 */
public final class SelectorCache<T> {
    /** Holds the selectors of a topic that has the most subscriptions, each with the longest text. */
    static final long MAX_CHARS = 5 << 20;

    /** What an entry costs besides its text. */
    static final int ENTRY_CHARS = 100;

    private final Map<String, T> parsed = new ConcurrentHashMap<>();
    private final AtomicLong chars = new AtomicLong();

    public SelectorCache() {}

    /** Returns the parsed form of a text. If it is not cached, each concurrent caller runs its parser. */
    public T get(String text, Supplier<T> parser) {
        T selector = parsed.get(text);
        if (selector == null) {
            selector = parser.get();
            if (chars.addAndGet((long) text.length() + ENTRY_CHARS) > MAX_CHARS) {
                chars.set(0);
                parsed.clear();
            }
            parsed.put(text, selector);
        }
        return selector;
    }
}
