package io.ngrid.node.state;

import io.ngrid.node.state.queue.DeliveryRecord.Status;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** One queue and its dead letters as the rules have them: every element is looked at in every entry. */
final class DeliveryModel {
    static final class Element {
        boolean dead;
        Status place = Status.READY;
        int attempts;
        long end;
        long receipt;
    }

    final TreeMap<Long, Element> elements = new TreeMap<>();
    private final int mostDeliveries;
    private final boolean strict;
    private final long capacity;
    private final long[] receipts = new long[2];
    private long tail = 1;
    private long time;
    private long quietSince;
    private long quietUntil;
    long acked;
    long polled;
    long cleared;
    long offered;

    DeliveryModel(int mostDeliveries, boolean strict, long capacity) {
        this.mostDeliveries = mostDeliveries;
        this.strict = strict;
        this.capacity = capacity;
    }

    void entry(long now, boolean isNoOp) {
        if (isNoOp) {
            quietSince = time < quietUntil ? quietSince : time;
            quietUntil = now + 5_000_000_000L;
        }
        time = now;
        if (now < quietUntil) {
            return;
        }
        for (Element element : elements.values()) {
            if (element.place != Status.READY && element.end <= now) {
                giveBack(element, element.place == Status.IN_FLIGHT, 0);
            }
        }
    }

    private static long up(long end) {
        return (end + 9_999_999) / 10_000_000 * 10_000_000;
    }

    private void giveBack(Element element, boolean counted, long delay) {
        boolean over = counted && !element.dead && mostDeliveries > 0 && element.attempts >= mostDeliveries;
        element.receipt = 0;
        element.place = delay > 0 && !over ? Status.RETURNED : Status.READY;
        element.end = up(time + delay);
        if (over) {
            bury(element);
        }
    }

    private static void bury(Element element) {
        element.dead = true;
        element.attempts = 0;
        element.receipt = 0;
        element.place = Status.READY;
    }

    List<Long> ready(boolean dead) {
        List<Long> ready = new ArrayList<>();
        elements.forEach((sequence, element) -> {
            if (element.place == Status.READY && element.dead == dead) {
                ready.add(sequence);
            }
        });
        return ready;
    }

    private boolean isBlocked(boolean dead) {
        return strict
                && !dead
                && elements.values().stream().anyMatch(element -> !element.dead && element.place.blocksStrictQueue());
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
            element.place = delay > 0 ? Status.DELAYED : Status.READY;
            element.end = up(time + delay);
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

    /** Sequences with their attempts. */
    Map<Long, Integer> receive(boolean dead, int max, long lease) {
        Map<Long, Integer> taken = new TreeMap<>();
        for (long sequence : isBlocked(dead) ? List.<Long>of() : ready(dead)) {
            Element element = elements.get(sequence);
            boolean alone =
                    !dead && mostDeliveries > 0 && element.attempts > 0 && 2 * element.attempts >= mostDeliveries;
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
            element.place = Status.IN_FLIGHT;
            element.end = up(time + lease);
            element.receipt = receipts[queue];
        }
        return taken;
    }

    boolean isValid(boolean dead, long sequence, long receipt) {
        Element element = elements.get(sequence);
        if (element == null
                || element.dead != dead
                || element.place != Status.IN_FLIGHT
                || element.receipt != receipt) {
            return false;
        }
        return time < (element.end > quietSince ? Math.max(element.end, quietUntil) : element.end);
    }

    void ack(long sequence) {
        elements.remove(sequence);
        acked++;
    }

    void nack(long sequence, boolean counted, long delay) {
        Element element = elements.get(sequence);
        element.attempts -= counted ? 0 : 1;
        giveBack(element, counted, delay);
    }

    void extend(long sequence, long lease) {
        Element element = elements.get(sequence);
        element.end = Math.max(element.end, up(time + lease));
    }

    void reject(long sequence) {
        Element element = elements.get(sequence);
        if (element.dead) {
            giveBack(element, true, 0);
        } else {
            bury(element);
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

    void clear(boolean dead) {
        long before = elements.size();
        elements.values().removeIf(element -> element.dead == dead);
        cleared += before - elements.size();
    }

    /** When something ends next; never before the quiet is over. */
    long nextDeadline() {
        long next = elements.values().stream()
                .filter(element -> element.place != Status.READY)
                .mapToLong(element -> element.end)
                .min()
                .orElse(Long.MAX_VALUE);
        return next == Long.MAX_VALUE ? next : Math.max(time + 1, Math.max(next, quietUntil));
    }
}
