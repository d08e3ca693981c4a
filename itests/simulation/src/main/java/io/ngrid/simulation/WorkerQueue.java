package io.ngrid.simulation;

import io.ngrid.api.DeliverySettings;
import io.ngrid.api.QueueSettings;
import io.ngrid.spi.ReplayLevels;
import io.ngrid.spi.settings.DeliveryOrder;
import io.ngrid.spi.settings.Settings;

/** The kinds of the queue that only workers consume. Each run has one. */
enum WorkerQueue {
    /** An operator keeps switching it between the normal and the strict order. */
    CHANGING_ORDER,
    /** Its elements can be on their last attempt, or be delivered alone. */
    FEW_ATTEMPTS,
    /** One batch can hold all the elements for which it has room. */
    SMALL,
    IN_FLIGHT_MAX,
    /** A fair queue, in which several elements of a key can be in flight. */
    CONCURRENT_KEYS;

    static final String NAME = "shifts";

    static WorkerQueue of(long seed) {
        return values()[Math.floorMod(seed, values().length)];
    }

    /** @param isStrict applies only to {@link #CHANGING_ORDER} */
    QueueSettings settings(boolean isStrict) {
        DeliverySettings plain = DeliverySettings.UNSET.withMaxDeliveries(0);
        DeliverySettings deliveries = switch (this) {
            case CHANGING_ORDER -> plain.withStrict(isStrict);
            case FEW_ATTEMPTS -> plain.withMaxDeliveries(4);
            case SMALL -> plain;
            case IN_FLIGHT_MAX -> plain.withOption("in.flight.max", "5");
            case CONCURRENT_KEYS ->
                Settings.withOrder(plain, DeliveryOrder.FAIR).withOption("key.in.flight.max", "4");
        };
        return QueueSettings.of(NAME, "bytes")
                .withCapacity(this == SMALL ? 3 : 24)
                .with(deliveries);
    }

    boolean existsAt(int level) {
        return this != CONCURRENT_KEYS || level >= ReplayLevels.FAIR_QUEUES;
    }
}
