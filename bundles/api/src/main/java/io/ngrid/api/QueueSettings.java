package io.ngrid.api;

import java.util.List;

/**
 * The cluster-wide settings of a queue. Settings are part of the replicated state: the first node to use a queue
 * proposes them, and they then apply on all nodes.
 *
 * @param name the name of the queue; see {@link Names}
 * @param codec the name of the codec: {@code bytes}, {@code string}, {@code kryo}, {@code json}, {@code ngrid.amqp} or
 *     that of a custom codec
 * @param classes the names of the classes registered with the {@code kryo} codec; classes are identified by position,
 *     so new classes may only be appended. For {@code json}, the first is the element type
 * @param capacity the maximum number of elements, at least 1, or {@link Long#MAX_VALUE} for an unbounded queue
 * @param fullPolicy what happens to an offer when the queue is full
 * @param deliveries the delivery settings
 */
public record QueueSettings(
        String name,
        String codec,
        List<String> classes,
        long capacity,
        FullPolicy fullPolicy,
        DeliverySettings deliveries) {
    /**
     * Creates and validates the settings.
     *
     * @throws ConfigurationException if a name is invalid or the capacity is less than 1
     */
    public QueueSettings {
        Names.checkQueue(name);
        Names.check("codec", codec);
        classes = List.copyOf(classes);
        if (capacity < 1) {
            throw new ConfigurationException("queue " + name + " has capacity " + capacity + "; allowed: 1 or more");
        }
    }

    /**
     * Creates settings with {@linkplain DeliverySettings#UNSET unset} delivery settings.
     *
     * @param name the name of the queue
     * @param codec the name of the codec
     * @param classes the names of the registered classes
     * @param capacity the maximum number of elements
     * @param fullPolicy what happens to an offer when the queue is full
     */
    public QueueSettings(String name, String codec, List<String> classes, long capacity, FullPolicy fullPolicy) {
        this(name, codec, classes, capacity, fullPolicy, DeliverySettings.UNSET);
    }

    /**
     * Returns a copy of these settings with the given registered classes.
     *
     * @param changed the names of the registered classes
     * @since 1.1
     */
    public QueueSettings withClasses(List<String> changed) {
        return new QueueSettings(name, codec, changed, capacity, fullPolicy, deliveries);
    }

    /**
     * Returns a copy of these settings with the given delivery settings.
     *
     * @param changed the delivery settings
     * @since 1.1
     */
    public QueueSettings with(DeliverySettings changed) {
        return new QueueSettings(name, codec, classes, capacity, fullPolicy, changed);
    }

    /**
     * Returns a copy of these settings with the given capacity.
     *
     * @param elements the maximum number of elements, at least 1, or {@link Long#MAX_VALUE} for no limit
     * @since 1.5
     */
    public QueueSettings withCapacity(long elements) {
        return new QueueSettings(name, codec, classes, elements, fullPolicy, deliveries);
    }

    /**
     * Returns a copy of these settings with the given full policy.
     *
     * @param policy what happens to an offer when the queue is full
     * @since 1.5
     */
    public QueueSettings withFullPolicy(FullPolicy policy) {
        return new QueueSettings(name, codec, classes, capacity, policy, deliveries);
    }

    /**
     * Returns the settings of an unbounded queue.
     *
     * @param name the name of the queue
     * @param codec the name of the codec
     * @return the settings
     */
    public static QueueSettings of(String name, String codec) {
        return new QueueSettings(name, codec, List.of(), Long.MAX_VALUE, FullPolicy.REJECT);
    }
}
