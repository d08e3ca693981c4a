package io.ngrid.services;

import io.ngrid.api.QueueSettings;
import io.ngrid.api.TopicSettings;
import io.ngrid.spi.settings.ConfigFile;
import io.ngrid.spi.settings.RefusedFiles;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.osgi.framework.BundleContext;
import org.osgi.service.cm.ManagedService;
import org.osgi.service.cm.ManagedServiceFactory;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.ConfigurationPolicy;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;

/** Receives the io.ngrid.queue-*.cfg files. */
@Component(
        service = {ManagedService.class, ManagedServiceFactory.class},
        immediate = true,
        configurationPid = QueueFile.PID,
        configurationPolicy = ConfigurationPolicy.IGNORE,
        property = "service.pid=" + QueueFile.PID)
public final class QueueFile extends DeclaredFiles<QueueSettings> {
    static final String PID = "io.ngrid.queue";

    private final GridObjects<TopicSettings> topics;

    @Activate
    public QueueFile(BundleContext bundle, @Reference GridServices grid) {
        super(PID, grid.queues(), new RefusedFiles(bundle));
        topics = grid.topics();
    }

    /** A subscription that names no codec has the codec and classes of its topic. */
    @Override
    Supplier<@Nullable QueueSettings> completion(QueueSettings settings, ConfigFile content) {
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
        close();
    }
}
