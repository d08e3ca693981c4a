package io.ngrid.node.state.checkpoint;

import io.ngrid.node.state.queue.QueueState;
import java.io.DataInput;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/**
 * What the queues and maps of a stored state are named, and how much is in them. Found without keeping the state in memory.
 *
 * @param queues the queues, in the order of their names
 * @param maps the maps, in the order of their names
 */
public record StateSummary(List<Part> queues, List<Part> maps) {
    /**
     * A queue or a map.
     *
     * @param name its name
     * @param size how many elements or entries it has
     */
    public record Part(String name, long size) {}

    /**
     * Reads them.
     *
     * @param in what {@link StateCodec#write} wrote
     * @return the contents
     * @throws IOException from {@code in}
     * @throws IllegalArgumentException if it is malformed
     */
    public static StateSummary read(DataInput in) throws IOException {
        StateCodec.Header header = StateCodec.readHeader(in);
        List<Part> queues = new ArrayList<>();
        for (long i = 0; i < header.queues(); i++) {
            if (header.hasDeliveries()) {
                queues.add(QueueCodec.contents(in));
            } else {
                QueueState queue = StateCodec.readQueue(StateCodec.block(in));
                queues.add(new Part(queue.settings().name(), queue.size()));
            }
        }
        List<Part> maps = new ArrayList<>();
        for (long i = 0; i < header.maps(); i++) {
            StateCodec.MapHeader map = StateCodec.readMapHeader(in, header);
            for (long left = map.entries() + map.removed(); left > 0; left--) {
                StateCodec.block(in);
            }
            maps.add(new Part(map.settings().name(), map.entries()));
        }
        return new StateSummary(queues, maps);
    }

    /**
     * How many elements or entries all of them have.
     *
     * @param parts the queues or the maps
     * @return the sum
     */
    public static long size(List<Part> parts) {
        return parts.stream().mapToLong(Part::size).sum();
    }
}
