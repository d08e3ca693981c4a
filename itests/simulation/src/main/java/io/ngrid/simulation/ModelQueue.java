package io.ngrid.simulation;

import io.ngrid.api.FullPolicy;
import io.ngrid.api.Names;
import io.ngrid.api.QueueSettings;
import io.ngrid.node.command.AttemptCount;
import io.ngrid.node.command.DeliveryAction;
import io.ngrid.node.command.DeliveryRef;
import io.ngrid.node.command.Result;
import io.ngrid.simulation.ModelElement.Content;
import io.ngrid.spi.settings.Settings;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What the rules [Q37] to [Q45] require of one queue without {@code element.ttl}. It has no indexes and shares no code with the state
 * machine: every decision scans the elements.
 */
final class ModelQueue {
    /** The order in which the elements of a key become active [Q27]. */
    static final Comparator<ModelElement> KEY_ORDER = Comparator.<ModelElement, Boolean>comparing(
                    element -> !element.redriven)
            .thenComparingLong(element -> element.sequence);

    final long created;
    final NavigableMap<Long, ModelElement> elements = new TreeMap<>();
    final NavigableMap<Long, Content> deadLetters = new TreeMap<>();

    /** The values that the current entry has appended, in order. */
    final List<Long> appended = new ArrayList<>();

    private final ModelClock clock;
    private final Set<MessagingCase> cases;
    QueueSettings settings;
    long tail;
    long dropped;
    long expired;
    boolean paused;
    private long receipts;
    private ModelLimits limits = new ModelLimits();

    ModelQueue(QueueSettings settings, long created, long tail, ModelClock clock, Set<MessagingCase> cases) {
        this.settings = settings;
        this.created = created;
        this.tail = tail;
        this.clock = clock;
        this.cases = cases;
    }

    ModelQueue copy() {
        ModelQueue copy = new ModelQueue(settings, created, tail, clock, cases);
        elements.forEach((sequence, element) -> copy.elements.put(sequence, element.copy()));
        copy.deadLetters.putAll(deadLetters);
        copy.appended.addAll(appended);
        copy.dropped = dropped;
        copy.expired = expired;
        copy.paused = paused;
        copy.receipts = receipts;
        copy.limits = limits.copy();
        return copy;
    }

    void define(QueueSettings changed) {
        settings = changed;
        limits.define(changed.deliveries());
    }

    boolean isTemporary() {
        return Names.isTemporary(settings.name());
    }

    private boolean isStrict() {
        return Boolean.TRUE.equals(settings.deliveries().strict());
    }

    // ---- adding

    /** Appends all elements, or returns false without an effect. */
    boolean append(List<Content> contents) {
        List<ModelElement> kept = new ArrayList<>(elements.values());
        List<ModelElement> victims = new ArrayList<>();
        while (!fits(kept, contents)) {
            ModelElement oldest = nextVictim(kept, isTemporary() && clock.keepsNewest && contents.size() == 1);
            if (oldest == null || settings.fullPolicy() == FullPolicy.REJECT) {
                return false;
            }
            kept.remove(oldest);
            victims.add(oldest);
        }
        drop(victims);
        note(!victims.isEmpty(), isTemporary() ? MessagingCase.TEMPORARY_DROPPED : MessagingCase.DURABLE_DROPPED);
        for (Content content : contents) {
            ModelElement element = new ModelElement(tail++, content);
            long delay = content.options().delay().toNanos();
            element.due = delay == 0 ? 0 : clock.after(delay);
            content.options().timeToLive().ifPresent(ttl -> element.expires = clock.after(ttl.toNanos()));
            insert(element);
            appended.add(content.value());
        }
        return true;
    }

    /** What a temporary queue does at its share of memory or disk [Q37]. */
    void shrink() {
        List<ModelElement> kept = new ArrayList<>(elements.values());
        List<ModelElement> victims = new ArrayList<>();
        while (kept.size() > (clock.keepsNewest ? elements.size() / 2 : 0)) {
            ModelElement oldest = Objects.requireNonNull(nextVictim(kept, true));
            kept.remove(oldest);
            victims.add(oldest);
        }
        drop(victims);
    }

    private @Nullable ModelElement nextVictim(List<ModelElement> kept, boolean evicts) {
        return kept.stream()
                .filter(element -> element.isReady() || (element.blocked && element.due <= clock.now()))
                .findFirst()
                .or(() -> kept.stream().findFirst().filter(held -> evicts))
                .orElse(null);
    }

    private void drop(List<ModelElement> victims) {
        victims.forEach(victim -> elements.remove(victim.sequence));
        victims.forEach(this::activateNext);
        dropped += victims.size();
    }

    private boolean fits(List<ModelElement> kept, List<Content> added) {
        long bytes = Stream.concat(kept.stream().map(element -> element.content), added.stream())
                .mapToLong(Content::bytes)
                .sum();
        return kept.size() + added.size() <= settings.capacity()
                && bytes <= Objects.requireNonNullElse(settings.deliveries().capacityBytes(), Long.MAX_VALUE);
    }

    private void insert(ModelElement element) {
        element.blocked = withKeyOf(element).findAny().isPresent();
        elements.put(element.sequence, element);
    }

    /** Adds the element of an abandoned poll as a dead letter [Q15]. */
    void addDeadLetter(Content content) {
        deadLetters.put(tail++, content);
        appended.add(content.value());
    }

    /** Applies the limit [Q50]. The workload leases no dead letters. */
    void trimDeadLetters() {
        Long max = Settings.DEAD_LETTERS_MAX.get(settings.deliveries());
        while (max != null && deadLetters.size() > max) {
            deadLetters.pollFirstEntry();
            dropped++;
            cases.add(MessagingCase.DEAD_LETTER_DROPPED);
        }
    }

    /** Returns false if there is no such dead letter. */
    boolean redrive(long sequence) {
        Content content = deadLetters.remove(sequence);
        if (content != null) {
            ModelElement element = new ModelElement(sequence, content);
            element.redriven = true;
            insert(element);
            activateNext(element);
        }
        return content != null;
    }

    // ---- delivering

    /** The ready elements in delivery order [Q38]. */
    List<ModelElement> ready() {
        return elements.values().stream()
                .filter(ModelElement::isReady)
                .sorted(Comparator.comparingInt(element -> isStrict() ? 0 : -element.priority()))
                .toList();
    }

    private boolean delivers() {
        Predicate<ModelElement> unfinished =
                element -> element.isInFlight() || (element.due != 0 && element.returned && !element.blocked);
        return !paused && !(isStrict() && elements.values().stream().anyMatch(unfinished));
    }

    /** A poll or receive expires these elements even in a grace period [Q39]. */
    private void expireOverdue() {
        for (ModelElement element : List.copyOf(elements.values())) {
            if (!element.isInFlight() && element.expires <= clock.now()) {
                expire(element);
            }
        }
    }

    private List<ModelElement> next(int max) {
        expireOverdue();
        List<ModelElement> ready = delivers() ? ready() : List.of();
        if (ready.size() > 1) {
            ModelElement first = ready.get(0);
            boolean overtakes = ready.stream().anyMatch(other -> other.sequence < first.sequence);
            Predicate<ModelElement> higher = other -> other.priority() > first.priority();
            note(overtakes, MessagingCase.PRIORITY_OVERTOOK);
            note(overtakes && first.attempts > 0, MessagingCase.PRIORITY_AFTER_RETURN);
            note(first.redriven && ready.get(1).priority() < first.priority(), MessagingCase.PRIORITY_AFTER_REDRIVE);
            note(withKeyOf(first).anyMatch(higher), MessagingCase.PRIORITY_BLOCKED_BY_KEY);
            note(ready.stream().anyMatch(higher), MessagingCase.PRIORITY_IGNORED_IF_STRICT);
        }
        return ready.subList(0, Math.min(max, ready.size()));
    }

    Result poll(int max) {
        List<ModelElement> taken = next(limits.grants(max, clock.now(), cases));
        limits.granted(taken.size(), clock);
        taken.forEach(this::remove);
        return new Result.Polled(created, sequences(taken));
    }

    Result receive(DeliveryAction.Receive receive) {
        List<ModelElement> leased = new ArrayList<>();
        for (ModelElement element : next(receive.max())) {
            if (!lease(element, receive, leased)) {
                break;
            }
        }
        return received(leased);
    }

    Result receiveChosen(DeliveryAction.ReceiveChosen receive) {
        expireOverdue();
        List<ModelElement> leased = new ArrayList<>();
        for (long sequence : delivers() ? receive.sequences() : List.<Long>of()) {
            ModelElement element = elements.get(sequence);
            if (element == null || !element.isReady()) {
                note(element != null, MessagingCase.CHOSEN_NOT_READY);
            } else if (isStrict() && ready().get(0).sequence != sequence) {
                cases.add(MessagingCase.CHOSEN_OUT_OF_STRICT_ORDER);
            } else if (!lease(element, receive, leased)) {
                break;
            }
        }
        note(!leased.isEmpty(), MessagingCase.CHOSEN_LEASED);
        return received(leased);
    }

    Result receiveFollowing(DeliveryAction.ReceiveFollowing receive) {
        expireOverdue();
        List<ModelElement> holders = paused || isStrict()
                ? List.of()
                : receive.held().stream()
                        .flatMap(id -> Stream.ofNullable(leased(id)))
                        .toList();
        List<ModelElement> leased = new ArrayList<>();
        while (leased.size() < receive.max()) {
            ModelElement next = holders.stream()
                    .flatMap(this::follower)
                    .min(Comparator.comparingLong(element -> element.sequence))
                    .orElse(null);
            if (next == null) {
                break;
            }
            if (!lease(next, receive, leased)) {
                break;
            }
            cases.add(MessagingCase.FOLLOWER_LEASED);
        }
        return received(leased);
    }

    private Stream<ModelElement> follower(ModelElement holder) {
        return withKeyOf(holder).filter(element -> element.blocked).min(KEY_ORDER).stream()
                .filter(next -> next.due <= clock.now() && next.expires > clock.now() && !isDeliveredAlone(next))
                .filter(next -> inFlightAfter(next).isEmpty());
    }

    /** Returns whether the receive may continue [Q10]. */
    private boolean lease(ModelElement element, DeliveryAction.Leasing receive, List<ModelElement> leased) {
        long inFlight =
                elements.values().stream().filter(ModelElement::isInFlight).count();
        if (!limits.admits(inFlight, cases) || limits.grants(leased.size() + 1, clock.now(), cases) == leased.size()) {
            return false;
        }
        boolean alone = isDeliveredAlone(element);
        if (!alone || leased.isEmpty()) {
            element.blocked = false;
            element.due = 0;
            element.receipt = receipts + 1;
            element.leaseEnd = clock.after(receive.leaseNanos());
            element.forClient = receive.forClient();
            element.attempts++;
            leased.add(element);
        }
        return !alone;
    }

    private boolean isDeliveredAlone(ModelElement element) {
        return 2 * element.attempts >= maxDeliveries() || element.isSuspect();
    }

    private int maxDeliveries() {
        return Objects.requireNonNull(settings.deliveries().maxDeliveries());
    }

    private Result received(List<ModelElement> leased) {
        limits.granted(leased.size(), clock);
        List<Long> attempts = leased.stream()
                .map(element -> element.forClient
                        ? AttemptCount.of(element.attempts, element.losses, element.redriven)
                        : element.attempts)
                .toList();
        return leased.isEmpty()
                ? Result.Received.NOTHING
                : new Result.Received(created, ++receipts, sequences(leased), attempts);
    }

    static List<Long> sequences(List<ModelElement> elements) {
        return elements.stream().map(element -> element.sequence).toList();
    }

    // ---- settling

    /** The element of a valid delivery, or null [Q2]. */
    @Nullable
    ModelElement leased(DeliveryRef id) {
        ModelElement element = id.created() == created ? elements.get(id.sequence()) : null;
        return element != null && element.receipt == id.receipt() && !clock.hasLeaseEnded(element.leaseEnd)
                ? element
                : null;
    }

    void ack(ModelElement element) {
        note(followsAnother(element), MessagingCase.FOLLOWER_ACKNOWLEDGED_FIRST);
        remove(element);
    }

    void nack(ModelElement element, boolean counted, long delayNanos) {
        note(!inFlightAfter(element).isEmpty(), MessagingCase.FOLLOWER_ENDED_BY_RETURN);
        note(followsAnother(element), MessagingCase.FOLLOWER_RETURNED);
        endLease(element, counted, delayNanos);
    }

    /** [Q45] */
    void abandon(ModelElement element, DeliveryAction.Abandon.Cause cause, long delayNanos) {
        if (cause != DeliveryAction.Abandon.Cause.EXPIRED) {
            element.losses = cause == DeliveryAction.Abandon.Cause.LOST
                    ? Math.min(3, element.losses + 1)
                    : Math.max(1, element.losses);
            endLease(element, false, delayNanos);
        } else if (element.redriven) {
            endLease(element, false, 0);
        } else {
            cases.add(MessagingCase.EXPIRED_WITH_CLIENT);
            element.attempts--;
            expire(element);
        }
    }

    /** [Q45] */
    void calledLate(DeliveryRef id) {
        ModelElement element = id.created() == created ? elements.get(id.sequence()) : null;
        if (clock.excusesExpiries && element != null && element.leaseExpired && element.losses > 0) {
            cases.add(MessagingCase.EXPIRY_EXCUSED);
            element.leaseExpired = false;
            element.losses = Math.max(1, element.losses - 1);
        }
    }

    private void expireLease(ModelElement element) {
        boolean isFree =
                element.forClient && (!element.isSuspect() || (clock.excusesExpiries && !element.leaseExpired));
        element.leaseExpired |= !isFree || clock.excusesExpiries;
        if (isFree) {
            cases.add(MessagingCase.LEASE_OF_CLIENT_LOST);
            abandon(element, DeliveryAction.Abandon.Cause.LOST, 0);
        } else {
            note(element.forClient, MessagingCase.SUSPECT_COUNTED);
            endLease(element, true, 0);
        }
    }

    private void endLease(ModelElement element, boolean counted, long delayNanos) {
        for (ModelElement later : inFlightAfter(element)) { // [Q41]
            later.receipt = 0;
            later.attempts--;
            later.losses = Math.max(later.losses, later.forClient ? 1 : 0);
            later.blocked = true;
        }
        element.blocked = followsAnother(element);
        element.receipt = 0;
        element.attempts -= counted ? 0 : 1;
        element.returned = true;
        element.due = delayNanos == 0 ? 0 : clock.after(delayNanos);
        if (counted && element.attempts >= maxDeliveries()) {
            deadLetter(element);
        } else if (element.expires <= clock.now()) {
            cases.add(MessagingCase.EXPIRED_WHEN_RETURNED);
            expire(element);
        } else {
            activateNext(element);
        }
    }

    void deadLetter(ModelElement element) {
        if (isTemporary()) { // [Q37]
            dropped++;
        } else {
            deadLetters.put(element.sequence, element.content);
        }
        remove(element);
    }

    private void expire(ModelElement element) {
        if (element.attempts > 0) {
            cases.add(MessagingCase.EXPIRED_AFTER_ATTEMPT);
            deadLetter(element);
        } else if (Boolean.TRUE.equals(settings.deliveries().deadLetterExpired())) {
            cases.add(MessagingCase.EXPIRED_AND_KEPT); // [Q48]
            deadLetter(element);
        } else {
            expired++;
            remove(element);
        }
    }

    private void remove(ModelElement element) {
        elements.remove(element.sequence);
        activateNext(element);
    }

    // ---- deadlines

    /** Ends all leases, delays and times to live that are due. Returns whether there were any. */
    boolean processDeadlines() {
        boolean any = false;
        for (ModelElement element = firstDue(); element != null; element = firstDue()) {
            any = true;
            if (element.isInFlight()) {
                note(!inFlightAfter(element).isEmpty(), MessagingCase.FOLLOWER_ENDED_BY_LEASE_EXPIRY);
                expireLease(element);
            } else if (element.expires <= clock.now()) {
                note(element.isReady(), MessagingCase.EXPIRED_WHILE_READY);
                note(element.blocked, MessagingCase.EXPIRED_WHILE_BLOCKED);
                expire(element);
            } else {
                element.due = 0;
            }
        }
        trimDeadLetters();
        return any;
    }

    private @Nullable ModelElement firstDue() {
        for (ModelElement element : elements.values()) {
            boolean delayEnded = !element.blocked && element.due != 0 && element.due <= clock.now();
            if (element.isInFlight()
                    ? clock.hasLeaseEnded(element.leaseEnd)
                    : delayEnded || element.expires <= clock.now()) {
                return element;
            }
        }
        return null;
    }

    // ---- ordering keys

    private Stream<ModelElement> withKeyOf(ModelElement element) {
        String key = element.key();
        return key == null ? Stream.empty() : elements.values().stream().filter(other -> key.equals(other.key()));
    }

    private List<ModelElement> inFlightAfter(ModelElement element) {
        return withKeyOf(element)
                .filter(other -> other.isInFlight() && other.sequence > element.sequence)
                .toList();
    }

    private boolean followsAnother(ModelElement element) {
        return withKeyOf(element).anyMatch(other -> other.isInFlight() && other.sequence < element.sequence);
    }

    /** Activates the first element of a key, unless the active one has been attempted [Q27]. */
    private void activateNext(ModelElement changed) {
        ModelElement first = withKeyOf(changed).min(KEY_ORDER).orElse(null);
        if (first != null
                && first.blocked
                && withKeyOf(changed).noneMatch(other -> !other.blocked && other.attempts > 0)) {
            withKeyOf(changed).forEach(other -> other.blocked = true);
            first.blocked = false;
            first.returned &= clock.keepsStrictRetries && isStrict() && first.due > clock.now();
            // During a grace period an expired element remains, but is not activated for delivery.
            first.due = first.due > clock.now() ? first.due : first.expires <= clock.now() ? clock.now() : 0;
        }
    }

    private void note(boolean occurred, MessagingCase which) {
        if (occurred) {
            cases.add(which);
        }
    }
}
