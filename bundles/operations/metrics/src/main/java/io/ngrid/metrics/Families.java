package io.ngrid.metrics;

import io.ngrid.spi.view.LatencyHistogram;
import io.prometheus.metrics.model.snapshots.ClassicHistogramBuckets;
import io.prometheus.metrics.model.snapshots.CounterSnapshot;
import io.prometheus.metrics.model.snapshots.CounterSnapshot.CounterDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot.GaugeDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.HistogramSnapshot;
import io.prometheus.metrics.model.snapshots.HistogramSnapshot.HistogramDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.InfoSnapshot;
import io.prometheus.metrics.model.snapshots.Labels;
import io.prometheus.metrics.model.snapshots.MetricSnapshot;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;

/** Collects the metric families of one scrape. Names omit the prefix and the suffixes {@code _total} and {@code _info}. */
final class Families {
    private static final String PREFIX = "ngrid_";
    private static final List<Double> BOUNDS_SECONDS = Stream.concat(
                    LatencyHistogram.BOUNDS_MICROS.stream().map(micros -> micros / 1e6),
                    Stream.of(Double.POSITIVE_INFINITY))
            .toList();

    private final List<MetricSnapshot> families = new ArrayList<>();

    void info(String name, String help, Labels labels) {
        families.add(InfoSnapshot.builder()
                .name(PREFIX + name)
                .help(help)
                .dataPoint(new InfoSnapshot.InfoDataPointSnapshot(labels))
                .build());
    }

    void flag(String name, String help, boolean value) {
        gauge(name, help, value ? 1 : 0);
    }

    void gauge(String name, String help, Number value) {
        each(List.of(value), item -> Labels.EMPTY).gauge(name, help, Number::doubleValue);
    }

    void counter(String name, String help, Number value) {
        each(List.of(value), item -> Labels.EMPTY).counter(name, help, Number::doubleValue);
    }

    /** Starts families that have one series for each item. */
    <T> Series<T> each(List<T> items, Function<T, Labels> labels) {
        return new Series<>(items, items.stream().map(labels).toList());
    }

    MetricSnapshots snapshots() {
        return new MetricSnapshots(families);
    }

    /** Items and their labels, which several families share. */
    final class Series<T> {
        private final List<T> items;
        private final List<Labels> labels;

        private Series(List<T> items, List<Labels> labels) {
            this.items = items;
            this.labels = labels;
        }

        void gauge(String name, String help, ToDoubleFunction<T> value) {
            GaugeSnapshot.Builder family =
                    GaugeSnapshot.builder().name(PREFIX + name).help(help);
            for (int i = 0; i < items.size(); i++) {
                family.dataPoint(new GaugeDataPointSnapshot(value.applyAsDouble(items.get(i)), labels.get(i), null));
            }
            families.add(family.build());
        }

        void counter(String name, String help, ToDoubleFunction<T> value) {
            CounterSnapshot.Builder family =
                    CounterSnapshot.builder().name(PREFIX + name).help(help);
            for (int i = 0; i < items.size(); i++) {
                family.dataPoint(CounterDataPointSnapshot.builder()
                        .labels(labels.get(i))
                        .value(value.applyAsDouble(items.get(i)))
                        .build());
            }
            families.add(family.build());
        }

        void histogram(String name, String help, Function<T, LatencyHistogram> value) {
            HistogramSnapshot.Builder family =
                    HistogramSnapshot.builder().name(PREFIX + name).help(help);
            for (int i = 0; i < items.size(); i++) {
                LatencyHistogram histogram = value.apply(items.get(i));
                family.dataPoint(HistogramDataPointSnapshot.builder()
                        .labels(labels.get(i))
                        .classicHistogramBuckets(ClassicHistogramBuckets.of(BOUNDS_SECONDS, histogram.counts()))
                        .sum(histogram.sumMicros() / 1e6)
                        .build());
            }
            families.add(family.build());
        }
    }
}
