package io.ngrid.node.loop.relay;

import io.ngrid.node.rpc.ClientLimits;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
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
    private final Consumer<RelayedClient> resume;
    private final LongSupplier clock;
    private final Map<RelayedClient, Frame> frames = new LinkedHashMap<>();
    private final Set<RelayedClient> paused = new LinkedHashSet<>();

    /** The users that have had their turn in the current round. */
    private final Set<String> served = new HashSet<>();

    private @Nullable RelayedClient finishing;
    private int complete;
    private long bytes;

    /** @param resume receives the clients that may be read again */
    LargeFrames(ClientLimits limits, Consumer<RelayedClient> resume, LongSupplier clock) {
        this.limits = limits;
        this.resume = resume;
        this.clock = clock;
    }

    /** Counts the incomplete frame of a client, and returns whether its socket may be read. */
    boolean mayRead(RelayedClient client) {
        if (client.frames.awaitedLength() <= limits.smallFrameBytes()) {
            return true;
        }
        boolean isNew = !frames.containsKey(client);
        Frame frame = resize(client, client.frames.buffered());
        if (isNew || paused.remove(client)) {
            frame.startPeriod(clock.getAsLong());
        }
        if (!isFull() || client.equals(finishing)) {
            return true;
        }
        paused.add(client);
        chooseFinishing();
        return client.equals(finishing);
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

    /** Forgets the frame of a client, if it has one. */
    void release(RelayedClient client) {
        Frame frame = frames.remove(client);
        if (frame != null) {
            bytes -= frame.bytes;
            complete -= frame.isComplete ? 1 : 0;
            paused.remove(client);
            if (client.equals(finishing)) {
                finishing = null;
            }
            if (isFull()) {
                chooseFinishing();
            } else {
                paused.forEach(resume);
            }
        }
    }

    /** Users take turns. Otherwise, each stalled client of one user would add its periods to the wait of all other users. */
    private void chooseFinishing() {
        if (finishing != null || complete > 0 || paused.isEmpty()) {
            return;
        }
        if (paused.stream().allMatch(each -> served.contains(each.user))) {
            served.clear();
        }
        RelayedClient next = paused.stream()
                .filter(each -> !served.contains(each.user))
                .findFirst()
                .orElseThrow();
        served.add(next.user);
        finishing = next;
        paused.remove(next);
        Objects.requireNonNull(frames.get(next)).startPeriod(clock.getAsLong());
        resume.accept(next);
    }

    /** The clients that keep others waiting, because they have sent too little in the last second. */
    List<RelayedClient> tooSlow() {
        long now = clock.getAsLong();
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
