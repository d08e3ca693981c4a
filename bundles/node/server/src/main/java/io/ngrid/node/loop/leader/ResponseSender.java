package io.ngrid.node.loop.leader;

import io.ngrid.node.client.Payloads;
import io.ngrid.node.command.Answer;
import io.ngrid.node.command.Outcome;
import io.ngrid.node.command.Result;
import io.ngrid.node.command.ResultCodec;
import io.ngrid.node.rpc.Request;
import io.ngrid.node.rpc.Response;
import io.ngrid.node.rpc.Response.RejectReason;
import io.ngrid.node.rpc.SizeLimits;
import io.ngrid.node.state.GridState;
import io.ngrid.node.state.PendingReasons;
import io.ngrid.spi.Member;
import io.ngrid.spi.storage.CorruptionException;
import io.ngrid.spi.storage.StorageException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.SequencedSet;
import java.util.UUID;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Turns outcomes and answers into responses, and attaches the bodies that they refer to. For backpressure, only a few
 * responses with bodies per node are being read or waiting for the send buffer at any time [R7]. Event loop only.
 */
final class ResponseSender {
    private static final Logger LOG = LoggerFactory.getLogger(ResponseSender.class);

    /** Maximum number of responses with bodies, per node, that are being read or waiting for the send buffer. */
    private static final int MAX_ACTIVE = 4;

    /** Far more responses with bodies than a client that follows the protocol can wait for. */
    private static final int MAX_QUEUED_FOR_CLIENT = 4 * Request.MAX_WRITES_IN_FLIGHT;

    /** Reports which results callers may still be waiting for. */
    @FunctionalInterface
    interface ResultRetention {
        /** Whether the state still holds the result of an operation, so that its caller may be waiting for it [S3]. */
        boolean isAwaited(UUID session, long sequence);

        /** Whether all elements of a result still belong to its caller. False once a lease has expired [Q9]. */
        default boolean hasElements(Result result) {
            return true;
        }
    }

    /** Omits the bodies that a node has in its replica [R9]. */
    @FunctionalInterface
    interface Abridger {
        Response abridge(Member to, Response.OfElements response, long queue, List<Long> elements);
    }

    private final SizeLimits limits;
    private final LeaderRequests.Out out;
    private final ElementReader bodies;
    private final BodyRepair repair;
    private final Abridger abridger;
    private final ResultRetention retention;
    private final Map<Member, NodeQueue> queues = new HashMap<>();

    /** The clients whose next response waits for room, in the order of their turns [K4]. */
    private final SequencedSet<NodeQueue> waitingClients = new LinkedHashSet<>();

    /** The responses whose bodies are being read for clients. All clients together count as one node. */
    private int activeForClients;

    ResponseSender(
            SizeLimits limits,
            LeaderRequests.Out out,
            ElementReader bodies,
            BodyRepair repair,
            Abridger abridger,
            ResultRetention retention) {
        this.abridger = abridger;
        this.repair = repair;
        this.limits = limits;
        this.out = out;
        this.bodies = bodies;
        this.retention = retention;
    }

    void send(Member to, Proposal proposal, Outcome outcome) {
        if (outcome instanceof Outcome.Batch batch) {
            send(to, proposal.session, batch);
            return;
        }
        for (int i = 0; i < proposal.count; i++) { // more than one only if the session is unknown
            send(to, proposal.session, proposal.sequence + i, outcome);
        }
    }

    /** Consecutive results without elements share one response. */
    private void send(Member to, UUID session, Outcome.Batch batch) {
        long sequence = batch.first();
        long first = sequence;
        List<Outcome.Part> run = new ArrayList<>();
        for (Outcome.Part part : batch.parts()) {
            boolean hasResult = part.outcome() instanceof Outcome.Executed executed && !hasBodies(executed.result());
            if (hasResult) {
                run.add(part);
            } else {
                sendResults(to, session, first, run);
                run = new ArrayList<>();
                for (int i = 0; i < part.count(); i++) {
                    send(to, session, sequence + i, part.outcome());
                }
                first = sequence + part.count();
            }
            sequence += part.count();
        }
        sendResults(to, session, first, run);
    }

    /** Small requests can have large results, such as previous values, so these are split by their size. */
    private void sendResults(Member to, UUID session, long first, List<Outcome.Part> results) {
        long sequence = first;
        for (List<Outcome.Part> chunk : Payloads.chunks(results, ResponseSender::sizeOf, limits.responseBytes())) {
            out.respond(to, new Response.Results(session, sequence, chunk));
            for (Outcome.Part part : chunk) {
                sequence += part.count();
            }
        }
    }

    private static long sizeOf(Outcome.Part part) {
        return ResultCodec.size(((Outcome.Executed) part.outcome()).result());
    }

    private static boolean hasBodies(Result result) {
        return !result.elements().isEmpty();
    }

    private void send(Member to, UUID session, long sequence, Outcome outcome) {
        switch (outcome) {
            case Outcome.Executed executed -> sendExecuted(to, session, sequence, executed.result());
            case Outcome.Opened _ -> out.respond(to, new Response.Opened(session));
            case Outcome.Settled _ -> out.respond(to, new Response.Settled(session, sequence));
            case Outcome.Gap gap -> out.respond(to, new Response.Gap(session, sequence, gap.from()));
            case Outcome.SessionUnknown _ -> out.respond(to, new Response.SessionUnknown(session, sequence));
            case Outcome.Batch _ -> {} // its parts are sent instead
        }
    }

    private void sendExecuted(Member to, UUID session, long sequence, Result result) {
        if (hasBodies(result)) {
            enqueue(to, queue -> sendPart(queue, session, sequence, result, 0));
        } else {
            out.respond(to, new Response.Executed(session, sequence, result, List.of()));
        }
    }

    /**
     * Sends the bodies of a large result in several responses, the last of which carries the result. Other responses
     * may be interleaved.
     */
    private void sendPart(NodeQueue queue, UUID session, long sequence, Result result, int from) {
        if (!retention.isAwaited(session, sequence)) {
            queue.onSent();
            return;
        }
        List<Long> rest = result.elements().subList(from, result.elements().size());
        bodies.read(
                result.elementQueue(),
                rest,
                limits.partBytes(),
                found -> {
                    List<Long> elements = rest.subList(0, found.size());
                    if (found.size() < rest.size()) {
                        int next = from + found.size();
                        Response.Part part = new Response.Part(session, sequence, from, found);
                        queue.respond(
                                abridge(queue.to, part, result, elements),
                                () -> queue.add(same -> sendPart(same, session, sequence, result, next)));
                    } else {
                        Response.Executed last = new Response.Executed(session, sequence, result, found);
                        queue.respond(abridge(queue.to, last, result, elements), () -> {});
                    }
                },
                e -> {
                    // the proxy resends a request whose bodies are missing, and then gets the remaining elements
                    if (!retention.hasElements(result)) {
                        queue.respond(new Response.Executed(session, sequence, result, List.of()), () -> {});
                        return;
                    }
                    if (e instanceof CorruptionException) {
                        repair.fetch(
                                result.elementQueue(),
                                rest,
                                lost -> repaired(queue.to, session, sequence, result, from, lost));
                        queue.onSent(); // other responses do not wait for the repair
                        return;
                    }
                    if (retention.isAwaited(session, sequence)) {
                        throw e; // this node is faulty [D2]; the proxy gets the same elements from another one
                    }
                    LOG.debug("the bodies of an abandoned poll were already released: {}", e.getMessage());
                    queue.onSent();
                });
    }

    /** A poll keeps its bodies, because it has no lease: a node that failed to read them and then lost its leader would lose them [R9]. */
    private Response abridge(Member to, Response.OfElements response, Result result, List<Long> elements) {
        return result instanceof Result.Received
                ? abridger.abridge(to, response, result.elementQueue(), elements)
                : response;
    }

    private void repaired(Member to, UUID session, long sequence, Result result, int from, List<Long> lost) {
        if (!retention.hasElements(result)) {
            out.respond(to, new Response.Executed(session, sequence, result, List.of()));
        } else if (lost.isEmpty()) {
            enqueue(to, queue -> sendPart(queue, session, sequence, result, from));
        } else {
            out.respond(to, new Response.Unreadable(session, sequence, lost));
        }
    }

    /**
     * Answers a read from a state.
     *
     * @param index the commit index that was recorded for the read [L1]
     * @param backlog counts the answer until the send buffer accepts it
     */
    void answer(Member to, Request.Read read, GridState state, long index, AnswerBacklog backlog) {
        Answer answer = state.query(read.query(), limits.pageBytes());
        PendingReasons reasons = PendingReasons.of(state, read.query(), answer);
        if (reasons != null) {
            enqueue(to, queue -> sendWithReasons(queue, read, reasons, new ArrayList<>(), index));
        } else if (answer instanceof Answer.WithBodies elements
                && !elements.sequences().isEmpty()) {
            enqueue(to, queue -> sendElements(queue, read, elements));
        } else {
            out.respond(to, new Response.Answered(read.read(), answer, List.of(), index), backlog.add(to, answer));
        }
    }

    /**
     * Reads all reasons of the answer, whose number and length are bounded [Q32]. It reads them in parts, because they are stored with their stack
     * traces.
     *
     * @param found the earlier parts
     */
    private void sendWithReasons(
            NodeQueue queue, Request.Read read, PendingReasons reasons, List<byte[]> found, long index) {
        List<Long> numbers = reasons.numbers();
        bodies.read(
                reasons.key(),
                numbers.subList(found.size(), numbers.size()),
                limits.responseBytes(),
                part -> {
                    part.forEach(body -> found.add(reasons.neededPart(body)));
                    if (found.size() < numbers.size()) {
                        sendWithReasons(queue, read, reasons, found, index);
                        return;
                    }
                    Answer answer = reasons.completed(found);
                    if (answer instanceof Answer.WithBodies elements) {
                        sendElements(queue, read, elements);
                    } else {
                        queue.respond(new Response.Answered(read.read(), answer, List.of(), index), () -> {});
                    }
                },
                e -> readFailed(queue, read, reasons.key(), numbers, e));
    }

    private void sendElements(NodeQueue queue, Request.Read read, Answer.WithBodies elements) {
        bodies.read(
                elements.queue(),
                elements.sequences(),
                limits.responseBytes(),
                found -> {
                    queue.respond(new Response.Answered(read.read(), elements.first(found.size()), found), () -> {});
                },
                e -> readFailed(queue, read, elements.queue(), elements.sequences(), e));
    }

    /** The proxy repeats the read. By then the bodies are released, repaired or set aside. */
    private void readFailed(NodeQueue queue, Request.Read read, long key, List<Long> sequences, StorageException e) {
        Response retry = new Response.NotAnswered(read.read(), RejectReason.NOT_LEADER, String.valueOf(e.getMessage()));
        if (e instanceof CorruptionException) {
            repair.fetch(key, sequences, lost -> out.respond(queue.to, retry));
            queue.onSent();
        } else {
            queue.respond(retry, () -> {});
        }
    }

    private void enqueue(Member to, Consumer<NodeQueue> answer) {
        NodeQueue queue = queues.computeIfAbsent(to, NodeQueue::new);
        queue.add(answer);
        queue.drain();
    }

    /** Whether a response of any size may be made for a member now. */
    boolean hasRoom(Member to) {
        return out.hasRoom(to);
    }

    /** Continues the responses of the clients that have room again, and reports those that have asked for too many. */
    void resumeClients(Consumer<Member> excessive) {
        for (NodeQueue queue : waitingClients.isEmpty() ? List.<NodeQueue>of() : List.copyOf(waitingClients)) {
            if (queue.queued.size() > MAX_QUEUED_FOR_CLIENT) {
                excessive.accept(queue.to);
            } else if (queue.mayStart()) {
                waitingClients.remove(queue);
                queue.drain();
            }
        }
    }

    /** Drops the unsent responses for a node. Its proxy resends the requests. */
    void disconnected(Member member) {
        NodeQueue queue = queues.get(member);
        if (queue != null) {
            queue.close();
        }
    }

    /**
     * The responses with bodies for one node, in FIFO order. Bodies are read only when a response reaches the front.
     */
    private final class NodeQueue {
        private final Member to;
        private final Deque<Consumer<NodeQueue>> queued = new ArrayDeque<>();
        private int active;
        private boolean draining;
        private boolean closed;

        NodeQueue(Member to) {
            this.to = to;
        }

        void add(Consumer<NodeQueue> answer) {
            queued.add(answer);
        }

        /**
         * Sends a response. Once the send buffer accepts it, {@code then} may queue the next part after the other
         * responses.
         */
        void respond(Response response, Runnable then) {
            if (!closed) {
                out.respond(to, response, () -> {
                    if (!closed) {
                        then.run();
                        onSent();
                    }
                });
            }
        }

        void onSent() {
            addActive(-1);
            if (to.isClient() && !waitingClients.isEmpty() && !queued.isEmpty()) {
                waitingClients.add(this); // the others are first
            } else {
                drain();
            }
        }

        private void addActive(int count) {
            active += count;
            activeForClients += to.isClient() && !closed ? count : 0;
        }

        private boolean mayStart() {
            return to.isClient()
                    ? active == 0 && activeForClients < MAX_ACTIVE && out.hasRoom(to)
                    : active < MAX_ACTIVE;
        }

        /** Starts reads up to the limit. Iterative, because a read may complete synchronously. */
        void drain() {
            if (draining || closed) {
                return;
            }
            draining = true;
            try {
                while (mayStart() && !queued.isEmpty() && out.isReachable(to)) {
                    addActive(1);
                    queued.remove().accept(this);
                }
            } finally {
                draining = false;
            }
            if (!out.isReachable(to) || active == 0 && queued.isEmpty()) {
                close();
            } else if (to.isClient() && !queued.isEmpty()) {
                waitingClients.add(this);
            }
        }

        void close() {
            addActive(-active);
            closed = true;
            waitingClients.remove(this);
            queued.clear();
            queues.remove(to, this);
        }
    }
}
