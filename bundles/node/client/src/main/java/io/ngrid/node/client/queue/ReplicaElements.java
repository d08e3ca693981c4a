package io.ngrid.node.client.queue;

import io.ngrid.api.ElementState;
import io.ngrid.api.NotExecutedException;
import io.ngrid.api.StorageFullException;
import io.ngrid.node.client.ClusterCalls;
import io.ngrid.node.client.Failures;
import io.ngrid.node.client.GridClient;
import io.ngrid.node.command.Action;
import io.ngrid.node.command.ElementAction;
import io.ngrid.node.command.Result;
import io.ngrid.node.state.GridState;
import io.ngrid.node.state.queue.DeliveryRecord;
import io.ngrid.node.state.queue.Held;
import io.ngrid.node.state.queue.ReadOnlyQueue;
import io.ngrid.node.state.queue.RecordedElement;
import io.ngrid.spi.view.ElementStore;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Reads the elements of a queue from this node's replica, and changes them in batches [Q23]. */
public final class ReplicaElements implements ElementStore {
    /** A body that is still missing after this node has caught up that often is not merely being released. */
    private static final int MAX_ATTEMPTS = 3;

    private final String name;
    private final GridClient client;
    private final ReplicaReader replica;
    private final Runnable catchUp;
    private final long timeoutNanos;

    /** The queue itself, or the one whose dead letters it holds. */
    private final String source;

    private final long created;
    private final long end;
    private final Map<ElementState, Long> counts;

    /**
     * Opens a queue.
     *
     * @param catchUp blocks until this node has applied every acknowledged write
     */
    public ReplicaElements(String name, GridClient client, ReplicaReader replica, Runnable catchUp, long timeoutNanos) {
        this.name = name;
        this.client = client;
        this.replica = replica;
        this.catchUp = catchUp;
        this.timeoutNanos = timeoutNanos;
        catchUp.run();
        GridState state = replica.read((states, bodies) -> states.get());
        ReadOnlyQueue queue = state.queue(name);
        if (queue == null) {
            throw new NotExecutedException("not executed: queue " + name + " has been deleted");
        }
        source = Objects.requireNonNullElse(queue.origin(), name);
        created = queue.created();
        end = Objects.requireNonNull(state.queue(source)).tail();
        ReadOnlyQueue letters = state.deadLettersOf(queue);
        Held held = queue.held();
        counts = Map.of(
                ElementState.READY,
                queue.size(),
                ElementState.IN_FLIGHT,
                (long) held.inFlight(),
                ElementState.DELAYED,
                (long) held.all() - held.inFlight(),
                ElementState.DEAD,
                letters.origin() == null ? 0 : letters.totalSize());
    }

    @Override
    public long count(Set<ElementState> states) {
        boolean allDead = !source.equals(name) && states.contains(ElementState.DEAD);
        return (allDead ? Set.of(ElementState.DEAD) : states)
                .stream().mapToLong(state -> counts.getOrDefault(state, 0L)).sum();
    }

    @Override
    public Page scan(Set<ElementState> states, long from) {
        ReplicaPage page = page(new InStates(states, end), from);
        return new Page(page.entries, page.next);
    }

    @Override
    public Page read(List<Long> sequences) {
        ReplicaPage page = page(new Listed(sequences), 0);
        return new Page(page.entries, page.next);
    }

    private ReplicaPage page(ReplicaPage.Selector selector, long from) {
        long next = from;
        for (int attempt = 1; ; attempt++) {
            long start = next;
            ReplicaPage page =
                    replica.read((states, bodies) -> ReplicaPage.read(states, bodies, this::queue, selector, start));
            if (page.failure == null || !page.entries.isEmpty()) {
                return page;
            }
            attempt = page.next == next ? attempt : 1;
            next = page.next;
            if (attempt == MAX_ATTEMPTS) {
                throw new NotExecutedException(
                        "this node cannot read element " + next + " of queue " + name + ": " + page.failure.getMessage()
                                + "; the node repairs damage by itself, so try again, or use another node",
                        page.failure);
            }
            catchUp.run();
        }
    }

    private ReadOnlyQueue queue(GridState state) {
        ReadOnlyQueue queue = state.queue(name);
        if (queue == null || queue.created() != created) {
            throw new NotExecutedException("queue " + name + " was deleted after the search began");
        }
        return queue;
    }

    @Override
    public Progress change(Change change, String target, List<Stamped> elements) {
        if (change != Change.MOVE || elements.isEmpty()) {
            return write(change, target, elements, List.of());
        }
        ReplicaPage page =
                page(new Listed(elements.stream().map(Stamped::sequence).toList()), 0);
        List<Stamped> present = new ArrayList<>();
        List<Integer> positions = new ArrayList<>();
        int position = 0;
        long bytes = 0;
        for (; position < elements.size() && elements.get(position).sequence() < page.next; position++) {
            int index = present.size();
            if (index < page.entries.size()
                    && page.entries.get(index).element().sequence()
                            == elements.get(position).sequence()) {
                bytes += page.bodies.get(index).length;
                if (index > 0 && bytes > Action.MAX_BYTES) {
                    break;
                }
                present.add(elements.get(position));
                positions.add(position);
            }
        }
        Progress moved = write(change, target, present, page.bodies.subList(0, present.size()));
        return new Progress(
                moved.examined() == present.size() ? position : positions.get(moved.examined()), moved.changed());
    }

    /** Halves a batch that does not fit, so that the action fills the remaining room before it fails. */
    private Progress write(Change change, String target, List<Stamped> elements, List<byte[]> bodies) {
        for (int count = elements.size(); ; count /= 2) {
            Action action = new ElementAction.Bulk(
                    source,
                    created,
                    change,
                    target,
                    List.copyOf(elements.subList(0, count)),
                    List.copyOf(bodies.subList(0, Math.min(count, bodies.size()))));
            try {
                GridClient.WriteResult written = ClusterCalls.write(client, action, timeoutNanos);
                boolean full = written.result() instanceof Result.Failed failed
                        && failed.reason() == Result.Reason.WRONG_STATE;
                if (!full || count <= 1) {
                    return new Progress(count, (int)
                            Failures.expect(Result.Count.class, written).value());
                }
            } catch (StorageFullException e) {
                if (count <= 1) {
                    throw e;
                }
            }
        }
    }

    /** Selects a queue's elements and dead letters in one pass, so that an element that changes its state is examined exactly once. */
    private record InStates(Set<ElementState> states, long end) implements ReplicaPage.Selector {
        @Override
        public long candidate(ReadOnlyQueue queue, ReadOnlyQueue letters, long from) {
            long next = END;
            if (states.contains(ElementState.READY)) {
                next = queue.elementFrom(from);
            } else if (states.contains(ElementState.DELAYED)) {
                next = first(queue.recordsFrom(from));
            } else if (states.contains(ElementState.IN_FLIGHT)) {
                next = first(queue.leasesFrom(from));
            }
            if (states.contains(ElementState.DEAD) && letters.origin() != null) {
                next = Math.min(next, letters.elementFrom(from));
            }
            return next < end ? next : END;
        }

        private static long first(Iterator<RecordedElement> records) {
            return records.hasNext() ? records.next().sequence() : END;
        }

        @Override
        public boolean accepts(ReadOnlyQueue queue, ReadOnlyQueue holder, @Nullable DeliveryRecord record) {
            if (holder.origin() != null && (states.contains(ElementState.DEAD) || queue.origin() == null)) {
                return states.contains(ElementState.DEAD);
            }
            return states.contains(
                    switch (record == null ? DeliveryRecord.Status.READY : record.status()) {
                        case READY -> ElementState.READY;
                        case IN_FLIGHT -> ElementState.IN_FLIGHT;
                        case DELAYED, RETURNED, BLOCKED -> ElementState.DELAYED;
                    });
        }
    }

    private record Listed(List<Long> sequences) implements ReplicaPage.Selector {
        @Override
        public long candidate(ReadOnlyQueue queue, ReadOnlyQueue letters, long from) {
            int found = Collections.binarySearch(sequences, from);
            int position = found < 0 ? -found - 1 : found;
            return position < sequences.size() ? sequences.get(position) : END;
        }

        @Override
        public boolean accepts(ReadOnlyQueue queue, ReadOnlyQueue holder, @Nullable DeliveryRecord record) {
            return true;
        }
    }
}
