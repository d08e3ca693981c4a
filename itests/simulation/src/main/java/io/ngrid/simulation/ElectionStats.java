package io.ngrid.simulation;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** Statistics of the elections in the fault-free phase of many runs. Times are in election timeouts. */
final class ElectionStats {
    /**
     * The elections of one run. NaN and 0 mean that the election did not take place.
     *
     * @param afterFaults time from the end of the faults until a leader had followers, if there was no leader then
     * @param silent whether the leader failed by power cut, so that its peers noticed only by timeout
     * @param failover time from the leader's failure until a new leader was elected
     * @param messages election requests, responses and fetches during the failover
     * @param epochs epochs consumed by the failover
     */
    record Sample(double afterFaults, boolean silent, double failover, long messages, long epochs) {
        static final Sample NONE = new Sample(Double.NaN, false, Double.NaN, 0, 0);
    }

    private final List<Double> afterFaults = new ArrayList<>();
    private final List<Double> kills = new ArrayList<>();
    private final List<Double> powerCuts = new ArrayList<>();
    private final List<Double> messages = new ArrayList<>();
    private final List<Double> epochs = new ArrayList<>();

    void add(Sample run) {
        if (!Double.isNaN(run.afterFaults)) {
            afterFaults.add(run.afterFaults);
        }
        if (!Double.isNaN(run.failover)) {
            (run.silent ? powerCuts : kills).add(run.failover);
            messages.add((double) run.messages);
            epochs.add((double) run.epochs);
        }
    }

    /** A human-readable summary. */
    List<String> lines() {
        return List.of(
                line("elections after faults, timeouts", afterFaults),
                line("failovers after a kill, timeouts", kills),
                line("failovers after a power cut, timeouts", powerCuts),
                line("messages of a failover", messages),
                line("epochs of a failover", epochs));
    }

    private static String line(String label, List<Double> samples) {
        if (samples.isEmpty()) {
            return label + ": none";
        }
        List<Double> sorted = samples.stream().sorted().toList();
        return String.format(
                Locale.ROOT,
                "%s: n=%d p50=%.2f p99=%.2f max=%.2f",
                label,
                sorted.size(),
                percentile(sorted, 50),
                percentile(sorted, 99),
                percentile(sorted, 100));
    }

    private static double percentile(List<Double> sorted, int percent) {
        return sorted.get((sorted.size() * percent + 99) / 100 - 1);
    }
}
