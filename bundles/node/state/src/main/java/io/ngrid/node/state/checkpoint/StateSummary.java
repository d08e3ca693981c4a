package io.ngrid.node.state.checkpoint;

import io.ngrid.node.command.Blocks;
import io.ngrid.node.state.queue.QueueCodec;
import io.ngrid.node.state.queue.ReadOnlyQueue;
import java.io.DataInput;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/**
 * The names and sizes of the queues and maps in a checkpoint, ordered by name. Read without loading the state into
 * memory.
 */
public record StateSummary(List<Part> queues, List<Part> maps) {
    /** A queue or map, and its number of elements or entries. Held entries do not count, because no restore returns them. */
    public record Part(String name, long size) {}

    /**
     * Reads the summary from the output of {@link StateCodec#write}.
     *
     * @throws IllegalArgumentException if it is malformed
     */
    public static StateSummary read(DataInput in) throws IOException {
        StateCodec.Header header = StateCodec.readHeader(in);
        List<Part> queues = new ArrayList<>();
        for (long i = 0; i < header.queues(); i++) {
            if (header.hasDeliveries()) {
                QueueCodec.Summary queue =
                        StateCodec.queueCodec(header.format()).summarize(in);
                queues.add(new Part(queue.name(), queue.size()));
            } else {
                ReadOnlyQueue queue = QueueCodec.readPlain(in);
                queues.add(new Part(queue.settings().name(), queue.size()));
            }
        }
        List<Part> maps = new ArrayList<>();
        for (long i = 0; i < header.maps(); i++) {
            StateCodec.MapHeader map = StateCodec.readMapHeader(in, header);
            for (long left = map.entries() + map.removed() + map.held(); left > 0; left--) {
                Blocks.read(in);
            }
            maps.add(new Part(map.settings().name(), map.entries() - map.held()));
        }
        return new StateSummary(queues, maps);
    }

    /** The total number of elements or entries. */
    public static long size(List<Part> parts) {
        return parts.stream().mapToLong(Part::size).sum();
    }
}
