package io.ngrid.node.loop.relay;

import io.ngrid.node.client.remote.ClientFrame;
import io.ngrid.node.client.remote.FrameAssembler;
import io.ngrid.node.rpc.ClientLimits;
import io.ngrid.spi.Member;
import io.ngrid.spi.gateway.ClientRights;
import io.ngrid.spi.gateway.RelaySocket;
import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** One connection of a client at its relay, with the frames that wait for its socket. Event loop only. */
final class RelayedClient {
    /** Larger frames are written without a copy. */
    private static final int MAX_JOINED_BYTES = 16 << 10;

    final long id;
    final String user;
    final RelaySocket socket;
    final FrameAssembler frames;
    final RequestScreen screen;
    final AuditedCalls audited;
    final UsedQueues used;
    final Consumer<ClientFrame.Hello> onHello;
    Permissions permissions;

    /** Null until the client has sent its first frame. */
    ClientFrame.@Nullable Hello hello;

    @Nullable
    Member member;

    /** Its current route, or 0 while the relay has no leader. */
    long route;

    /** The requests that wait for room in the window. The following frames wait for them. */
    RequestScreen.@Nullable Screened waiting;

    /** Whether the socket has been asked for a chunk. */
    boolean reading;

    /** Since when the relay has been waiting for that chunk. */
    long silentSinceNanos;

    long sentNanos;
    boolean closed;

    /** The bytes that the socket has not taken, including those of {@link #output}. */
    long unwritten;

    /** When the socket last took bytes, or had taken all. */
    long writtenNanos;

    /** The bytes of the route's responses that the socket has taken, and that the leader still counts. */
    long unreported;

    private final List<byte[]> output = new ArrayList<>();
    private long outputResponses;

    /** Reports bytes that a socket has taken. Any thread. */
    interface Written {
        /** @param responses the part of the bytes that the leader counts for a route */
        void accept(RelayedClient client, long bytes, long route, long responses);
    }

    RelayedClient(
            long id,
            String user,
            ClientRights rights,
            RelaySocket socket,
            Consumer<ClientFrame.Hello> onHello,
            ClientLimits limits,
            Relay.Host host,
            long now) {
        this.id = id;
        this.user = user;
        this.socket = socket;
        this.onHello = onHello;
        frames = new FrameAssembler(limits.frameBytes());
        audited = new AuditedCalls(user, host);
        used = new UsedQueues(queue -> host.consumes(user, queue), now);
        screen = new RequestScreen(limits, audited, used, now);
        permissions = new Permissions(user, rights);
        sentNanos = now;
    }

    void setRoute(long next) {
        route = next;
        unreported = 0;
        outputResponses = 0;
        waiting = null;
        screen.onLinkChange();
    }

    /** @param responses the part of the frame that the leader counts */
    void enqueue(byte[] frame, long responses, long now) {
        writtenNanos = unwritten == 0 ? now : writtenNanos;
        output.add(frame);
        unwritten += frame.length;
        outputResponses += responses;
        sentNanos = now;
    }

    /** Passes the frames of this turn to the socket. */
    void flush(Written written) {
        List<byte[]> parts = new ArrayList<>();
        ByteArrayOutputStream small = new ByteArrayOutputStream();
        for (byte[] frame : output) {
            if (frame.length > MAX_JOINED_BYTES || output.size() == 1) {
                parts.add(small.toByteArray());
                small.reset();
                parts.add(frame);
            } else {
                small.writeBytes(frame);
            }
        }
        parts.add(small.toByteArray());
        parts.removeIf(part -> part.length == 0);
        output.clear();
        long ofRoute = route;
        for (byte[] part : parts) {
            int length = part.length;
            long responses = Math.min(length, outputResponses);
            outputResponses -= responses;
            socket.write(part, () -> written.accept(this, length, ofRoute, responses));
        }
    }
}
