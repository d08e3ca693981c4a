package io.ngrid.spi.settings;

import io.ngrid.api.ConsumerSettings;
import io.ngrid.api.Delivery;
import io.ngrid.api.DistributedQueue;
import io.ngrid.api.HeaderFilter;
import io.ngrid.api.Names;
import io.ngrid.api.TemporaryQueue;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The settings in the service properties of a {@link io.ngrid.api.QueueListener}.
 *
 * @param queue the name of the queue, or null if the listener names a topic
 * @param topic the subscription, or null if the listener names a queue
 * @param consumer the consumer settings
 */
public record ListenerSettings(
        @Nullable String queue, @Nullable Topic topic, ConsumerSettings consumer) {
    private static final List<ConfigKey<?>> KEYS = new ArrayList<>();

    /** The property that binds a listener service to a queue. */
    public static final String QUEUE = key("ngrid.queue", "The queue to consume.");

    /** The property that subscribes a listener service to a topic. */
    public static final String TOPIC = key("ngrid.topic", "The topic to subscribe to, instead of a queue.");

    public static final String SUBSCRIPTION = key(
            "ngrid.subscription",
            "The durable subscription that all nodes share. Without it, each listener gets a temporary one.");
    public static final String FILTER =
            key("ngrid.filter", "The publications that enter the subscription, such as region=eu|us, type=order.");

    private static final String CAPACITY_BYTES = key("ngrid.capacity.bytes", "The limit of a temporary subscription.");
    private static final String CONCURRENCY = key("ngrid.concurrency", "The number of handler threads.");
    private static final String PREFETCH = key("ngrid.prefetch", "Additional elements to buffer locally, or auto.");
    private static final String BATCH_MAX =
            key("ngrid.batch.max", "The maximum number of elements per call of a BatchListener.");
    private static final String BATCH_WAIT =
            key("ngrid.batch.wait", "How long the first element of a batch waits for further ones.");
    private static final String LEASE = key("ngrid.lease", "The time until redelivery after a crash.");
    private static final String HANDLING_MAX = key("ngrid.handling.max", "The time until a handler counts as hung.");
    private static final String RETRY_DELAY =
            key("ngrid.retry.delay", "The first retry delay, which doubles with each attempt.");
    private static final String RETRY_DELAY_MAX = key("ngrid.retry.delay.max", "The longest retry delay.");
    private static final String SHUTDOWN_GRACE =
            key("ngrid.shutdown.grace", "The time that handlers have to finish when the worker drains.");
    private static final String PREFIX = "ngrid.";

    /**
     * The subscription that a listener asks for.
     *
     * @param name the name of the topic
     * @param subscription the name of a durable subscription, or null for a temporary one
     * @param filter the filter, or null if the listener specifies none
     * @param capacityBytes the limit of a temporary subscription
     */
    public record Topic(
            String name,
            @Nullable String subscription,
            @Nullable HeaderFilter filter,
            long capacityBytes) {}

    /**
     * Parses the settings.
     *
     * @param properties all properties of the service
     * @param source identifies the service in error messages
     * @throws io.ngrid.api.ConfigurationException if a property is invalid or unknown
     */
    public static ListenerSettings of(Map<String, ?> properties, String source) {
        Map<String, Object> relevant = new TreeMap<>();
        properties.forEach((key, value) -> {
            if (key.startsWith(PREFIX)) {
                relevant.put(key, value);
            }
        });
        relevant.put("service.pid", source); // ConfigFile reports this as the source of errors
        return read(new ConfigFile(relevant));
    }

    /** Returns all properties, with their descriptions. */
    public static List<ConfigKey<?>> keys() {
        return List.copyOf(KEYS);
    }

    private static String key(String name, String meaning) {
        KEYS.add(ConfigKey.readSeparately(name).described(meaning));
        return name;
    }

    private static ListenerSettings read(ConfigFile properties) {
        ConsumerSettings defaults = ConsumerSettings.DEFAULT;
        String name = properties.read(
                QUEUE, Value.text("name of a queue").map(queue -> Names.check("queue", Escapes.ofInput(queue))));
        long concurrency = properties.read(
                CONCURRENCY, Value.number(1, ConsumerSettings.MAX_CONCURRENCY), (long) defaults.concurrency());
        ConsumerSettings prefetching = properties.read(PREFETCH, prefetch(defaults), defaults);
        Long batchMax = properties.read(BATCH_MAX, Value.number(1, DistributedQueue.MAX_RECEIVE));
        Duration batchWait =
                properties.read(BATCH_WAIT, duration(Duration.ZERO, ConsumerSettings.MAX_BATCH_WAIT, "0s to 5m"));
        Duration lease = properties.read(
                LEASE, duration(ConsumerSettings.MIN_LEASE, Delivery.MAX_LEASE, "1s to 1h"), defaults.lease());
        Duration handlingMax = properties.read(
                HANDLING_MAX,
                duration(lease, ConsumerSettings.LONGEST_HANDLING_MAX, "at least ngrid.lease, at most 365d"),
                longer(defaults.handlingMax(), lease));
        Duration retryDelay = properties.read(
                RETRY_DELAY,
                duration(ConsumerSettings.MIN_RETRY_DELAY, ConsumerSettings.LONGEST_RETRY_DELAY, "1ms to 30d"),
                defaults.retryDelay());
        Duration retryDelayMax = properties.read(
                RETRY_DELAY_MAX,
                duration(retryDelay, ConsumerSettings.LONGEST_RETRY_DELAY, "at least ngrid.retry.delay, at most 30d"),
                longer(defaults.retryDelayMax(), retryDelay));
        Duration grace = properties.read(
                SHUTDOWN_GRACE,
                duration(Duration.ZERO, ConsumerSettings.MAX_SHUTDOWN_GRACE, "0s to 1h"),
                defaults.shutdownGrace());
        Topic topic = readTopic(properties);
        if (name == null && topic == null) {
            throw properties.refused(QUEUE, "", "name of a queue, unless " + TOPIC + " is set");
        }
        if (name != null && topic != null) {
            throw properties.refused(
                    TOPIC,
                    topic.name(),
                    "either " + QUEUE + " or " + TOPIC + "; for a durable subscription, replace " + QUEUE + " with "
                            + SUBSCRIPTION);
        }
        return new ListenerSettings(
                name,
                topic,
                new ConsumerSettings(
                        (int) concurrency,
                        prefetching.prefetch(),
                        lease,
                        handlingMax,
                        retryDelay,
                        retryDelayMax,
                        grace,
                        prefetching.autoPrefetch(),
                        batchMax == null ? null : batchMax.intValue(),
                        batchWait));
    }

    /** Parses a prefetch into a copy of the given settings. */
    private static Value<ConsumerSettings> prefetch(ConsumerSettings base) {
        Value<ConsumerSettings> fixed =
                Value.number(0, ConsumerSettings.MAX_PREFETCH).map(count -> base.withPrefetch(count.intValue()));
        return new Value<>(
                "auto, or " + fixed.allowed(),
                text -> text.equalsIgnoreCase("auto")
                        ? base.withAutoPrefetch()
                        : fixed.reader().apply(text));
    }

    /** Reads the last properties. Returns null if they name no topic. */
    private static @Nullable Topic readTopic(ConfigFile properties) {
        String topic = properties.read(TOPIC, Settings.name("topic"));
        String subscription =
                properties.read(SUBSCRIPTION, Settings.name("subscription").map(name -> {
                    if (topic != null) {
                        var _ = Topics.queueName(topic, name); // checks the total length
                    }
                    return name;
                }));
        HeaderFilter filter = properties.read(FILTER, Settings.FILTER);
        Long capacity = properties.read(CAPACITY_BYTES, Value.size(1, Long.MAX_VALUE));
        properties.refuseOtherKeys();
        if (topic == null) {
            for (String key : new String[] {SUBSCRIPTION, FILTER, CAPACITY_BYTES}) {
                if (!properties.delivered(key).isEmpty()) {
                    throw properties.refused(key, properties.delivered(key), "only together with " + TOPIC);
                }
            }
            return null;
        }
        if (subscription == null && properties.has(SUBSCRIPTION)) { // an unset variable must not make it temporary
            throw properties.refused(SUBSCRIPTION, "", "a name; for a temporary subscription, omit the property");
        }
        if (subscription != null && Topics.queueName(topic, subscription).matches(".*\\.dlq\\d*")) {
            throw properties.refused(
                    SUBSCRIPTION,
                    subscription,
                    "a name that is not that of a dead-letter queue; to consume dead letters, use " + QUEUE);
        }
        if (subscription != null && capacity != null) {
            throw properties.refused(
                    CAPACITY_BYTES,
                    properties.delivered(CAPACITY_BYTES),
                    "only without " + SUBSCRIPTION + "; set capacity.bytes of the queue "
                            + Topics.queueName(topic, subscription) + " instead");
        }
        return new Topic(
                topic,
                subscription,
                filter,
                Objects.requireNonNullElse(capacity, TemporaryQueue.DEFAULT_CAPACITY_BYTES));
    }

    private static Duration longer(Duration a, Duration b) {
        return a.compareTo(b) < 0 ? b : a;
    }

    static Value<Duration> duration(Duration min, Duration max, String allowed) {
        return Value.DURATION.with(Value.DURATION.allowed() + ", " + allowed, text -> {
            Duration value = Value.DURATION.reader().apply(text);
            if (value.compareTo(min) < 0 || value.compareTo(max) > 0) {
                throw new IllegalArgumentException("not allowed: " + text);
            }
            return value;
        });
    }
}
