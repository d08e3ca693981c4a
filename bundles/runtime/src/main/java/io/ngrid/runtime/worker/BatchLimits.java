package io.ngrid.runtime.worker;

import io.ngrid.api.BatchListener;
import io.ngrid.api.ConfigurationException;
import io.ngrid.api.ConsumerSettings;
import io.ngrid.api.QueueListener;
import java.time.Duration;
import java.util.Objects;

/**
 * How many elements one call of a listener gets.
 *
 * @param max the maximum number
 * @param waitNanos how long the first element of a batch waits for others
 * @since 1.12
 */
public record BatchLimits(int max, long waitNanos) {
    /**
     * Returns the limits for a listener.
     *
     * @param settings the settings of its consumer
     * @param listener the listener
     * @param source identifies the listener in the error message
     * @return the limits
     * @throws ConfigurationException if the settings ask for batches, and the listener cannot take them
     */
    public static BatchLimits of(ConsumerSettings settings, QueueListener<?> listener, String source) {
        if (listener instanceof BatchListener) {
            return new BatchLimits(
                    Objects.requireNonNullElse(settings.batchMax(), ConsumerSettings.DEFAULT_BATCH_MAX),
                    Objects.requireNonNullElse(settings.batchWait(), Duration.ZERO)
                            .toNanos());
        } else if (settings.batchMax() != null || settings.batchWait() != null) {
            throw new ConfigurationException(source
                    + " is no BatchListener, so it cannot have the settings batch.max and batch.wait; remove them, or implement "
                    + BatchListener.class.getName());
        }
        return new BatchLimits(1, 0);
    }
}
