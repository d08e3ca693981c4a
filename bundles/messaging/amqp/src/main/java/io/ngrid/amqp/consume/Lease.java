package io.ngrid.amqp.consume;

import io.ngrid.api.Delivery;
import io.ngrid.spi.gateway.GatewayDelivery;
import org.apache.qpid.protonj2.types.Binary;
import org.jspecify.annotations.Nullable;

/** An element that a consumer holds. It keeps no content in memory. Its flags belong to the connection's loop. */
final class Lease {
    final Delivery<byte[]> delivery;
    final @Nullable String group;

    /** Whether the message was sent to the client, which has not decided on it yet. */
    boolean withClient;

    /** Whether the lease has expired, or an earlier message of its group was returned. A stale lease must not be acknowledged. */
    boolean stale;

    /** Whether the client should skip the message, because the lease has ended in the cluster or could not be renewed. */
    boolean revoked;

    /** Whether a renewal has found that the lease has ended in the cluster. */
    boolean ended;

    /** Whether the message's outcome is decided, and waits only for the cluster. */
    boolean settling;

    /** Whether the client has decided on the message, or has reported with the state {@code received} that its application has it. */
    boolean taken;

    /** The latest transaction that has rolled back and left the message with the client. */
    @Nullable
    Binary rolledBackIn;

    /** Whether the message was sent while the consumer held nothing else. */
    boolean alone;

    /** Whether the client must ask for the next message; see {@link PrefetchWindow#isOnDemand}. */
    boolean onDemand;

    /** See {@link io.ngrid.amqp.message.Message#expiryMillis}. */
    long expiryMillis;

    /** See {@link GatewayDelivery#lostDeliveries}. */
    final int lostDeliveries;

    /** The bytes of its message. */
    final int size;

    Lease(Delivery<byte[]> delivery, int size) {
        this.size = size;
        this.lostDeliveries = delivery instanceof GatewayDelivery known ? known.lostDeliveries() : 0;
        this.delivery = delivery.withoutContent();
        this.group = delivery.orderingKey().orElse(null);
    }

    /** Whether the message has been lost so often that it may be causing its consumers to crash. */
    boolean isSuspect() {
        return lostDeliveries >= GatewayDelivery.SUSPECT_LOSSES;
    }

    boolean isRepeat() {
        return lostDeliveries > 0 || delivery.attempt() > 1;
    }

    /** Whether the later messages of its group depend on it. They do not if the queue lets them run together [Q59]. */
    boolean isOrdered() {
        return group != null && !(delivery instanceof GatewayDelivery own && own.hasConcurrentKey());
    }
}
