package io.ngrid.services;

import io.ngrid.api.QueueSettings;
import io.ngrid.api.TopicSettings;
import io.ngrid.spi.settings.ConfigFile;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.osgi.framework.BundleContext;
import org.osgi.service.cm.ConfigurationAdmin;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;

/** Follows the files of queues, topics and maps. */
@Component(immediate = true)
public final class GridFiles {
    private final List<ObjectFiles<?>> kinds;

    @Activate
    public GridFiles(BundleContext bundle, @Reference GridServices grid, @Reference ConfigurationAdmin admin) {
        kinds = List.of(
                new ObjectFiles<>(bundle, grid.topics(), (topic, _) -> () -> topic),
                queues(bundle, grid),
                new ObjectFiles<>(bundle, grid.maps(), (map, _) -> () -> map));
        kinds.forEach(files -> files.open(admin));
    }

    static ObjectFiles<QueueSettings> queues(BundleContext bundle, GridServices grid) {
        return new ObjectFiles<>(bundle, grid.queues(), (queue, file) -> completion(queue, file, grid.topics()));
    }

    /** A subscription that names no codec has the codec and classes of its topic. */
    private static Supplier<@Nullable QueueSettings> completion(
            QueueSettings settings, ConfigFile content, GridObjects<TopicSettings> topics) {
        String name = settings.deliveries().topic();
        if (name == null || !content.delivered("codec").isEmpty()) {
            return () -> settings;
        }
        GridObject<TopicSettings> topic = topics.object(name);
        return () -> inherit(settings, topic.known());
    }

    private static @Nullable QueueSettings inherit(
            QueueSettings queue, GridObject.@Nullable Effective<TopicSettings> topic) {
        if (topic == null) {
            return null;
        }
        TopicSettings file = topic.file(); // only it has this container's names for renamed classes
        TopicSettings from =
                file != null && file.codec().equals(topic.settings().codec()) ? file : topic.settings();
        return new QueueSettings(
                queue.name(), from.codec(), from.classes(), queue.capacity(), queue.fullPolicy(), queue.deliveries());
    }

    @Deactivate
    void deactivate() {
        for (ObjectFiles<?> files : kinds) {
            files.close();
            files.retractAll();
        }
    }
}
