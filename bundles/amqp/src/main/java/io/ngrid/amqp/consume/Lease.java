package io.ngrid.amqp.consume;

import io.ngrid.api.Delivery;
import org.jspecify.annotations.Nullable;

/** An element that a consumer holds. It keeps no content in memory. Its flags belong to the connection's loop. */
final class Lease {
    final Delivery<byte[]> delivery;
    final @Nullable String group;

    /** Whether the client has got it and has not decided on it yet. */
    boolean withClient;

    /** Whether it has expired, or an earlier message of its group was returned. It must not be acknowledged then. */
    boolean stale;

    Lease(Delivery<byte[]> delivery) {
        this.delivery = delivery.withoutContent();
        this.group = delivery.orderingKey().orElse(null);
    }
}
