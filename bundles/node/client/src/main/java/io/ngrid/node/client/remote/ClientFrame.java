package io.ngrid.node.client.remote;

import io.ngrid.api.NodeId;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** A frame between a client and its relay, after the login [K3]. */
public sealed interface ClientFrame {
    /** Both ends send a frame at least this often. */
    long HEARTBEAT_NANOS = 1_000_000_000L;

    /** From a client. */
    sealed interface Up extends ClientFrame {}

    /** From a relay. */
    sealed interface Down extends ClientFrame {}

    /**
     * The first frame of a client. Later releases may only append to it, so that any server can refuse it with a reason [K7].
     *
     * @param level the highest feature level of the client's release
     * @param secret see {@link ClientIdentity}
     * @param connection increases with each connection of the client
     */
    record Hello(Release release, int level, UUID secret, long connection) implements Up {}

    /**
     * Carries requests, as a body of {@link ClientCodec}.
     *
     * @param link the {@link Status#link} for which they were made. The relay drops those of an earlier one
     */
    record Calls(long link, byte[] body) implements Up {}

    /** Asks for the view of an object as of an index or later, and for its changes. */
    record Follow(ObjectName object, long index) implements Up {}

    record Unfollow(ObjectName object) implements Up {}

    record Ping() implements Up {}

    /**
     * The relay's state. It answers the {@link Hello}, and is repeated as the relay's heartbeat.
     *
     * @param link changes whenever requests or responses may have been lost
     * @param leader null if the relay cannot forward requests
     * @param canServe whether the relay has a leader and a quorum
     * @param reason why it does not
     * @param level the cluster's feature level
     * @param cluster null while the relay has none
     * @param isProvisional whether the cluster may still be dropped for another [M1]
     */
    record Status(
            long link,
            @Nullable NodeId leader,
            boolean canServe,
            String reason,
            int level,
            @Nullable UUID cluster,
            boolean isProvisional)
            implements Down {}

    /** Carries responses, as a body of {@link ClientCodec}. */
    record Results(byte[] body) implements Down {}

    /** @param index the relay's applied index */
    record View(ObjectName object, long index, ObjectView view) implements Down {}

    /**
     * The last frame of a relay. It has this layout in all releases.
     *
     * @param isFinal whether the server would refuse this client again
     */
    record Closing(String reason, boolean isFinal) implements Down {}
}
