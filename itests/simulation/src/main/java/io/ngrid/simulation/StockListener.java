package io.ngrid.simulation;

import io.ngrid.node.client.MapWatch;
import io.ngrid.node.state.map.MapChange;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A listener on one node that keeps a copy of a map. It goes on where it was after each start of the node, and its copy is to be as the map was
 * where it is [L3].
 */
final class StockListener implements MapWatch.Sink {
    private final Watch watch;
    private final SimulatedNode node;
    private final Map<ByteBuffer, ByteBuffer> copy = new HashMap<>();
    private MapWatch.@Nullable Subscription subscription;
    private int starts;

    StockListener(Watch watch, SimulatedNode node) {
        this.watch = watch;
        this.node = node;
    }

    /** Hears of what is new by now. */
    void listen() {
        MapWatch.Subscription current = subscription;
        if (current == null || starts != node.starts()) {
            current = node.maps().follow(StockWatch.MAP, current == null ? 0 : current.index(), this);
            subscription = current;
            starts = node.starts();
        }
        try {
            current.tellNews();
        } catch (InterruptedException e) {
            throw new IllegalStateException("nobody interrupts this thread", e);
        }
        long index = current.index();
        Map<ByteBuffer, ByteBuffer> there = new HashMap<>();
        List<MapChange> all = watch.states.at(index).changesBehind(StockWatch.MAP, 0);
        all.forEach(change -> change(there, change));
        watch.require(
                copy.equals(there),
                "[L3]",
                () -> "a listener on " + node + " has " + copy.keySet() + " at index " + index + ", there are "
                        + there.keySet());
    }

    @Override
    public void tell(MapChange change) {
        change(copy, change);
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
