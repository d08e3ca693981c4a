package io.ngrid.node.state;

import io.ngrid.api.ElementState;
import io.ngrid.node.state.queue.DeliveryRecord.Status;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** A naive reference model of one queue and its dead letters. It scans every element on every entry. */
final class DeliveryModel {
    static final class Element {
        boolean dead;
        Status status = Status.READY;
        int attempts;
        long deadline;
        long receipt;
    }

    final TreeMap<Long, Element> elements = new TreeMap<>();
    private final int maxDeliveries;
    private final boolean strict;
    private final long capacity;
    private final long[] receipts = new long[2];
    private long tail = 1;
    private long time;
    private long graceStart;
    private long graceEnd;
    private long delayGraceEnd;
    long acked;
    long polled;
    long cleared;
    long offered;
    boolean paused;

    DeliveryModel(int maxDeliveries, boolean strict, long capacity) {
        this.maxDeliveries = maxDeliveries;
        this.strict = strict;
        this.capacity = capacity;
    }

    void noOp(long now, boolean planned) {
        graceStart = time < graceEnd ? graceStart : time;
        graceEnd = now + 5_000_000_000L;
        delayGraceEnd = planned ? delayGraceEnd : graceEnd;
        time = now;
    }

    private long dueTime(Element element) {
        return Math.max(element.deadline, element.status == Status.IN_FLIGHT ? graceEnd : delayGraceEnd);
    }

    void entry(long now) {
        time = now;
        for (Element element : elements.values()) {
            if (element.status != Status.READY && dueTime(element) <= now) {
                endAttempt(element, element.status == Status.IN_FLIGHT, 0);
            }
        }
    }

    private static long roundUp(long deadline) {
        return (deadline + 9_999_999) / 10_000_000 * 10_000_000;
    }

    private void endAttempt(Element element, boolean counted, long delay) {
        boolean exhausted = counted && !element.dead && maxDeliveries > 0 && element.attempts >= maxDeliveries;
        element.receipt = 0;
        element.status = delay > 0 && !exhausted ? Status.RETURNED : Status.READY;
        element.deadline = roundUp(time + delay);
        if (exhausted) {
            deadLetter(element);
        }
    }

    private static void deadLetter(Element element) {
        element.dead = true;
        element.attempts = 0;
        element.receipt = 0;
        element.status = Status.READY;
    }

    List<Long> ready(boolean dead) {
        List<Long> ready = new ArrayList<>();
        elements.forEach((sequence, element) -> {
            if (element.status == Status.READY && element.dead == dead) {
                ready.add(sequence);
            }
        });
        return ready;
    }

    private boolean isBlocked(boolean dead) {
        if (paused && !dead) {
            return true;
        }
        return strict
                && !dead
                && elements.values().stream()
                        .anyMatch(element -> !element.dead
                                && (element.status == Status.IN_FLIGHT || element.status == Status.RETURNED));
    }

    private long present() {
        return elements.values().stream().filter(element -> !element.dead).count();
    }

    boolean offer(int count, long delay) {
        if (present() + count > capacity) {
            return false;
        }
        for (int i = 0; i < count; i++) {
            Element element = new Element();
            element.status = delay > 0 ? Status.DELAYED : Status.READY;
            element.deadline = roundUp(time + delay);
            elements.put(tail++, element);
        }
        offered += count;
        return true;
    }

    List<Long> poll(boolean dead, int max) {
        List<Long> taken = isBlocked(dead) ? List.of() : ready(dead);
        taken = taken.subList(0, Math.min(max, taken.size()));
        taken.forEach(elements::remove);
        polled += taken.size();
        return taken;
    }

    /** Returns the attempts of the received elements, by sequence. */
    Map<Long, Integer> receive(boolean dead, int max, long lease) {
        Map<Long, Integer> taken = new TreeMap<>();
        for (long sequence : isBlocked(dead) ? List.<Long>of() : ready(dead)) {
            Element element = elements.get(sequence);
            boolean alone = !dead && maxDeliveries > 0 && element.attempts > 0 && 2 * element.attempts >= maxDeliveries;
            if (taken.size() == max || alone && !taken.isEmpty()) {
                break;
            }
            taken.put(sequence, ++element.attempts);
            if (alone) {
                break;
            }
        }
        int queue = dead ? 1 : 0;
        receipts[queue] += taken.isEmpty() ? 0 : 1;
        for (long sequence : taken.keySet()) {
            Element element = elements.get(sequence);
            element.status = Status.IN_FLIGHT;
            element.deadline = roundUp(time + lease);
            element.receipt = receipts[queue];
        }
        return taken;
    }

    boolean isValid(boolean dead, long sequence, long receipt) {
        Element element = elements.get(sequence);
        if (element == null
                || element.dead != dead
                || element.status != Status.IN_FLIGHT
                || element.receipt != receipt) {
            return false;
        }
        return time < (element.deadline > graceStart ? Math.max(element.deadline, graceEnd) : element.deadline);
    }

    void ack(long sequence) {
        elements.remove(sequence);
        acked++;
    }

    void nack(long sequence, boolean counted, long delay) {
        Element element = elements.get(sequence);
        element.attempts -= counted ? 0 : 1;
        endAttempt(element, counted, delay);
    }

    void extend(long sequence, long lease) {
        Element element = elements.get(sequence);
        element.deadline = Math.max(element.deadline, roundUp(time + lease));
    }

    void reject(long sequence) {
        Element element = elements.get(sequence);
        if (element.dead) {
            endAttempt(element, true, 0);
        } else {
            deadLetter(element);
        }
    }

    int redrive(int max) {
        int count = 0;
        for (long sequence : ready(true)) {
            if (count == max || present() >= capacity) {
                break;
            }
            elements.put(sequence, new Element());
            count++;
        }
        return count;
    }

    /** The element that an operator addresses through the queue, or through its dead-letter queue. */
    private @Nullable Element find(boolean dead, long sequence) {
        Element element = elements.get(sequence);
        return element == null || (dead && !element.dead) ? null : element;
    }

    boolean delete(boolean dead, long sequence) {
        if (find(dead, sequence) == null) {
            return false;
        }
        elements.remove(sequence);
        cleared++;
        return true;
    }

    boolean retry(long sequence) {
        Element element = find(true, sequence);
        if (element == null || element.status == Status.IN_FLIGHT || present() >= capacity) {
            return false;
        }
        elements.put(sequence, new Element());
        return true;
    }

    boolean deliverNow(boolean dead, long sequence) {
        Element element = elements.get(sequence);
        if (element == null || element.dead != dead || state(element) != ElementState.DELAYED) {
            return false;
        }
        element.status = Status.READY;
        return true;
    }

    /** Moves an element to the end of the queue. Returns its new sequence, or 0. */
    long move(boolean dead, long sequence, boolean keepsDelay) {
        Element element = find(dead, sequence);
        if (element == null || (element.dead && present() >= capacity)) {
            return 0;
        }
        boolean waits = !element.dead && state(element) == ElementState.DELAYED;
        delete(dead, sequence);
        offer(1, keepsDelay && waits ? Math.max(0, element.deadline - time) : 0);
        return tail - 1;
    }

    List<Long> list(ElementState wanted) {
        return elements.entrySet().stream()
                .filter(entry -> wanted == (entry.getValue().dead ? ElementState.DEAD : state(entry.getValue())))
                .map(Map.Entry::getKey)
                .toList();
    }

    private static ElementState state(Element element) {
        return switch (element.status) {
            case BLOCKED -> throw new AssertionError("this model has no ordering keys");
            case READY -> ElementState.READY;
            case IN_FLIGHT -> ElementState.IN_FLIGHT;
            case DELAYED, RETURNED -> ElementState.DELAYED;
        };
    }

    void clear(boolean dead) {
        long before = elements.size();
        elements.values().removeIf(element -> element.dead == dead);
        cleared += before - elements.size();
    }

    /** The next deadline, which is never within the grace period. */
    long nextDeadline() {
        long next = elements.values().stream()
                .filter(element -> element.status != Status.READY)
                .mapToLong(this::dueTime)
                .min()
                .orElse(Long.MAX_VALUE);
        return Math.max(time + 1, next);
    }
}
