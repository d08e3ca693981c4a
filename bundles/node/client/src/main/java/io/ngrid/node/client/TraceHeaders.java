package io.ngrid.node.client;

import io.ngrid.api.DistributedTopic;
import io.ngrid.api.Names;
import io.ngrid.api.OfferOptions;
import io.ngrid.api.QueueSettings;
import io.ngrid.node.command.Action;
import io.ngrid.node.command.CatalogAction;
import io.ngrid.node.command.CompositeAction;
import io.ngrid.node.command.DeclarationAction;
import io.ngrid.node.command.DeliveryAction;
import io.ngrid.node.command.ElementAction;
import io.ngrid.node.command.Envelope;
import io.ngrid.node.command.LockAction;
import io.ngrid.node.command.MapAction;
import io.ngrid.node.command.QueueAction;
import io.ngrid.node.command.RestoreAction;
import io.ngrid.node.command.Slice;
import io.ngrid.node.state.CatalogView;
import io.ngrid.node.state.FanOut;
import io.ngrid.node.state.GridState;
import io.ngrid.node.state.RoomDemand;
import io.ngrid.node.state.WriteCost;
import io.ngrid.node.state.queue.ReadOnlyQueue;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiFunction;
import java.util.stream.Stream;

/**
 * Adds the headers of spans to the elements of an action. The action keeps its type and its unmatched selectors, so its result and its
 * subscriptions stay the same. Headers that exceed a limit are omitted, because a broken trace is better than a failed call.
 *
 * <p>The headers come last, and not when an envelope is built. Selectors must not see them, and only the complete action shows whether they fit.
 */
final class TraceHeaders {
    private TraceHeaders() {}

    /** The headers of each element that an action adds, by queue or topic. */
    static Map<String, List<Map<String, String>>> byDestination(Action action) {
        Map<String, List<Map<String, String>>> found = new LinkedHashMap<>();
        offers(action).forEach(offer -> {
            List<Map<String, String>> elements = found.computeIfAbsent(offer.queue(), name -> new ArrayList<>());
            bodies(offer).forEach(body -> elements.add(Envelope.of(body).headers()));
        });
        return found;
    }

    /**
     * Adds all headers, or else only the first of each span, or else none.
     *
     * @param headers those of each destination's span
     */
    static Action add(Action action, Map<String, Map<String, String>> headers, CatalogView catalog) {
        int most = headers.values().stream().mapToInt(Map::size).max().orElse(0);
        for (int count = most; count > 0; count--) {
            int limit = count;
            Action traced =
                    map(action, (queue, body) -> withHeaders(body, headers.getOrDefault(queue, Map.of()), limit));
            if (fits(traced, catalog)) {
                return traced;
            }
        }
        return action;
    }

    /** Stops at a header that the element has, because the remaining ones would describe another span. */
    private static Slice withHeaders(Slice body, Map<String, String> added, int limit) {
        Envelope envelope = Envelope.of(body);
        Map<String, String> headers = new LinkedHashMap<>(envelope.headers());
        long length =
                headers.entrySet().stream().mapToLong(TraceHeaders::length).sum();
        int maxCount = Math.min(OfferOptions.MAX_HEADERS, headers.size() + limit);
        for (Map.Entry<String, String> header : added.entrySet()) {
            length += length(header);
            if (headers.size() >= maxCount
                    || length > OfferOptions.MAX_HEADER_LENGTH
                    || headers.putIfAbsent(header.getKey(), header.getValue()) != null) {
                break;
            }
        }
        return headers.size() == envelope.headers().size() ? body : Slice.of(envelope.replaceHeaders(body, headers));
    }

    private static long length(Map.Entry<String, String> header) {
        return (long) header.getKey().length() + header.getValue().length();
    }

    private static boolean fits(Action action, CatalogView catalog) {
        return Payloads.size(action) <= Payloads.MAX_BYTES
                && (catalog instanceof GridState state
                        ? WriteCost.of(state, action).bytes() <= DistributedTopic.MAX_FAN_OUT_BYTES
                                && fitsCapacities(action, state)
                        : fitsEverywhere(action, catalog));
    }

    /** Without a replica, each publication counts for all subscriptions of its topic, and none as a duplicate. */
    private static boolean fitsEverywhere(Action action, CatalogView catalog) {
        Map<QueueSettings, Long> bytes = new HashMap<>();
        offers(action)
                .forEach(offer -> Stream.concat(
                                Stream.ofNullable(catalog.queue(offer.queue())),
                                catalog.subscriptionsOf(offer.queue()).stream())
                        .forEach(queue -> bytes.merge(queue.settings(), offer.bytes(), Long::sum)));
        return bytes.values().stream().mapToLong(Long::longValue).sum() <= DistributedTopic.MAX_FAN_OUT_BYTES
                && bytes.entrySet().stream()
                        .allMatch(queue -> queue.getValue()
                                <= Objects.requireNonNullElse(
                                        queue.getKey().deliveries().capacityBytes(), Long.MAX_VALUE));
    }

    private static boolean fitsCapacities(Action action, GridState state) {
        return offers(action)
                .flatMap(offer -> queuesOf(offer, state).stream())
                .distinct()
                .flatMap(name -> Stream.ofNullable(state.queue(name)))
                .map(ReadOnlyQueue::settings)
                .allMatch(queue -> {
                    Long capacity = queue.deliveries().capacityBytes();
                    return capacity == null
                            || RoomDemand.of(state, action, queue.name()).bytes() <= capacity;
                });
    }

    private static List<String> queuesOf(QueueAction.Adding offer, GridState state) {
        return Names.isTopic(offer.queue()) ? FanOut.reached(state, offer) : List.of(offer.queue());
    }

    private static Stream<QueueAction.Adding> offers(Action action) {
        return FanOut.parts(action).stream()
                .filter(QueueAction.Adding.class::isInstance)
                .map(QueueAction.Adding.class::cast);
    }

    private static Stream<Slice> bodies(QueueAction.Adding offer) {
        return switch (offer) {
            case QueueAction.Offer plain -> plain.bodies().stream().map(Slice::of);
            case QueueAction.OfferDelayed delayed -> delayed.bodies().stream().map(Slice::of);
            case QueueAction.OfferWith with -> Stream.of(with.element());
        };
    }

    /** @param change takes the destination and a body */
    private static Action map(Action action, BiFunction<String, Slice, Slice> change) {
        return switch (action) {
            case CompositeAction.Idempotent once ->
                new CompositeAction.Idempotent(once.producer(), once.sequence(), map(once.action(), change));
            case CompositeAction.Atomically step ->
                new CompositeAction.Atomically(
                        step.conditions(),
                        step.steps().stream().map(part -> map(part, change)).toList());
            case CompositeAction.OfferEach each ->
                new CompositeAction.OfferEach(each.offers().stream()
                        .map(offer -> (QueueAction.OfferWith) map(offer, change))
                        .toList());
            case QueueAction.Offer offer -> new QueueAction.Offer(offer.queue(), mapBodies(offer, change));
            case QueueAction.OfferDelayed offer ->
                new QueueAction.OfferDelayed(offer.queue(), mapBodies(offer, change), offer.delayNanos());
            case QueueAction.OfferWith offer -> offer.with(change.apply(offer.queue(), offer.element()));
            case QueueAction.Poll _, QueueAction.Move _, QueueAction.Clear _ -> action;
            case CompositeAction.RecordMark _, CompositeAction.CheckCodec _, CompositeAction.Fence _ -> action;
            case DeliveryAction _,
                    MapAction _,
                    LockAction _,
                    ElementAction _,
                    CatalogAction _,
                    DeclarationAction _,
                    RestoreAction _ -> action;
        };
    }

    private static List<byte[]> mapBodies(QueueAction.Adding offer, BiFunction<String, Slice, Slice> change) {
        return bodies(offer)
                .map(body -> change.apply(offer.queue(), body).toArray())
                .toList();
    }
}
