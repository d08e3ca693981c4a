package io.ngrid.node.loop.leader;

import io.ngrid.api.FullPolicy;
import io.ngrid.node.command.Action;
import io.ngrid.node.command.CompositeAction;
import io.ngrid.node.rpc.Request;
import io.ngrid.node.rpc.Response;
import io.ngrid.node.state.ExpectedElements;
import io.ngrid.node.state.GridState;
import io.ngrid.node.state.RoomDemand;
import io.ngrid.node.state.queue.DeliveryLimits;
import io.ngrid.node.state.queue.KeyDeliveries;
import io.ngrid.node.state.queue.ReadOnlyQueue;
import io.ngrid.spi.Member;
import io.ngrid.spi.settings.DeliveryRate;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Tracks which nodes wait for elements or for free capacity, and wakes them [S5]. Not durable: proxies register again
 * with each new leader. A wake is a hint to propose, not a reservation.
 */
final class WakeScheduler {
    /** Maximum outstanding wakes per queue and node. A node cannot have more calls in flight, whatever it reports. */
    static final int MAX_OUTSTANDING = 1_024;

    /**
     * The pause after a woken offer did not fit. Room for one element may not suffice for a batch or a large element,
     * and without the pause the waiting callers would write one useless entry after another.
     */
    static final long PAUSE_NANOS = 50_000_000L;

    /** What each byte of such an offer adds to the pause, so that they write at most 1 MB/s to the log. */
    static final long PAUSE_NANOS_PER_BYTE = 1_000;

    /**
     * The additional pause after all waiters have failed. Nodes report only counts, so a caller that fits may have
     * replaced one that has failed.
     */
    static final long RETRY_NANOS = 30_000_000_000L;

    /** At a high rate, the grants of this time share a turn of the event loop. */
    private static final long MIN_TIMER_NANOS = 1_000_000;

    /** How often the keys of a fair queue are examined while a wake is outstanding for each one that is due. */
    private static final long KEY_TIMER_NANOS = 10_000_000;

    /** How long the failed offers of a queue are remembered without a waiter. A step waits again only after its result. */
    private static final long MEMORY_NANOS = 5_000_000_000L;

    /** How long room is gathered for a step while the queue does not change. */
    static final long GATHERING_NANOS = 5_000_000_000L;

    /** How long room is gathered for one step at most, in case it has left or can never fit. */
    static final long MAX_GATHERING_NANOS = 30_000_000_000L;

    /** @param name the name of the queue, or its {@linkplain Request.Interest#ofPolls name for polls} */
    private record Key(String name, boolean room) {
        String queue() {
            return Request.Interest.queueOf(name);
        }

        boolean isOfPolls() {
            return !name.equals(queue());
        }
    }

    /** A wake is outstanding until its proposal is applied, it is declined, its connection breaks, or it expires. */
    private static final class Outstanding {
        final Member member;
        final long expiresNanos;
        final long logTime;
        boolean proposed;
        boolean isStep;

        @Nullable
        RoomDemand offered; // if it is a wake for room

        Outstanding(Member member, long expiresNanos, long logTime) {
            this.member = member;
            this.expiresNanos = expiresNanos;
            this.logTime = logTime;
        }
    }

    /** The elements that a proposal will probably make ready. */
    private record Expected(Proposal proposal, int count) {}

    /** Withholds the wakes of a queue until a gateway's step fits, because smaller offers would take each place as it becomes free. */
    private static final class Gathering {
        final Member member;
        final RoomDemand demand;
        private final long startNanos;
        private long changeNanos;
        private long size;

        /** Whether the step has been woken. */
        boolean woken;

        Gathering(Member member, RoomDemand demand, long nowNanos) {
            this.member = member;
            this.demand = demand;
            startNanos = nowNanos;
            changeNanos = nowNanos;
        }

        boolean hasExpired(ReadOnlyQueue queue, long nowNanos) {
            changeNanos = queue.totalSize() == size ? changeNanos : nowNanos;
            size = queue.totalSize();
            return nowNanos - changeNanos >= GATHERING_NANOS || nowNanos - startNanos >= MAX_GATHERING_NANOS;
        }
    }

    private static final class WaitList {
        final Key key;
        final LinkedHashMap<Member, Integer> waiters = new LinkedHashMap<>();
        final SequencedMap<Long, Outstanding> outstanding = new LinkedHashMap<>();
        private final Map<Member, Integer> unproposed = new HashMap<>();
        private final Deque<Expected> expected = new ArrayDeque<>();
        private long expectedCount;
        private @Nullable RoomDemand tooLarge; // the last woken offer, if it did not fit
        private long pauseEndsNanos;

        private @Nullable Gathering gathering;

        /** The woken offers that have not fitted since the queue last changed. Each counts twice, except a step, which gets two turns. */
        private int failures;

        private @Nullable ReadOnlyQueue examined;

        WaitList(Key key) {
            this.key = key;
        }

        /** The maximum number of outstanding wakes, given the available elements or capacity. */
        @SuppressWarnings("ReferenceEquality") // the state is immutable, so an unchanged queue is the same object
        long limit(GridState state, long nowNanos) {
            long applied = state.awaitedCount(key.queue(), key.room);
            long ready = Math.min(applied, isExclusive(state) ? 1 : Integer.MAX_VALUE) + expectedCount();
            if (waiters.isEmpty() && nowNanos - pauseEndsNanos >= MEMORY_NANOS) {
                tooLarge = null;
            }
            RoomDemand last = tooLarge;
            ReadOnlyQueue queue = last == null ? null : state.queue(key.queue());
            failures = queue == examined || examined == null ? failures : 0;
            examined = queue;
            if (last == null || state.hasRoom(key.queue(), last.count(), last.bytes())) {
                return ready;
            }
            long delay = failures < 2 * rotation() ? 0 : RETRY_NANOS;
            return nowNanos - pauseEndsNanos >= delay ? Math.min(1, ready) : 0;
        }

        /** One receive blocks a strict queue. If several nodes were woken, the one nearest to the leader would always get the element. */
        private boolean isExclusive(GridState state) {
            ReadOnlyQueue queue = key.room ? null : state.queue(key.queue());
            return queue != null && queue.isStrict() && queue.totals().receipts() > 0;
        }

        /**
         * Sets the number of a node's waiters. One that leaves without a wake may be one that has failed, so the others
         * keep their remaining wakes, and get at least one.
         */
        void setWaiters(Member member, int count) {
            boolean mayHaveFailed = failures > 0
                    && count < waiters.getOrDefault(member, 0)
                    && outstanding.values().stream().noneMatch(wake -> wake.member.equals(member));
            long remaining = mayHaveFailed ? Math.max(1, 2 * rotation() - failures) : 0;
            if (count > 0) {
                waiters.put(member, count);
            } else {
                waiters.remove(member);
            }
            if (mayHaveFailed) {
                failures = (int) Math.max(0, 2 * rotation() - remaining);
            }
        }

        void expect(Proposal proposal, int count) {
            expected.add(new Expected(proposal, count));
            expectedCount += count;
        }

        /** The number of elements in proposals that are not applied yet. */
        long expectedCount() {
            while (!expected.isEmpty() && expected.element().proposal().outcome != null) {
                expectedCount -= expected.remove().count();
            }
            return expectedCount;
        }

        /** The number of wakes after which each waiter has had one. */
        private long rotation() {
            return (long) waiters.size() * waiters.values().stream().reduce(0, Math::max);
        }

        void wake(long number, Outstanding wake) {
            outstanding.put(number, wake);
            unproposed.merge(wake.member, 1, Integer::sum);
        }

        void proposed(long number, @Nullable RoomDemand offer) {
            Outstanding wake = outstanding.get(number);
            if (wake != null && !wake.proposed) {
                wake.proposed = true;
                wake.offered = offer;
                unproposed.merge(wake.member, -1, Integer::sum);
            }
        }

        void end(long number) {
            proposed(number, null);
            outstanding.remove(number);
        }

        void applied(long number, boolean noOp, long nowNanos) {
            Outstanding wake = outstanding.get(number);
            tooLarge = noOp && wake != null ? wake.offered : null;
            gathering = gathering != null && gathering.woken ? null : gathering;
            boolean isStep = wake != null && wake.isStep;
            // A single offer that has merely lost a race must not keep a larger step from gathering.
            if (wake != null
                    && tooLarge != null
                    && isStep
                    && (gathering == null ? failures == 0 : gathering.demand.count() == 1 && tooLarge.count() > 1)) {
                gathering = new Gathering(wake.member, tooLarge, nowNanos);
            }
            failures = tooLarge == null ? 0 : failures + (isStep ? 1 : 2);
            pauseEndsNanos = nowNanos + PAUSE_NANOS + (tooLarge == null ? 0 : tooLarge.bytes() * PAUSE_NANOS_PER_BYTE);
        }

        /** Whether only a change of the waiters, the wakes or the queue can lead to another wake. */
        boolean isIdle() {
            return tooLarge == null && gathering == null;
        }

        int available(Member member) {
            return Math.min(MAX_OUTSTANDING, waiters.getOrDefault(member, 0)) - unproposed.getOrDefault(member, 0);
        }
    }

    private final BiConsumer<Member, Response.Wake> out;
    private final long lifetimeNanos;
    private final Map<Key, WaitList> queues = new LinkedHashMap<>();
    private final Map<Long, WaitList> listsByWake = new HashMap<>();

    /** The wakes that have no proposal yet. All have one lifetime, so they are in the order of their expiry. */
    private final SequencedMap<Long, Outstanding> expiring = new LinkedHashMap<>();

    /** The lists that the next {@link #dispatch} visits: those that have changed or are not idle [Q35]. */
    private final Set<WaitList> active = new LinkedHashSet<>();

    /** The lists that wait for the next grant of their queue's rate. They are not active meanwhile [Q35]. */
    private final GrantTimers<WaitList> timers = new GrantTimers<>();

    private final LongSupplier logTime;
    private boolean hasPollLists;
    private long lastNumber;
    private long lastDispatchNanos;

    WakeScheduler(long lifetimeNanos, LongSupplier logTime, BiConsumer<Member, Response.Wake> out) {
        this.logTime = logTime;
        this.lifetimeNanos = lifetimeNanos;
        this.out = out;
    }

    void setInterest(Member from, String queue, boolean room, int waiters) {
        WaitList list = queues.computeIfAbsent(new Key(queue, room), WaitList::new);
        hasPollLists |= list.key.isOfPolls();
        list.setWaiters(from, waiters);
        active.add(list);
    }

    /** Called when an entry may have changed the ready elements or the free capacity of a queue. */
    void queueChanged(String queue) {
        activate(new Key(queue, false));
        activate(new Key(queue, true));
        if (hasPollLists) {
            activate(new Key(Request.Interest.ofPolls(queue), false));
        }
    }

    private void activate(Key key) {
        WaitList list = queues.get(key);
        if (list != null) {
            active.add(list);
        }
    }

    /** Wakes the consumers of the elements that a proposal adds, so that their receives follow it in the log without waiting for its commit. */
    void offered(Proposal proposal, Action action, int times, GridState state) {
        if (queues.isEmpty()) {
            return;
        }
        ExpectedElements.of(state, action, (queue, count) -> {
            WaitList list = queues.get(new Key(queue, false));
            if (list != null) {
                list.expect(proposal, count * times);
                active.add(list);
                dispatch(list, state, lastDispatchNanos);
            }
        });
    }

    /** Whether a wake is for an element that the applied state does not show yet. */
    boolean isEarly(long number) {
        WaitList list = listsByWake.get(number);
        return list != null && list.expectedCount() > 0;
    }

    void proposed(long number, Action action, GridState state) {
        WaitList list = listsByWake.get(number);
        Outstanding wake = list == null ? null : list.outstanding.get(number);
        if (list != null && wake != null) {
            wake.isStep = action instanceof CompositeAction.Atomically;
            list.proposed(number, list.key.room ? RoomDemand.of(state, action, list.key.queue()) : null);
            expiring.remove(number);
            active.add(list);
        }
    }

    /**
     * Completes a wake whose proposal was applied.
     *
     * @param noOp whether the proposal found no element or too little capacity
     */
    void applied(long number, boolean noOp, long nowNanos) {
        WaitList list = listsByWake.get(number);
        if (list != null) {
            list.applied(number, noOp, nowNanos);
        }
        complete(number);
    }

    /** Completes a wake that was declined, or whose proposal was rejected. */
    void complete(long number) {
        WaitList list = listsByWake.remove(number);
        if (list != null) {
            list.end(number);
            expiring.remove(number);
            active.add(list);
        }
    }

    void disconnected(Member member) {
        for (WaitList list : queues.values()) {
            list.outstanding.entrySet().stream()
                    .filter(wake -> wake.getValue().member.equals(member))
                    .map(Map.Entry::getKey)
                    .toList()
                    .forEach(this::complete);
            if (list.waiters.containsKey(member)) {
                list.setWaiters(member, 0);
                active.add(list);
            }
        }
    }

    /** Sends as many wakes as there are elements or free slots. Called whenever either may have changed, and periodically. */
    void dispatch(GridState state, long nowNanos) {
        lastDispatchNanos = nowNanos;
        timers.removeDue(logTime, active::add);
        while (!expiring.isEmpty()) {
            Map.Entry<Long, Outstanding> oldest = expiring.firstEntry();
            if (oldest.getValue().expiresNanos - nowNanos > 0) {
                break;
            }
            complete(oldest.getKey());
        }
        for (WaitList list : List.copyOf(active)) {
            dispatch(list, state, nowNanos);
        }
    }

    private void dispatch(WaitList list, GridState state, long nowNanos) {
        long ready = withinLimits(list, state, list.limit(state, nowNanos));
        list.gathering =
                list.gathering != null && gathers(list, list.gathering, state, nowNanos) ? list.gathering : null;
        while (list.gathering == null && list.outstanding.size() < ready && wakeNext(list, member -> true, nowNanos)) {
            // wake the next waiter
        }
        if (list.isIdle()) {
            active.remove(list);
            if (list.waiters.isEmpty() && list.outstanding.isEmpty()) {
                queues.remove(list.key);
                timers.remove(list);
            }
        }
    }

    /**
     * Lowers a number of wakes to what the limits of the queue grant [Q56]. Each outstanding wake is assumed to use one grant, so that the
     * next is sent on time even if a commit takes longer than the interval.
     */
    private long withinLimits(WaitList list, GridState state, long wakes) {
        ReadOnlyQueue queue = list.key.room ? null : state.queue(list.key.queue());
        if (queue == null || !DeliveryLimits.applyTo(queue)) {
            return wakes;
        }
        long room = list.key.isOfPolls() ? Long.MAX_VALUE : DeliveryLimits.inFlightRoom(queue);
        long now = logTime.getAsLong();
        long allowed = queue.isFair() ? withinKeyLimits(list, queue, room, now) : Math.min(wakes, room);
        DeliveryRate rate = DeliveryLimits.rate(queue);
        if (rate == null) {
            return allowed;
        }
        long demand = list.outstanding.isEmpty()
                ? now
                : list.outstanding.sequencedValues().getFirst().logTime;
        long next = DeliveryLimits.nextGrant(queue, demand);
        long interval = DeliveryLimits.intervalNanos(queue, rate);
        long grants = now < next ? 0 : 1 + (now - next) / interval;
        if (grants < allowed && !list.waiters.isEmpty()) {
            timers.set(list, next + grants * interval);
        }
        return Math.min(allowed, grants);
    }

    /** The number of wakes that the keys of a fair queue allow, up to the room for elements in flight [Q59]. */
    private long withinKeyLimits(WaitList list, ReadOnlyQueue queue, long room, long now) {
        long waiters = list.waiters.values().stream()
                .mapToLong(count -> Math.min(MAX_OUTSTANDING, count))
                .sum();
        long wanted = Math.min(room, list.outstanding.size() + waiters);
        long grantable = KeyDeliveries.grantable(queue, now, wanted);
        if (grantable < Math.min(wanted, queue.available()) && waiters > 0) {
            // The state knows only the earliest time of all keys, which is in the past while any of them is due.
            timers.set(list, grantable == 0 ? KeyDeliveries.earliest(queue) : now + KEY_TIMER_NANOS);
        }
        return Math.min(room, grantable + list.expectedCount());
    }

    /** The latest time for the next {@link #dispatch}, or {@link Long#MAX_VALUE}. */
    long nextNanos() {
        return timers.isEmpty()
                ? Long.MAX_VALUE
                : lastDispatchNanos + Math.max(MIN_TIMER_NANOS, timers.next() - logTime.getAsLong());
    }

    /** Wakes the node of a step alone once the step fits. Returns false if the other waiters may be woken again. */
    private boolean gathers(WaitList list, Gathering step, GridState state, long nowNanos) {
        ReadOnlyQueue queue = state.queue(list.key.queue());
        if (queue == null
                || queue.settings().fullPolicy() != FullPolicy.REJECT
                || !queue.hasRoomWhenEmpty(step.demand.count(), step.demand.bytes())
                || step.hasExpired(queue, nowNanos)
                || (step.woken && list.outstanding.isEmpty())) {
            return false;
        }
        if (list.outstanding.isEmpty() && queue.hasRoom(step.demand.count(), step.demand.bytes())) {
            step.woken = wakeNext(list, step.member::equals, nowNanos);
            return step.woken;
        }
        return true;
    }

    private boolean wakeNext(WaitList list, Predicate<Member> eligible, long nowNanos) {
        for (Map.Entry<Member, Integer> entry : list.waiters.entrySet()) {
            Member member = entry.getKey();
            if (list.available(member) > 0 && eligible.test(member)) {
                long number = ++lastNumber;
                Outstanding wake = new Outstanding(member, nowNanos + lifetimeNanos, logTime.getAsLong());
                list.wake(number, wake);
                expiring.put(number, wake);
                listsByWake.put(number, list);
                Integer count = entry.getValue();
                list.waiters.remove(member); // round robin: move the node to the back
                list.waiters.put(member, count);
                out.accept(member, new Response.Wake(list.key.name, list.key.room, number));
                return true;
            }
        }
        return false;
    }
}
