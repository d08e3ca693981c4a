package io.ngrid.node.client;

import io.ngrid.api.HeaderFilter;
import io.ngrid.api.Names;
import io.ngrid.api.QueueSettings;
import io.ngrid.node.command.Action;
import io.ngrid.node.command.CompositeAction;
import io.ngrid.node.command.DeliveryAction;
import io.ngrid.node.command.Envelope;
import io.ngrid.node.command.QueueAction;
import io.ngrid.node.command.Slice;
import io.ngrid.node.state.CatalogView;
import io.ngrid.node.state.queue.QueueProfile;
import io.ngrid.spi.selector.MessageContent;
import io.ngrid.spi.selector.Publication;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;

/**
 * Adds the unmatched selectors to the publications of one action [Q43]. It omits those for which the action has no room, because an unwanted copy
 * is better than failing a call that is within its limits. Not thread-safe.
 */
final class Exclusions {
    private static final int DIGEST_BYTES = 16;

    private final PublicationSelectors selectors;
    private final CatalogView catalog;

    /** For each topic, one subscription per distinct selector, by its digest. */
    private final Map<String, Map<UUID, QueueSettings>> byTopic = new HashMap<>();

    private long room;
    private boolean added;

    Exclusions(PublicationSelectors selectors, CatalogView catalog) {
        this.selectors = selectors;
        this.catalog = catalog;
    }

    /** See {@link PublicationSelectors#apply}. */
    Action addTo(Action action) {
        room = Action.MAX_BYTES - action.bytes();
        Action result = action instanceof CompositeAction composite ? composite(composite) : single(action);
        return added ? result : action;
    }

    private Action composite(CompositeAction action) {
        return switch (action) {
            case CompositeAction.Atomically step -> {
                room -= (long) Payloads.PART_OVERHEAD
                        * (step.conditions().size() + step.steps().size());
                yield new CompositeAction.Atomically(
                        step.conditions(), step.steps().stream().map(this::part).toList());
            }
            case CompositeAction.OfferEach each -> batch(each.offers());
            case CompositeAction.Idempotent _,
                    CompositeAction.RecordMark _,
                    CompositeAction.CheckCodec _,
                    CompositeAction.Fence _ -> action;
        };
    }

    private Action single(Action action) {
        if (action instanceof QueueAction.Offer offer && offer.bodies().size() > 1) {
            return offer.bodies().size() > DeliveryAction.MAX_STEPS
                            || selective(offer.queue()).isEmpty()
                    ? action
                    : batch(offer.bodies().stream()
                            .map(body -> new QueueAction.OfferWith(offer.queue(), body, null, 0))
                            .toList());
        }
        return part(action);
    }

    private Action batch(List<QueueAction.OfferWith> offers) {
        room -= (long) Payloads.PART_OVERHEAD * offers.size();
        List<QueueAction.OfferWith> all = new ArrayList<>(offers.size());
        offers.forEach(offer -> all.add(withUnmatched(offer)));
        return new CompositeAction.OfferEach(all);
    }

    private Action part(Action action) {
        if (!(action instanceof QueueAction.Adding adding)) {
            return action;
        }
        return switch (adding) {
            case QueueAction.Offer offer -> plain(offer, offer.queue(), offer.bodies(), 0);
            case QueueAction.OfferDelayed offer -> plain(offer, offer.queue(), offer.bodies(), offer.delayNanos());
            case QueueAction.OfferWith offer -> withUnmatched(offer);
        };
    }

    private Action plain(Action offer, String queue, List<byte[]> bodies, long delayNanos) {
        if (bodies.size() != 1 || selective(queue).isEmpty()) {
            return offer;
        }
        QueueAction.OfferWith selected =
                withUnmatched(new QueueAction.OfferWith(queue, bodies.getFirst(), null, delayNanos));
        return selected.unmatched().isEmpty() ? offer : selected;
    }

    private QueueAction.OfferWith withUnmatched(QueueAction.OfferWith offer) {
        Map<UUID, QueueSettings> subscriptions = selective(offer.queue());
        if (subscriptions.isEmpty()) {
            return offer;
        }
        Slice body = offer.element();
        Envelope envelope = Envelope.of(body);
        Slice attachment = envelope.attachment();
        // The server has evaluated the typed message, of which the headers are only a part, as text.
        if (attachment != null
                && attachment.length() > 0
                && attachment.data()[attachment.from()] == Publication.MESSAGE_ATTACHMENT) {
            return offer;
        }
        MessageContent message =
                subscriptions.values().iterator().next().codec().equals(Publication.MESSAGE_CODEC)
                        ? MessageContent.of(body.data(), body.from() + envelope.payloadOffset(), body.to())
                        : MessageContent.NONE;
        Publication publication =
                new Publication(envelope.headers(), envelope.orderingKey(), envelope.priority(), message);
        Set<UUID> unmatched = new LinkedHashSet<>(offer.unmatched());
        subscriptions.forEach((digest, queue) -> {
            if (room >= DIGEST_BYTES
                    && !unmatched.contains(digest)
                    && !selectors.condition(queue).matches(publication)) {
                unmatched.add(digest);
                room -= DIGEST_BYTES;
                added = true;
            }
        });
        return new QueueAction.OfferWith(
                offer.queue(),
                body,
                offer.dedupKey(),
                offer.delayNanos(),
                offer.duplicateOmitted(),
                unmatched,
                offer.replacing());
    }

    private Map<UUID, QueueSettings> selective(String target) {
        return Names.isTopic(target) ? byTopic.computeIfAbsent(target, this::find) : Map.of();
    }

    private Map<UUID, QueueSettings> find(String topic) {
        Map<UUID, QueueSettings> found = new LinkedHashMap<>();
        for (QueueProfile subscription : catalog.subscriptionsWithSelectors(topic)) {
            HeaderFilter filter = subscription.settings().deliveries().filter();
            if (filter != null) {
                filter.selectorDigest().ifPresent(digest -> found.putIfAbsent(digest, subscription.settings()));
            }
        }
        return found;
    }
}
