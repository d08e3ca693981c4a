package io.ngrid.simulation.check;

import java.util.List;

/**
 * One client call, with its operation, outcome and timing. Values are positive numbers, each used by only one write; 0
 * means no value.
 *
 * @param number position in the invocation order of all clients, from 1
 * @param session one incarnation of one node. Its writes take effect in invocation order [S1], except blocking ones
 *     ({@link Poll#waits}, {@link Offer#waits}), which take effect in proposal order.
 * @param operation the request
 * @param invokedNanos virtual time of the invocation
 * @param returnedNanos virtual time of the return, or {@link #NEVER}
 * @param outcome the result
 */
public record Call(
        long number, String session, Operation operation, long invokedNanos, long returnedNanos, Outcome outcome) {
    /** The return time of a call whose node crashed first. */
    public static final long NEVER = Long.MAX_VALUE;

    /** A request. */
    public sealed interface Operation {
        /**
         * The target of the operation.
         *
         * @return the name of the queue or map
         */
        String name();

        /**
         * Distinguishes writes from reads.
         *
         * @return whether the operation may change state
         */
        default boolean writes() {
            return true;
        }
    }

    /** A read-only operation. */
    public sealed interface ReadOperation extends Operation {
        @Override
        default boolean writes() {
            return false;
        }
    }

    /**
     * Adds all values or none. Returns a {@link Flag}.
     *
     * @param name name of the queue
     * @param values the values to add
     * @param waits whether it blocks until there is capacity
     */
    public record Offer(String name, List<Long> values, boolean waits) implements Operation {}

    /**
     * Removes elements from the head. Returns {@link Values}, which are empty if the queue was.
     *
     * @param name name of the queue
     * @param max maximum number of elements
     * @param waits whether it blocks until there is an element
     */
    public record Poll(String name, int max, boolean waits) implements Operation {}

    /**
     * Returns {@link Values} with the head, or with nothing.
     *
     * @param name name of the queue
     */
    public record Peek(String name) implements ReadOperation {}

    /**
     * Returns the {@link Count} of elements.
     *
     * @param name name of the queue
     */
    public record Size(String name) implements ReadOperation {}

    /**
     * Returns {@link Values} in queue order.
     *
     * @param name name of the queue
     * @param after the value to start after; starts at the head if this is 0 or no longer in the queue
     * @param max maximum number of elements
     */
    public record Browse(String name, long after, int max) implements ReadOperation {}

    /**
     * Removes all elements. Returns {@link Done}.
     *
     * @param name name of the queue
     */
    public record Clear(String name) implements Operation {}

    /**
     * Sets a key. Returns {@link Previous}.
     *
     * @param name name of the map
     * @param key the key
     * @param value the new value
     * @param condition the precondition
     * @param version the expected version, for {@link Condition#VERSION}
     */
    public record Put(String name, String key, long value, Condition condition, long version) implements Operation {}

    /**
     * Removes a key. Returns {@link Previous}.
     *
     * @param name name of the map
     * @param key the key
     * @param version the expected version, or -1 for any
     */
    public record Remove(String name, String key, long version) implements Operation {}

    /**
     * Returns the {@link Value} of a key.
     *
     * @param name name of the map
     * @param key the key
     */
    public record Get(String name, String key) implements ReadOperation {}

    /**
     * Sets several keys atomically. Returns {@link Done}.
     *
     * @param name name of the map
     * @param keys distinct keys
     * @param values their new values
     */
    public record PutAll(String name, List<String> keys, List<Long> values) implements Operation {}

    /**
     * Removes all keys. Returns {@link Done}.
     *
     * @param name name of the map
     */
    public record ClearMap(String name) implements Operation {}

    /**
     * Returns {@link Entries} in key order.
     *
     * @param name name of the map
     * @param after the key to start after; may be empty
     * @param max maximum number of entries
     */
    public record Page(String name, String after, int max) implements ReadOperation {}

    /**
     * Returns the {@link Count} of keys.
     *
     * @param name name of the map
     */
    public record MapSize(String name) implements ReadOperation {}

    /** The precondition of a put. */
    public enum Condition {
        /** No precondition. */
        ALWAYS,
        /** The key is absent. */
        ABSENT,
        /** The key is present. */
        PRESENT,
        /** The current value has the expected version. */
        VERSION
    }

    /** The result that the client observed. */
    public sealed interface Outcome {}

    /**
     * The result of an offer.
     *
     * @param done false if the queue was full
     */
    public record Flag(boolean done) implements Outcome {}

    /** Success without a value. */
    public record Done() implements Outcome {}

    /**
     * Queue elements.
     *
     * @param values their values, in order
     */
    public record Values(List<Long> values) implements Outcome {}

    /**
     * A size.
     *
     * @param count the number of elements or keys
     */
    public record Count(long count) implements Outcome {}

    /**
     * The result of a put or remove.
     *
     * @param done whether the condition held; for a remove, whether a value was removed
     * @param value the previous value, or 0 if absent
     * @param version its version, or 0 if absent
     */
    public record Previous(boolean done, long value, long version) implements Outcome {}

    /**
     * The result of a get.
     *
     * @param value the value, or 0 if absent
     * @param version its version, or 0 if absent
     */
    public record Value(long value, long version) implements Outcome {}

    /**
     * A page of a map.
     *
     * @param entries the entries, in key order
     */
    public record Entries(List<Entry> entries) implements Outcome {}

    /**
     * A map entry.
     *
     * @param key the key
     * @param value its value
     * @param version the version of the value
     */
    public record Entry(String key, long value, long version) {}

    /** The call certainly had no effect: it was rejected or withdrawn in time, or its queue or map did not exist. */
    public record NotExecuted() implements Outcome {}

    /** The call may have taken effect once, at any time after its invocation, or not at all. */
    public record Unknown() implements Outcome {}
}
