package io.ngrid.benchmarks;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * One measurement per contender and round. Ratios are computed within a round, so that background noise affects both
 * sides alike.
 *
 * @param <C> the contender type, whose {@code toString} is its name
 */
public final class Rounds<C> {
    private final Map<C, List<Double>> samples = new LinkedHashMap<>();

    /** Adds the measurement of one round. */
    public void add(C contender, double value) {
        samples.computeIfAbsent(contender, c -> new ArrayList<>()).add(value);
    }

    /** The contenders that have measurements. */
    public List<C> contenders() {
        return List.copyOf(samples.keySet());
    }

    /** The median, or NaN if there are no measurements. */
    public double median(C contender) {
        return median(samples.getOrDefault(contender, List.of()).stream()
                .mapToDouble(d -> d)
                .toArray());
    }

    /** The median of the per-round ratios to the named contender, or NaN if that was not measured. */
    public double ratio(C contender, String to) {
        return median(sortedRatios(contender, to));
    }

    /** Formats {@link #ratio} with the lowest and highest ratio of a round. Both contenders must have a measurement. */
    public String ratioWithRange(C contender, String to) {
        double[] ratios = sortedRatios(contender, to);
        return Table.number(median(ratios)) + " (" + Table.number(ratios[0]) + " to "
                + Table.number(ratios[ratios.length - 1]) + ")";
    }

    /** The ratio of each round to the named contender, in ascending order. */
    public double[] sortedRatios(C contender, String to) {
        List<Double> own = samples.getOrDefault(contender, List.of());
        List<Double> other = samples.entrySet().stream()
                .filter(e -> e.getKey().toString().equals(to))
                .map(Map.Entry::getValue)
                .findAny()
                .orElse(List.of());
        double[] ratios = new double[Math.min(own.size(), other.size())];
        for (int i = 0; i < ratios.length; i++) {
            ratios[i] = own.get(i) / other.get(i);
        }
        Arrays.sort(ratios);
        return ratios;
    }

    private static double median(double[] values) {
        double[] sorted = values.clone();
        Arrays.sort(sorted);
        int middle = sorted.length / 2;
        if (sorted.length == 0) {
            return Double.NaN;
        }
        return sorted.length % 2 == 1 ? sorted[middle] : (sorted[middle - 1] + sorted[middle]) / 2;
    }
}
