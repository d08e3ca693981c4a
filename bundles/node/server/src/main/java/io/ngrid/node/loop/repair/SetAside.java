package io.ngrid.node.loop.repair;

import io.ngrid.node.command.Command;
import io.ngrid.node.state.GridState;
import io.ngrid.node.state.queue.ReadOnlyQueue;
import io.ngrid.spi.ReplayLevels;
import io.ngrid.spi.storage.Group;
import io.ngrid.spi.storage.StorageException;
import io.ngrid.spi.view.Integrity;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.LongStream;

/** Follows the elements that the state has set aside, and decides on the leader which ones to set aside or reinstate [D7]. Event loop only. */
final class SetAside {

    /** Bounds the work of one entry. */
    private static final int MAX_PER_COMMAND = 1_000;

    /** Bounds the time for which one round occupies the checkpoint lane. Their reinstatement starts the next round. */
    private static final int MAX_PER_ROUND = 20_000;

    private final RepairHost host;

    /** The number of such elements in each queue that has any. */
    private final Map<String, Long> counts = new TreeMap<>();

    SetAside(RepairHost host, GridState initial) {
        this.host = host;
        update(initial, initial.queues().keySet());
    }

    /** Returns whether any of the queues has changed its count. */
    boolean update(GridState state, Iterable<String> queues) {
        boolean changed = false;
        for (String name : queues) {
            ReadOnlyQueue queue = state.queue(name);
            long count = queue == null ? 0 : queue.damagedCount();
            if (count != counts.getOrDefault(name, 0L)) {
                counts.compute(name, (same, old) -> count == 0 ? null : count);
                changed = true;
            }
        }
        return changed;
    }

    long count() {
        return counts.values().stream().mapToLong(Long::longValue).sum();
    }

    List<ReadOnlyQueue> queues() {
        return counts.keySet().stream()
                .map(host.state()::queue)
                .filter(Objects::nonNull)
                .toList();
    }

    List<Integrity.Element> first(int max) {
        return queues().stream()
                .flatMap(queue -> sequences(queue)
                        .limit(max)
                        .mapToObj(sequence ->
                                new Integrity.Element(queue.settings().name(), sequence)))
                .limit(max)
                .toList();
    }

    private static LongStream sequences(ReadOnlyQueue queue) {
        return LongStream.iterate(
                queue.damagedFrom(0), next -> next != Long.MAX_VALUE, next -> queue.damagedFrom(next + 1));
    }

    /**
     * Proposes to set aside bodies that no peer has supplied. Polled elements are left to their proxy.
     *
     * @return those that are elements of a queue
     */
    List<Integrity.Element> unavailable(long key, List<Long> sequences) {
        GridState state = host.state();
        List<Integrity.Element> queued = new ArrayList<>();
        for (ReadOnlyQueue queue : state.queues().values().filter(each -> each.created() == key)) {
            List<Long> contained = sequences.stream().filter(queue::contains).toList();
            contained.forEach(sequence ->
                    queued.add(new Integrity.Element(queue.settings().name(), sequence)));
            if (state.level() >= ReplayLevels.DAMAGED_ELEMENTS) {
                commands(
                                queue,
                                contained.stream()
                                        .filter(sequence -> queue.damagedFrom(sequence) != sequence)
                                        .toList(),
                                true)
                        .forEach(host::propose);
            }
        }
        return queued;
    }

    /** The commands that reinstate the elements which this node can read. Checkpoint lane. */
    static List<Command> reinstatements(List<ReadOnlyQueue> queues, Group store) {
        List<Command> commands = new ArrayList<>();
        for (ReadOnlyQueue queue : queues) {
            commands.addAll(commands(
                    queue,
                    sequences(queue)
                            .filter(sequence -> isReadable(store, queue.created(), sequence))
                            .limit(MAX_PER_ROUND)
                            .boxed()
                            .toList(),
                    false));
        }
        return commands;
    }

    private static boolean isReadable(Group store, long queue, long sequence) {
        try {
            if (store.repairs().lacks(queue, sequence)) {
                return false;
            }
            var _ = store.bodies().read(queue, sequence); // its file may have damage that this node has not found yet
            return true;
        } catch (StorageException e) {
            return false;
        }
    }

    private static List<Command> commands(ReadOnlyQueue queue, List<Long> sequences, boolean damaged) {
        List<Command> commands = new ArrayList<>();
        for (int from = 0; from < sequences.size(); from += MAX_PER_COMMAND) {
            commands.add(new Command.MarkDamaged(
                    queue.settings().name(),
                    queue.created(),
                    sequences.subList(from, Math.min(sequences.size(), from + MAX_PER_COMMAND)),
                    damaged));
        }
        return commands;
    }
}
