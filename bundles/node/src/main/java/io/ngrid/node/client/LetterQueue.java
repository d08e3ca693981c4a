package io.ngrid.node.client;

import io.ngrid.api.Names;
import io.ngrid.api.QueueSettings;
import io.ngrid.node.state.Action;
import io.ngrid.node.state.Answer;
import io.ngrid.node.state.CatalogAction;
import io.ngrid.node.state.Query;
import io.ngrid.node.state.QueueAction;
import io.ngrid.node.state.Result;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * Dead letters as clusters below feature level 4 keep them: in an ordinary queue of codec {@code bytes} beside the one that they come
 * from, {@code NAME.dlq}, which is created for the first of them. It stays one when the level rises.
 */
final class LetterQueue {
    
    private static final int PAGE = 1_000;

    private final String queue;
    private final String name;
    private final ClusterCalls door;
    private final GridClient client;
    private final long timeoutNanos;

    LetterQueue(String queue, GridClient client, long timeoutNanos) {
        this.queue = queue;
        this.name = Definitions.legacyDeadLetterQueue(queue);
        this.client = client;
        this.timeoutNanos = timeoutNanos;
        this.door =
                new ClusterCalls(client, new CatalogAction.CreateQueue(QueueSettings.of(name, "bytes")), timeoutNanos);
    }

    String name() {
        return name;
    }

    /** Appends elements; false if it is full. */
    CompletableFuture<Boolean> offer(List<byte[]> bodies) {
        return door.writingInternally(
                new QueueAction.Offer(name, bodies),
                done -> Failures.expect(Result.Flag.class, done).value());
    }

    /** Puts elements back at the end of the queue, each in one step. */
    long redrive(long max) {
        if (!isThere()) {
            return 0;
        }
        long end = new QueueBounds(name, door).end(0);
        long moved = 0;
        while (moved < max) {
            GridClient.Read page = door.read(new Query.Browse(name, 0, (int) Math.min(PAGE, max - moved)));
            List<Long> sequences = Failures.expect(Answer.Elements.class, page).sequences().stream()
                    .filter(sequence -> sequence < end)
                    .toList();
            if (sequences.isEmpty()) {
                break;
            }
            int count = move(sequences, page.bodies().subList(0, sequences.size()));
            if (count == 0 && isFirst(sequences.get(0))) {
                break; // the queue is full; otherwise somebody else was faster
            }
            moved += count;
        }
        return moved;
    }

    /** Without creating them. */
    private boolean isThere() {
        GridClient.Read size = ClusterCalls.read(client, new Query.QueueSize(name), timeoutNanos);
        return !(size.answer() instanceof Answer.Failed failed && failed.reason() == Result.Reason.UNKNOWN_NAME);
    }

    /** A bounded queue may have room for some of them only. */
    private int move(List<Long> sequences, List<byte[]> bodies) {
        for (int count = bodies.size(); count > 0; count /= 2) {
            Action move =
                    new QueueAction.Move(name, sequences.get(0), queue, new ArrayList<>(bodies.subList(0, count)));
            if (Failures.expect(Result.Flag.class, door.write(move)).value()) {
                return count;
            }
        }
        return 0;
    }

    private boolean isFirst(long sequence) {
        GridClient.Read head = door.read(new Query.Browse(name, 0, 1));
        return Failures.expect(Answer.Elements.class, head).sequences().contains(sequence);
    }
}
