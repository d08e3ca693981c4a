package io.ngrid.node.backup;

import io.ngrid.node.command.FailureText;
import io.ngrid.node.state.queue.ReadOnlyQueue;
import io.ngrid.node.state.queue.RecordedElement;
import io.ngrid.node.state.queue.StoredReasons;
import io.ngrid.spi.storage.CorruptionException;
import io.ngrid.spi.storage.SavedState;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.LongStream;

/**
 * Reads the stored reasons and last errors of a queue and its dead-letter queue [Q32] while their elements are streamed in sequence order. Reasons are stored in the order
 * in which they arose, so those of the next elements are read together.
 */
final class SavedReasons {
    static final String LOST = "the reason was lost, because its file is corrupt";

    /** The usual size of a long reason without a stack trace. */
    private static final int REASON_BYTES = 300;

    /** For each of the two queues. Together they take a sixteenth of the heap. */
    private static final int WINDOW =
            (int) Math.min(1_000_000, Runtime.getRuntime().maxMemory() / 32 / REASON_BYTES);

    private final SavedBodies bodies;
    private final List<ReadOnlyQueue> queues;
    private final long checkpointEnd;
    private final Consumer<CorruptionException> onCorruption;
    private final long maxBytes;
    private int window;
    private long[] numbers = {};
    private final Map<Long, byte[]> texts = new HashMap<>();

    /**
     * @param checkpointEnd the first number that was assigned after the checkpoint
     * @param onCorruption unless it throws, unreadable reasons are {@link #LOST}, and their elements are kept
     */
    SavedReasons(
            SavedBodies bodies,
            List<ReadOnlyQueue> queues,
            long checkpointEnd,
            Consumer<CorruptionException> onCorruption) {
        this(bodies, queues, checkpointEnd, onCorruption, WINDOW);
    }

    SavedReasons(
            SavedBodies bodies,
            List<ReadOnlyQueue> queues,
            long checkpointEnd,
            Consumer<CorruptionException> onCorruption,
            int window) {
        this.bodies = bodies;
        this.queues = queues;
        this.checkpointEnd = checkpointEnd;
        this.onCorruption = onCorruption;
        this.window = window;
        this.maxBytes = 2L * window * REASON_BYTES;
    }

    /** The reason and stack trace with a number, which belong to the element at a sequence. */
    FailureText get(long sequence, long number) {
        boolean loaded = Arrays.binarySearch(numbers, number) >= 0;
        while (!loaded) {
            loaded = load(sequence);
        }
        byte[] text = texts.get(number);
        return text == null ? FailureText.of(LOST) : FailureText.ofBody(text);
    }

    /** Loads a window. If stack traces make it too large for the heap, shrinks it and returns false. */
    private boolean load(long sequence) {
        LongStream.Builder wanted = LongStream.builder();
        for (ReadOnlyQueue queue : queues) {
            Iterator<RecordedElement> records = queue.recordsFrom(sequence);
            for (int i = 0; i < window && records.hasNext(); i++) {
                wanted.add(records.next().record().reasonNumber());
            }
        }
        numbers = wanted.build().filter(number -> number != 0).sorted().toArray();
        texts.clear();
        long[] bytes = {0};
        SavedState.BodySink withinLimit = (number, text) -> {
            bytes[0] += text.length;
            if (bytes[0] <= maxBytes || window == 1) {
                texts.put(number, text);
            }
        };
        bodies.read(
                StoredReasons.key(queues.getFirst()),
                checkpointEnd,
                ranges -> Arrays.stream(numbers).forEach(number -> ranges.accept(number, number)),
                replacingLost(withinLimit, onCorruption));
        if (bytes[0] > maxBytes && window > 1) {
            window = (int) Math.max(1, Math.min(window, numbers.length) * maxBytes / bytes[0] / 2);
            return false;
        }
        return true;
    }

    /** Returns a sink that passes on {@link #LOST} in place of each unreadable reason. */
    static SavedState.BodySink replacingLost(SavedState.BodySink sink, Consumer<CorruptionException> onCorruption) {
        return new SavedState.BodySink() {
            @Override
            public void body(long number, byte[] text) {
                sink.body(number, text);
            }

            @Override
            public void lost(long first, long last, boolean setAside, CorruptionException cause) {
                onCorruption.accept(cause);
                for (long number = first; number <= last; number++) {
                    sink.body(number, LOST.getBytes(StandardCharsets.UTF_8));
                }
            }
        };
    }
}
