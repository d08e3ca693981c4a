package io.ngrid.node.loop.repair;

import io.ngrid.node.loop.lanes.GroupLanes;
import io.ngrid.spi.Member;
import io.ngrid.spi.message.BodyRequest;
import io.ngrid.spi.message.BodyResponse;
import io.ngrid.spi.storage.Group;
import io.ngrid.spi.storage.StorageException;
import io.ngrid.spi.storage.UnfinishedException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Fetches element bodies from peers, and answers their requests [D6]. A body never changes, and every applied entry is committed, so any
 * member's copy is valid. One request is in flight at a time, which leaves the links to replication. Event loop only.
 */
final class BodyExchange {

    /** The sequences in one request. */
    static final int MAX_SEQUENCES = 1_000;

    /**
     * The result of a fetch. The bodies that arrived have been supplied to the storage.
     *
     * @param examined how many of the sequences, from the first, the result covers
     * @param unavailable those among them that no peer has supplied
     * @param answered the peers that have answered, and have applied enough entries to know the elements
     */
    record Fetched(int examined, List<Long> unavailable, Set<Member> answered) {}

    private static final class Fetch {
        final long queue;
        final List<Long> sequences;
        final Consumer<Fetched> done;
        final Set<Member> asked = new HashSet<>();
        final Set<Member> answered = new HashSet<>();
        List<Long> wanted;
        int examined;

        Fetch(long queue, List<Long> sequences, Consumer<Fetched> done) {
            this.queue = queue;
            this.sequences = sequences;
            this.done = done;
            wanted = List.copyOf(sequences);
            examined = sequences.size();
        }
    }

    private record InFlight(Member peer, long number, long deadlineNanos) {}

    private final Group store;
    private final GroupLanes lanes;
    private final RepairHost host;
    private final HealthyPeers peers;
    private final IntegrityState integrity;
    private final int responseBytes;
    private final long timeoutNanos;
    private final Deque<Fetch> fetches = new ArrayDeque<>();
    private @Nullable InFlight inFlight;
    private long lastNumber;

    BodyExchange(
            Group store,
            GroupLanes lanes,
            RepairHost host,
            HealthyPeers peers,
            IntegrityState integrity,
            int responseBytes,
            long timeoutNanos) {
        this.store = store;
        this.lanes = lanes;
        this.host = host;
        this.peers = peers;
        this.integrity = integrity;
        this.responseBytes = responseBytes;
        this.timeoutNanos = timeoutNanos;
    }

    /** Asks one peer after the other for up to {@link #MAX_SEQUENCES} bodies. The result arrives in a later task. */
    void fetch(long queue, List<Long> sequences, Consumer<Fetched> done) {
        fetches.add(new Fetch(queue, sequences, done));
        advance();
    }

    private void advance() {
        long now = lanes.nanoTime();
        while (inFlight == null && !fetches.isEmpty()) {
            Fetch fetch = fetches.element();
            Member next = peers.all(now).stream()
                    .filter(peer -> !fetch.asked.contains(peer))
                    .findFirst()
                    .orElse(null);
            if (next == null || fetch.wanted.isEmpty()) {
                fetches.remove();
                lanes.loop()
                        .execute(() -> fetch.done.accept(new Fetched(fetch.examined, fetch.wanted, fetch.answered)));
            } else {
                fetch.asked.add(next);
                inFlight = new InFlight(next, ++lastNumber, now + timeoutNanos);
                host.send(next.node(), new BodyRequest(lastNumber, fetch.queue, fetch.wanted));
            }
        }
    }

    void tick(long now) {
        if (inFlight != null && (now - inFlight.deadlineNanos >= 0 || !peers.contains(inFlight.peer, now))) {
            peers.demote(inFlight.peer);
            inFlight = null;
            advance();
        }
    }

    /** The bodies of a late response are used too, because a large one can exceed the timeout on a slow link. */
    void received(Member from, BodyResponse response) {
        Set<Long> supplied = new HashSet<>();
        for (BodyResponse.Body body : response.bodies()) {
            supplied.add(body.sequence());
            if (store.repairs().supply(response.queue(), body.sequence(), body.bytes())) {
                integrity.repairedElements++;
            }
        }
        if (inFlight == null || inFlight.number != response.number() || !inFlight.peer.equals(from)) {
            return;
        }
        inFlight = null;
        Fetch fetch = fetches.element();
        if (response.examined() > 0) {
            if (response.examined() < fetch.wanted.size()) {
                fetch.examined = fetch.sequences.indexOf(fetch.wanted.get((int) response.examined()));
            }
            fetch.wanted = fetch.wanted.stream()
                    .limit(response.examined())
                    .filter(sequence -> !supplied.contains(sequence))
                    .toList();
            if (response.appliedIndex() >= store.checkpoints().index()) {
                fetch.answered.add(from);
            }
        }
        advance();
    }

    void received(Member from, BodyRequest request) {
        long appliedIndex = host.state().appliedIndex();
        lanes.reader().execute(() -> {
            BodyResponse response = read(request, appliedIndex);
            lanes.loop().execute(() -> host.send(from.node(), response));
        });
    }

    private BodyResponse read(BodyRequest request, long appliedIndex) {
        List<BodyResponse.Body> found = new ArrayList<>();
        int examined = 0;
        for (long bytes = 0;
                examined < Math.min(request.sequences().size(), MAX_SEQUENCES) && bytes < responseBytes;
                examined++) {
            long sequence = request.sequences().get(examined);
            try {
                if (!store.bodies().inMemory(request.queue(), sequence)
                        && store.repairs().lacks(request.queue(), sequence)) {
                    continue; // an exception for each element of a truncated file would take seconds
                }
                byte[] body = store.bodies().read(request.queue(), sequence);
                found.add(new BodyResponse.Body(sequence, body));
                bytes += body.length;
            } catch (UnfinishedException shortage) {
                break;
            } catch (StorageException e) {
                // It is released, not applied yet, or damaged here too. The storage has recorded any damage.
            }
        }
        return new BodyResponse(request.number(), request.queue(), appliedIndex, examined, found);
    }
}
