package io.ngrid.node.client.queue;

import io.ngrid.api.ElementPage;
import io.ngrid.api.ElementState;
import io.ngrid.api.JobId;
import io.ngrid.api.Names;
import io.ngrid.api.NotExecutedException;
import io.ngrid.api.QueueAdmin;
import io.ngrid.api.QueueElement;
import io.ngrid.api.QueueScan;
import io.ngrid.node.client.ClusterCalls;
import io.ngrid.node.client.Failures;
import io.ngrid.node.client.GridClient;
import io.ngrid.node.command.Answer;
import io.ngrid.node.command.ElementAction;
import io.ngrid.node.command.Envelope;
import io.ngrid.node.command.Query;
import io.ngrid.node.command.Result;
import io.ngrid.spi.gateway.LabelledScan;
import io.ngrid.spi.view.Audit;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.IntPredicate;
import java.util.function.LongFunction;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Implements {@link QueueAdmin} for a handle of a queue. */
record ClusterQueueAdmin<E>(String queue, GridClient client, ClusterCalls calls, ElementDecoder<E> decoder, Audit audit)
        implements QueueAdmin<E> {
    @Override
    public ElementPage<E> list(ElementState state, long fromSequence, int max) {
        Objects.requireNonNull(state, "state");
        return page(next -> read(state, next, max), fromSequence, max);
    }

    @Override
    public ElementPage<E> listBlocked(long fromSequence, int max) {
        return listDelayed(true, fromSequence, max);
    }

    @Override
    public ElementPage<E> listScheduled(long fromSequence, int max) {
        return listDelayed(false, fromSequence, max);
    }

    private ElementPage<E> listDelayed(boolean blocked, long fromSequence, int max) {
        return page(next -> calls.read(new Query.Delayed(queue, blocked, next, max)), fromSequence, max);
    }

    private ElementPage<E> page(LongFunction<GridClient.ReadResult> reader, long fromSequence, int max) {
        if (max < 1 || max > MAX_PAGE) {
            throw new IllegalArgumentException("max = " + max + " is not allowed: 1 to " + MAX_PAGE);
        }
        long next = Math.max(0, fromSequence);
        List<QueueElement<E>> elements;
        do { // a response is empty if the leader has reached its scan limit
            GridClient.ReadResult read = reader.apply(next);
            elements = elements(read);
            next = listing(read).next();
        } while (elements.isEmpty() && next != Answer.Listing.END);
        return new ElementPage<>(elements, next == Answer.Listing.END ? OptionalLong.empty() : OptionalLong.of(next));
    }

    @Override
    public Optional<QueueElement<E>> get(long sequence) {
        return elements(read(null, sequence, 1)).stream().findFirst();
    }

    @Override
    public Optional<QueueElement<E>> get(JobId job) {
        return elements(calls.read(new Query.Job(queue, Envelope.digest(Objects.requireNonNull(job, "job"))))).stream()
                .findFirst();
    }

    @Override
    public QueueScan<E> scan() {
        return client.remote() == null
                ? new ClusterScan<>(queue, client, calls, this::elements)
                : new RemoteScan<>(queue, client, calls, this::elements);
    }

    static LabelledScan scan(ClusterQueueAdmin<byte[]> admin, ElementLabels labels, IntPredicate wanted) {
        return new GatewayScan(admin.queue, admin.client, admin.calls, admin::elements, labels, wanted);
    }

    @Override
    public boolean delete(long sequence) {
        return audit.run(
                "element-delete",
                target(sequence),
                () -> calls.write(Result.Flag.class, new ElementAction.Delete(queue, sequence))
                        .value(),
                deleted -> deleted ? "deleted" : "it did not exist");
    }

    @Override
    public void retry(long sequence) {
        audit.run(
                "element-retry",
                target(sequence),
                "requeued",
                () -> calls.write(Result.Done.class, new ElementAction.Retry(queue, sequence)));
    }

    @Override
    public void deliverNow(long sequence) {
        audit.run(
                "element-deliver",
                target(sequence),
                "ready",
                () -> calls.write(Result.Done.class, new ElementAction.DeliverNow(queue, sequence)));
    }

    @Override
    public long move(long sequence, String targetQueue) {
        Names.checkQueue(targetQueue);
        return audit.run(
                "element-move",
                target(sequence),
                () -> {
                    GridClient.ReadResult read = read(null, sequence, 1);
                    if (listing(read).items().isEmpty()) {
                        throw new NotExecutedException("not executed: element " + sequence + " of queue " + queue
                                + " does not exist; it may have been consumed, moved or deleted");
                    }
                    return calls.write(
                                    Result.Count.class,
                                    new ElementAction.Move(
                                            queue,
                                            listing(read).queue(),
                                            sequence,
                                            targetQueue,
                                            read.bodies().getFirst()))
                            .value();
                },
                moved -> "moved to " + targetQueue + " as sequence " + moved);
    }

    @Override
    public void pause() {
        audit.run(
                "queue-pause",
                queue,
                "paused",
                () -> calls.write(Result.Done.class, new ElementAction.Pause(queue, true)));
    }

    @Override
    public void resume() {
        audit.run(
                "queue-resume",
                queue,
                "resumed",
                () -> calls.write(Result.Done.class, new ElementAction.Pause(queue, false)));
    }

    @Override
    public boolean isPaused() {
        return calls.read(Answer.Count.class, new Query.Paused(queue)).value() != 0;
    }

    private GridClient.ReadResult read(@Nullable ElementState state, long sequence, int max) {
        return calls.read(new Query.Listing(queue, state, sequence, max));
    }

    private static Answer.Listing listing(GridClient.ReadResult read) {
        return Failures.expect(Answer.Listing.class, read);
    }

    private List<QueueElement<E>> elements(GridClient.ReadResult read) {
        List<Answer.Item> items = listing(read).items();
        return IntStream.range(0, items.size())
                .<QueueElement<E>>mapToObj(
                        i -> new ListedElement<>(items.get(i), read.bodies().get(i), decoder))
                .toList();
    }

    private String target(long sequence) {
        return queue + "#" + sequence;
    }

    @Override
    public String toString() {
        return "QueueAdmin[" + queue + "]";
    }
}
