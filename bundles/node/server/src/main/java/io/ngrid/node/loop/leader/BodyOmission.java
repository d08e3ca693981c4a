package io.ngrid.node.loop.leader;

import io.ngrid.node.command.Action;
import io.ngrid.node.rpc.Request;
import io.ngrid.node.rpc.Response;
import io.ngrid.node.rpc.SizeLimits;
import io.ngrid.node.state.ChangedNames;
import io.ngrid.node.state.GridState;
import io.ngrid.node.state.queue.ReadOnlyQueue;
import io.ngrid.spi.Backoff;
import io.ngrid.spi.Member;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SequencedMap;
import java.util.UUID;
import java.util.function.BiConsumer;
import java.util.function.ToLongFunction;

/**
 * Decides on the leader which responses omit their bodies, because the receiver has them in its replica [R9]. A wrong decision costs a
 * resend, but cannot change a result. Event loop only.
 */
final class BodyOmission {
    /** A node that is further behind gets all bodies. */
    private static final int MAX_ADDITIONS = 1_024;

    private static final Duration MIN_PAUSE = Duration.ofMillis(50);
    private static final Duration MAX_PAUSE = Duration.ofSeconds(30);

    /** The entries up to {@code index} have added elements to a queue, beginning with the sequence {@code first}. */
    private record Addition(long index, long queue, long first) {}

    private final int minBytes;
    private final ToLongFunction<Member> replicaIndex;
    private final Map<Member, Receiver> receivers = new HashMap<>();

    /** The index that each node needs for the responses of this turn. */
    private final SequencedMap<Member, Long> awaited = new LinkedHashMap<>();

    /** The newest first. */
    private final Deque<Addition> additions = new ArrayDeque<>();

    /** The index by which all other elements were added. */
    private long baseIndex;

    /** @param replicaIndex see {@link LeaderRequests.Log#replicaIndex} */
    BodyOmission(SizeLimits limits, ToLongFunction<Member> replicaIndex, GridState state) {
        this.minBytes = limits.omittedBytes();
        this.replicaIndex = replicaIndex;
        this.baseIndex = Math.max(1, state.appliedIndex());
    }

    void applied(GridState before, GridState after, ChangedNames names) {
        for (String name : names.queues()) {
            ReadOnlyQueue queue = after.queues().get(name).getOrNull();
            ReadOnlyQueue former = before.queues().get(name).getOrNull();
            if (queue == null) {
                continue;
            }
            long first = former == null || former.created() != queue.created() ? 0 : former.tail();
            if (queue.tail() > first) {
                additions.addFirst(new Addition(after.appliedIndex(), queue.created(), first));
                if (additions.size() > MAX_ADDITIONS) {
                    baseIndex = Math.max(baseIndex, additions.removeLast().index);
                }
            }
        }
    }

    /** A node resends a write whose bodies it could not read. It would probably fail again, so it gets all bodies for a while. */
    void onWrite(Member from, Request.Write write, GridState state, long now) {
        if (write.resent() && !from.isClient()) {
            Receiver receiver = receiver(from, write.session());
            receiver.resentUpTo = Math.max(receiver.resentUpTo, write.sequence());
            if (receiver.unconfirmed > 0 && state.hasResultWithElements(write.session(), write.sequence())) {
                receiver.unconfirmed = 0;
                receiver.paused = true;
                receiver.resumeNanos = now + receiver.pauses.nextNanos();
            }
        }
    }

    /**
     * Returns the response to send.
     *
     * @param queue the creation index of the queue
     * @param elements the sequences of the response's bodies
     */
    Response abridge(
            Member to, Response.OfElements response, long queue, List<Long> elements, GridState state, long now) {
        long available =
                to.isClient() || Action.totalBytes(response.bodies()) < minBytes ? 0 : replicaIndex.applyAsLong(to);
        if (available == 0) {
            return response;
        }
        Receiver receiver = receiver(to, response.session());
        long index = indexOf(queue, Collections.max(elements));
        if (index > available || response.sequence() <= receiver.resentUpTo || receiver.isPaused(now)) {
            return response;
        }
        if (receiver.unconfirmed == 0) {
            receiver.unconfirmed = response.sequence();
        } else if (!state.hasResult(response.session(), receiver.unconfirmed)) {
            receiver.pauses.reset();
            receiver.unconfirmed = response.sequence();
        }
        awaited.merge(to, index, Math::max);
        return new Response.Abridged(
                response.with(List.of()), queue, elements, index, Response.Abridged.checksumOf(response.bodies()));
    }

    /** Called at the end of a turn, because responses are made while the effects of the replication core are being executed. */
    void announceCommits(BiConsumer<Member, Long> announce) {
        while (!awaited.isEmpty()) {
            Member node = awaited.sequencedKeySet().getFirst();
            announce.accept(node, Objects.requireNonNull(awaited.remove(node)));
        }
    }

    /** An index by which an element had been added. */
    private long indexOf(long queue, long sequence) {
        for (Addition addition : additions) {
            if (addition.queue == queue && addition.first <= sequence) {
                return addition.index;
            }
        }
        return baseIndex;
    }

    private Receiver receiver(Member node, UUID session) {
        Receiver receiver = receivers.get(node);
        if (receiver == null || !receiver.session.equals(session)) {
            receiver = new Receiver(session);
            receivers.put(node, receiver);
        }
        return receiver;
    }

    void disconnected(Member node) {
        receivers.remove(node);
    }

    /** The latest session of a node. */
    private static final class Receiver {
        final UUID session;
        final Backoff pauses = new Backoff(MIN_PAUSE, MAX_PAUSE);

        /** The results up to this sequence keep their bodies, so that no write falls back twice. */
        long resentUpTo;

        /** An abridged result, or 0. If the node settles it without a resend, its replica works again. */
        long unconfirmed;

        boolean paused;
        long resumeNanos;

        Receiver(UUID session) {
            this.session = session;
        }

        boolean isPaused(long now) {
            return paused && now - resumeNanos < 0;
        }
    }
}
