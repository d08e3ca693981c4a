package io.ngrid.node.state.queue;

import io.ngrid.api.DeliverySettings;
import io.ngrid.api.Names;
import io.ngrid.api.QueueSettings;
import org.jspecify.annotations.Nullable;

/** The part of the state of a queue or topic that rarely changes, which a client knows too [K6]. Immutable. */
public interface QueueProfile {
    /** The index of the entry that created it; also its key in the body store, which it shares with its dead-letter queue. */
    long created();

    QueueSettings settings();

    /** The name of its dead-letter queue; null if it has none or is one. */
    @Nullable
    String deadLetters();

    /** The name of the source queue if this is a dead-letter queue, otherwise null. */
    @Nullable
    String origin();

    /** Whether an operator has stopped polls and receives [Q24]. */
    boolean isPaused();

    /** Whether this is the state of a topic, which never has elements [Q36]. */
    default boolean isTopic() {
        return Names.isTopic(settings().name());
    }

    default boolean isTemporary() {
        return Names.isTemporary(settings().name());
    }

    default boolean isStrict() {
        return Boolean.TRUE.equals(settings().deliveries().strict());
    }

    /** Whether its ordering keys take turns [Q58]. */
    boolean isFair();

    /** Whether an ordering key may have several elements in flight [Q59]. */
    boolean hasConcurrentKeys();

    /** The number of deliveries after which an element is dead-lettered; 0 for no limit [Q10]. */
    default int maxDeliveries() {
        Integer limit = settings().deliveries().maxDeliveries();
        return deadLetters() == null && !isTemporary()
                ? 0
                : limit == null ? DeliverySettings.DEFAULT_MAX_DELIVERIES : limit;
    }

    /** Whether an element with this many attempts may be crashing its consumers [Q10]. */
    default boolean deliversAloneAfter(long attempts) {
        int limit = maxDeliveries();
        return limit > 0 && attempts > 0 && 2 * attempts >= limit;
    }

    /**
     * The dead-letter queue for an element that is nacked after the given number of attempts, or null if it will be
     * redelivered [Q10].
     */
    default @Nullable String deadLettersAfter(long attempts) {
        int limit = maxDeliveries();
        return limit > 0 && attempts >= limit ? deadLetters() : null;
    }

    /** Whether priorities make the delivery order differ from the order of sequences [Q38]. */
    boolean usesPriorities();
}
