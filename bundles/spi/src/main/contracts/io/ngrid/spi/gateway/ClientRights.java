package io.ngrid.spi.gateway;

import org.jspecify.annotations.Nullable;

/** What the user of a client may do [K5]. Immutable. */
@FunctionalInterface
public interface ClientRights {
    /** A kind of access. */
    enum Use {
        /** Offer to a queue, or publish to a topic. */
        SEND,

        /** Consume from or browse a queue, or subscribe to a topic. */
        CONSUME,

        /** Create a missing queue, topic or map, or append to its classes. */
        CREATE,

        /** Purge, move, delete or cancel the elements of a queue, or pause it. */
        MANAGE,

        /** Read a map. */
        READ,

        /** Change a map. */
        WRITE,

        /** Hold a lock. */
        LOCK
    }

    /**
     * Tells whether one of the user's roles has a permission. It runs on the node's event loop, and must not block.
     *
     * @param use the permission
     * @param name the name of a queue, map, lock or producer, or the qualified name of a topic. It may be invalid
     * @return whether a pattern covers the name
     */
    boolean allows(Use use, String name);

    /**
     * Checks the rules that depend on the node's current queues, such as that a subscription also needs the permission for its topic. Unlike that
     * of {@link #allows}, the result must not be remembered. It runs on the node's event loop, and must not block.
     *
     * @param use a permission that {@link #allows} has granted
     * @param queue the name of a queue, or the qualified name of a topic
     * @return a sentence with the reason to deny the use, or null
     */
    default @Nullable String obstacle(Use use, String queue) {
        return null;
    }
}
