package io.ngrid.node.loop.status;

import io.ngrid.api.NodeId;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The nodes for which a sampled condition has lasted, so that the status ignores both brief episodes and brief interruptions. */
final class LastingCondition {
    private record Episode(long firstNanos, long lastNanos) {}

    private final long onsetNanos;
    private final long gapNanos;
    private final Map<NodeId, Episode> episodes = new TreeMap<>();

    /**
     * Creates a condition that holds for no node.
     *
     * @param onsetNanos the length from which an episode counts
     * @param gapNanos the time without the condition that ends an episode
     */
    LastingCondition(long onsetNanos, long gapNanos) {
        this.onsetNanos = onsetNanos;
        this.gapNanos = gapNanos;
    }

    /** Records the nodes for which the condition holds now, and returns the IDs of those whose episode counts. */
    List<String> update(Collection<NodeId> current, long now) {
        for (NodeId node : current) {
            episodes.merge(node, new Episode(now, now), (earlier, latest) -> new Episode(earlier.firstNanos, now));
        }
        episodes.values().removeIf(episode -> now - episode.lastNanos > gapNanos);
        return episodes.entrySet().stream()
                .filter(entry -> entry.getValue().lastNanos - entry.getValue().firstNanos >= onsetNanos)
                .map(entry -> entry.getKey().value())
                .toList();
    }
}
