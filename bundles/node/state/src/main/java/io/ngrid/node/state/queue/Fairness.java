package io.ngrid.node.state.queue;

import io.ngrid.api.DeliverySettings;
import io.ngrid.node.collect.PackedMap;
import io.ngrid.node.state.queue.DeliveryRecord.Status;
import io.ngrid.spi.settings.DeliveryRate;
import io.vavr.collection.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The state of a queue with {@code order = fair}: the turns of its keys [Q58], and what their limits need [Q59]. It follows every change of a
 * record. Immutable.
 *
 * @param limits null unless the queue is fair
 * @param slots empty unless the keys are {@linkplain #isConcurrent concurrent}
 * @param conversion how far the elements have been adapted to the last change of the settings
 * @param changed the concurrent keys that the current action has changed; empty between actions
 */
record Fairness(
        @Nullable KeyLimits limits,
        Rotation rotation,
        KeyGrants grants,
        KeySlots slots,
        KeyConversion conversion,
        List<Long> changed) {
    static final Fairness NONE =
            new Fairness(null, Rotation.NONE, KeyGrants.NONE, KeySlots.NONE, KeyConversion.DONE, List.empty());

    static Fairness of(ReadOnlyQueue queue) {
        return DeliveryState.of(queue).fairness();
    }

    /** The state of a queue without elements. */
    static Fairness of(DeliverySettings settings) {
        return NONE.reconfigured(settings, DeliveryState.NONE);
    }

    boolean isFair() {
        return limits != null;
    }

    /** The value of {@code key.in.flight.max}. */
    long maxSlots() {
        return limits == null ? 1 : limits.slots();
    }

    /** Whether a key's elements may be in flight together, and do not wait for its delayed ones. */
    boolean isConcurrent() {
        return maxSlots() > 1;
    }

    @Nullable
    DeliveryRate rate() {
        return limits == null ? null : limits.rate();
    }

    /** The log time from which {@code key.rate} allows the next delivery of a key. */
    long nextGrant(long key) {
        DeliveryRate rate = rate();
        return rate == null ? 0 : grants.of(key).due(rate);
    }

    /** Includes the turns that a conversion has yet to add, so that offers cannot take their memory [Q33]. */
    long memoryBytes(OrderingKeys ordering) {
        if (limits == null) {
            return 0;
        }
        long reserved = conversion.isDone() ? 0 : rotation.growthTo(ordering.keyCount());
        return rotation.memoryBytes() + reserved + grants.byKey().memoryBytes() + slots.memoryBytes();
    }

    /** Adopts the settings of a queue. Its elements may be too many to visit in one entry, so this only starts their conversion. */
    Fairness reconfigured(DeliverySettings settings, DeliveryState deliveries) {
        KeyLimits next = KeyLimits.of(settings);
        if (Objects.equals(next, limits)) {
            return this;
        }
        boolean converts = deliveries.ordering().size() > 0 && (next != null || isConcurrent() || !conversion.isDone());
        return new Fairness(
                next,
                next == null ? Rotation.NONE : rotation,
                next == null || next.rate() == null ? KeyGrants.NONE : grants,
                next == null || next.slots() == 1
                        ? KeySlots.NONE
                        : KeySlots.of(deliveries.records().leases(), slots.shared()),
                converts ? KeyConversion.START : KeyConversion.DONE,
                changed);
    }

    /** Adds the stored parts of a checkpoint, and derives the others. */
    Fairness withLoaded(
            PackedMap<FairKey> keys,
            long lastTurn,
            long sharedTurn,
            KeyGrants loaded,
            PackedMap<Long> sharedSlots,
            PackedMap<DeliveryRecord> leases) {
        DeliveryRate rate = rate();
        Rotation derived = Rotation.of(
                keys,
                lastTurn,
                sharedTurn,
                at -> rate == null
                        ? 0
                        : Objects.requireNonNullElse(loaded.byKey().get(at), Grants.NONE)
                                .due(rate));
        KeySlots counted = isConcurrent() ? KeySlots.of(leases, sharedSlots) : KeySlots.NONE;
        return new Fairness(limits, derived, loaded, counted, conversion, changed);
    }

    /**
     * Accounts for a change of a record.
     *
     * @param ordering the keys after that change, like {@code detached}
     */
    Fairness changed(
            long sequence,
            @Nullable DeliveryRecord before,
            @Nullable DeliveryRecord after,
            OrderingKeys ordering,
            DetachedKeys detached) {
        DeliveryRecord any = after == null ? before : after;
        if (limits == null || any == null || !any.countsForKey()) {
            return this;
        }
        Status from = before == null ? null : before.status();
        Status to = after == null ? null : after.status();
        if (from == to) {
            return this;
        }
        long key = any.orderingKey();
        Fairness result = this;
        if (to == Status.READY) {
            result = withReady(sequence, any);
        } else if (to == null || from == Status.READY) {
            FairKey old = rotation.get(key);
            FairKey rest = old.ready() == sequence ? old.withoutReady() : old;
            rest = to == null
                            && !rest.equals(FairKey.NONE)
                            && ordering.get(key) == null
                            && detached.of(key).isEmpty()
                    ? FairKey.NONE
                    : rest;
            result = rest.equals(old) ? this : with(rotation.with(key, old, rest, 0));
        }
        if (!isConcurrent()) {
            return result;
        }
        KeySlots counted = to == Status.IN_FLIGHT
                ? slots.leased(key)
                : from == Status.IN_FLIGHT ? slots.ended(key, sequence) : slots;
        return result.with(counted).withChanged(key);
    }

    /** Enters the ready element of a key into the rotation, or updates its entry. */
    Fairness withReady(long sequence, DeliveryRecord record) {
        long key = record.orderingKey();
        return with(rotation.withReady(key, sequence, record.options().priority(), nextGrant(key)));
    }

    /** Gives a key the turn and the hold that it has lost with its last element. */
    Fairness withPlace(long key, FairKey lost) {
        return rotation.get(key).equals(FairKey.NONE) && !lost.equals(FairKey.NONE)
                ? with(rotation.with(key, FairKey.NONE, lost.withoutReady(), 0))
                : this;
    }

    /** Ends the turn of a key, or of the elements without one, just before its delivery. */
    Fairness served(long key) {
        return with(key == 0 ? rotation.withSharedTurn(true) : rotation.with(key, rotation.get(key), FairKey.NONE, 0));
    }

    /** Counts a delivery against {@code key.rate}. The key must not have a ready element, whose entry would be outdated. */
    Fairness granted(long key, long now) {
        DeliveryRate rate = rate();
        return rate == null || key == 0 ? this : with(grants.granted(key, rate, now));
    }

    /** Holds a key back until a log time; 0 ends the hold. */
    Fairness held(long key, long until) {
        FairKey old = rotation.get(key);
        return with(rotation.with(key, old, old.heldUntil(until), nextGrant(key)));
    }

    /** Removing the elements does not return their grants. */
    Fairness cleared() {
        return new Fairness(limits, Rotation.NONE, grants, KeySlots.NONE, KeyConversion.DONE, List.empty());
    }

    Fairness with(Rotation next) {
        return new Fairness(limits, next, grants, slots, conversion, changed);
    }

    Fairness with(KeyGrants next) {
        return new Fairness(limits, rotation, next, slots, conversion, changed);
    }

    Fairness with(KeySlots next) {
        return new Fairness(limits, rotation, grants, next, conversion, changed);
    }

    Fairness with(KeyConversion next) {
        return new Fairness(limits, rotation, grants, slots, next, changed);
    }

    Fairness withChanged(long key) {
        return !changed.isEmpty() && changed.head() == key
                ? this
                : new Fairness(limits, rotation, grants, slots, conversion, changed.prepend(key));
    }

    Fairness withoutChanged() {
        return new Fairness(limits, rotation, grants, slots, conversion, List.empty());
    }

    Fairness editing(@Nullable Object editor) {
        return limits == null ? this : with(rotation.editing(editor));
    }
}
