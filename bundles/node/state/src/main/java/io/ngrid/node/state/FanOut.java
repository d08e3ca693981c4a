package io.ngrid.node.state;

import io.ngrid.api.Names;
import io.ngrid.node.command.Action;
import io.ngrid.node.command.CompositeAction;
import io.ngrid.node.command.Envelope;
import io.ngrid.node.command.Footprint;
import io.ngrid.node.command.Footprint.Kind;
import io.ngrid.node.command.Footprint.Use;
import io.ngrid.node.command.QueueAction;
import io.ngrid.node.state.queue.ReadOnlyQueue;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.function.BiConsumer;

/** Finds the subscriptions that the publications of an action would reach, so that the leader can check their limits [Q36]. */
public final class FanOut {
    private FanOut() {}

    /** The footprint of an action, in which the elements that it publishes count for the matching subscriptions instead of the topic. */
    public static Footprint footprint(GridState state, Action action) {
        Footprint own = action.footprint(state);
        if (!own.uses().exists(FanOut::isCopied)) {
            return own;
        }
        record Item(String queue, Kind kind) {}
        Map<Item, Long> counts = new LinkedHashMap<>();
        forEach(state, action, (publication, subscriptions) -> {
            for (Use use : publication.footprint(state).uses().filter(FanOut::isCopied)) {
                subscriptions.forEach(to -> counts.merge(new Item(to, use.kind()), use.count(), Long::sum));
            }
        });
        List<Use> copies = new ArrayList<>();
        counts.forEach((item, count) -> copies.add(new Use(item.queue, item.kind, count)));
        return new Footprint(
                own.disk(),
                own.entries(),
                own.uses().filter(use -> !isCopied(use)).prependAll(copies),
                own.acks());
    }

    /** The topic itself keeps only the deduplication keys. */
    static boolean isCopied(Use use) {
        return use.kind() != Kind.DEDUP_KEY && Names.isTopic(use.queue());
    }

    /** Such a queue is emptied when it exceeds a share, so that it never causes a publication to be refused [Q37]. */
    public static boolean isTemporarySubscription(ReadOnlyQueue queue) {
        return queue.isTemporary() && queue.settings().deliveries().topic() != null;
    }

    /** Names a queue, subscription or topic in a message. */
    public static String subject(ReadOnlyQueue queue) {
        String topic = queue.settings().deliveries().topic();
        return topic == null
                ? RejectionMessages.subject(queue.settings().name())
                : "subscription " + queue.settings().name() + " of topic " + topic;
    }

    /** Passes each publication in an action to a consumer, with the names of the subscriptions that it matches. */
    static void forEach(GridState state, Action action, BiConsumer<Action, List<String>> consumer) {
        for (Action part : parts(action)) {
            if (part instanceof QueueAction.Adding offer && Names.isTopic(offer.queue())) {
                consumer.accept(part, reached(state, offer));
            }
        }
    }

    /** Whether an action offers to a topic. */
    public static boolean publishes(Action action) {
        return parts(action).stream()
                .anyMatch(part -> part instanceof QueueAction.Adding offer && Names.isTopic(offer.queue()));
    }

    /** The steps or offers of a composite action, or else the action itself. */
    public static List<? extends Action> parts(Action action) {
        if (!(action instanceof CompositeAction composite)) {
            return List.of(action);
        }
        return switch (composite) {
            case CompositeAction.Atomically step -> step.steps();
            case CompositeAction.Idempotent once -> parts(once.action());
            case CompositeAction.OfferEach each -> each.offers();
            case CompositeAction.RecordMark _, CompositeAction.CheckCodec _, CompositeAction.Fence _ -> List.of(action);
        };
    }

    /** Whether an offer is a publication that enters a subscription. */
    static boolean reaches(QueueAction.Adding offer, ReadOnlyQueue subscription) {
        String topic = subscription.settings().deliveries().topic();
        return topic != null
                && offer.queue().equals(Names.ofTopic(topic))
                && Publications.matches(
                        subscription.settings().deliveries().filter(), headers(offer), unmatched(offer));
    }

    /** The names of the subscriptions that an offer to a topic enters, in alphabetical order. */
    public static List<String> reached(GridState state, QueueAction.Adding publication) {
        return state.subscriptions().matching(publication.queue(), headers(publication), unmatched(publication));
    }

    private static Map<String, String> headers(QueueAction.Adding publication) {
        return publication instanceof QueueAction.OfferWith offer
                ? Envelope.of(offer.element()).headers()
                : Envelope.NONE.headers();
    }

    private static Set<UUID> unmatched(QueueAction.Adding publication) {
        return publication instanceof QueueAction.OfferWith offer ? offer.unmatched() : Collections.emptySet();
    }

    /** Whether an offer names a queue, or is a publication that reaches it. */
    public static boolean enters(QueueAction.Adding offer, ReadOnlyQueue queue) {
        return offer.queue().equals(queue.settings().name()) || reaches(offer, queue);
    }
}
