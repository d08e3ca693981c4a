package io.ngrid.node.client.queue;

import io.ngrid.api.Delivery;
import io.ngrid.api.NGridNode;
import io.ngrid.api.NotExecutedException;
import io.ngrid.api.OutcomeUnknownException;
import io.ngrid.node.client.ClusterCalls;
import io.ngrid.node.command.DeliveryRef;
import io.ngrid.runtime.ForwardingDelivery;
import io.ngrid.spi.gateway.Settlement;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.BiFunction;
import java.util.stream.IntStream;

/** Extends or returns many deliveries of one queue. Each is a separate action, and the proxy packs them into few log entries. Used once. */
final class DeliveryBatch<E> {
    /** A delivery as the caller has passed it, and as this node settles it. */
    private record Item<E>(Delivery<E> given, ClusterDelivery<E> own) {}

    private final ClusterCalls calls;
    private final List<Item<E>> items = new ArrayList<>();

    DeliveryBatch(Collection<? extends Delivery<E>> deliveries, QueueReceiver<E> receiver, ClusterCalls calls) {
        if (deliveries.size() > NGridNode.MAX_PARTS) {
            throw new IllegalArgumentException(
                    deliveries.size() + " deliveries in one call are not allowed: at most " + NGridNode.MAX_PARTS);
        }
        this.calls = calls;
        deliveries.forEach(delivery -> items.add(new Item<>(delivery, receiver.unwrap(delivery))));
    }

    CompletableFuture<List<Delivery<E>>> extend(long leaseNanos) {
        return run(items, (item, timeoutNanos) -> item.own().startExtension(leaseNanos, timeoutNanos));
    }

    /** Returns the elements of a key last to first, because a return makes the later deliveries stale without an attempt [Q41]. */
    CompletableFuture<List<Delivery<E>>> giveBack(long delayNanos, boolean counted, String reason) {
        List<Item<E>> ordered = new ArrayList<>(items);
        ordered.sort(Comparator.comparingLong(DeliveryBatch::returnOrder));
        return run(ordered, (item, timeoutNanos) -> {
            for (Delivery<?> next = item.given();
                    next instanceof ForwardingDelivery<?> wrapper;
                    next = wrapper.delegate()) {
                wrapper.onReturned();
            }
            return item.own().startReturn(delayNanos, counted, reason, timeoutNanos);
        });
    }

    /** See {@link io.ngrid.spi.gateway.GatewayNode#settle}. The settlements must be those of this batch's deliveries. */
    CompletableFuture<List<Settlement.Result>> settle(List<Settlement> settlements, boolean withNext) {
        long deadline = System.nanoTime() + calls.timeoutNanos();
        Map<Integer, CompletableFuture<Settlement.Result>> results = new TreeMap<>();
        Comparator<Integer> order = Comparator.<Integer, Boolean>comparing(
                        i -> settlements.get(i).kind().returns())
                .thenComparingLong(i -> settlements.get(i).kind().returns() ? returnOrder(items.get(i)) : 0);
        return calls.combineAsync(
                () -> {
                    IntStream.range(0, items.size())
                            .boxed()
                            .sorted(order)
                            .forEach(i -> results.put(
                                    i,
                                    items.get(i)
                                            .own()
                                            .startSettlement(settlements.get(i), deadline - System.nanoTime(), withNext)
                                            .handle((valid, failure) ->
                                                    new Settlement.Result(failure == null && valid, failure))));
                    return results.values();
                },
                () -> results.values().stream().map(CompletableFuture::join).toList());
    }

    private static long returnOrder(Item<?> item) {
        return item.own().orderingKey().isPresent() ? -item.own().sequence() : Long.MIN_VALUE;
    }

    /** @param start sends the action of one delivery with a timeout; its result is whether the delivery was valid */
    private CompletableFuture<List<Delivery<E>>> run(
            List<Item<E>> ordered, BiFunction<Item<E>, Long, CompletableFuture<Boolean>> start) {
        if (items.isEmpty()) {
            return CompletableFuture.completedFuture(List.of());
        }
        long deadline = System.nanoTime() + calls.timeoutNanos();
        Map<DeliveryRef, CompletableFuture<Boolean>> results = new HashMap<>();
        return calls.combineAsync(
                () -> {
                    for (Item<E> item : ordered) {
                        results.computeIfAbsent(
                                item.own().ref(), id -> start.apply(item, deadline - System.nanoTime()));
                    }
                    return results.values();
                },
                () -> stale(results));
    }

    private List<Delivery<E>> stale(Map<DeliveryRef, CompletableFuture<Boolean>> results) {
        List<Delivery<E>> stale = new ArrayList<>();
        List<Throwable> failures = new ArrayList<>();
        for (Item<E> item : items) {
            try {
                if (!Objects.requireNonNull(results.get(item.own().ref())).join()) {
                    stale.add(item.given());
                }
            } catch (CompletionException e) {
                failures.add(Objects.requireNonNullElse(e.getCause(), e));
            }
        }
        if (failures.isEmpty()) {
            return stale;
        }
        if (failures.size() == items.size() && failures.stream().allMatch(NotExecutedException.class::isInstance)) {
            throw (NotExecutedException) failures.getFirst();
        }
        throw new OutcomeUnknownException(
                "outcome unknown: the call failed for " + failures.size() + " of " + items.size()
                        + " deliveries of queue " + items.getFirst().own().ref().queue()
                        + "; it is safe to repeat. The first failure was: "
                        + failures.getFirst().getMessage(),
                failures.getFirst());
    }
}
