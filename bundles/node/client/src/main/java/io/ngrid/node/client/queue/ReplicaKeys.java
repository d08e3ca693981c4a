package io.ngrid.node.client.queue;

import io.ngrid.api.NotExecutedException;
import io.ngrid.node.command.Envelope;
import io.ngrid.node.state.GridState;
import io.ngrid.node.state.queue.KeyRanking;
import io.ngrid.node.state.queue.ReadOnlyQueue;
import io.ngrid.spi.admin.KeyBacklogs;
import io.ngrid.spi.storage.Bodies;
import io.ngrid.spi.storage.StorageException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Lists the largest ordering keys of a queue from this node's replica. The state has only their hashes, so the texts come from the elements. */
public final class ReplicaKeys {
    /** Limits both the states in which a key's text is sought, and the elements that are tried in each. */
    private static final int MAX_ATTEMPTS = 4;

    private ReplicaKeys() {}

    /** Ranks on the calling thread, so that the replica's reader remains free for searches. Omits a key that is gone before its text is read. */
    public static KeyBacklogs list(GridState state, String name, int max, ReplicaReader replica) {
        ReadOnlyQueue queue = state.queue(name);
        if (queue == null) {
            throw new NotExecutedException("not executed: queue " + name + " has been deleted");
        }
        KeyRanking ranking = new KeyRanking(queue, state.time());
        List<KeyBacklogs.Backlog> largest = new ArrayList<>();
        for (KeyRanking.Ranked ranked : ranking.largest(max)) {
            String text = replica.read((states, bodies) -> text(states, bodies, name, ranked.key()));
            if (text != null) {
                largest.add(ranked.backlog().named(text));
            }
        }
        return new KeyBacklogs(ranking.keyCount(), ranking.readyWithoutKey(), List.copyOf(largest));
    }

    /**
     * Uses the latest state, because the elements of the ranked one may be gone.
     *
     * @return null if the key has no elements any more, and an empty string if none can be read
     */
    private static @Nullable String text(Supplier<GridState> states, Bodies bodies, String name, long key) {
        for (int attempt = 0; attempt < MAX_ATTEMPTS; attempt++) {
            GridState state = states.get();
            ReadOnlyQueue queue = state.queue(name);
            KeyRanking keys = queue == null ? null : new KeyRanking(queue, state.time());
            if (queue == null || keys == null || !keys.contains(key)) {
                return null;
            }
            for (long sequence : keys.samples(key, MAX_ATTEMPTS)) {
                String text = read(bodies, queue, sequence);
                if (!text.isEmpty()) {
                    return text;
                }
            }
        }
        return "";
    }

    private static String read(Bodies bodies, ReadOnlyQueue queue, long sequence) {
        try {
            return Objects.requireNonNullElse(
                    Envelope.of(bodies.read(queue.created(), sequence)).orderingKey(), "");
        } catch (StorageException consumedOrDamaged) {
            return ""; // another element has the same key, and the node itself reports damage
        }
    }
}
