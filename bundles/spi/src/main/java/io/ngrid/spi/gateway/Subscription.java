package io.ngrid.spi.gateway;

import io.ngrid.api.HeaderFilter;
import io.ngrid.api.QueueSettings;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A queue that subscribes to a topic.
 *
 * @param created the log index of its creation, which distinguishes it from other queues that have had its name
 * @param provenance null if it is unknown
 */
public record Subscription(
        QueueSettings settings, long created, @Nullable Provenance provenance) {
    /** The name of its queue. */
    public String name() {
        return settings.name();
    }

    /** Whether it belongs to a client. Without a provenance, a selector counts as the mark of one, because clients always store one. */
    public boolean isOfClient() {
        HeaderFilter filter = settings.deliveries().filter();
        return provenance == null ? filter != null && filter.selector().isPresent() : provenance.isOfClient();
    }

    /** The name of its topic. */
    public String topic() {
        return Objects.requireNonNull(settings.deliveries().topic());
    }
}
