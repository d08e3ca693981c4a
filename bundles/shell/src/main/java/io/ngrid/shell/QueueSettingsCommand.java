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

/** A command with the settings of a queue as options. */
abstract class QueueSettingsCommand extends NodeCommand {
    /** Takes a bound away. */
    private static final String NONE = "none";

    @Option(name = "--codec", description = "How elements become bytes: string, bytes or kryo")
    private @Nullable String codec;

    @Option(name = "--classes", description = "For codec kryo: class names, separated by commas")
    private @Nullable String classes;

    @Option(name = "--capacity", description = "Greatest number of elements")
    private @Nullable Long capacity;

    @Option(name = "--full-policy", description = "What an offer to a full queue does: reject or drop-oldest")
    private @Nullable String fullPolicy;

    @Option(
            name = "--capacity-bytes",
            description = "Greatest size of all elements together, such as 512MB; none for no bound")
    private @Nullable String capacityBytes;

    @Option(
            name = "--element-ttl",
            description = "An element that nobody has taken for so long is dropped, such as 1h; none for never")
    private @Nullable String elementTtl;

    @Option(
            name = "--max-deliveries",
            description =
                    "After so many deliveries an element that is given back becomes a dead letter; 0 for no limit")
    private @Nullable Integer maxDeliveries;

    @Option(name = "--dead-letters", description = "Name of the queue that gets the dead letters")
    private @Nullable String deadLetters;

    @Option(name = "--order", description = "What is handed out while an element is being handled: normal or strict")
    private @Nullable String order;

    /** Settings as asked for; what is not named stays as it is. */
    final QueueSettings changed(QueueSettings present) {
        DeliverySettings deliveries = deliveries().orElse(present.deliveries());
        if (NONE.equals(elementTtl)) {
            deliveries = deliveries.withElementTtl(null);
        }
        if (NONE.equals(capacityBytes)) {
            deliveries = deliveries.withCapacityBytes(null);
        }
        return new QueueSettings(
                present.name(),
                codec == null ? present.codec() : codec,
                classes(classes, present.classes(), codec, present.codec()),
                capacity == null ? present.capacity() : capacity,
                fullPolicy == null ? present.fullPolicy() : policy(fullPolicy),
                deliveries);
    }

    private DeliverySettings deliveries() {
        return new DeliverySettings(
                maxDeliveries,
                bound("--element-ttl", Value.DURATION, elementTtl),
                bound("--capacity-bytes", Value.size(1, Long.MAX_VALUE), capacityBytes),
                read("--order", Value.oneOf("normal", "strict").map("strict"::equals), order),
                deadLetters);
    }

    /** Reads a bound that can be taken away. */
    static <T> @Nullable T bound(String option, Value<T> kind, @Nullable String text) {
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
            @Nullable String names, List<String> present, @Nullable String codec, String presentCodec) {
        if (names == null) {
            return present;
        }
        boolean kept = (codec == null || codec.equals(presentCodec))
                && !List.of("string", "bytes").contains(presentCodec);
        if (names.isBlank() && kept && !present.isEmpty()) {
            throw new ConfigurationException(
                    "the class list of codec " + presentCodec + " cannot be removed; give the new list instead");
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
