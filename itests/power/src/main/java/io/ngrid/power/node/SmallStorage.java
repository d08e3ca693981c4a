package io.ngrid.power.node;

import io.ngrid.spi.storage.Disk;
import io.ngrid.spi.storage.Storage;
import io.ngrid.spi.storage.StorageFactory;
import io.ngrid.spi.storage.StorageOptions;
import java.io.IOException;
import java.nio.file.Path;
import java.util.random.RandomGenerator;

/** The production storage with small segments, so that a few hundred writes cause checkpoints, compaction and reuse. */
record SmallStorage(StorageFactory real, Tripwire tripwire) implements StorageFactory {
    private static final long SEGMENT_BYTES = 256 << 10;

    /** Low enough that the load with large elements counts as bulk, and shares log segments. */
    private static final int LARGE_BODY_BYTES = 32;

    @Override
    public Disk disk(Path directory) throws IOException {
        return ObservedDisk.of(real.disk(directory), tripwire);
    }

    @Override
    public Storage open(Disk disk, StorageOptions options, RandomGenerator random) {
        StorageOptions small = new StorageOptions(
                        options.node(), options.durability(), SEGMENT_BYTES, SEGMENT_BYTES, SEGMENT_BYTES)
                .withLargeBodyBytes(LARGE_BODY_BYTES);
        return real.open(disk, small, random);
    }
}
