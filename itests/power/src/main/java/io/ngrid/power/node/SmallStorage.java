package io.ngrid.power.node;

import io.ngrid.spi.storage.Disk;
import io.ngrid.spi.storage.Identity;
import io.ngrid.spi.storage.SavedState;
import io.ngrid.spi.storage.Seed;
import io.ngrid.spi.storage.Storage;
import io.ngrid.spi.storage.StorageFactory;
import io.ngrid.spi.storage.StorageOptions;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Consumer;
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

    @Override
    public SavedState saved(Path directory, Consumer<String> reading) {
        return real.saved(directory, reading);
    }

    @Override
    public void create(Path directory, Identity identity, Seed seed, RandomGenerator random) {
        real.create(directory, identity, seed, random);
    }

    @Override
    public Optional<Identity> identity(Path root) throws IOException {
        return real.identity(root);
    }
}
