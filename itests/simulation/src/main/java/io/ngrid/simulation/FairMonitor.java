package io.ngrid.simulation;

import io.ngrid.api.CancelResult;
import io.ngrid.api.DeliverySettings;
import io.ngrid.api.JobId;
import io.ngrid.node.command.Action;
import io.ngrid.node.command.CatalogAction;
import io.ngrid.node.command.DeliveryAction;
import io.ngrid.node.command.DeliveryRef;
import io.ngrid.node.command.ElementAction;
import io.ngrid.node.command.Envelope;
import io.ngrid.node.command.QueueAction;
import io.ngrid.node.command.Result;
import io.ngrid.node.state.GridState;
import io.ngrid.node.state.queue.ReadOnlyQueue;
import io.ngrid.simulation.ModelElement.Content;
import io.ngrid.spi.FeatureLevel;
import io.ngrid.spi.LogEntry;
import io.ngrid.spi.ReplayLevels;
import io.ngrid.spi.settings.DeliveryOrder;
import io.ngrid.spi.settings.Settings;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Checks the turns [Q58], the limits per key [Q59] [Q63], delays [Q61] and job IDs [Q62] in the queue of the {@link FairWorkload}, while its settings change [Q60]. It does not
 * predict results, so it needs neither turn numbers nor schedules. It follows the elements through the actions and results in the log, and
 * requires that each delivery is permitted, and that no call leaves an element that it had to take.
 */
final class FairMonitor {
    static final String QUEUE = "tenants";

    /** The options of each value that the workload has offered. */
    final Map<Long, Content> contents = new HashMap<>();

    private final InvariantMonitor monitor;
    private final ModelClock clock = new ModelClock();
    private final NavigableMap<Long, ModelElement> elements = new TreeMap<>();

    /** A rejected or expired element may return from the dead letters. */
    private final Map<Long, Content> removed = new HashMap<>();

    private final Map<String, ModelKey> keys = new TreeMap<>();
    private final GrantHistory grants = new GrantHistory();

    /** The keys that the current poll has served. Unless the queue is fair, their next elements become ready only after the call. */
    private final Set<ModelKey> polledKeys = new HashSet<>();

    private DeliverySettings settings = DeliverySettings.UNSET;
    private DeliveryOrder order = DeliveryOrder.NORMAL;
    private long maxSlots = 1;
    private boolean active;

    FairMonitor(InvariantMonitor monitor) {
        this.monitor = monitor;
    }

    /** Called before the first entry, in runs that have the workload. */
    void activate() {
        active = true;
    }

    boolean concerns(Action action) {
        return active && QUEUE.equals(MessagingMonitor.queueOf(action));
    }

    int size() {
        return elements.size();
    }

    void beforeApply(LogEntry entry, boolean timersContinue) {
        if (!active) {
            return;
        }
        long bridged = clock.advance(entry, monitor.levels.committed() >= ReplayLevels.DELIVERIES, timersContinue);
        elements.values().forEach(element -> element.leaseEnd += bridged); // [T5]
        if (clock.processesDeadlines(entry, monitor.levels.committed())) {
            for (ModelElement element : elements.values()) {
                if (element.isInFlight() && clock.hasLeaseEnded(element.leaseEnd)) {
                    keyOf(element).endLease(element);
                }
                element.due = element.due <= clock.now() ? 0 : element.due;
            }
            removeSuperseded();
            removeExpired();
        }
    }

    /** Checks the first result of an operation. */
    void executed(Action action, Result result) {
        if (result instanceof Result.Failed) {
            return;
        }
        if (action instanceof CatalogAction.DefineQueue define && define.exists()) {
            define(define.settings().deliveries());
        } else if (action instanceof QueueAction.OfferWith offer && result instanceof Result.Offered offered) {
            offered(offer, offered);
        } else if (action instanceof QueueAction.Poll poll) {
            polled(poll, result.elements());
        } else if (action instanceof DeliveryAction.Leasing receive && result instanceof Result.Received received) {
            received(receive, received);
        } else if (action instanceof DeliveryAction.Settling settling && result instanceof Result.Flag valid) {
            settled(settling, valid.value());
        } else if (action instanceof ElementAction.CancelJob cancel && result instanceof Result.Count(long position)) {
            cancelled(cancel, CancelResult.values()[(int) position]);
        } else if (action instanceof ElementAction operation) {
            operated(operation);
        }
    }

    private void define(DeliverySettings changed) {
        DeliveryOrder before = order;
        long slotsBefore = maxSlots;
        settings = changed;
        order = Objects.requireNonNullElse(Settings.order(changed), DeliveryOrder.NORMAL);
        maxSlots = Objects.requireNonNullElse(Settings.KEY_IN_FLIGHT_MAX.get(changed), 1L);
        grants.define(Settings.DELIVERY_RATE.get(changed));
        for (ModelKey key : keys.values()) {
            if (key.name != null) {
                note(isFair() && before != order && !key.elements.isEmpty(), MessagingCase.BECAME_FAIR);
                note(
                        before == DeliveryOrder.FAIR && !isFair() && !key.elements.isEmpty(),
                        MessagingCase.CEASED_TO_BE_FAIR);
                note(slotsBefore > maxSlots && key.usedSlots() > maxSlots, MessagingCase.SLOTS_LOWERED_BELOW_USE);
            }
            define(key);
        }
    }

    private void define(ModelKey key) {
        key.define(isFair(), maxSlots, Settings.KEY_RATE.get(settings));
    }

    private boolean isFair() {
        return order == DeliveryOrder.FAIR;
    }

    private ModelKey keyOf(ModelElement element) {
        return keys.computeIfAbsent(Objects.requireNonNullElse(element.key(), ""), name -> {
            ModelKey key = new ModelKey(element.key());
            define(key);
            return key;
        });
    }

    // ---- adding and removing

    private void offered(QueueAction.OfferWith offer, Result.Offered offered) {
        Content content = Objects.requireNonNull(contents.get(Values.decode(Envelope.payload(offer.body()))));
        ModelElement element = new ModelElement(offered.sequence(), content);
        ModelElement current = current(element.job());
        Result.Verdict expected = verdictOf(element, current);
        require(
                offered.verdict() == expected
                        && (expected != Result.Verdict.KEPT
                                || offered.sequence() == Objects.requireNonNull(current).sequence),
                expected == Result.Verdict.KEY_FULL || offered.verdict() == Result.Verdict.KEY_FULL ? "[Q63]" : "[Q62]",
                () -> "the offer of " + element + " returned " + offered + " instead of " + expected);
        note(expected == Result.Verdict.KEPT, MessagingCase.JOB_KEPT);
        note(expected == Result.Verdict.KEY_FULL, MessagingCase.KEY_CAPACITY_REACHED);
        if (offered.verdict() == Result.Verdict.DONE) {
            element.due = offer.delayNanos() == 0 ? 0 : clock.after(offer.delayNanos());
            element.joinsWhenDue =
                    element.due != 0 && isFair() && monitor.levels.committed() >= FeatureLevel.DETACHED_DELAYS;
            content.options().timeToLive().ifPresent(ttl -> element.expires = clock.after(ttl.toNanos()));
            add(element); // first, so that the key keeps its turn and its hold
            if (current != null) {
                note(!current.isInFlight(), MessagingCase.JOB_REPLACED);
                note(
                        !current.isInFlight() && keyOf(current).heldUntil > clock.now(),
                        MessagingCase.JOB_REPLACED_DURING_HOLD);
                displace(current);
            }
        }
    }

    private Result.Verdict verdictOf(ModelElement offered, @Nullable ModelElement current) {
        if (current != null && !current.isInFlight()) {
            return offered.content.options().isReplacing() ? Result.Verdict.DONE : Result.Verdict.KEPT;
        }
        Long limit = offered.key() == null ? null : Settings.KEY_CAPACITY.get(settings);
        if (limit != null && keyOf(offered).elements.size() >= limit) {
            return Result.Verdict.KEY_FULL;
        }
        return elements.size() < FairWorkload.CAPACITY ? Result.Verdict.DONE : Result.Verdict.FULL;
    }

    private @Nullable ModelElement current(@Nullable JobId job) {
        return elements.values().stream()
                .filter(element -> job != null && job.equals(element.job()) && !element.superseded)
                .findFirst()
                .orElse(null);
    }

    private void displace(ModelElement current) {
        current.superseded = true;
        note(current.isInFlight(), MessagingCase.LEASE_SUPERSEDED);
        removeSuperseded();
    }

    /** They leave without a dead letter, so no retry may find them. */
    private void removeSuperseded() {
        for (ModelElement element : List.copyOf(elements.values())) {
            if (element.superseded && !element.isInFlight()) {
                remove(element);
            }
        }
    }

    private void cancelled(ElementAction.CancelJob cancel, CancelResult result) {
        List<ModelElement> all = elements.values().stream()
                .filter(element -> element.job() instanceof JobId job
                        && Envelope.digest(job).equals(cancel.job()))
                .toList();
        CancelResult expected = all.stream().anyMatch(element -> element.delivered || element.redriven)
                ? CancelResult.MAYBE_STARTED
                : all.isEmpty() ? CancelResult.NOT_FOUND : CancelResult.CANCELLED;
        require(result == expected, "[Q62]", () -> "cancelling " + all + " returned " + result);
        note(result == CancelResult.CANCELLED, MessagingCase.JOB_CANCELLED);
        all.forEach(this::displace);
    }

    private void add(ModelElement element) {
        require(elements.put(element.sequence, element) == null, "[Q20]", () -> element + " was added twice");
        keyOf(element).elements.add(element);
    }

    private void remove(ModelElement element) {
        elements.remove(element.sequence);
        if (!element.superseded) {
            removed.put(element.sequence, element.content);
        }
        ModelKey key = keyOf(element);
        key.remove(element);
        if (key.name == null) { // they lose their turn while none is ready, even within an entry
            key.passedBy.clear();
        }
    }

    private void removeExpired() {
        List.copyOf(elements.values()).forEach(this::removeIfExpired);
    }

    private void removeIfExpired(ModelElement element) {
        if (!element.isInFlight() && element.expires <= clock.now()) {
            remove(element);
        }
    }

    private void settled(DeliveryAction.Settling action, boolean valid) {
        ModelElement element = leased(action.delivery());
        require(valid == (element != null), "[Q4]", () -> action + " returned " + valid);
        if (element == null) {
            return;
        }
        ModelKey key = keyOf(element);
        if (action instanceof DeliveryAction.Release release) {
            if (isFair() && key.name != null) {
                key.heldUntil = Math.max(key.heldUntil, clock.after(release.delayNanos()));
            }
            returned(element, release.delayNanos());
        } else if (action instanceof DeliveryAction.Nack nack) {
            returned(element, nack.delayNanos());
        } else { // an ack or a rejection
            remove(element);
        }
    }

    private @Nullable ModelElement leased(DeliveryRef id) {
        ModelElement element = elements.get(id.sequence());
        return element != null && element.receipt == id.receipt() && !clock.hasLeaseEnded(element.leaseEnd)
                ? element
                : null;
    }

    private void returned(ModelElement element, long delayNanos) {
        keyOf(element).endLease(element);
        element.due = delayNanos == 0 ? 0 : clock.after(delayNanos);
        removeSuperseded();
        if (!element.superseded) {
            removeIfExpired(element);
        }
    }

    private void operated(ElementAction action) {
        if (action instanceof ElementAction.Retry retry) {
            Content content = removed.remove(retry.sequence());
            require(
                    content != null,
                    "[Q62]",
                    () -> "the superseded element " + retry.sequence() + " was a dead letter");
            if (content == null) {
                return;
            }
            ModelElement element = new ModelElement(retry.sequence(), content);
            require(
                    current(element.job()) == null,
                    "[Q62]",
                    () -> element + " is retried, although its job ID is taken");
            element.redriven = true;
            add(element);
        } else if (action instanceof ElementAction.DeliverNow deliver) {
            ModelElement element = Objects.requireNonNull(elements.get(deliver.sequence()));
            note(keyOf(element).heldUntil > clock.now(), MessagingCase.HOLD_ENDED_BY_OPERATOR);
            element.due = 0;
            long holdEnd = keyOf(element).heldUntil;
            if (maxSlots > 1 && holdEnd > clock.now()) { // the released elements waited for the same time
                keyOf(element).elements.stream()
                        .filter(other -> other.returned && other.due <= holdEnd)
                        .forEach(other -> other.due = 0);
            }
            keyOf(element).heldUntil = 0;
        } else if (action instanceof ElementAction.Delete delete && elements.containsKey(delete.sequence())) {
            remove(elements.get(delete.sequence()));
        }
    }

    // ---- delivering

    private void polled(QueueAction.Poll poll, List<Long> sequences) {
        beginCall(sequences);
        for (long sequence : sequences) {
            ModelElement element = permitted(sequence, false);
            if (element != null) {
                takeTurn(element);
                granted(element);
                remove(element);
                polledKeys.add(keyOf(element));
            }
        }
        if (sequences.size() < poll.max()) {
            requireNothingLeft(poll);
        }
    }

    private void received(DeliveryAction.Leasing action, Result.Received received) {
        beginCall(received.sequences());
        for (long sequence : received.sequences()) {
            ModelElement element = permitted(sequence, action instanceof DeliveryAction.ReceiveFollowing);
            if (element == null) {
                return;
            }
            if (action instanceof DeliveryAction.Receive) {
                takeTurn(element);
            } else if (action instanceof DeliveryAction.ReceiveFollowing following) {
                follow(following, element);
            } else {
                note(isFair(), MessagingCase.CHOSEN_IN_FAIR_QUEUE);
                if (element.key() == null) { // it may have been the last one that was ready
                    keyOf(element).passedBy.clear();
                }
            }
            require(hasInFlightRoom(), "[Q56]", () -> element + " exceeds in.flight.max");
            granted(element);
            element.due = 0;
            element.receipt = received.receipt();
            element.delivered = true;
            element.leaseEnd = clock.after(action.leaseNanos());
        }
        if (action instanceof DeliveryAction.Receive receive
                && received.sequences().size() < receive.max()
                && hasInFlightRoom()) {
            requireNothingLeft(receive);
        }
    }

    private void beginCall(List<Long> sequences) {
        polledKeys.clear();
        removeExpired(); // even in a grace period [Q39]
        require(
                order != DeliveryOrder.STRICT || sequences.isEmpty() || inFlight() == 0,
                "[Q6]",
                () -> "a strict queue delivers " + sequences + " while an element is in flight");
    }

    /** Checks that an element may be delivered, regardless of the turns. Returns null if it is not even in the queue. */
    private @Nullable ModelElement permitted(long sequence, boolean follows) {
        ModelElement element = elements.get(sequence);
        if (element == null || element.isInFlight() || element.due > clock.now()) {
            require(false, "[Q3]", () -> "element " + sequence + " is delivered, but is gone, in flight or delayed");
            return null;
        }
        ModelKey key = keyOf(element);
        if (key.name != null) {
            require(
                    follows || key.usedSlots() < maxSlots,
                    "[Q59]",
                    () -> "slots: " + element + " is delivered, but its key uses " + key.usedSlots());
            require(
                    key.heldUntil <= clock.now(),
                    "[Q59]",
                    () -> "hold: " + element + " is delivered, but its key is held until " + key.heldUntil);
            requireNext(element);
            note(key.heldUntil != 0, MessagingCase.DELIVERED_AFTER_HOLD);
            note(
                    key.isSerial()
                            && key.elements.stream().anyMatch(other -> other.isDetached() && other.sequence < sequence),
                    MessagingCase.DELAY_OVERTAKEN);
            note(!follows && key.usedSlots() > 0, MessagingCase.KEY_USED_SEVERAL_SLOTS);
            note(!key.isSerial() && key.hasRetryBefore(element), MessagingCase.RETRY_OVERTAKEN);
        }
        return element;
    }

    private void requireNext(ModelElement element) {
        ModelKey key = keyOf(element);
        List<ModelElement> candidates = key.candidates(clock.now(), order == DeliveryOrder.STRICT);
        require(
                candidates.contains(element),
                key.isSerial() ? "[Q27]" : "[Q59]",
                () -> "order: " + element + " is delivered instead of " + candidates);
    }

    /** The workload names at most one delivery of each key, because the rules leave open whose slot would be shared otherwise. */
    private void follow(DeliveryAction.ReceiveFollowing action, ModelElement element) {
        ModelKey key = keyOf(element);
        ModelElement holder = action.held().stream()
                .map(this::leased)
                .filter(key.elements::contains)
                .findFirst()
                .orElse(null);
        require(holder != null && key.name != null, "[Q41]", () -> element + " follows no delivery of " + action);
        if (holder != null) {
            note(maxSlots > 1 && key.usedSlots() >= maxSlots, MessagingCase.FOLLOWER_SHARED_LAST_SLOT);
            key.shareSlot(element, holder);
        }
    }

    /** Checks a delivery by an ordinary receive or a poll against all keys that wait. */
    private void takeTurn(ModelElement element) {
        ModelKey served = keyOf(element);
        requireNext(element);
        served.passedBy.clear();
        for (ModelKey key : keys.values()) {
            ModelElement ready = order == DeliveryOrder.STRICT || key.equals(served) ? null : ready(key);
            if (ready == null) {
                continue;
            }
            // A key keeps its place while its rate or hold delays it, so these deliveries count as well.
            boolean passedBefore = isFair() && !key.passedBy.add(served);
            if (isAllowed(key)) {
                require(
                        ready.priority() <= element.priority(),
                        "[Q38]",
                        () -> element + " is delivered before " + ready);
                require(
                        !passedBefore || ready.priority() < element.priority(),
                        "[Q58]",
                        () -> "turns: " + element + " is the second delivery to its key while " + ready + " waits");
                boolean competes = isFair() && ready.priority() == element.priority();
                note(competes && ready.sequence < element.sequence, MessagingCase.TURN_BEFORE_OLDER_ELEMENT);
                note(competes && (key.name == null || served.name == null), MessagingCase.TURN_WITHOUT_KEY);
                note(passedBefore, MessagingCase.PRIORITY_BEFORE_TURN);
            }
        }
    }

    private void granted(ModelElement element) {
        ModelKey key = keyOf(element);
        require(key.grants.add(clock.now()), "[Q59]", () -> "key.rate: for " + key + ", " + key.grants);
        require(grants.add(clock.now()), "[Q56]", () -> "delivery.rate: " + grants);
        note(key.grants.isFull(), MessagingCase.KEY_RATE_REACHED);
        note(key.grants.isFull() && Settings.DELIVERY_RATE.isSet(settings), MessagingCase.KEY_RATE_WITH_DELIVERY_RATE);
    }

    /** A call that had room for more must not leave a ready element that all limits allow. This shows that a nack holds nothing. */
    private void requireNothingLeft(Action call) {
        if (order == DeliveryOrder.STRICT || !grants.mustAllow(clock.now())) {
            return;
        }
        for (ModelKey key : keys.values()) {
            ModelElement ready = ready(key);
            require(ready == null || !isAllowed(key), "[Q58]", () -> "idle: " + call + " has left " + ready);
            note(ready != null && key.heldUntil > clock.now(), MessagingCase.HOLD_KEPT_READY_ELEMENT);
            note(
                    maxSlots > 1 && ready == null && key.ready(clock.now(), Long.MAX_VALUE) != null,
                    MessagingCase.KEY_IN_FLIGHT_MAX_REACHED);
        }
    }

    private @Nullable ModelElement ready(ModelKey key) {
        return !isFair() && key.isSerial() && polledKeys.contains(key) ? null : key.ready(clock.now(), maxSlots);
    }

    private boolean isAllowed(ModelKey key) {
        return key.heldUntil <= clock.now() && key.grants.mustAllow(clock.now());
    }

    private long inFlight() {
        return elements.values().stream().filter(ModelElement::isInFlight).count();
    }

    private boolean hasInFlightRoom() {
        return inFlight() < Objects.requireNonNullElse(Settings.IN_FLIGHT_MAX.get(settings), Long.MAX_VALUE);
    }

    /** Checks that no element is lost, kept or leased without a reason. */
    void afterApply(GridState state) {
        ReadOnlyQueue queue = active ? state.queue(QUEUE) : null;
        if (queue != null) {
            require(
                    queue.totalSize() == elements.size()
                            && queue.held().inFlight() == inFlight()
                            && elements.keySet().stream().allMatch(queue::contains),
                    "[Q20]",
                    () -> QUEUE + " has " + queue.totalSize() + " elements, and "
                            + queue.held().inFlight() + " in flight");
        }
    }

    private void require(boolean condition, String rule, Supplier<String> message) {
        monitor.require(condition, rule, () -> message.get() + "; " + this);
    }

    private void note(boolean occurred, MessagingCase which) {
        if (occurred) {
            monitor.messaging.cases.add(which);
        }
    }

    @Override
    public String toString() {
        return "at " + clock.now() + ", " + QUEUE + " is " + order + " with " + settings.options()
                + ", and should have " + elements.values();
    }
}
