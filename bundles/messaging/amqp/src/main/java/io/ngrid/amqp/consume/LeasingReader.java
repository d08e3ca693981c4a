package io.ngrid.amqp.consume;

import io.ngrid.amqp.destination.Feed;
import io.ngrid.amqp.destination.Lag;
import io.ngrid.amqp.grid.Grid;
import io.ngrid.amqp.message.Message;
import io.ngrid.amqp.selector.Selector;
import io.ngrid.api.Delivery;
import io.ngrid.api.DeliveryId;
import io.ngrid.api.DistributedQueue;
import io.ngrid.api.QueueElement;
import io.ngrid.spi.callback.LoopThread;
import io.ngrid.spi.gateway.GatewayNode;
import io.ngrid.spi.gateway.LabelledScan;
import io.ngrid.spi.settings.DeliveryOrder;
import io.ngrid.spi.settings.Settings;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Leases the messages of a consumer. One that wants only some elements of a queue scans them, and leases the matches.
 *
 * <p>A read asks for one element, and for twice as many after each read that was filled. Waiting consumers therefore take
 * turns whatever their credit. The size of an element is unknown until it arrives, so reads are sized by the previous one.
 */
final class LeasingReader implements QueueReader {
    private static final int MAX_READ = DistributedQueue.MAX_RECEIVE;
    private static final int READ_BYTES = 1 << 20;
    private static final int MAX_PAGE = 256;
    private static final Duration WAIT = Duration.ofMinutes(1);

    /** A loop converts at most this number of elements itself. */
    private static final int MAX_QUICK = 16;

    private final Grid grid;
    private final Feed feed;
    private final Duration lease;
    private final RefusedElements refused;
    private final LinkScan linkScan;
    private final @Nullable Lag lag;
    private volatile int limit = 1;
    private volatile int followLimit = 1;

    /** The number of elements that a scan reads beyond those that are wanted. */
    private volatile int lookahead;

    LeasingReader(Grid grid, Feed feed, Duration lease, RefusedElements refused) {
        this.grid = grid;
        this.feed = feed;
        this.lease = lease;
        this.refused = refused;
        this.linkScan = new LinkScan(feed);
        this.lag = feed.lag();
    }

    @Override
    public CompletableFuture<ReadResult> read(int max, CompletableFuture<?> stop) {
        int count = Math.min(max, limit);
        boolean waits = !stop.isDone();
        boolean chooses = chooses();
        CompletableFuture<ReadResult> read = grid.call(node -> {
            if (waits && stop.isDone()) {
                return CompletableFuture.completedFuture(ReadResult.AGAIN);
            }
            if (lag != null) {
                lag.reading();
            }
            // One receive can lease several elements of a strict queue, and the client would process them even if the
            // first fails.
            int allowed = hasOrder(node, DeliveryOrder.STRICT) ? 1 : count;
            return chooses
                    ? choose(node, allowed, waits, stop)
                    : convert(feed.queue(node).receiveAsync(allowed, WAIT, lease, stop), this::batch);
        });
        return read.thenCompose(batch -> {
            limit = nextLimit(batch, count, limit);
            return verified(batch);
        });
    }

    private boolean chooses() {
        return !refused.isEmpty() || !(feed.selector().isAll() || feed.discardsUnmatched());
    }

    /** The link's own scan has passed the elements that it does not want. */
    @Override
    public CompletableFuture<Boolean> awaitReady(CompletableFuture<?> stop) {
        return grid.call(node -> LinkScan.await(
                        chooses() ? linkScan.on(node) : feed.queue(node).admin().scan(), 1, WAIT, stop))
                .thenApply(elements -> !elements.isEmpty());
    }

    @Override
    public CompletableFuture<?> awaitFollower(List<DeliveryId> held) {
        return grid.call(node -> node.awaitFollowing(feed.name(), held, new CompletableFuture<>()));
    }

    @Override
    public CompletableFuture<ReadResult> follow(List<Delivery<byte[]>> held, int max) {
        GatewayNode node = grid.node();
        if (node == null || chooses() || !hasOrder(node, DeliveryOrder.FAIR)) {
            return receiveFollowing(held, max);
        }
        // Followers take no turns [Q58], so a consumer that preferred them would stay with one group for as long as
        // that has a backlog.
        return read(max, CompletableFuture.completedFuture(null))
                .thenCompose(batch -> batch.items().isEmpty()
                        ? receiveFollowing(held, max)
                        : CompletableFuture.completedFuture(batch));
    }

    private CompletableFuture<ReadResult> receiveFollowing(List<Delivery<byte[]>> held, int max) {
        int count = Math.min(max, followLimit);
        List<DeliveryId> ids = held.stream().map(Delivery::id).toList();
        // A receive that finds nothing would still be written to the log.
        return grid.call(node -> node.awaitFollowing(feed.name(), ids, CompletableFuture.completedFuture(null))
                        .thenCompose(found -> found
                                ? convert(feed.queue(node).receiveFollowingAsync(held, count, lease), this::batch)
                                : CompletableFuture.completedFuture(ReadResult.NOTHING)))
                .thenCompose(batch -> {
                    followLimit = batch.exhausted() ? followLimit : nextLimit(batch, count, followLimit);
                    return verified(batch);
                });
    }

    private boolean hasOrder(GatewayNode node, DeliveryOrder order) {
        return node.queueSettings(feed.name())
                .filter(queue -> Settings.order(queue.deliveries()) == order)
                .isPresent();
    }

    private static int nextLimit(ReadResult batch, int asked, int limit) {
        if (batch.items().size() < asked) {
            return Math.max(1, batch.items().size());
        }
        int largest = batch.items().stream()
                .mapToInt(item -> item.message().size())
                .max()
                .orElse(0);
        int doubled = Math.min(MAX_READ, Math.max(limit, 2 * asked));
        return Math.min(doubled, Math.max(1, READ_BYTES / (largest + 1)));
    }

    /** Converts a few elements on the loop on which their call has completed, and all others on a pool. */
    private <E> CompletableFuture<ReadResult> convert(
            CompletableFuture<List<E>> read, Function<List<E>, CompletableFuture<ReadResult>> conversion) {
        return read.thenCompose(elements -> {
            boolean isQuick = LoopThread.current() != null
                    && elements.size() <= MAX_QUICK
                    && feed.selector().isQuick();
            return isQuick || elements.isEmpty()
                    ? conversion.apply(elements)
                    : read.thenComposeAsync(conversion, grid.converters());
        });
    }

    private CompletableFuture<ReadResult> choose(
            GatewayNode node, int count, boolean waits, CompletableFuture<?> stop) {
        LabelledScan scan = linkScan.on(node);
        int page = count + lookahead;
        return convert(
                waits ? LinkScan.await(scan, page, WAIT, stop) : scan.nextAsync(page, Duration.ZERO),
                elements -> elements.isEmpty()
                        ? CompletableFuture.completedFuture(ReadResult.NOTHING)
                        : lease(node, matches(scan, elements, count)));
    }

    /** Another consumer may have been faster, which says nothing about the other elements. */
    private CompletableFuture<ReadResult> lease(GatewayNode node, List<Long> chosen) {
        return convert(
                feed.queue(node).receiveChosenAsync(chosen, lease),
                deliveries ->
                        deliveries.isEmpty() ? CompletableFuture.completedFuture(ReadResult.AGAIN) : batch(deliveries));
    }

    private List<Long> matches(LabelledScan scan, List<QueueElement<byte[]>> elements, int count) {
        List<Long> chosen = new ArrayList<>();
        int skipped = 0;
        for (QueueElement<byte[]> element : elements) {
            if (skipUnlessWanted(scan, element)) {
                skipped++;
            } else if (chosen.size() < count) {
                chosen.add(element.sequence());
            }
        }
        lookahead = Math.min(MAX_PAGE, chosen.size() < count ? 2 * skipped : skipped / 2);
        return chosen;
    }

    /** Returns whether the element was skipped. */
    private boolean skipUnlessWanted(LabelledScan scan, QueueElement<byte[]> element) {
        if (refused.contains(element.sequence())) {
            scan.skip(element.sequence());
            return true;
        } else if (feed.selector().isAll() || feed.discardsUnmatched()) {
            return false;
        }
        Message message = feed.message(element);
        boolean matches = feed.selector().matches(message);
        if (!matches) {
            scan.skip(element.sequence(), Selector.label(message));
        }
        return !matches;
    }

    private CompletableFuture<ReadResult> batch(List<Delivery<byte[]>> deliveries) {
        return feed.messages(deliveries)
                .exceptionallyCompose(failure -> release(deliveries, failure))
                .thenApply(messages -> judged(deliveries, messages));
    }

    private ReadResult judged(List<Delivery<byte[]>> deliveries, List<Message> messages) {
        List<ReadResult.Item> items = new ArrayList<>(deliveries.size());
        for (Delivery<byte[]> delivery : deliveries) {
            Message message = messages.get(items.size());
            ReadResult.Fate fate = fate(delivery, message);
            Message sent =
                    lag != null && fate == ReadResult.Fate.SEND ? lag.report(delivery.sequence(), message) : message;
            items.add(new ReadResult.Item(fate, sent, delivery));
        }
        return new ReadResult(items, items.isEmpty());
    }

    private ReadResult.Fate fate(Delivery<byte[]> delivery, Message message) {
        if (refused.contains(delivery.sequence())) {
            return ReadResult.Fate.RELEASE;
        } else if (!feed.selector().matches(message)) {
            return feed.discardsUnmatched() ? ReadResult.Fate.DISCARD : ReadResult.Fate.RELEASE;
        }
        return message.isExpired() ? ReadResult.Fate.EXPIRE : ReadResult.Fate.SEND;
    }

    /** Discards nothing unless the subscription still has this link's selector, and delivers nothing that has another codec. */
    private CompletableFuture<ReadResult> verified(ReadResult batch) {
        if (batch.items().isEmpty()
                || (feed.isCurrent(
                                Objects.requireNonNull(batch.items().getFirst().delivery())
                                        .id())
                        && batch.items().stream().noneMatch(item -> item.fate() == ReadResult.Fate.DISCARD))) {
            return CompletableFuture.completedFuture(batch);
        }
        return feed.verify().thenApply(_ -> batch).exceptionallyCompose(failure -> {
            List<Delivery<byte[]>> all = batch.items().stream()
                    .map(item -> Objects.requireNonNull(item.delivery()))
                    .toList();
            return release(all, failure);
        });
    }

    /** Returns elements that cannot be delivered, and then fails with the cause. */
    private <T> CompletableFuture<T> release(List<Delivery<byte[]>> all, Throwable failure) {
        return grid.call(all.size(), node -> feed.queue(node).releaseAllAsync(all))
                .handle((stale, _) -> {
                    throw new CompletionException(Grid.cause(failure));
                });
    }
}
