package io.ngrid.spring;

import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tag;
import io.micrometer.core.instrument.composite.CompositeMeterRegistry;
import io.micrometer.core.instrument.config.NamingConvention;
import io.micrometer.core.instrument.noop.NoopMeter;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.prometheus.metrics.model.registry.MultiCollector;
import io.prometheus.metrics.model.snapshots.DataPointSnapshot;
import io.prometheus.metrics.model.snapshots.HistogramSnapshot;
import io.prometheus.metrics.model.snapshots.HistogramSnapshot.HistogramDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.Labels;
import io.prometheus.metrics.model.snapshots.MetricSnapshot;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.stream.Stream;

/**
 * Gives a Prometheus registry the buckets that the alert rules need. Micrometer cannot take buckets that are counted elsewhere, so they
 * bypass its filters. Each histogram therefore has the name and tags that the filters have given to its timer, and is denied with it.
 */
final class Histograms {
    private final NamingConvention naming;
    private volatile MetricSnapshots current = new MetricSnapshots(List.of());

    /** @param registry a result of {@link #registriesIn} */
    Histograms(MeterRegistry registry) {
        naming = registry.config().namingConvention();
        ((PrometheusMeterRegistry) registry).getPrometheusRegistry().register((MultiCollector) () -> current);
    }

    static Stream<MeterRegistry> registriesIn(MeterRegistry registry) {
        return registry instanceof CompositeMeterRegistry composite
                ? composite.getRegistries().stream().flatMap(Histograms::registriesIn)
                : Stream.of(registry).filter(PrometheusMeterRegistry.class::isInstance);
    }

    /** @param timers returns the meter of a series in this registry */
    void update(MetricSnapshots families, BiFunction<MetricSnapshot, DataPointSnapshot, Meter> timers) {
        Map<String, HistogramSnapshot.Builder> byName = new HashMap<>();
        Set<Meter.Id> seen = new HashSet<>(); // of the series that a filter merges, Micrometer also shows only one
        for (MetricSnapshot family : families) {
            for (DataPointSnapshot point : family.getDataPoints()) {
                if (point instanceof HistogramDataPointSnapshot histogram) {
                    Meter timer = timers.apply(family, point);
                    if (!(timer instanceof NoopMeter) && seen.add(timer.getId())) {
                        byName.computeIfAbsent(
                                        name(timer),
                                        name -> HistogramSnapshot.builder()
                                                .name(name)
                                                .help(family.getMetadata().getHelp()))
                                .dataPoint(labelled(histogram, timer));
                    }
                }
            }
        }
        current = new MetricSnapshots(byName.values().stream()
                .<MetricSnapshot>map(HistogramSnapshot.Builder::build)
                .toList());
    }

    private String name(Meter timer) {
        return naming.name(timer.getId().getName() + ".duration.seconds", Meter.Type.OTHER);
    }

    private HistogramDataPointSnapshot labelled(HistogramDataPointSnapshot histogram, Meter timer) {
        Labels.Builder labels = Labels.builder();
        for (Tag tag : timer.getId().getConventionTags(naming)) {
            labels.label(tag.getKey(), tag.getValue());
        }
        return HistogramDataPointSnapshot.builder()
                .classicHistogramBuckets(histogram.getClassicBuckets())
                .sum(histogram.getSum())
                .labels(labels.build())
                .build();
    }
}
