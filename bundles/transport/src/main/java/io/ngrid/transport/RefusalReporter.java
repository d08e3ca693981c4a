package io.ngrid.transport;

import io.ngrid.spi.callback.LogLimiter;
import io.ngrid.spi.transport.Refusal;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * Reports rejected handshakes, with deduplication and a rate limit so that a peer cannot flood the log. An identical
 * refusal is reported at most once a minute. I/O thread only.
 */
final class RefusalReporter {
    static final int MAX_PER_MINUTE = 256;

    private final Consumer<Refusal> listener;
    private final LongSupplier clock;
    private final LogLimiter reported = new LogLimiter(MAX_PER_MINUTE);

    RefusalReporter(Consumer<Refusal> listener, LongSupplier clock) {
        this.listener = listener;
        this.clock = clock;
    }

    /** The deduplication key. It excludes the address, because an inbound peer uses a different port each time. */
    private record Key(String source, Refusal.Kind kind, String message, Object details) {
        /**
         * Two nodes with the same ID meet on several connections, and each end names itself first. Sorting the words
         * makes these one refusal.
         */
        static Key of(String source, Refusal refusal) {
            if (refusal.kind() == Refusal.Kind.DUPLICATE_NODE_ID) {
                List<String> words = new ArrayList<>(List.of(refusal.message().split("[ ,;]+")));
                Collections.sort(words);
                return new Key("", refusal.kind(), String.join(" ", words), "");
            }
            boolean isGarbage = refusal.kind() == Refusal.Kind.MAGIC; // the message differs each time
            return new Key(
                    source,
                    refusal.kind(),
                    isGarbage ? "" : refusal.message(),
                    Arrays.asList(refusal.node(), refusal.cluster(), refusal.voters()));
        }
    }

    /**
     * Reports a refusal unless it is suppressed.
     *
     * @param source identifies the other end; refusals with the same source and content are duplicates
     * @param refusal the refusal
     */
    void refused(String source, Refusal refusal) {
        if (reported.admit(Key.of(source, refusal), clock.getAsLong())) {
            listener.accept(refusal);
        }
    }

    /** Clears the history, so that every refusal is reported again. */
    void clear() {
        reported.clear();
    }
}
