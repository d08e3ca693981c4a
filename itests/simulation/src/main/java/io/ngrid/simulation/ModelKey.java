package io.ngrid.simulation;

import io.ngrid.spi.settings.DeliveryRate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** What the {@link FairMonitor} knows about one ordering key, or about all elements without one. */
final class ModelKey {
    /** Null for the elements without a key. */
    final @Nullable String name;

    final List<ModelElement> elements = new ArrayList<>();
    final GrantHistory grants = new GrantHistory();

    /** The keys that have had a turn since this one has been waiting for its own [Q58]. */
    final Set<ModelKey> passedBy = new HashSet<>();

    /** The end of its hold, or 0 [Q59]. */
    long heldUntil;

    /** The slot of each lease that follows another. Any other lease is its own slot. */
    private final Map<ModelElement, Lease> sharedSlots = new HashMap<>();

    private boolean concurrent;

    private record Lease(long sequence, long receipt) {}

    ModelKey(@Nullable String name) {
        this.name = name;
    }

    void define(boolean fair, long maxSlots, @Nullable DeliveryRate rate) {
        if (concurrent != maxSlots > 1) {
            sharedSlots.clear();
        }
        concurrent = maxSlots > 1;
        grants.define(name == null ? null : rate);
        if (!fair) {
            forgetTurnAndHold();
        }
    }

    /** Whether its elements are delivered one after another [Q27]. */
    boolean isSerial() {
        return name != null && !concurrent;
    }

    List<ModelElement> inFlight() {
        return elements.stream().filter(ModelElement::isInFlight).toList();
    }

    long usedSlots() {
        long leases = inFlight().stream().map(this::slotOf).distinct().count();
        return concurrent ? leases : Math.min(1, leases);
    }

    private Lease slotOf(ModelElement leased) {
        return sharedSlots.getOrDefault(leased, new Lease(leased.sequence, leased.receipt));
    }

    void shareSlot(ModelElement follower, ModelElement holder) {
        sharedSlots.put(follower, slotOf(holder));
    }

    /**
     * The elements that may be delivered next, disregarding slots, the rate and the hold. There are several only where the rules leave a
     * choice, as for a delay that ends in a grace period [Q8].
     */
    List<ModelElement> candidates(long now, boolean strict) {
        List<ModelElement> waiting = elements.stream()
                .filter(element -> !element.isInFlight())
                .sorted(order(strict))
                .toList();
        List<ModelElement> found = new ArrayList<>();
        if (isSerial()) {
            // An element that has been delivered stays active, even if another one now precedes it [Q27].
            boolean hasRedriven = elements.stream().anyMatch(element -> element.redriven);
            // So does one that was active when an earlier element joined the key [Q61].
            boolean mayBeActive = true;
            for (ModelElement element : waiting) {
                if (!element.isDetached() && (mayBeActive || (element.returned && hasRedriven))) {
                    found.add(element);
                    mayBeActive &= element.joinsWhenDue;
                }
            }
            return found;
        }
        for (ModelElement element : waiting) {
            if (element.due <= now) {
                found.add(element);
            }
            if (element.due == 0) {
                break;
            }
        }
        return found;
    }

    private Comparator<ModelElement> order(boolean strict) {
        return name != null
                ? ModelQueue.KEY_ORDER
                : Comparator.<ModelElement>comparingInt(element -> strict ? 0 : -element.priority())
                        .thenComparingLong(element -> element.sequence);
    }

    /** The element that must be ready next in a queue that is not strict; null if there is none, or the rules leave a choice. */
    @Nullable
    ModelElement ready(long now, long maxSlots) {
        List<ModelElement> next = candidates(now, false);
        boolean isCertain = next.size() == 1
                && next.get(0).due == 0
                && elements.stream().allMatch(element -> element.isInFlight() || element.expires > now);
        return isCertain && (name == null || usedSlots() < maxSlots) ? next.get(0) : null;
    }

    /** Whether an earlier element waits for a retry. */
    boolean hasRetryBefore(ModelElement element) {
        return elements.stream()
                .anyMatch(other -> other.returned && other.due != 0 && other.sequence < element.sequence);
    }

    /** Returns an element to the queue. In a serial key, the later leases end with it [Q41]. */
    void endLease(ModelElement element) {
        for (ModelElement leased : inFlight()) {
            if (leased.sequence == element.sequence || (isSerial() && leased.sequence > element.sequence)) {
                leased.receipt = 0;
                sharedSlots.remove(leased);
            }
        }
        element.returned = true;
    }

    void remove(ModelElement element) {
        elements.remove(element);
        sharedSlots.remove(element);
        if (elements.isEmpty()) {
            forgetTurnAndHold();
        }
    }

    private void forgetTurnAndHold() {
        passedBy.clear();
        heldUntil = 0;
    }

    @Override
    public String toString() {
        return name == null ? "the elements without a key" : name;
    }
}
