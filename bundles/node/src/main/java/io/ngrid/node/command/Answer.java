package io.ngrid.node.command;

import io.ngrid.api.QueueSettings;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** What a read answers. */
public sealed interface Answer {
    /**
     * A number.
     *
     * @param value the number
     */
    record Count(long value) implements Answer {}

    /**
     * Elements by reference; whoever answers reads the bodies.
     *
     * @param queue creation index of the queue
     * @param sequences their sequences in order
     */
    record Elements(long queue, List<Long> sequences) implements Answer {}

    /**
     * A queue.
     *
     * @param settings its settings
     * @param size number of elements
     */
    record Queue(QueueSettings settings, long size) implements Answer {}

    /**
     * Where the elements of a queue are [Q20]. Times are by the log, as of its last entry.
     *
     * @param deadLetters name of its dead-letter queue, empty if it is one
     * @param counts the numbers
     * @param oldestNanos age of the oldest element, 0 if there is none; exact to a thousandth of the ages in the queue
     * @param held the deliveries in flight that end first, {@value #MOST_HELD} at most
     */
    record Deliveries(String deadLetters, QueueCounts counts, long oldestNanos, List<Lease> held) implements Answer {
        /** Most deliveries in one answer. */
        public static final int MOST_HELD = 100;
    }

    /**
     * A delivery in flight.
     *
     * @param sequence the element's sequence
     * @param node the node whose caller has it
     * @param attempts how often it has been handed out
     * @param leftNanos when its lease ends
     */
    record Lease(long sequence, String node, int attempts, long leftNanos) {}

    /**
     * Dead letters.
     *
     * @param letters in the order of their sequences
     */
    record DeadLetters(List<DeadLetter> letters) implements Answer {}

    /**
     * A dead letter.
     *
     * @param sequence its sequence, the same as in the queue that it comes from
     * @param attempts how often it was handed out there
     * @param reason why it is one
     * @param node the node that had it last, empty if none had
     * @param ageNanos for how long it has been one
     */
    record DeadLetter(long sequence, int attempts, String reason, String node, long ageNanos) {}

    /**
     * A value.
     *
     * @param value the value, or null
     * @param version its version, 0 if absent
     */
    record Value(byte @Nullable [] value, long version) implements Answer {}

    /**
     * Entries of a map.
     *
     * @param keys the keys
     * @param values their values
     * @param versions their versions
     */
    record Page(List<byte[]> keys, List<byte[]> values, List<Long> versions) implements Answer {}

    /**
     * Refused.
     *
     * @param reason why
     * @param message one sentence for people
     */
    record Failed(Result.Reason reason, String message) implements Answer {}
}
