package io.ngrid.spi.settings;

import io.ngrid.api.ConfigurationException;
import io.ngrid.api.DeliverySettings;
import io.ngrid.api.FullPolicy;
import io.ngrid.api.HeaderFilter;
import io.ngrid.api.MapSettings;
import io.ngrid.api.Names;
import io.ngrid.api.Printable;
import io.ngrid.api.QueueSettings;
import io.ngrid.api.TopicSettings;
import io.ngrid.spi.settings.Setting.Role;
import io.ngrid.spi.settings.SettingsTable.CodecKeys;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Declares every setting of queues, topics and maps. Files, commands, the console, exports, the binary encoding and all
 * comparisons of settings use these tables.
 *
 * <p>Feature levels are numbers here, because {@code services} embeds this package without {@code FeatureLevel}. The
 * level, bit and text of a released setting are part of the stored format, and must not change.
 */
public final class Settings {
    private static final List<String> OWN_CODECS = List.of("string", "bytes", "json", "kryo", "ngrid.amqp");

    private static final Value<Duration> DEDUP_WINDOW = Value.duration("1s", "366d");
    private static final Value<Duration> REDELIVERY_DELAY = Value.duration("0", "1d");

    private static final String ORDER = "order";
    private static final String FAIR = Value.word(DeliveryOrder.FAIR);
    private static final Value<DeliveryOrder> ORDERS = Value.oneOf(DeliveryOrder.class);

    /** The addresses to which a policy applies. */
    public static final Value<String> PATTERN = Value.text(
                    "one address of up to " + Names.MAX_NAME + " characters, with * for any text, such as orders.*")
            .map(Settings::pattern);

    /** A filter on the publications of a topic. */
    public static final Value<HeaderFilter> FILTER = Value.text(
                    "all, or conditions on headers such as region=eu|us, type=order")
            .map(HeaderFilter::parse);

    /** The number of dead letters that a queue keeps [Q50]. */
    public static final QueueOption<Long> DEAD_LETTERS_MAX =
            new QueueOption<>("dead.letters.max", Long.class, Value.number(1, Long.MAX_VALUE));

    /** The pause after the first failed delivery to a client. */
    public static final QueueOption<Duration> REDELIVERY_DELAY_FIRST =
            new QueueOption<>("redelivery.delay.first", Duration.class, REDELIVERY_DELAY);

    /** The number of elements that a queue may have in flight [Q56]. */
    public static final QueueOption<Long> IN_FLIGHT_MAX =
            new QueueOption<>("in.flight.max", Long.class, Value.number(1, Long.MAX_VALUE));

    /** The rate at which a queue may deliver elements [Q56]. */
    public static final QueueOption<DeliveryRate> DELIVERY_RATE =
            new QueueOption<>("delivery.rate", DeliveryRate.class, DeliveryRate.VALUE);

    /** The number of elements that each ordering key of a fair queue may have in flight [Q59]. It has no value for "no limit", because unset means 1. */
    public static final QueueOption<Long> KEY_IN_FLIGHT_MAX =
            new QueueOption<>("key.in.flight.max", Long.class, Value.number(1, Long.MAX_VALUE), 1L);

    /** The rate at which each ordering key of a fair queue may be delivered [Q59]. */
    public static final QueueOption<DeliveryRate> KEY_RATE =
            new QueueOption<>("key.rate", DeliveryRate.class, DeliveryRate.VALUE);

    /** The number of elements that each ordering key of a fair queue may have [Q63]. */
    public static final QueueOption<Long> KEY_CAPACITY =
            new QueueOption<>("key.capacity", Long.class, Value.number(1, Long.MAX_VALUE));

    /** The settings of a queue. */
    public static final SettingsTable<QueueSettings> QUEUE = new SettingsTable<>(
            "queue",
            QueueSettings::name,
            name -> QueueSettings.of(name, "string"),
            List.of(codec(
                    "",
                    "elements",
                    QueueSettings::codec,
                    (queue, codec) -> queue(queue, codec, queue.capacity(), queue.fullPolicy()),
                    QueueSettings::classes,
                    QueueSettings::withClasses)),
            List.of(
                    new Setting<QueueSettings, Long>(
                                    "capacity",
                                    Role.ALWAYS_SET,
                                    Long.class,
                                    Value.number(1, Long.MAX_VALUE),
                                    queue -> queue.capacity() == Long.MAX_VALUE ? null : queue.capacity(),
                                    (queue, capacity) -> queue(
                                            queue,
                                            queue.codec(),
                                            Objects.requireNonNullElse(capacity, Long.MAX_VALUE),
                                            queue.fullPolicy()))
                            .described("Maximum number of elements; none for no limit.")
                            .orNone()
                            .withOption(),
                    delivery(
                                    "capacity.bytes",
                                    Long.class,
                                    Value.size(1, Long.MAX_VALUE),
                                    DeliverySettings::capacityBytes,
                                    DeliverySettings::withCapacityBytes)
                            .described("Maximum total size of the elements, such as 512MB; none for no limit.")
                            .orNone()
                            .withOption()
                            .fromLevel(4),
                    alwaysSet(
                                    "full.policy",
                                    Role.ALWAYS_SET,
                                    FullPolicy.class,
                                    Value.oneOf(FullPolicy.class),
                                    QueueSettings::fullPolicy,
                                    (queue, policy) -> queue(queue, queue.codec(), queue.capacity(), policy))
                            .described("What happens to an offer when the queue is full.")
                            .offering("reject", "drop-oldest")
                            .withOption(),
                    delivery(
                                    "element.ttl",
                                    Duration.class,
                                    Value.duration("1s", "3660d"),
                                    DeliverySettings::elementTtl,
                                    DeliverySettings::withElementTtl)
                            .described(
                                    "Time after which an unconsumed element expires, such as 1h; none for no expiry.")
                            .orNone()
                            .withOption()
                            .fromLevel(4),
                    delivery(
                                    "max.deliveries",
                                    Integer.class,
                                    Value.number(0, Integer.MAX_VALUE).map(Long::intValue),
                                    DeliverySettings::maxDeliveries,
                                    DeliverySettings::withMaxDeliveries)
                            .described("Attempts before an element becomes a dead letter; 0 for no limit.")
                            .byDefault(DeliverySettings.DEFAULT_MAX_DELIVERIES)
                            .withOption()
                            .fromLevel(4),
                    new Setting<QueueSettings, String>(
                                    "dead.letters",
                                    Role.DEAD_LETTERS,
                                    String.class,
                                    name("queue"),
                                    queue -> queue.deliveries().deadLetters(),
                                    (queue, name) ->
                                            queue.with(queue.deliveries().withDeadLetters(name)))
                            .described("Name of the dead-letter queue; by default this queue's name followed by .dlq.")
                            .exportedAs("deadLetterQueue")
                            .withOption()
                            .fromLevel(4)
                            .storedAtBit(0),
                    DEAD_LETTERS_MAX
                            .setting()
                            .described(
                                    "Maximum number of dead letters, beyond which the oldest are dropped; none for no limit.")
                            .fromLevel(12)
                            .storedAtBit(8),
                    delivery(
                                    "dedup.window",
                                    Duration.class,
                                    DEDUP_WINDOW,
                                    DeliverySettings::dedupWindow,
                                    DeliverySettings::withDedupWindow)
                            .described("How long the deduplication key of an offer is remembered, such as 1h.")
                            .byDefault(DeliverySettings.DEFAULT_DEDUP_WINDOW)
                            .withOption()
                            .fromLevel(8)
                            .storedAtBit(1),
                    delivery(ORDER, DeliveryOrder.class, ORDERS, Settings::order, Settings::withOrder)
                            .described(
                                    "With strict, the elements of one receive must be settled before more are delivered. With fair, ordering keys take turns.")
                            .byDefault(DeliveryOrder.NORMAL)
                            .offering("normal", "strict", "fair")
                            .byKey()
                            .withOption()
                            .fromLevel(4)
                            .valueFromLevel(DeliveryOrder.FAIR, 15),
                    delivery("topic", String.class, name("topic"), DeliverySettings::topic, DeliverySettings::withTopic)
                            .described("Name of the topic that this queue subscribes to.")
                            .withOption()
                            .fromLevel(10)
                            .storedAtBit(2),
                    delivery(
                                    "filter",
                                    HeaderFilter.class,
                                    FILTER,
                                    DeliverySettings::filter,
                                    DeliverySettings::withFilter)
                            .described(
                                    "Publications of the topic that enter this queue, such as region=eu|us, type=order.")
                            .byDefault(HeaderFilter.ALL)
                            .requiring("topic")
                            .withOption()
                            .fromLevel(10)
                            .storedAtBit(3),
                    delivery(
                                    "redelivery.delay",
                                    Duration.class,
                                    REDELIVERY_DELAY,
                                    DeliverySettings::redeliveryDelay,
                                    DeliverySettings::withRedeliveryDelay)
                            .described(
                                    "Pause after the second failed delivery to a JMS or AMQP client; none selects the server's value.")
                            .orNone()
                            .fromLevel(11)
                            .storedAtBit(4),
                    delivery(
                                    "redelivery.delay.max",
                                    Duration.class,
                                    REDELIVERY_DELAY,
                                    DeliverySettings::redeliveryDelayMax,
                                    DeliverySettings::withRedeliveryDelayMax)
                            .described("Limit up to which redelivery.delay doubles; none selects the server's value.")
                            .orNone()
                            .fromLevel(11)
                            .storedAtBit(5),
                    REDELIVERY_DELAY_FIRST
                            .setting()
                            .described(
                                    "Pause after the first failed delivery to a JMS or AMQP client; none selects the server's value.")
                            .fromLevel(12)
                            .storedAtBit(9),
                    delivery(
                                    "expiry.policy",
                                    Boolean.class,
                                    Value.oneOf("drop", "dead-letter").map("dead-letter"::equals),
                                    DeliverySettings::deadLetterExpired,
                                    DeliverySettings::withDeadLetterExpired)
                            .described("What happens to an expired element.")
                            .byDefault(false)
                            .formatted(kept -> kept ? "dead-letter" : "drop")
                            .offering("drop", "dead-letter")
                            .exportedAs("deadLetterExpired")
                            .labelled("dead letters for expired elements")
                            .fromLevel(11)
                            .storedAtBit(6),
                    delivery("policy", String.class, PATTERN, DeliverySettings::policy, DeliverySettings::withPolicy)
                            .described(
                                    "Pattern of the policy that the queue follows; with none, ngrid:policy-apply overrides only default values.")
                            .orNone()
                            .fromLevel(11)
                            .storedAtBit(7),
                    IN_FLIGHT_MAX
                            .setting()
                            .described("Maximum number of elements in flight in the whole cluster; none for no limit.")
                            .fromLevel(14)
                            .storedAtBit(10),
                    DELIVERY_RATE
                            .setting()
                            .described(
                                    "Maximum number of deliveries per period in the whole cluster, such as 100/1m; none for no limit.")
                            .fromLevel(14)
                            .storedAtBit(11),
                    KEY_IN_FLIGHT_MAX
                            .setting()
                            .described(
                                    "With order = fair, the maximum number of elements of one ordering key in flight. Only 1 keeps each key's order.")
                            .requiring(ORDER, FAIR)
                            .fromLevel(15)
                            .storedAtBit(12),
                    KEY_RATE.setting()
                            .described(
                                    "With order = fair, the maximum number of deliveries per period for each ordering key, such as 10/1s; none for no limit.")
                            .requiring(ORDER, FAIR)
                            .fromLevel(15)
                            .storedAtBit(13),
                    KEY_CAPACITY
                            .setting()
                            .described(
                                    "With order = fair, the maximum number of elements of one ordering key; none for no limit.")
                            .requiring(ORDER, FAIR)
                            .fromLevel(16)
                            .storedAtBit(14)));

    /** The settings of a topic. They are stored as those of a queue; see {@link Topics}. */
    public static final SettingsTable<TopicSettings> TOPIC = new SettingsTable<>(
            "topic",
            TopicSettings::name,
            name -> TopicSettings.of(name, "string"),
            List.of(codec(
                    "",
                    "elements",
                    TopicSettings::codec,
                    (topic, codec) -> new TopicSettings(topic.name(), codec, topic.classes(), topic.dedupWindow()),
                    TopicSettings::classes,
                    TopicSettings::withClasses)),
            List.of(new Setting<TopicSettings, Duration>(
                            "dedup.window",
                            Role.OPTIONAL,
                            Duration.class,
                            DEDUP_WINDOW,
                            TopicSettings::dedupWindow,
                            TopicSettings::withDedupWindow)
                    .described("How long the deduplication key of a publication is remembered, such as 1h.")
                    .byDefault(DeliverySettings.DEFAULT_DEDUP_WINDOW)
                    .withOption()
                    .fromLevel(10)));

    /** The settings of a map. */
    public static final SettingsTable<MapSettings> MAP = new SettingsTable<>(
            "map",
            MapSettings::name,
            name -> MapSettings.of(name, "string", "string"),
            List.of(
                    codec(
                            "key.",
                            "keys",
                            MapSettings::keyCodec,
                            (map, codec) -> map(map, codec, map.valueCodec()),
                            MapSettings::keyClasses,
                            (map, classes) -> map.withClasses(classes, map.valueClasses())),
                    codec(
                            "value.",
                            "values",
                            MapSettings::valueCodec,
                            (map, codec) -> map(map, map.keyCodec(), codec),
                            MapSettings::valueClasses,
                            (map, classes) -> map.withClasses(map.keyClasses(), classes))),
            List.of(new Setting<MapSettings, Duration>(
                            "ttl",
                            Role.OPTIONAL,
                            Duration.class,
                            Value.duration("1s", "366d"),
                            MapSettings::ttl,
                            MapSettings::withTtl)
                    .described("Time to live of entries that are put without one, such as 1h; none for no expiry.")
                    .orNone()
                    .withOption()
                    .fromLevel(4)
                    .storedAtBit(0)));

    private Settings() {}

    /** Returns the value of {@code order}, or null if it is unset. {@link DeliverySettings} holds {@code fair} among its options. */
    public static @Nullable DeliveryOrder order(DeliverySettings settings) {
        String text = settings.options().get(ORDER);
        Boolean strict = settings.strict();
        if (text != null) {
            return (DeliveryOrder) QUEUE.get(ORDER).parse(text);
        }
        return strict == null ? null : strict ? DeliveryOrder.STRICT : DeliveryOrder.NORMAL;
    }

    /** Returns the value of {@code order}, or its default, as it is written in a file. */
    public static String orderText(DeliverySettings settings) {
        DeliveryOrder order = order(settings);
        return Value.word(order == null ? DeliveryOrder.NORMAL : order);
    }

    /** Returns a copy of the settings with another value of {@code order}, or without one. */
    public static DeliverySettings withOrder(DeliverySettings settings, @Nullable DeliveryOrder order) {
        return order == DeliveryOrder.FAIR
                ? settings.withOption(ORDER, FAIR)
                : settings.withStrict(order == null ? null : (Boolean) (order == DeliveryOrder.STRICT));
    }

    /** Whether a queue has {@code order = fair}. */
    public static boolean isFair(DeliverySettings settings) {
        return order(settings) == DeliveryOrder.FAIR;
    }

    /** Returns the key of a limit per ordering key that would have no effect because the queue is not fair, or null. */
    public static @Nullable String keyLimitWithoutFairOrder(QueueSettings queue) {
        return Stream.of(KEY_RATE.setting(), KEY_IN_FLIGHT_MAX.setting(), KEY_CAPACITY.setting())
                .filter(setting -> QUEUE.lacksRequired(setting, queue))
                .map(Setting::key)
                .findFirst()
                .orElse(null);
    }

    /** Whether a queue has {@link #IN_FLIGHT_MAX}, {@link #DELIVERY_RATE} or {@link #KEY_RATE}. */
    public static boolean limitsDeliveries(DeliverySettings settings) {
        return IN_FLIGHT_MAX.isSet(settings) || DELIVERY_RATE.isSet(settings) || KEY_RATE.isSet(settings);
    }

    /**
     * Returns a queue's settings with its options spelt as the cluster stores them, so that equal values compare as equal.
     *
     * @throws ConfigurationException if an option is unknown or invalid
     */
    public static QueueSettings normalized(QueueSettings queue) {
        QueueSettings result = queue;
        for (String key : queue.deliveries().options().keySet()) {
            Setting<QueueSettings, ?> setting = option(queue.name(), key);
            result = setting.with(result, setting.get(queue));
        }
        return result;
    }

    private static Setting<QueueSettings, ?> option(String queue, String key) {
        List<Setting<QueueSettings, ?>> options =
                QUEUE.optional().stream().filter(Setting::isByKey).toList();
        List<String> keys = options.stream().map(Setting::key).toList();
        if (!keys.contains(key)) {
            throw new ConfigurationException(
                    "the settings of queue " + queue + " have the unknown option " + Printable.value(key)
                            + "; allowed: " + String.join(", ", keys) + ". The other settings have their own methods");
        }
        return options.get(keys.indexOf(key));
    }

    /** Declares a component of {@link DeliverySettings}. */
    private static <T> Setting<QueueSettings, T> delivery(
            String key,
            Class<T> type,
            Value<T> parser,
            Function<DeliverySettings, @Nullable T> getter,
            BiFunction<DeliverySettings, @Nullable T, DeliverySettings> setter) {
        return new Setting<>(
                key,
                Role.OPTIONAL,
                type,
                parser,
                queue -> getter.apply(queue.deliveries()),
                (queue, value) -> queue.with(setter.apply(queue.deliveries(), value)));
    }

    private static <S, T> Setting<S, T> alwaysSet(
            String key,
            Role role,
            Class<? super T> type,
            Value<T> parser,
            Function<S, T> getter,
            BiFunction<S, T, S> setter) {
        return new Setting<S, T>(
                key,
                role,
                type,
                parser,
                settings -> getter.apply(settings),
                (settings, value) -> setter.apply(settings, Objects.requireNonNull(value)));
    }

    private static <S> CodecKeys<S> codec(
            String prefix,
            String content,
            Function<S, String> codec,
            BiFunction<S, String, S> withCodec,
            Function<S, List<String>> classes,
            BiFunction<S, List<String>, S> withClasses) {
        Value<String> names = Value.text("string, bytes, kryo, json, ngrid.amqp, or the name of a codec service")
                .map(Settings::codecName);
        Value<List<String>> lists = Value.list(
                "class names separated by commas, such as com.acme.Order, com.acme.Order$Line, com.acme.Line[];"
                        + " for a class that was renamed or moved: com.acme.Order = com.acme.orders.Order",
                ",;");
        return new CodecKeys<>(
                alwaysSet(prefix + "codec", Role.CODEC, String.class, names, codec, withCodec)
                        .described("Codec of the " + content + ": " + names.allowed() + ".")
                        .offering(OWN_CODECS.toArray(String[]::new))
                        .withOption(),
                alwaysSet(prefix + "classes", Role.CLASSES, List.class, lists, classes, withClasses)
                        .described("Class names for the codec of the " + content + ", separated by commas; for json,"
                                + " their type first. Only append.")
                        .withOption());
    }

    /** NGrid's own codecs may be written in any letter case. */
    private static String codecName(String name) {
        String lower = name.toLowerCase(Locale.ROOT);
        return OWN_CODECS.contains(lower) ? lower : Names.check("codec", name);
    }

    /** Parses the name of a queue, topic, subscription or map. All but the last may be given as an address, such as {@code orders/eu}. */
    public static Value<String> name(String kind) {
        boolean isMap = kind.equals("map");
        return Value.text("1 to " + Names.MAX_NAME + " characters from A-Z a-z 0-9 . _ -"
                        + (isMap ? "" : ", or an address such as orders/eu"))
                .map(name -> Names.check(kind, isMap ? name : Escapes.ofInput(name)));
    }

    /** The wildcards of other brokers would match nothing, and the policy would silently have no effect. */
    private static String pattern(String text) {
        if (text.length() > Names.MAX_NAME
                || text.equalsIgnoreCase(Setting.NONE)
                || text.matches("(?s).*[,\\p{Cntrl}].*|(.*\\.)?[>#](\\..*)?|(queue|topic)://.*")) {
            throw new IllegalArgumentException("not a pattern: " + text);
        }
        return text;
    }

    private static QueueSettings queue(QueueSettings queue, String codec, long capacity, FullPolicy policy) {
        return new QueueSettings(queue.name(), codec, queue.classes(), capacity, policy, queue.deliveries());
    }

    private static MapSettings map(MapSettings map, String keyCodec, String valueCodec) {
        return MAP.orElse(new MapSettings(map.name(), keyCodec, map.keyClasses(), valueCodec, map.valueClasses()), map);
    }
}
