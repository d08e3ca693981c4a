package io.ngrid.node.state.queue;

import io.ngrid.api.DeliverySettings;
import io.ngrid.spi.settings.DeliveryRate;
import io.ngrid.spi.settings.Settings;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The parsed values of {@code key.in.flight.max} and {@code key.rate} in a fair queue [Q59]. */
record KeyLimits(long slots, @Nullable DeliveryRate rate) {
    /** Returns null unless the queue is fair. */
    static @Nullable KeyLimits of(DeliverySettings settings) {
        return Settings.isFair(settings)
                ? new KeyLimits(
                        Objects.requireNonNullElse(Settings.KEY_IN_FLIGHT_MAX.get(settings), 1L),
                        Settings.KEY_RATE.get(settings))
                : null;
    }
}
