package io.ngrid.spi.admin;

import io.ngrid.spi.Units;
import java.util.List;

/**
 * The ordering keys of a queue that have the most elements.
 *
 * @param keys the number of all keys that have elements
 * @param readyWithoutKey the number of ready elements that have no key
 * @param largest the keys with the most elements, the largest first
 */
public record KeyBacklogs(long keys, long readyWithoutKey, List<Backlog> largest) {
    /** The number of keys in a list, unless the operator specifies another. */
    public static final int DEFAULT_KEYS = 20;

    /** The maximum number of keys in a list. The text of each may have to be read from disk. */
    public static final int MAX_KEYS = 100;

    /** What holds a key back. */
    public enum Cause {
        /** Nothing but the elements that a consumer gets first. */
        TURN("its turn"),
        /** The key has no due element that is not in flight. */
        NOTHING("nothing"),
        /** In a queue that is not fair, the key's first element is in flight. */
        IN_FLIGHT("an element in flight"),
        KEY_IN_FLIGHT_MAX("key.in.flight.max"),
        KEY_RATE("key.rate"),
        /** An application has released an element of the key with a delay. */
        RELEASE("a release"),
        RETRY("a retry"),
        DELAY("a delay"),
        DAMAGE("a damaged element"),
        IN_FLIGHT_MAX("in.flight.max"),
        DELIVERY_RATE("delivery.rate"),
        PAUSE("the queue's pause"),
        STRICT_ORDER("order = strict"),
        /** The queue is adapting its elements to new settings. */
        CONVERSION("a change of settings");

        private final String text;

        Cause(String text) {
            this.text = text;
        }
    }

    /**
     * The elements of one key.
     *
     * @param key untrusted text; empty if this node can read none of its elements
     * @param elements their number in all states, without dead letters
     * @param sequence the element that is delivered next, or for which the others wait
     * @param remainingMillis the time until the cause ends; -1 if it has no known end
     */
    public record Backlog(
            String key, long elements, long inFlight, long sequence, Cause heldBackBy, long remainingMillis) {
        /** The same with the text of its key. */
        public Backlog named(String text) {
            return new Backlog(text, elements, inFlight, sequence, heldBackBy, remainingMillis);
        }

        /** The key for display, not yet escaped. */
        public String keyText() {
            return key.isEmpty() ? "(unreadable)" : key;
        }

        /** The cause in words, without its time. */
        public String causeText() {
            return heldBackBy.text;
        }
    }

    /** The two totals as a sentence. */
    public String summary() {
        return Units.count(keys, "ordering key") + "; " + Units.count(readyWithoutKey, "ready element")
                + " without a key.";
    }
}
