package io.ngrid.power;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Records the calls since the last audit, and checks the content after a power cut against them. An unacknowledged call
 * may or may not have taken effect. The audit resolves that, and its result is the baseline for the next audit.
 *
 * <p>An element ID is {@code producer:sequence}. Each producer offers one element at a time, and a single caller polls
 * and puts.
 */
final class Ledger {
    private static final int IDS_SHOWN = 5;

    private final Map<String, List<String>> offersByProducer = new LinkedHashMap<>();
    private final Set<String> acknowledgedOffers = new LinkedHashSet<>();
    private final List<String> polled = new ArrayList<>();
    private final Set<String> polledBeforeBaseline = new HashSet<>();
    private final Map<String, String> entries = new HashMap<>();
    private final Map<String, String> pendingPuts = new HashMap<>();
    private List<String> baseline = List.of();
    private int pendingPollSize;
    private long offers;
    private long polls;
    private long puts;

    void offering(String id) {
        String producer = id.substring(0, id.indexOf(':'));
        offersByProducer.computeIfAbsent(producer, name -> new ArrayList<>()).add(id);
    }

    void offered(String id) {
        acknowledgedOffers.add(id);
        offers++;
    }

    void polling(int maxElements) {
        pendingPollSize = maxElements;
    }

    void polled(List<String> ids) {
        pendingPollSize = 0;
        polled.addAll(ids);
        polls += ids.size();
    }

    void putting(String key, String value) {
        pendingPuts.put(key, value);
    }

    void put(String key, String value) {
        pendingPuts.remove(key);
        entries.put(key, value);
        puts++;
    }

    /** The number of acknowledged offers in the whole run. */
    long offers() {
        return offers;
    }

    String totals() {
        return "offered=" + offers + " polled=" + polls + " put=" + puts;
    }

    /**
     * Checks the content of the queue, head first, and of the map. No caller may be running.
     *
     * @throws Violation if no outcome of the unacknowledged calls explains it
     */
    void audit(List<String> queue, Map<String, String> map) {
        List<String> observed = concat(polled, queue);
        checkLoss(queue, observed);
        checkOrigin(queue, observed);
        checkOrder(observed);
        checkEntries(map);

        baseline = List.copyOf(queue);
        polledBeforeBaseline.addAll(polled);
        polled.clear();
        offersByProducer.clear();
        acknowledgedOffers.clear();
        pendingPollSize = 0;
        entries.putAll(map);
        pendingPuts.clear();
    }

    /**
     * Only an unacknowledged poll can explain missing elements, and only those between the last polled element and the
     * head.
     */
    private void checkLoss(List<String> queue, List<String> observed) {
        Set<String> missing = new LinkedHashSet<>(concat(baseline, acknowledgedOffers));
        missing.removeAll(Set.copyOf(observed));
        if (missing.size() > pendingPollSize) {
            failIfAny("LOST", "acknowledged elements are missing", missing);
        }
        for (String id : missing) {
            for (List<String> order : knownOrders()) {
                int at = order.indexOf(id);
                if (at >= 0
                        && (order.subList(0, at).stream().anyMatch(queue::contains)
                                || order.subList(at, order.size()).stream().anyMatch(polled::contains))) {
                    failIfAny("LOST", "an acknowledged element is missing, and was not at the head", List.of(id));
                }
            }
        }
    }

    private void checkOrigin(List<String> queue, List<String> observed) {
        Set<String> justPolled = Set.copyOf(polled);
        Stream<String> returned = Stream.concat(
                observed.stream().filter(polledBeforeBaseline::contains),
                queue.stream().filter(justPolled::contains));
        failIfAny("RETURNED", "polled elements came back", returned.toList());

        Set<String> once = new HashSet<>();
        failIfAny(
                "DUPLICATED",
                "elements appeared twice",
                observed.stream().filter(id -> !once.add(id)).toList());

        knownOrders().forEach(order -> order.forEach(once::remove));
        failIfAny("INVENTED", "elements were never offered, or were absent at an earlier audit", once);
    }

    private void checkOrder(List<String> observed) {
        for (List<String> order : knownOrders()) {
            List<String> actual =
                    observed.stream().filter(Set.copyOf(order)::contains).toList();
            List<String> expected =
                    order.stream().filter(Set.copyOf(actual)::contains).toList();
            for (int i = 0; i < expected.size(); i++) {
                if (!expected.get(i).equals(actual.get(i))) {
                    throw new Violation("REORDERED", actual.get(i) + " has overtaken " + expected.get(i));
                }
            }
        }
    }

    private void checkEntries(Map<String, String> map) {
        for (String key : concat(entries.keySet(), map.keySet())) {
            String actual = map.get(key);
            boolean pending = actual != null && actual.equals(pendingPuts.get(key));
            if (!pending && !Objects.equals(actual, entries.get(key))) {
                throw new Violation(
                        entries.containsKey(key) ? "LOST" : "INVENTED",
                        "key " + key + " has the value " + actual + " instead of " + entries.get(key));
            }
        }
    }

    /** The baseline, and for each producer the baseline followed by its offers. Different producers may interleave freely. */
    private List<List<String>> knownOrders() {
        return Stream.concat(
                        Stream.of(baseline), offersByProducer.values().stream().map(ids -> concat(baseline, ids)))
                .toList();
    }

    private static void failIfAny(String rule, String what, Collection<String> ids) {
        if (!ids.isEmpty()) {
            throw new Violation(
                    rule,
                    what + ": " + ids.stream().limit(IDS_SHOWN).toList()
                            + (ids.size() > IDS_SHOWN ? " and " + (ids.size() - IDS_SHOWN) + " more" : ""));
        }
    }

    private static List<String> concat(Collection<String> first, Collection<String> second) {
        return Stream.concat(first.stream(), second.stream()).toList();
    }
}
