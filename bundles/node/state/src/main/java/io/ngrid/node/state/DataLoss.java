package io.ngrid.node.state;

import io.ngrid.api.DeliverySettings;
import io.ngrid.api.FullPolicy;
import io.ngrid.api.QueueSettings;
import io.ngrid.node.state.queue.QueueState;
import io.ngrid.node.state.queue.QueueTimes;
import io.ngrid.spi.settings.Settings;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** Finds the stored data that a change of a queue's settings would drop [Q57]. The TTL of a map applies only to later writes. */
final class DataLoss {
    private DataLoss() {}

    /** Describes what the settings would do to stored data, or returns null if they keep it as the current ones do. */
    static @Nullable String of(Execution execution, QueueState queue, QueueSettings requested) {
        DeliverySettings before = queue.settings().deliveries();
        DeliverySettings after = requested.deliveries();
        Duration ttl = after.elementTtl();
        if (ttl != null
                && isLower(ttl, before.elementTtl())
                && QueueTimes.wouldExpire(queue, ttl.toNanos(), execution.now())) {
            return "stored elements would expire";
        }
        Long letters = Settings.DEAD_LETTERS_MAX.get(after);
        if (letters != null
                && isLower(letters, Settings.DEAD_LETTERS_MAX.get(before))
                && queue.deadLetters() != null
                && execution.deadLetters(queue).totalSize() > letters) {
            return "stored dead letters would be dropped";
        }
        Long bytes = droppingBytes(requested);
        return bytes != null && isLower(bytes, droppingBytes(queue.settings())) && queue.recordedBytes() > bytes
                ? "the next offer would drop the stored elements beyond capacity.bytes"
                : null;
    }

    private static @Nullable Long droppingBytes(QueueSettings settings) {
        return settings.fullPolicy() == FullPolicy.DROP_OLDEST
                ? settings.deliveries().capacityBytes()
                : null;
    }

    private static <T extends Comparable<T>> boolean isLower(T limit, @Nullable T current) {
        return current == null || limit.compareTo(current) < 0;
    }
}
