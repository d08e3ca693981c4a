package io.ngrid.node.client.session;

import io.ngrid.node.rpc.Response;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Restores abridged responses from this node's replica [R9]. The proxy gets the responses with elements as the leader would have sent them,
 * and in the same order, so its limits apply unchanged. A deterministic state machine without threads, clocks or I/O. Event loop only.
 */
public final class ReplicaBodies {
    /** The longest time for which the replica may delay a response. */
    static final long MAX_WAIT_NANOS = 20_000_000L;

    /** The replica and the proxy. */
    public interface Host {
        /** Monotonic time in nanoseconds. */
        long now();

        long appliedIndex();

        /** Reads bodies from the replica. Calls at most one of the callbacks, on the event loop, and possibly before it returns. */
        void read(long queue, List<Long> elements, Consumer<List<byte[]>> done, Runnable failed);

        /** Whether a write is still waiting for its result. */
        boolean awaits(UUID session, long sequence);

        void deliver(Response response);

        /** Makes the proxy ask the leader for all bodies of a result. */
        void resend(Response.Executed response);
    }

    private record Call(UUID session, long sequence) {
        static Call of(Response.OfElements response) {
            return new Call(response.session(), response.sequence());
        }
    }

    private final Host host;

    /** The responses with elements, in the order of their arrival. Only the first is being read. */
    private final Deque<Arrival> arrivals = new ArrayDeque<>();

    /** The calls that have lost a part, and whose result has not arrived yet. */
    private final Set<Call> incomplete = new HashSet<>();

    /** The queue of each call that was resent for its bodies, and has no new result yet. */
    private final Map<Call, Long> resent = new HashMap<>();

    /** Results that must not overtake a resent call. The proxy's window bounds them. */
    private final List<Response.Executed> held = new ArrayList<>();

    private boolean advancing;

    public ReplicaBodies(Host host) {
        this.host = host;
    }

    /** Handles any response of the leader. Those without elements never wait, as on the leader [R8]. */
    public void onResponse(Response response) {
        if (hasElements(response)) {
            arrivals.add(new Arrival(response, host.now() + MAX_WAIT_NANOS));
            advance();
        } else {
            host.deliver(response);
        }
    }

    private static boolean hasElements(Response response) {
        return switch (response) {
            case Response.Executed executed -> !executed.result().elements().isEmpty();
            case Response.Abridged _, Response.Part _, Response.Unreadable _ -> true;
            case Response.Results _,
                    Response.Opened _,
                    Response.ReadEmpty _,
                    Response.Settled _,
                    Response.Gap _,
                    Response.SessionUnknown _,
                    Response.NotExecuted _,
                    Response.Answered _,
                    Response.NotAnswered _,
                    Response.Wake _ -> false;
        };
    }

    /** Must be called after the replica or the proxy has made progress. Returns when it is due at the latest. */
    public long tick() {
        advance();
        if (!resent.isEmpty() || !incomplete.isEmpty()) {
            incomplete.removeIf(call -> !host.awaits(call.session, call.sequence));
            resent.keySet().removeIf(call -> !host.awaits(call.session, call.sequence));
            release();
        }
        return arrivals.isEmpty() ? Long.MAX_VALUE : arrivals.element().deadline;
    }

    /** Discards all responses after the node has run out of memory. The proxy must resend its writes. */
    public void clear() {
        arrivals.clear();
        incomplete.clear();
        resent.clear();
        held.clear();
    }

    /** Iterative, because a read may complete synchronously. */
    private void advance() {
        if (advancing) {
            return;
        }
        advancing = true;
        try {
            while (!arrivals.isEmpty() && arrivals.element().resolve()) {
                pass(arrivals.remove());
            }
        } finally {
            advancing = false;
        }
    }

    private void pass(Arrival arrival) {
        switch (arrival.response) {
            case Response.Abridged abridged -> {
                List<byte[]> bodies = arrival.bodies;
                if (bodies == null) {
                    incomplete.add(Call.of(abridged.response()));
                }
                pass(abridged.response().with(bodies == null ? List.of() : bodies));
            }
            case Response.Part part
            when part.from() == 0 -> {
                incomplete.remove(Call.of(part)); // the rest of the earlier attempt may be lost with its connection
                pass(part);
            }
            case Response.OfElements response -> pass(response);
            case Response.Unreadable _,
                    Response.Opened _,
                    Response.Results _,
                    Response.ReadEmpty _,
                    Response.Settled _,
                    Response.Gap _,
                    Response.SessionUnknown _,
                    Response.NotExecuted _,
                    Response.Answered _,
                    Response.NotAnswered _,
                    Response.Wake _ -> host.deliver(arrival.response);
        }
    }

    private void pass(Response.OfElements response) {
        Call call = Call.of(response);
        // The proxy must not combine the parts of this attempt with the result of an earlier one.
        for (int i = 0; i < held.size(); i++) {
            if (Call.of(held.get(i)).equals(call)) {
                host.deliver(held.remove(i));
            }
        }
        if (!(response instanceof Response.Executed executed)) {
            if (!incomplete.contains(call)) {
                host.deliver(response);
            }
        } else if (incomplete.remove(call)) {
            resent.put(call, executed.result().elementQueue());
            host.resend(executed);
        } else if (resent.isEmpty() && held.isEmpty()) {
            host.deliver(executed);
        } else {
            resent.remove(call);
            int position = 0;
            while (position < held.size() && held.get(position).sequence() < executed.sequence()) {
                position++;
            }
            held.add(position, executed);
            release();
        }
    }

    private void release() {
        for (Response.Executed result : List.copyOf(held)) {
            if (!followsResent(result)) {
                held.remove(result);
                host.deliver(result);
            }
        }
    }

    private boolean followsResent(Response.Executed result) {
        return resent.entrySet().stream()
                .anyMatch(call -> call.getKey().sequence < result.sequence()
                        && call.getValue() == result.result().elementQueue());
    }

    /** A response that the proxy has not seen yet. */
    private final class Arrival {
        final Response response;
        final long deadline;
        boolean reading;
        boolean finished;

        /** The bodies from the replica, if they equal the leader's. */
        @Nullable
        List<byte[]> bodies;

        Arrival(Response response, long deadline) {
            this.response = response;
            this.deadline = deadline;
        }

        /** Starts the read if it can. Returns whether the response has stopped waiting, with or without its bodies. */
        boolean resolve() {
            if (!(response instanceof Response.Abridged abridged)) {
                return true;
            }
            Call call = Call.of(abridged.response());
            if (incomplete.contains(call) || !host.awaits(call.session, call.sequence)) {
                return true;
            }
            if (!reading && host.appliedIndex() >= abridged.index()) {
                reading = true;
                host.read(
                        abridged.queue(),
                        abridged.elements(),
                        found -> finish(Response.Abridged.checksumOf(found) == abridged.checksum() ? found : null),
                        () -> finish(null));
            }
            return finished || host.now() - deadline >= 0;
        }

        private void finish(@Nullable List<byte[]> found) {
            bodies = found;
            finished = true;
            advance();
        }
    }
}
