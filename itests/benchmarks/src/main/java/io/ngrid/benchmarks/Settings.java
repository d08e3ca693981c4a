package io.ngrid.benchmarks;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * The scope and duration of the storage benchmark.
 *
 * @param loads the append workloads
 * @param warmUp whether to run unmeasured warm-up rounds for the JIT compiler
 * @param rounds number of interleaved rounds per measurement
 * @param round duration of a round
 * @param paced duration of a fixed-rate run
 * @param counted number of elements appended to count writes and fsyncs
 * @param scanned bytes that a scan reads
 * @param waiting queue length at which memory is measured
 * @param restarted queue length at which the restart is measured
 * @param fillLimit time limit for filling a slow store
 * @param only the selected parts and contenders, or empty for all
 * @param out directory for results and temporary stores
 */
record Settings(
        List<Load> loads,
        boolean warmUp,
        int rounds,
        Duration round,
        Duration paced,
        long counted,
        long scanned,
        long waiting,
        long restarted,
        Duration fillLimit,
        List<String> only,
        Path out) {
    /** Longer than the one second by which MVStore defers writes. Shorter rounds would overstate its throughput. */
    private static final Duration FULL_ROUND = Duration.ofMillis(1_200);

    private static final Duration QUICK_ROUND = Duration.ofMillis(120);

    static final List<String> PARTS = List.of("append", "latency", "scan", "cost", "waiting");

    private static List<Load> allLoads() {
        List<Load> loads = new ArrayList<>();
        for (int batch : new int[] {1, 100}) {
            for (int size : new int[] {100, 1024}) {
                for (int threads : new int[] {1, 4, 16}) {
                    loads.add(new Load(threads, size, batch));
                }
            }
        }
        return loads;
    }

    static Settings full(List<String> only, Path out) {
        return new Settings(
                allLoads(),
                true,
                5,
                FULL_ROUND,
                Duration.ofSeconds(3),
                20_000,
                400L << 20,
                10_000_000,
                1_000_000,
                Duration.ofSeconds(60),
                only,
                out);
    }

    static Settings quick(List<String> only, Path out) {
        return new Settings(
                allLoads(),
                true,
                3,
                QUICK_ROUND,
                Duration.ofMillis(500),
                4_000,
                100L << 20,
                1_000_000,
                300_000,
                Duration.ofSeconds(3),
                only,
                out);
    }

    /** A copy with a different round duration. */
    Settings withRound(Duration length) {
        return new Settings(
                loads, warmUp, rounds, length, paced, counted, scanned, waiting, restarted, fillLimit, only, out);
    }

    /** Whether a part is selected. All are if none is named. */
    boolean includes(String part) {
        List<String> parts = new ArrayList<>(only);
        parts.retainAll(PARTS);
        return parts.isEmpty() || parts.contains(part);
    }

    List<Contender> select(List<Contender> contenders) {
        List<String> names = new ArrayList<>(only);
        names.removeAll(PARTS);
        return names.isEmpty()
                ? contenders
                : contenders.stream()
                        .filter(c -> names.stream()
                                .anyMatch(n -> c.name().toLowerCase(Locale.ROOT).contains(n.toLowerCase(Locale.ROOT))))
                        .toList();
    }
}
