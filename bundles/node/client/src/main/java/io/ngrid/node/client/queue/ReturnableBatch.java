package io.ngrid.node.client.queue;

import io.ngrid.node.client.ClusterCalls;
import io.ngrid.node.client.Failures;
import io.ngrid.node.client.GridClient;
import io.ngrid.node.client.GridClient.WriteResult;
import io.ngrid.node.client.Payloads;
import io.ngrid.node.command.Action;
import io.ngrid.node.command.DeliveryAction;
import io.ngrid.node.command.ElementAction;
import io.ngrid.node.command.QueueAction;
import io.ngrid.node.command.Result;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** One poll of a drain, whose elements can return to their queue until it is closed [S3]. Not thread-safe. */
final class ReturnableBatch implements PolledBatch {
    private static final String REASON = "it was drained, but the target collection did not accept it";

    private final String queue;
    private final GridClient client;
    private final ClusterCalls calls;
    private final CompletableFuture<Boolean> processed = new CompletableFuture<>();
    private final List<Long> sequences = new ArrayList<>();
    private final List<byte[]> bodies = new ArrayList<>();
    private long created;

    ReturnableBatch(String queue, GridClient client, ClusterCalls calls) {
        this.queue = queue;
        this.client = client;
        this.calls = calls;
    }

    WriteResult poll(QueueAction.Poll poll) {
        return calls.write(poll, calls.timeoutNanos(), remaining -> client.pollReturnable(poll, processed, remaining));
    }

    /** Selects the elements that were decoded, by their positions. The others are dead letters already. */
    void select(WriteResult response, List<Integer> positions) {
        Result.Polled polled = Failures.expect(Result.Polled.class, response);
        created = polled.queue();
        for (int position : positions) {
            sequences.add(polled.sequences().get(position));
            bodies.add(response.bodies().get(position));
        }
    }

    @Override
    public Returned returnFrom(int first) {
        Action action =
                new ElementAction.ReturnRest(queue, created, List.copyOf(sequences.subList(first, sequences.size())));
        int stored = 0;
        try {
            // Like a renewal, it must overtake the writes that wait for the window, which this poll may be holding.
            if (calls.write(action, calls.timeoutNanos(), remaining -> client.renew(action, remaining))
                    .flag()) {
                return new Returned(sequences.size() - first, false, null);
            }
            for (List<byte[]> chunk : Payloads.chunks(bodies.subList(first, bodies.size()), Payloads::size)) {
                calls.write(Result.Flag.class, new DeliveryAction.AddDeadLetters(queue, chunk, REASON));
                stored += chunk.size();
            }
            return new Returned(stored, true, null);
        } catch (RuntimeException e) { // the caller's exception must still carry the elements
            return new Returned(stored, true, e);
        }
    }

    @Override
    public void close() {
        processed.complete(true);
        client.flush();
    }
}
