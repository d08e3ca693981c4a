package io.ngrid.spring;

import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.FunctionTimer;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.binder.MeterBinder;
import io.ngrid.spi.callback.TaskTimer;
import io.prometheus.metrics.model.snapshots.CounterSnapshot.CounterDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.DataPointSnapshot;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot.GaugeDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.HistogramSnapshot.HistogramDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.Label;
import io.prometheus.metrics.model.snapshots.Labels;
import io.prometheus.metrics.model.snapshots.MetricSnapshot;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.util.ClassUtils;

/**
 * Mirrors the metric families of the node or client as meters. Micrometer cannot ask for the current series at a scrape, so a timer adds and removes them,
 * and updates their values. Thread-safe.
 */
final class Meters implements MeterBinder, AutoCloseable {
    private static final long PERIOD_NANOS = TimeUnit.SECONDS.toNanos(2);
    private static final boolean HAS_PROMETHEUS = ClassUtils.isPresent(
            "io.micrometer.prometheusmetrics.PrometheusMeterRegistry", Meters.class.getClassLoader());

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(name = "io.micrometer.core.instrument.MeterRegistry")
    static class Setup {
        @Bean
        Meters ngridMeters(GridStatus status) {
            return new Meters(status);
        }
    }

    private record Series(String family, Labels labels) {}

    private record Sample(MetricSnapshot family, DataPointSnapshot point) {}

    private final GridStatus status;
    private final TaskTimer timer = new TaskTimer("ngrid-spring-meters");
    private volatile Map<Series, Sample> samples = Map.of();
    private volatile boolean closed;

    // Guarded by this.
    private final Map<MeterRegistry, Map<Series, Meter>> registered = new IdentityHashMap<>();
    private final Map<MeterRegistry, Histograms> histograms = new IdentityHashMap<>();

    private Meters(GridStatus status) {
        this.status = status;
    }

    @Override
    public void bindTo(MeterRegistry registry) {
        synchronized (this) {
            if (registered.isEmpty()) {
                timer.repeat(PERIOD_NANOS, this::update);
            }
            registered.putIfAbsent(registry, new HashMap<>());
            if (HAS_PROMETHEUS) {
                Histograms.registriesIn(registry).forEach(each -> histograms.computeIfAbsent(each, Histograms::new));
            }
        }
        update();
    }

    private synchronized void update() {
        mirror(status.metrics());
    }

    private void mirror(MetricSnapshots families) {
        Map<Series, Sample> current = new HashMap<>();
        for (MetricSnapshot family : families) {
            for (DataPointSnapshot point : family.getDataPoints()) {
                current.put(new Series(family.getMetadata().getName(), point.getLabels()), new Sample(family, point));
            }
        }
        samples = current;
        registered.forEach((registry, meters) -> {
            for (Series gone : List.copyOf(meters.keySet())) {
                Meter meter = meters.get(gone);
                if (meter != null && !current.containsKey(gone)) {
                    registry.remove(meter);
                    meters.values().removeIf(meter::equals); // a filter may have merged it with other series
                }
            }
            current.forEach((series, sample) -> meters.computeIfAbsent(series, key -> register(key, sample, registry)));
        });
        histograms.forEach((registry, target) -> target.update(families, (family, point) -> {
            Series series = new Series(family.getMetadata().getName(), point.getLabels());
            Meter known = registered.getOrDefault(registry, Map.of()).get(series);
            // Only registering again reveals the meter in a member of a composite. Micrometer warns of that.
            return known != null ? known : register(series, new Sample(family, point), registry);
        }));
    }

    /** The names are chosen so that Micrometer's Prometheus registry restores those of the counters and gauges. */
    private Meter register(Series series, Sample first, MeterRegistry registry) {
        String name = series.family().replace('_', '.');
        String help = first.family().getMetadata().getHelp();
        Tags tags = Tags.empty();
        for (Label label : series.labels()) {
            tags = tags.and(label.getName(), label.getValue());
        }
        // A last scrape or push must not show a closed node as running, or a closed client as connected.
        if (name.equals("ngrid.node.running") || name.equals("ngrid.client.connected")) {
            return Gauge.builder(name, () -> !closed && status.isUp() ? 1 : 0)
                    .description(help)
                    .tags(tags)
                    .register(registry);
        }
        Supplier<DataPointSnapshot> point =
                () -> samples.getOrDefault(series, first).point();
        if (first.point() instanceof CounterDataPointSnapshot) {
            return FunctionCounter.builder(name, this, meters -> ((CounterDataPointSnapshot) point.get()).getValue())
                    .description(help)
                    .tags(tags)
                    .register(registry);
        }
        if (first.point() instanceof HistogramDataPointSnapshot) {
            return FunctionTimer.builder(
                            name.replace(".duration.seconds", ""), // the histogram keeps its name in Prometheus
                            this,
                            meters -> ((HistogramDataPointSnapshot) point.get()).getCount(),
                            meters -> ((HistogramDataPointSnapshot) point.get()).getSum(),
                            TimeUnit.SECONDS)
                    .description(help)
                    .tags(tags)
                    .register(registry);
        }
        return Gauge.builder(
                        first.point() instanceof GaugeDataPointSnapshot ? name : name + ".info",
                        () -> point.get() instanceof GaugeDataPointSnapshot gauge ? gauge.getValue() : 1)
                .description(help)
                .tags(tags)
                .register(registry);
    }

    @Override
    public void close() {
        closed = true;
        timer.close();
    }
}
