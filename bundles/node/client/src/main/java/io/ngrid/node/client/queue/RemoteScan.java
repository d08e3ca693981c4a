package io.ngrid.node.client.queue;

import io.ngrid.api.QueueElement;
import io.ngrid.api.QueueScan;
import io.ngrid.node.client.ClusterCalls;
import io.ngrid.node.client.Failures;
import io.ngrid.node.client.GridClient;
import io.ngrid.node.client.StateWatch;
import io.ngrid.node.command.Answer;
import io.ngrid.node.command.Query;
import io.ngrid.node.state.queue.QueueProfile;
import io.ngrid.spi.Backoff;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;

/** A scan without a replica [Q42]. It pages through the leader's sequences, and repeats that at growing intervals while it waits. */
final class RemoteScan<E> implements QueueScan<E> {
    private static final long MAX_WAIT_NANOS = Long.MAX_VALUE / 4;
    private static final long MIN_PAUSE_NANOS = 10_000_000;
    private static final long MAX_PAUSE_NANOS = 500_000_000;

    private final String queue;
    private final GridClient client;
    private final ClusterCalls calls;
    private final Function<GridClient.ReadResult, List<QueueElement<E>>> elements;

    // Guarded by this.
    private final Set<Long> skipped = new HashSet<>();
    private long created;

    RemoteScan(
            String queue,
            GridClient client,
            ClusterCalls calls,
            Function<GridClient.ReadResult, List<QueueElement<E>>> elements) {
        this.queue = queue;
        this.client = client;
        this.calls = calls;
        this.elements = elements;
    }

    @Override
    public CompletableFuture<List<QueueElement<E>>> nextAsync(int max, Duration wait) {
        Call call = new Call(
                ClusterScan.checkMax(max),
                System.nanoTime() + Math.clamp(TimeUnit.NANOSECONDS.convert(wait), 0, MAX_WAIT_NANOS));
        client.stateWatch().add(call);
        var _ = call.future.whenComplete((_, _) -> client.stateWatch().remove(call));
        return call.future;
    }

    @Override
    public synchronized void skip(long sequence) {
        skipped.add(sequence);
    }

    /** @param isWhole whether the page has all ready elements, so that the other skipped ones have left */
    private synchronized List<Long> unskipped(long queueCreated, List<Long> page, boolean isWhole) {
        if (created != queueCreated) {
            skipped.clear();
            created = queueCreated;
        } else if (isWhole) {
            skipped.retainAll(new HashSet<>(page));
        }
        return page.stream().filter(sequence -> !skipped.contains(sequence)).toList();
    }

    @Override
    public String toString() {
        return "QueueScan[" + queue + "]";
    }

    /** Its steps run one after another, on the thread of the watch. */
    private final class Call implements StateWatch.Watcher {
        final CompletableFuture<List<QueueElement<E>>> future = new CompletableFuture<>();
        private final Executor callbacks = calls.callbackExecutor();
        private final Backoff pauses = new Backoff(MIN_PAUSE_NANOS, MAX_PAUSE_NANOS);
        private final int max;
        private final long deadline;

        Call(int max, long deadline) {
            this.max = max;
            this.deadline = deadline;
        }

        @Override
        public void check() {
            readPage(0, List.of());
        }

        private void readPage(long offset, List<Long> earlier) {
            read(new Query.Sequences(queue, offset), result -> {
                Answer.Value answer = Failures.expect(Answer.Value.class, result);
                List<Long> page = Query.Sequences.in(answer);
                boolean isLast = page.size() < Query.Sequences.PAGE;
                List<Long> candidates = Stream.concat(
                                earlier.stream(),
                                unskipped(answer.version(), page, offset == 0 && isLast && !page.isEmpty()).stream())
                        .distinct()
                        .toList();
                if (candidates.size() >= max || isLast) {
                    choose(answer.version(), candidates);
                } else {
                    readPage(offset + page.size(), candidates);
                }
            });
        }

        private void choose(long queueCreated, List<Long> candidates) {
            if (candidates.isEmpty()) {
                repeat();
                return;
            }
            int count = Math.min(max, candidates.size());
            read(new Query.Chosen(queue, queueCreated, candidates.subList(0, count)), result -> {
                List<QueueElement<E>> found = elements.apply(result);
                QueueProfile view = client.catalog().queue(queue);
                if (!found.isEmpty()) {
                    callbacks.execute(() -> future.complete(found));
                } else { // in a fair queue, the limits of their keys may hold back only the first candidates
                    choose(
                            queueCreated,
                            view != null && view.isFair() ? candidates.subList(count, candidates.size()) : List.of());
                }
            });
        }

        private void repeat() {
            long leftNanos = deadline - System.nanoTime();
            if (leftNanos <= 0) {
                callbacks.execute(() -> future.complete(List.of()));
            } else {
                var _ = client.stateWatch().schedule(Math.min(leftNanos, pauses.nextNanos()), this::check);
            }
        }

        private void read(Query query, Consumer<GridClient.ReadResult> next) {
            if (future.isDone()) {
                return;
            }
            var _ = calls.readInternal(query)
                    .whenComplete((result, error) -> client.stateWatch().schedule(0, () -> {
                        try {
                            if (error == null) {
                                next.accept(result);
                            } else {
                                fail(
                                        error instanceof CompletionException && error.getCause() != null
                                                ? error.getCause()
                                                : error);
                            }
                        } catch (RuntimeException | Error e) { // or the caller would wait forever
                            fail(e);
                        }
                    }));
        }

        @Override
        public void fail(Throwable error) {
            callbacks.execute(() -> future.completeExceptionally(error));
        }
    }
}
