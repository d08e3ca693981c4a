package io.ngrid.shell;

import io.ngrid.api.ConfigurationException;
import io.ngrid.api.DeliverySettings;
import io.ngrid.api.FullPolicy;
import io.ngrid.api.QueueSettings;
import io.ngrid.spi.settings.Value;
import java.util.List;
import java.util.Locale;
import org.apache.karaf.shell.api.action.Option;
import org.jspecify.annotations.Nullable;

/** A command that takes queue settings as options. */
abstract class QueueSettingsCommand extends NodeCommand {
    /** The option value that removes a limit. */
    private static final String NONE = "none";

    @Option(name = "--codec", description = "Element codec: string, bytes or kryo")
    private @Nullable String codec;

    @Option(name = "--classes", description = "For codec kryo: class names, separated by commas")
    private @Nullable String classes;

    @Option(name = "--capacity", description = "Maximum number of elements")
    private @Nullable Long capacity;

    @Option(name = "--full-policy", description = "Behavior when the queue is full: reject or drop-oldest")
    private @Nullable String fullPolicy;

    @Option(
            name = "--capacity-bytes",
            description = "Maximum total size of the elements, such as 512MB; none for no limit")
    private @Nullable String capacityBytes;

    @Option(
            name = "--element-ttl",
            description = "Time after which an unconsumed element expires, such as 1h; none for no expiry")
    private @Nullable String elementTtl;

    @Option(
            name = "--max-deliveries",
            description = "Number of deliveries after which a released element becomes a dead letter; 0 for no limit")
    private @Nullable Integer maxDeliveries;

    @Option(name = "--dead-letters", description = "Name of the dead letter queue")
    private @Nullable String deadLetters;

    @Option(name = "--order", description = "Delivery order while an element is in flight: normal or strict")
    private @Nullable String order;

    /** Applies the given options. Other settings are unchanged. */
    final QueueSettings applyOptions(QueueSettings current) {
        DeliverySettings deliveries = deliveries().orElse(current.deliveries());
        if (NONE.equals(elementTtl)) {
            deliveries = deliveries.withElementTtl(null);
        }
        if (NONE.equals(capacityBytes)) {
            deliveries = deliveries.withCapacityBytes(null);
        }
        return new QueueSettings(
                current.name(),
                codec == null ? current.codec() : codec,
                classes(classes, current.classes(), codec, current.codec()),
                capacity == null ? current.capacity() : capacity,
                fullPolicy == null ? current.fullPolicy() : policy(fullPolicy),
                deliveries);
    }

    private DeliverySettings deliveries() {
        return new DeliverySettings(
                maxDeliveries,
                parseLimit("--element-ttl", Value.DURATION, elementTtl),
                parseLimit("--capacity-bytes", Value.size(1, Long.MAX_VALUE), capacityBytes),
                read("--order", Value.oneOf("normal", "strict").map("strict"::equals), order),
                deadLetters);
    }

    /** Parses a limit that {@code none} removes. */
    static <T> @Nullable T parseLimit(String option, Value<T> kind, @Nullable String text) {
        return NONE.equals(text) ? null : read(option, new Value<>(kind.allowed() + ", or none", kind.reader()), text);
    }

    private static <T> @Nullable T read(String option, Value<T> kind, @Nullable String text) {
        if (text == null) {
            return null;
        }
        try {
            return kind.reader().apply(text);
        } catch (IllegalArgumentException e) {
            throw new ConfigurationException(option + " " + text + " is not allowed; allowed: " + kind.allowed(), e);
        }
    }

    /** Reads a class list. The node treats an empty list as "unchanged", so a request to remove one is refused here. */
    static List<String> classes(
            @Nullable String names, List<String> current, @Nullable String codec, String currentCodec) {
        if (names == null) {
            return current;
        }
        boolean kept = (codec == null || codec.equals(currentCodec))
                && !List.of("string", "bytes").contains(currentCodec);
        if (names.isBlank() && kept && !current.isEmpty()) {
            throw new ConfigurationException(
                    "the class list of codec " + currentCodec + " cannot be removed; give the new list instead");
        }
        return names.isBlank() ? List.of() : List.of(names.strip().split("\\s*,\\s*"));
    }

    private static FullPolicy policy(String text) {
        return switch (text.toLowerCase(Locale.ROOT)) {
            case "reject" -> FullPolicy.REJECT;
            case "drop-oldest" -> FullPolicy.DROP_OLDEST;
            default ->
                throw new ConfigurationException(
                        "--full-policy " + text + " is not allowed; allowed: reject, drop-oldest");
        };
    }
}
