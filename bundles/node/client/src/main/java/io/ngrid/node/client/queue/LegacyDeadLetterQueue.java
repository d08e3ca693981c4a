package io.ngrid.node.client.queue;

import io.ngrid.api.QueueSettings;
import io.ngrid.node.client.CatalogClient;
import io.ngrid.node.client.ClusterCalls;
import io.ngrid.node.client.GridClient;
import io.ngrid.node.command.Action;
import io.ngrid.node.command.CatalogAction;
import io.ngrid.node.command.Query;
import io.ngrid.node.command.QueueAction;
import java.util.ArrayList;
import java.util.List;

/**
 * Redrives the dead letters that a cluster stored below feature level 4. They are still in an ordinary queue {@code NAME.dlq} with codec
 * {@code bytes}.
 */
final class LegacyDeadLetterQueue {

    private static final int PAGE = 1_000;

    private final String queue;
    private final String name;
    private final ClusterCalls calls;
    private final GridClient client;

    LegacyDeadLetterQueue(String queue, GridClient client, long timeoutNanos) {
        this.queue = queue;
        this.name = CatalogClient.legacyDeadLetterQueue(queue);
        this.client = client;

        this.calls =
                new ClusterCalls(client, new CatalogAction.CreateQueue(QueueSettings.of(name, "bytes")), timeoutNanos);
    }

    String name() {
        return name;
    }

    /** Moves elements back to the tail of the source queue, in the order of sequences as a move requires. Each move is atomic. */
    long redrive(long max) {
        if (ClusterCalls.read(client, new Query.QueueSize(name), calls.timeoutNanos())
                .isUnknownName()) {
            return 0; // checked without creating the queue
        }
        long end = new QueueBounds(name, calls).end(0);
        long moved = 0;
        while (moved < max) {
            GridClient.ReadResult page = calls.read(new Query.BrowseFrom(name, 0, (int) Math.min(PAGE, max - moved)));
            List<Long> sequences =
                    page.sequences().stream().filter(sequence -> sequence < end).toList();
            if (sequences.isEmpty()) {
                break;
            }
            int count = move(sequences, page.bodies().subList(0, sequences.size()));
            if (count == 0 && isHead(sequences.getFirst())) {
                break; // the source queue is full; if the head has changed, another caller moved it first
            }
            moved += count;
        }
        return moved;
    }

    /** Halves the batch until it fits, because a bounded queue may have room for only some of the elements. */
    private int move(List<Long> sequences, List<byte[]> bodies) {
        for (int count = bodies.size(); count > 0; count /= 2) {
            Action move =
                    new QueueAction.Move(name, sequences.getFirst(), queue, new ArrayList<>(bodies.subList(0, count)));
            if (calls.write(move).flag()) {
                return count;
            }
        }
        return 0;
    }

    private boolean isHead(long sequence) {
        return calls.read(new Query.BrowseFrom(name, 0, 1)).sequences().contains(sequence);
    }
}
