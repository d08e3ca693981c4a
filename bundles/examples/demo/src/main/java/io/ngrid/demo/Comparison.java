package io.ngrid.demo;

import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Compares the offers that were acknowledged to a producer with the elements that a consumer received. As a program, it
 * prints a one-line summary and exits with status 0 only if the check passes.
 *
 * @param offered the number of acknowledged offers, plus offers of unknown outcome that were delivered
 * @param delivered the number of distinct elements received
 * @param lost the number of elements that were acknowledged but never received
 * @param duplicated the number of elements received more than once or never offered
 * @param reordered the number of elements received out of their producer thread's order
 * @param unknownOffers the number of offers of unknown outcome
 * @param unknownPolls the number of polls of unknown outcome, each of which may have lost an element
 * @param failoverMillis the longest gap between two acknowledged offers
 */
public record Comparison(
        long offered,
        long delivered,
        long lost,
        long duplicated,
        long reordered,
        long unknownOffers,
        long unknownPolls,
        long failoverMillis) {
    /**
     * Compares two ledgers.
     *
     * @param producer the producer's ledger
     * @param consumer the consumer's ledger
     * @return the result
     */
    public static Comparison of(Ledger producer, Ledger consumer) {
        List<String> acked = producer.elements("ok");
        List<String> unknown = producer.elements("unknown");
        List<String> received = consumer.elements("ok");
        Set<String> offered = new HashSet<>(acked);
        offered.addAll(unknown);

        Set<String> seen = new HashSet<>();
        Map<String, Long> lastByThread = new HashMap<>();
        long duplicated = 0;
        long reordered = 0;
        for (String element : received) {
            if (!offered.contains(element) || !seen.add(element)) {
                duplicated++;
                continue;
            }
            String thread = element.substring(0, element.lastIndexOf('-'));
            long number = Long.parseLong(element.substring(element.lastIndexOf('-') + 1));
            Long last = lastByThread.get(thread);
            if (last != null && number < last) {
                reordered++;
            } else {
                lastByThread.put(thread, number);
            }
        }
        long lost = acked.stream().filter(element -> !seen.contains(element)).count();
        long deliveredUnknown = unknown.stream().filter(seen::contains).count();
        return new Comparison(
                acked.size() + deliveredUnknown,
                seen.size(),
                lost,
                duplicated,
                reordered,
                unknown.size(),
                consumer.elements("unknown").size(),
                longestGap(producer));
    }

    private static long longestGap(Ledger producer) {
        long longest = 0;
        long last = -1;
        for (Ledger.Line line : producer.lines()) {
            if (line.event().equals("ok")) {
                if (last >= 0) {
                    longest = Math.max(longest, line.millis() - last);
                }
                last = line.millis();
            }
        }
        return longest;
    }

    /**
     * Returns whether elements were delivered and none was lost, duplicated or reordered. One loss is tolerated for
     * each poll of unknown outcome.
     *
     * @return {@code true} if the check passes
     */
    public boolean passed() {
        return lost <= unknownPolls && duplicated == 0 && reordered == 0 && delivered > 0;
    }

    @Override
    public String toString() {
        return "offered=" + offered + " delivered=" + delivered + " lost=" + lost + " duplicated=" + duplicated
                + " reordered=" + reordered + " failover_ms=" + failoverMillis;
    }

    /**
     * Compares two ledger files.
     *
     * @param args the producer's ledger and the consumer's ledger
     * @throws IOException if a file cannot be read
     */
    public static void main(String[] args) throws IOException {
        Comparison comparison = of(Ledger.read(Path.of(args[0])), Ledger.read(Path.of(args[1])));
        if (comparison.unknownOffers() > 0 || comparison.unknownPolls() > 0) {
            System.out.println(
                    "outcome unknown: offers=" + comparison.unknownOffers() + " polls=" + comparison.unknownPolls());
        }
        System.out.println("demo: " + (comparison.passed() ? "PASS " : "FAIL ") + comparison);
        System.exit(comparison.passed() ? 0 : 1);
    }
}
