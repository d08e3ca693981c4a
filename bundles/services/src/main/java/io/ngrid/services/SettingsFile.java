package io.ngrid.services;

import io.ngrid.api.DeliverySettings;
import io.ngrid.api.FullPolicy;
import io.ngrid.api.MapSettings;
import io.ngrid.api.Names;
import io.ngrid.api.QueueSettings;
import io.ngrid.spi.settings.ConfigFile;
import io.ngrid.spi.settings.Value;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;
import org.osgi.service.metatype.annotations.AttributeDefinition;
import org.osgi.service.metatype.annotations.ObjectClassDefinition;
import org.osgi.service.metatype.annotations.Option;

/** Defines and parses the keys of the queue and map configuration files. */
final class SettingsFile {
    private static final String CODECS = "string, bytes, kryo, json, or the name of a codec service";
    private static final Value<String> CODEC = Value.text(CODECS).map(SettingsFile::codec);
    private static final Value<List<String>> CLASSES = Value.list(
            "class names separated by commas, such as com.acme.Order, com.acme.Order$Line, com.acme.Line[];"
                    + " for a class that was renamed or moved: com.acme.Order = com.acme.orders.Order",
            ",;");
    static final String REJECT = "reject";
    static final String DROP_OLDEST = "drop-oldest";
    static final String NORMAL = "normal";
    static final String STRICT = "strict";
    private static final Value<Long> DELIVERIES = Value.number(0, 1_000_000);
    private static final Value<Duration> TTL = new Value<>(
                    Value.DURATION.allowed() + ", 1s to 3660d", Value.DURATION.reader())
            .map(ttl -> DeliverySettings.UNSET.withElementTtl(ttl).elementTtl());
    private static final Value<Duration> VALUE_TTL = new Value<>(
                    Value.DURATION.allowed() + ", 1s to 366d", Value.DURATION.reader())
            .map(ttl -> MapSettings.of("any", "string", "string").withTtl(ttl).ttl());
    private static final Value<Duration> DEDUP_WINDOW = new Value<>(
                    Value.DURATION.allowed() + ", 1s to 366d", Value.DURATION.reader())
            .map(window -> DeliverySettings.UNSET.withDedupWindow(window).dedupWindow());
    private static final String NAME_ALLOWED = "1 to " + Names.MAX_NAME + " characters from A-Z a-z 0-9 . _ -";

    private SettingsFile() {}

    @ObjectClassDefinition(
            id = "io.ngrid.queue",
            name = "NGrid queue",
            description = "A queue that is replicated to all nodes. It is created with the settings of the first"
                    + " node that declares it.")
    @interface QueueKeys {
        @AttributeDefinition(description = "Name of the queue: letters, digits, dot, underscore, hyphen.")
        String name();

        @AttributeDefinition(description = "Codec of the elements: " + CODECS + ".")
        String codec() default "string";

        @AttributeDefinition(
                required = false,
                description = "Class names, separated by commas; for codec json, the element type first. Only"
                        + " append. For a renamed or moved class, write: old name = new name.")
        String classes() default "";

        @AttributeDefinition(required = false, description = "Maximum number of elements; empty for no limit.")
        String capacity() default "";

        @AttributeDefinition(
                name = "full.policy",
                description = "What happens to an offer when the queue is full.",
                options = {@Option(REJECT), @Option(DROP_OLDEST)})
        String full_policy() default REJECT;

        @AttributeDefinition(
                name = "capacity.bytes",
                required = false,
                description = "Maximum total size of the elements, such as 512MB; empty for no limit.")
        String capacity_bytes() default "";

        @AttributeDefinition(
                name = "element.ttl",
                required = false,
                description = "Time after which an unconsumed element expires, such as 1h; empty for no expiry.")
        String element_ttl() default "";

        @AttributeDefinition(
                name = "max.deliveries",
                description =
                        "Number of deliveries after which a returned element becomes a dead letter; 0 for no limit.")
        String max_deliveries() default "20";

        @AttributeDefinition(
                name = "dead.letters",
                required = false,
                description = "Name of the dead-letter queue; empty for the name of this queue followed by .dlq.")
        String dead_letters() default "";

        @AttributeDefinition(
                description = "strict: the elements of one receive must be settled before more are delivered.",
                options = {@Option(NORMAL), @Option(STRICT)})
        String order() default NORMAL;

        @AttributeDefinition(
                name = "dedup.window",
                description = "How long the deduplication key of an offer is remembered.")
        String dedup_window() default "5m";
    }

    @ObjectClassDefinition(
            id = "io.ngrid.map",
            name = "NGrid map",
            description = "A map that is replicated to all nodes. It is created with the settings of the first"
                    + " node that declares it.")
    @interface MapKeys {
        @AttributeDefinition(description = "Name of the map: letters, digits, dot, underscore, hyphen.")
        String name();

        @AttributeDefinition(name = "key.codec", description = "Codec of the keys: " + CODECS + ".")
        String key_codec() default "string";

        @AttributeDefinition(
                name = "key.classes",
                required = false,
                description = "Class names for the key codec, separated by commas; append only.")
        String key_classes() default "";

        @AttributeDefinition(name = "value.codec", description = "Codec of the values: " + CODECS + ".")
        String value_codec() default "string";

        @AttributeDefinition(
                name = "value.classes",
                required = false,
                description = "Class names for the value codec, separated by commas; append only.")
        String value_classes() default "";

        @AttributeDefinition(
                required = false,
                description = "Time to live of entries that are put without one, such as 1h; empty for no expiry.")
        String ttl() default "";
    }

    static QueueSettings queue(ConfigFile file) {
        String name = file.read("name", name("queue"));
        String codec = file.read("codec", CODEC, "string");
        List<String> classes = classes(file, "classes", "codec", codec);
        long capacity = file.read("capacity", Value.number(1, Long.MAX_VALUE), Long.MAX_VALUE);
        FullPolicy policy = file.read("full.policy", Value.oneOf(FullPolicy.class), FullPolicy.REJECT);
        DeliverySettings deliveries = deliveries(file);
        file.refuseOtherKeys();
        return new QueueSettings(required(name, file), codec, classes, capacity, policy, deliveries);
    }

    /** Keys that the file omits stay unset, because another node's file may set them. */
    private static DeliverySettings deliveries(ConfigFile file) {
        Long bytes = file.read("capacity.bytes", Value.size(1, Long.MAX_VALUE));
        Duration ttl = file.read("element.ttl", TTL);
        Long maxDeliveries = file.read("max.deliveries", DELIVERIES);
        String deadLetters = file.read("dead.letters", name("queue"));
        String order = file.read("order", Value.oneOf(NORMAL, STRICT));
        Duration dedupWindow = file.read("dedup.window", DEDUP_WINDOW);
        return new DeliverySettings(
                maxDeliveries == null ? null : maxDeliveries.intValue(),
                ttl,
                bytes,
                order == null ? null : order.equals(STRICT),
                deadLetters,
                dedupWindow);
    }

    static MapSettings map(ConfigFile file) {
        String name = file.read("name", name("map"));
        String keyCodec = file.read("key.codec", CODEC, "string");
        List<String> keyClasses = classes(file, "key.classes", "key.codec", keyCodec);
        String valueCodec = file.read("value.codec", CODEC, "string");
        List<String> valueClasses = classes(file, "value.classes", "value.codec", valueCodec);
        Duration ttl = file.read("ttl", VALUE_TTL);
        file.refuseOtherKeys();
        return new MapSettings(required(name, file), keyCodec, keyClasses, valueCodec, valueClasses, ttl);
    }

    /** Whether a name, in any letter case, is that of a codec that needs no service. */
    static boolean isBuiltIn(String codec) {
        return List.of("string", "bytes", "kryo").contains(codec.toLowerCase(Locale.ROOT));
    }

    /** NGrid's own codecs may be written in any letter case. */
    private static String codec(String name) {
        return isBuiltIn(name) || name.equalsIgnoreCase("json")
                ? name.toLowerCase(Locale.ROOT)
                : Names.check("codec", name);
    }

    private static Value<String> name(String what) {
        return Value.text(NAME_ALLOWED).map(name -> Names.check(what, name));
    }

    private static String required(@Nullable String name, ConfigFile file) {
        if (name == null) {
            throw file.refused("name", "", NAME_ALLOWED);
        }
        return name;
    }

    private static List<String> classes(ConfigFile file, String key, String codecKey, String codec) {
        List<String> classes = file.read(key, CLASSES, List.of());
        if (!classes.isEmpty() && (codec.equals("string") || codec.equals("bytes"))) {
            throw file.refused(
                    key, String.join(", ", classes), "only with " + codecKey + " = kryo, json or a codec service");
        }
        for (String entry : classes) {
            if (!ClassEntry.isValid(entry)) {
                throw file.refused(key, entry, CLASSES.allowed());
            }
        }
        return classes;
    }
}
