package io.ngrid.management.findings;

import io.ngrid.spi.Units;
import io.ngrid.spi.admin.Finding;
import io.ngrid.spi.admin.Finding.Subject;
import io.ngrid.spi.finding.FindingType;
import io.ngrid.spi.view.NodeStatus;
import io.ngrid.spi.view.NodeStatus.MapView;
import java.util.Comparator;
import java.util.Optional;
import java.util.stream.Collectors;

/** The finding about the memory that all maps share. */
final class MapsMemoryFinding {
    private static final int MAX_NAMED = 3;

    private MapsMemoryFinding() {}

    static Optional<Finding> of(NodeStatus status) {
        long used = status.applied().mapsBytes();
        long limit = status.applied().mapsMaxBytes();
        if (limit <= 0 || used < Findings.NEARLY_FULL * limit) {
            return Optional.empty();
        }
        boolean full = used >= limit;
        Finding finding = Finding.of(
                FindingType.MAPS_MEMORY,
                Subject.CLUSTER,
                "",
                "Maps use " + Units.bytes(used) + " of " + Units.bytes(limit)
                        + (full
                                ? ", so writes that grow a large map are refused."
                                : ", and large maps stop growing at that limit.")
                        + " Largest maps: " + largest(status) + ".");
        return Optional.of(full ? finding : finding.asWarning());
    }

    private static String largest(NodeStatus status) {
        return status.maps().stream()
                .filter(map -> map.size() > 0)
                .sorted(Comparator.comparingLong(MapView::memoryBytes).reversed())
                .limit(MAX_NAMED)
                .map(map -> map.name() + " (" + Units.bytes(map.memoryBytes()) + ")")
                .collect(Collectors.joining(", "));
    }
}
