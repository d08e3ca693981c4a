package io.ngrid.simulation;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The event trace of a run. Keeps a digest of all events and the most recent lines, and passes every line to an
 * optional listener. The same seed gives the same trace, byte for byte.
 */
final class Trace {
    private static final int TAIL_LINES = 60;

    private final VirtualTime time;
    private final @Nullable Consumer<String> listener;
    private final ArrayDeque<String> last = new ArrayDeque<>();
    private long digest = 17;

    Trace(VirtualTime time, @Nullable Consumer<String> listener) {
        this.time = time;
        this.listener = listener;
    }

    /** Records a significant event. */
    void note(String text) {
        String line = line(text);
        digest = digest * 31 + line.hashCode();
        last.add(line);
        if (last.size() > TAIL_LINES) {
            last.remove();
        }
        if (listener != null) {
            listener.accept(line);
        }
    }

    /** Records a frequent event. The number always enters the digest; the text is built only if there is a listener. */
    void detail(long number, Supplier<String> text) {
        digest = (digest * 31 + number) * 31 + time.now();
        if (listener != null) {
            listener.accept(line(text.get()));
        }
    }

    private String line(String text) {
        long micros = time.now() / 1_000;
        return String.format("%4d.%06d %s", micros / 1_000_000, micros % 1_000_000, text);
    }

    long digest() {
        return digest;
    }

    List<String> last() {
        return new ArrayList<>(last);
    }
}
