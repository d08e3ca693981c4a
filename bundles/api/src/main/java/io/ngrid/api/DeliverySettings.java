package io.ngrid.api;

import java.time.Duration;
import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The cluster-wide delivery settings of a queue. Each setting may be {@code null}, meaning unset. The default applies
 * to an unset setting. A program that leaves one unset does not change it in an existing queue.
 *
 * <p>This record does not gain new components. Newer settings are passed by key through {@link #withOption}.
 *
 * @param maxDeliveries the number of deliveries after which a returned element becomes a dead letter, or 0 for no
 *     limit; {@value #DEFAULT_MAX_DELIVERIES} if unset
 * @param elementTtl the time after which an unconsumed element expires, at least one second; elements never expire if
 *     unset
 * @param capacityBytes the maximum total size of the elements in bytes, at least 1; unbounded if unset
 * @param strict whether delivery pauses while an element is in flight or waiting for redelivery; {@code false} if unset
 * @param deadLetters the name of the dead-letter queue; {@code NAME.dlq} if unset
 * @param dedupWindow how long deduplication keys are remembered, 1 second to 366 days; by default
 *     {@link #DEFAULT_DEDUP_WINDOW}
 * @param topic the name of the {@link DistributedTopic} that the queue subscribes to; none if unset
 * @param filter the publications of that topic that enter the queue; all if unset
 * @param redeliveryDelay the pause after the second failed delivery to a JMS or AMQP client, at most a day; that of
 *     the AMQP server if unset
 * @param redeliveryDelayMax the limit up to which that pause doubles, at most a day; that of the AMQP server if unset
 * @param deadLetterExpired whether expired elements become dead letters; {@code false} if unset
 * @param policy the pattern of the policy from which the queue has its settings; none if unset
 * @param options the other settings that are set, by key; see {@link #withOption}
 * @since 1.1
 */
public record DeliverySettings(
        @Nullable Integer maxDeliveries,
        @Nullable Duration elementTtl,
        @Nullable Long capacityBytes,
        @Nullable Boolean strict,
        @Nullable String deadLetters,
        @Nullable Duration dedupWindow,
        @Nullable String topic,
        @Nullable HeaderFilter filter,
        @Nullable Duration redeliveryDelay,
        @Nullable Duration redeliveryDelayMax,
        @Nullable Boolean deadLetterExpired,
        @Nullable String policy,
        Map<String, String> options) {
    /**
     * The default of {@code dedup.window}.
     *
     * @since 1.4
     */
    public static final Duration DEFAULT_DEDUP_WINDOW = Duration.ofMinutes(5);

    /** The default maximum number of deliveries per element. */
    public static final int DEFAULT_MAX_DELIVERIES = 20;

    /** An instance in which every setting is unset. */
    public static final DeliverySettings UNSET =
            new DeliverySettings(null, null, null, null, null, null, null, null, null, null, null, null, Map.of());

    /** The option that is the same setting as {@link #strict}, and has further values. */
    private static final String ORDER = "order";

    private static final Duration MIN_TTL = Duration.ofSeconds(1);
    private static final Duration MAX_TTL = Duration.ofDays(3_660);

    /**
     * Creates and validates the settings.
     *
     * @throws ConfigurationException if a value is invalid
     */
    public DeliverySettings {
        // Sorted, so that the text of the settings is the same on all nodes.
        options = options.isEmpty() ? Map.of() : Collections.unmodifiableMap(new TreeMap<>(Map.copyOf(options)));
        if (maxDeliveries != null && maxDeliveries < 0) {
            throw new ConfigurationException("max.deliveries = " + maxDeliveries + "; allowed: 0 (no limit) or more");
        }
        if (elementTtl != null && (elementTtl.compareTo(MIN_TTL) < 0 || elementTtl.compareTo(MAX_TTL) > 0)) {
            throw new ConfigurationException(
                    "element.ttl = " + Printable.duration(elementTtl) + "; allowed: 1 s to 3660 days");
        }
        if (capacityBytes != null && capacityBytes < 1) {
            throw new ConfigurationException("capacity.bytes = " + capacityBytes + "; allowed: 1 or more");
        }
        if (deadLetters != null) {
            Names.check("queue", deadLetters);
        }
        if (dedupWindow != null
                && (dedupWindow.compareTo(MIN_TTL) < 0 || dedupWindow.compareTo(Delivery.MAX_DELAY) > 0)) {
            throw new ConfigurationException(
                    "dedup.window = " + Printable.duration(dedupWindow) + "; allowed: 1 s to 366 days");
        }
        if (topic != null) {
            Names.check("topic", topic);
        }
        checkPause("redelivery.delay", redeliveryDelay);
        checkPause("redelivery.delay.max", redeliveryDelayMax);
        if (policy != null && (policy.isBlank() || policy.length() > Names.MAX_NAME)) {
            throw new ConfigurationException(
                    "policy = " + Printable.value(policy) + "; allowed: 1 to " + Names.MAX_NAME + " characters");
        }
    }

    private static void checkPause(String key, @Nullable Duration pause) {
        if (pause != null && (pause.isNegative() || pause.compareTo(Duration.ofDays(1)) > 0)) {
            throw new ConfigurationException(key + " = " + Printable.duration(pause) + "; allowed: 0 to 1 day");
        }
    }

    /**
     * Returns a copy of these settings in which unset values are taken from {@code others}.
     *
     * @param others the fallback settings
     * @return the merged settings
     */
    public DeliverySettings orElse(DeliverySettings others) {
        Map<String, String> merged = new TreeMap<>(others.options);
        if (strict != null) {
            merged.remove(ORDER);
        }
        merged.putAll(options);
        return new DeliverySettings(
                maxDeliveries == null ? others.maxDeliveries : maxDeliveries,
                elementTtl == null ? others.elementTtl : elementTtl,
                capacityBytes == null ? others.capacityBytes : capacityBytes,
                strict == null && !options.containsKey(ORDER) ? others.strict : strict,
                deadLetters == null ? others.deadLetters : deadLetters,
                dedupWindow == null ? others.dedupWindow : dedupWindow,
                topic == null ? others.topic : topic,
                filter == null ? others.filter : filter,
                redeliveryDelay == null ? others.redeliveryDelay : redeliveryDelay,
                redeliveryDelayMax == null ? others.redeliveryDelayMax : redeliveryDelayMax,
                deadLetterExpired == null ? others.deadLetterExpired : deadLetterExpired,
                policy == null ? others.policy : policy,
                merged);
    }

    /**
     * Returns a copy of these settings with the given delivery limit.
     *
     * @param value the number of deliveries after which a returned element becomes a dead letter, 0 for no limit, or
     *     {@code null} for unset
     */
    public DeliverySettings withMaxDeliveries(@Nullable Integer value) {
        return copy(value, elementTtl, capacityBytes, strict, deadLetters, dedupWindow, topic, filter);
    }

    /**
     * Returns a copy of these settings with the given time to live.
     *
     * @param value the time after which an unconsumed element expires, or {@code null} for unset
     */
    public DeliverySettings withElementTtl(@Nullable Duration value) {
        return copy(maxDeliveries, value, capacityBytes, strict, deadLetters, dedupWindow, topic, filter);
    }

    /**
     * Returns a copy of these settings with the given capacity in bytes.
     *
     * @param value the maximum total size of the elements, or {@code null} for unset
     */
    public DeliverySettings withCapacityBytes(@Nullable Long value) {
        return copy(maxDeliveries, elementTtl, value, strict, deadLetters, dedupWindow, topic, filter);
    }

    /**
     * Returns a copy of these settings with strict ordering enabled or disabled. This replaces the {@linkplain #withOption option}
     * {@code order}.
     *
     * @param value whether the elements of one receive must be settled before further elements are delivered, or
     *     {@code null} for unset
     */
    public DeliverySettings withStrict(@Nullable Boolean value) {
        return withOption(ORDER, null)
                .copy(maxDeliveries, elementTtl, capacityBytes, value, deadLetters, dedupWindow, topic, filter);
    }

    /**
     * Returns a copy of these settings with the given dead-letter queue.
     *
     * @param value the name of the queue, or {@code null} for unset
     */
    public DeliverySettings withDeadLetters(@Nullable String value) {
        return copy(maxDeliveries, elementTtl, capacityBytes, strict, value, dedupWindow, topic, filter);
    }

    /**
     * Returns a copy with another {@code dedupWindow}.
     *
     * @param value the window, or null to leave it unset
     * @since 1.4
     */
    public DeliverySettings withDedupWindow(@Nullable Duration value) {
        return copy(maxDeliveries, elementTtl, capacityBytes, strict, deadLetters, value, topic, filter);
    }

    /**
     * Returns a copy that subscribes the queue to a topic.
     *
     * @param value the name of the topic, or null to leave it unset
     * @since 1.5
     */
    public DeliverySettings withTopic(@Nullable String value) {
        return copy(maxDeliveries, elementTtl, capacityBytes, strict, deadLetters, dedupWindow, value, filter);
    }

    /**
     * Returns a copy with another filter for the publications of its topic.
     *
     * @param value the filter, or null to leave it unset
     * @since 1.5
     */
    public DeliverySettings withFilter(@Nullable HeaderFilter value) {
        return copy(maxDeliveries, elementTtl, capacityBytes, strict, deadLetters, dedupWindow, topic, value);
    }

    /**
     * Returns a copy with another pause after the second failed delivery to a client.
     *
     * @param value the pause, or null to leave it unset
     * @since 1.6
     */
    public DeliverySettings withRedeliveryDelay(@Nullable Duration value) {
        return copy(value, redeliveryDelayMax, deadLetterExpired, policy);
    }

    /**
     * Returns a copy with another limit for the pause before a redelivery to a client.
     *
     * @param value the limit, or null to leave it unset
     * @since 1.6
     */
    public DeliverySettings withRedeliveryDelayMax(@Nullable Duration value) {
        return copy(redeliveryDelay, value, deadLetterExpired, policy);
    }

    /**
     * Returns a copy that keeps or drops expired elements.
     *
     * @param value whether they become dead letters, or null to leave it unset
     * @since 1.6
     */
    public DeliverySettings withDeadLetterExpired(@Nullable Boolean value) {
        return copy(redeliveryDelay, redeliveryDelayMax, value, policy);
    }

    /**
     * Returns a copy that names another policy as the source of the settings.
     *
     * @param value the pattern of the policy, or null to leave it unset
     * @since 1.6
     */
    public DeliverySettings withPolicy(@Nullable String value) {
        return copy(redeliveryDelay, redeliveryDelayMax, deadLetterExpired, value);
    }

    /**
     * Returns a copy with a setting that has no method of its own, as in {@code withOption("dead.letters.max", "1000")}. An unknown key
     * or an invalid value causes a {@link ConfigurationException} when a queue is opened, created or changed with these settings.
     * {@code withOption("order", "fair")} makes the ordering keys take turns, and replaces {@link #strict}.
     *
     * @param key the key in a queue's configuration file
     * @param value the value in the syntax of that file, or null to leave it unset
     * @since 1.9
     */
    public DeliverySettings withOption(String key, @Nullable String value) {
        Map<String, String> changed = new TreeMap<>(options);
        if (value == null) {
            changed.remove(key);
        } else {
            changed.put(key, value);
        }
        return new DeliverySettings(
                maxDeliveries,
                elementTtl,
                capacityBytes,
                key.equals(ORDER) ? null : strict,
                deadLetters,
                dedupWindow,
                topic,
                filter,
                redeliveryDelay,
                redeliveryDelayMax,
                deadLetterExpired,
                policy,
                changed);
    }

    private DeliverySettings copy(
            @Nullable Duration delay,
            @Nullable Duration delayMax,
            @Nullable Boolean expired,
            @Nullable String pattern) {
        return new DeliverySettings(
                maxDeliveries,
                elementTtl,
                capacityBytes,
                strict,
                deadLetters,
                dedupWindow,
                topic,
                filter,
                delay,
                delayMax,
                expired,
                pattern,
                options);
    }

    private DeliverySettings copy(
            @Nullable Integer max,
            @Nullable Duration ttl,
            @Nullable Long bytes,
            @Nullable Boolean ordered,
            @Nullable String letters,
            @Nullable Duration window,
            @Nullable String source,
            @Nullable HeaderFilter selection) {
        return new DeliverySettings(
                max,
                ttl,
                bytes,
                ordered,
                letters,
                window,
                source,
                selection,
                redeliveryDelay,
                redeliveryDelayMax,
                deadLetterExpired,
                policy,
                options);
    }
}
