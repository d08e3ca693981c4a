package io.ngrid.simulation;

import io.ngrid.node.client.map.MapWatch;
import io.ngrid.node.state.map.MapChange;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A listener that mirrors a map on one node. After each restart it resumes from its last index, and the mirror must
 * equal the map at that index [L3].
 */
final class MirroringListener implements MapWatch.Sink {
    private final InvariantMonitor monitor;
    private final SimulatedNode node;
    private final Map<ByteBuffer, ByteBuffer> mirror = new HashMap<>();
    private MapWatch.@Nullable Subscription subscription;
    private int starts;

    MirroringListener(InvariantMonitor monitor, SimulatedNode node) {
        this.monitor = monitor;
        this.node = node;
    }

    /** Consumes the pending changes and checks the mirror. */
    void listen() {
        MapWatch.Subscription current = subscription;
        if (current == null || starts != node.starts()) {
            current = node.maps().subscribe(TtlMapMonitor.MAP, current == null ? 0 : current.index(), this);
            subscription = current;
            starts = node.starts();
        }
        try {
            current.deliverPending();
        } catch (InterruptedException e) {
            throw new IllegalStateException("unexpected interrupt", e);
        }
        long index = current.index();
        Map<ByteBuffer, ByteBuffer> expected = new HashMap<>();
        List<MapChange> all = monitor.states.at(index).changesAfter(TtlMapMonitor.MAP, 0);
        all.forEach(change -> change(expected, change));
        monitor.require(
                mirror.equals(expected),
                "[L3]",
                () -> "a listener on " + node + " has " + mirror.keySet() + " at index " + index + ", expected "
                        + expected.keySet());
    }

    @Override
    public void accept(MapChange change) {
        change(mirror, change);
    }

    private static void change(Map<ByteBuffer, ByteBuffer> map, MapChange change) {
        byte[] key = change.key();
        byte[] value = change.value();
        if (key == null) {
            map.clear();
        } else if (value == null) {
            map.remove(ByteBuffer.wrap(key));
        } else {
            map.put(ByteBuffer.wrap(key), ByteBuffer.wrap(value));
        }
    }
}
