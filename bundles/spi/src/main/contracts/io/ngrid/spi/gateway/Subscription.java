package io.ngrid.spi.gateway;

import io.ngrid.api.HeaderFilter;
import io.ngrid.api.QueueSettings;
import io.ngrid.spi.settings.Escapes;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A queue that subscribes to a topic.
 *
 * @param created the log index of its creation, which distinguishes it from other queues that have had its name
 * @param provenance null if it is unknown
 */
public record Subscription(
        QueueSettings settings, long created, @Nullable Provenance provenance) {
    /** The end of the name that the AMQP server gives a client's queue. It has only a simplified form of the client ID and name. */
    private static final Pattern GENERATED = Pattern.compile("(?:([\\w-]+)\\.)?([\\w-]+)-[0-9a-f]{16}");

    /** See {@link io.ngrid.spi.view.NodeStatus.QueueView#displayName}. */
    public String displayName() {
        if (provenance != null && !provenance.name().isEmpty() && !name().equals(topic() + "." + provenance.name())) {
            return displayName(provenance.clientId(), provenance.name());
        }
        Matcher end = GENERATED.matcher(name().startsWith(topic() + ".") ? name().substring(topic().length() + 1) : "");
        return isOfClient() && end.matches()
                ? displayName(Objects.requireNonNullElse(end.group(1), ""), end.group(2))
                : Escapes.toAddress(name());
    }

    private String displayName(String clientId, String name) {
        return Escapes.toAddress(topic()) + ": " + name + (clientId.isEmpty() ? "" : " (client " + clientId + ")");
    }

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
