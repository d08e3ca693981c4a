package io.ngrid.node.backup;

import io.ngrid.node.state.GridState;
import io.ngrid.node.state.queue.QueueState;
import io.ngrid.spi.storage.Backup;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Names the elements that a new backup lacks [D6]. */
final class BackupGaps {

    private static final int MAX_NAMED = 10;

    private BackupGaps() {}

    /** Returns an empty text if the backup lacks only elements that have left their queues. */
    static String describe(Backup backup, @Nullable GridState current) {
        if (backup.gaps().isEmpty() || current == null) {
            return backup.gaps().isEmpty() ? "" : "damaged elements (see ngrid:findings)";
        }
        List<String> named = new ArrayList<>();
        long count = 0;
        for (QueueState queue : current.queues().values()) {
            for (long sequence : backup.gaps().getOrDefault(queue.created(), List.of())) {
                if (queue.contains(sequence) && count++ < MAX_NAMED) {
                    named.add(sequence + " of queue " + queue.settings().name());
                }
            }
        }
        return count == 0
                ? ""
                : (count == 1 ? "the damaged element " : "the damaged elements ") + String.join(", ", named)
                        + (count > MAX_NAMED ? " and " + (count - MAX_NAMED) + " more" : "") + " (see ngrid:findings)";
    }
}
