package io.ngrid.management.jmx;

import io.ngrid.spi.admin.MapSummary;
import io.ngrid.spi.admin.Monitoring;
import io.ngrid.spi.admin.QueueSummary;
import io.ngrid.spi.admin.TopicSummary;
import io.ngrid.spi.view.ConsumerReport;
import io.ngrid.spi.view.NodeStatus;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The figures of queues, topics and maps by name. They are indexed once per published status, so that reading every attribute
 * of every bean takes linear time.
 */
final class Readings {
    private final Monitoring monitoring;
    private final Index<NodeStatus.QueueView> queues;
    private final Index<NodeStatus.MapView> maps;
    private final Index<QueueSummary> queueSummaries;
    private final Index<TopicSummary> topics;
    private final Index<MapSummary> mapSummaries;
    private final Index<List<ConsumerReport>> consumers;

    Readings(Monitoring monitoring) {
        this.monitoring = monitoring;
        queues = new Index<>(status -> byName(status.queues(), NodeStatus.QueueView::name));
        maps = new Index<>(status -> byName(status.maps(), NodeStatus.MapView::name));
        queueSummaries = new Index<>(status -> byName(monitoring.queues(), QueueSummary::name));
        topics = new Index<>(status -> byName(monitoring.topics(), TopicSummary::name));
        mapSummaries = new Index<>(status -> byName(monitoring.maps(), MapSummary::name));
        consumers = new Index<>(
                status -> monitoring.consumers().stream().collect(Collectors.groupingBy(ConsumerReport::queue)));
    }

    NodeStatus.QueueView queue(String name) {
        return queues.require("queue", name);
    }

    QueueSummary queueSummary(String name) {
        return queueSummaries.require("queue", name);
    }

    TopicSummary topic(String name) {
        return topics.require("topic", name);
    }

    NodeStatus.MapView map(String name) {
        return maps.require("map", name);
    }

    MapSummary mapSummary(String name) {
        return mapSummaries.require("map", name);
    }

    List<ConsumerReport> consumers(String queue) {
        return consumers.current().getOrDefault(queue, List.of());
    }

    private static <T> Map<String, T> byName(List<T> items, Function<T, String> name) {
        return items.stream().collect(Collectors.toMap(name, Function.identity()));
    }

    private record Built<T>(NodeStatus status, Map<String, T> items) {}

    /** Concurrent readers may each build it, so that none waits for another. */
    private final class Index<T> {
        private final Function<NodeStatus, Map<String, T>> build;
        private volatile @Nullable Built<T> latest;

        Index(Function<NodeStatus, Map<String, T>> build) {
            this.build = build;
        }

        @SuppressWarnings("ReferenceEquality") // equals would compare all queues
        Map<String, T> current() {
            NodeStatus status = monitoring.status();
            Built<T> built = latest;
            if (built == null || built.status() != status) {
                built = new Built<>(status, build.apply(status));
                latest = built;
            }
            return built.items();
        }

        T require(String kind, String name) {
            T item = current().get(name);
            if (item == null) {
                throw new IllegalStateException("the " + kind + " " + name + " no longer exists");
            }
            return item;
        }
    }
}
