package io.ngrid.node.metrics;

import io.ngrid.api.Names;
import io.ngrid.api.Printable;
import io.ngrid.spi.view.ConsumerReport;
import io.ngrid.spi.view.Holder;
import io.ngrid.spi.view.LatencyHistogram;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/** The consumers on this node, by queue and bundle. Thread-safe. */
public final class Consumers {
    private static final long RETENTION_NANOS = 10 * ConsumerMeter.GRACE_NANOS;

    private record Key(String queue, String bundle) {}

    private final Map<Key, ConsumerMeter> meters = new ConcurrentHashMap<>();

    /** Returns the source of a meter. Idle meters are discarded, so callers must not keep one. */
    public Supplier<ConsumerMeter> of(String queue, String bundle, LongSupplier clock) {
        Key key = new Key(queue, bundle);
        return () -> {
            ConsumerMeter meter = meters.get(key);
            return meter != null ? meter : meters.computeIfAbsent(key, absent -> new ConsumerMeter(clock.getAsLong()));
        };
    }

    /** Discards the meters of temporary queues that no longer exist, because there can be thousands per second. */
    public void forgetTemporary(Predicate<String> exists) {
        meters.keySet().removeIf(key -> Names.isTemporary(key.queue()) && !exists.test(key.queue()));
    }

    /** From now on, the bundle counts as a consumer only while it holds an element. */
    public void bundleUninstalled(String bundle) {
        meters.forEach((key, meter) -> {
            if (key.bundle().equals(bundle)) {
                meter.bundleUninstalled();
            }
        });
    }

    /** The bundles that count as consumers of a queue. */
    public List<String> bundles(String queue, long now) {
        return meters.entrySet().stream()
                .filter(entry ->
                        entry.getKey().queue().equals(queue) && entry.getValue().isActive(now))
                .map(entry -> entry.getKey().bundle())
                .toList();
    }

    /** Lists all active consumers, and discards those that have been idle for ten minutes. */
    public List<ConsumerReport> report(String node, long now) {
        meters.values().removeIf(meter -> !meter.isActive(now) && meter.idleNanos(now) > RETENTION_NANOS);
        return meters.entrySet().stream()
                .filter(entry -> entry.getValue().isActive(now))
                .map(entry -> entry.getValue()
                        .report(entry.getKey().queue(), node, entry.getKey().bundle(), now))
                .toList();
    }

    /** Returns the holders of those elements that a consumer on this node holds. */
    public Map<Long, Holder> holders(String queue, List<Long> sequences, long now) {
        Set<Long> wanted = new HashSet<>(sequences);
        Map<Long, Holder> found = new HashMap<>();
        meters.forEach((key, meter) -> {
            if (key.queue().equals(queue)) {
                meter.addHolders(wanted, key.bundle(), now, found);
            }
        });
        found.replaceAll((sequence, holder) -> new Holder(Printable.value(holder.consumer()), holder.heldMillis()));
        return found;
    }

    /** The handling times by queue, summed over its bundles. Omits temporary queues. */
    public List<LatencyHistogram> histograms() {
        Map<String, LatencyHistogram> byQueue = new TreeMap<>();
        meters.forEach((key, meter) -> {
            if (!Names.isTemporary(key.queue())) {
                byQueue.merge(
                        key.queue(),
                        meter.handling.histogram(LatencyHistogram.Kind.HANDLING, key.queue()),
                        Consumers::sum);
            }
        });
        return List.copyOf(byQueue.values());
    }

    private static LatencyHistogram sum(LatencyHistogram a, LatencyHistogram b) {
        return new LatencyHistogram(
                a.kind(),
                a.subject(),
                IntStream.range(0, a.counts().size())
                        .mapToObj(i -> a.counts().get(i) + b.counts().get(i))
                        .toList(),
                a.sumMicros() + b.sumMicros());
    }
}
