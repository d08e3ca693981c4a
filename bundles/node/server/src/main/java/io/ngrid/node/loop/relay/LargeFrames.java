package io.ngrid.node.loop.relay;

import io.ngrid.node.rpc.ClientLimits;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Bounds the memory of the large frames that a relay is receiving, or has yet to forward [K4]. At the limit, only one incomplete frame is
 * read further, and clients that send too slowly are closed. Event loop only.
 */
final class LargeFrames {
    private static final long PERIOD_NANOS = 1_000_000_000L;

    private static final class Frame {
        long bytes;
        boolean isComplete;
        long periodNanos;
        long periodBytes;

        void startPeriod(long now) {
            periodNanos = now;
            periodBytes = bytes;
        }
    }

    private final ClientLimits limits;
    private final Map<RelayedClient, Frame> frames = new LinkedHashMap<>();
    private final Set<RelayedClient> paused = new LinkedHashSet<>();
    private @Nullable RelayedClient finishing;
    private int complete;
    private long bytes;

    LargeFrames(ClientLimits limits) {
        this.limits = limits;
    }

    /** Counts the incomplete frame of a client, and returns whether its socket may be read. */
    boolean mayRead(RelayedClient client, long now) {
        if (client.frames.awaitedLength() <= limits.smallFrameBytes()) {
            return true;
        }
        boolean isNew = !frames.containsKey(client);
        Frame frame = resize(client, client.frames.buffered());
        if (isNew || paused.remove(client)) {
            frame.startPeriod(now);
        }
        if (isFull() && finishing == null && complete == 0) {
            finishing = client;
        }
        boolean allowed = !isFull() || client.equals(finishing);
        if (!allowed) {
            paused.add(client);
        }
        return allowed;
    }

    private Frame resize(RelayedClient client, long size) {
        Frame frame = frames.computeIfAbsent(client, _ -> new Frame());
        bytes += size - frame.bytes;
        frame.bytes = size;
        return frame;
    }

    private boolean isFull() {
        return bytes >= limits.assemblyBytes();
    }

    /** Counts a frame that has arrived, until {@link #release}. */
    void completed(RelayedClient client, int length) {
        if (length > limits.smallFrameBytes()) {
            resize(client, length).isComplete = true;
            complete++;
        }
    }

    /** Forgets the frame of a client, and passes on the clients that may be read again. */
    void release(RelayedClient client, Consumer<RelayedClient> resume, long now) {
        Frame frame = frames.remove(client);
        if (frame != null) {
            bytes -= frame.bytes;
            complete -= frame.isComplete ? 1 : 0;
            paused.remove(client);
            paused.forEach(resume);
            if (client.equals(finishing)) {
                finishing = null;
                preferAnotherUser(client.user, now);
            }
        }
    }

    /** Otherwise, each stalled client of one user would add its periods to the wait of all other users. */
    private void preferAnotherUser(String user, long now) {
        if (isFull() && complete == 0) {
            paused.stream().filter(each -> !each.user.equals(user)).findFirst().ifPresent(next -> {
                finishing = next;
                paused.remove(next);
                Objects.requireNonNull(frames.get(next)).startPeriod(now);
            });
        }
    }

    /** The clients that keep others waiting, because they have sent too little in the last second. */
    List<RelayedClient> tooSlow(long now) {
        List<RelayedClient> slow = new ArrayList<>();
        frames.forEach((client, frame) -> {
            if (!frame.isComplete && !paused.contains(client) && now - frame.periodNanos >= PERIOD_NANOS) {
                if (isFull() && frame.bytes - frame.periodBytes < limits.unsentBytes()) {
                    slow.add(client);
                }
                frame.startPeriod(now);
            }
        });
        return slow;
    }
}
