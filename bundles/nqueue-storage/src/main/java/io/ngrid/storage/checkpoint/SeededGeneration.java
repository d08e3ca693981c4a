package io.ngrid.storage.checkpoint;

import io.ngrid.spi.storage.Disk;
import io.ngrid.spi.storage.Seed;
import io.ngrid.spi.storage.UnfinishedException;
import io.ngrid.storage.file.RecordWriter;
import io.ngrid.storage.file.Segments;
import io.ngrid.storage.file.StorageFailures;
import io.ngrid.storage.segment.Preallocation;
import io.ngrid.storage.segment.QueueSegment;
import io.ngrid.storage.segment.QueueStore;
import io.ngrid.storage.segment.QueueStore.ListedSegment;
import io.ngrid.storage.segment.SegmentFiles;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.random.RandomGenerator;

/** Writes a given state, including all element bodies, as the first checkpoint of a new data directory. */
public final class SeededGeneration {
    private static final int FIRST_GENERATION = 1;

    private SeededGeneration() {}

    /**
     * Writes and syncs the generation.
     *
     * @return the content for {@code CURRENT}, which restarts the log after the checkpoint
     */
    public static CurrentFile write(Disk disk, String group, Seed seed, long segmentBytes, RandomGenerator random)
            throws IOException {
        String bodies = CurrentFile.bodies(group, FIRST_GENERATION);
        disk.createDirectory(bodies);
        ByteBuffer buffer = ByteBuffer.allocate(RecordWriter.BUFFER_BYTES);
        Map<Long, List<ListedSegment>> listed = new TreeMap<>();
        for (Long queue : seed.queues().keySet()) {
            String directory = Segments.path(bodies, String.valueOf(queue));
            QueueStore store = new QueueStore(
                    new SegmentFiles(disk, QueueStore.MAX_IDLE_FILES),
                    directory,
                    queue,
                    random.nextLong(),
                    segmentBytes,
                    Preallocation.Mode.NEVER,
                    0,
                    buffer);
            try {
                fill(store, seed, queue);
                if (!store.segments().isEmpty()) {
                    listed.put(
                            queue,
                            store.segments().stream().map(QueueSegment::listed).toList());
                }
            } finally {
                store.close();
            }
        }
        StorageFailures.forceDirectory(disk, bodies);
        CurrentFile current = new CurrentFile(FIRST_GENERATION, seed.position().index(), true);
        FrozenBounds frozen =
                new FrozenBounds(seed.position().index(), seed.position().epoch(), seed.time(), Map.of());
        CheckpointFile.write(disk, current.path(group), frozen, listed, seed.state());
        StorageFailures.forceDirectory(disk, Segments.path(group, CurrentFile.directory(FIRST_GENERATION)));
        StorageFailures.forceDirectory(disk, group);
        return current;
    }

    private static void fill(QueueStore store, Seed seed, Long queue) throws IOException {
        seed.queues().getOrDefault(queue, sink -> {}).accept((sequence, body) -> {
            try {
                store.append(sequence, seed.time(), body);
            } catch (IOException e) {
                throw new UnfinishedException("cannot write element " + sequence + ": " + e.getMessage(), e);
            }
        });
        store.force();
    }
}
