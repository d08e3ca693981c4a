package io.ngrid.testing;

import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.spi.storage.Disk;
import io.ngrid.spi.storage.DiskFile;
import io.ngrid.storage.NqueueStorageFactory;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HeapFileTest {
    private static final int RANGE = 3 * HeapFile.PAGE_BYTES;

    @Test
    void behavesLikeARealFile(@TempDir Path directory) throws IOException {
        Random random = new Random(1);
        try (Disk disk = new NqueueStorageFactory().disk(directory);
                DiskFile real = disk.open("file", true);
                DiskFile heap = new HeapFile()) {
            for (int step = 0; step < 500; step++) {
                int position = random.nextInt(RANGE);
                byte[] bytes = new byte[1 + random.nextInt(RANGE)];
                if (random.nextBoolean()) {
                    random.nextBytes(bytes);
                }
                for (DiskFile file : List.of(real, heap)) {
                    if (step % 3 == 0) {
                        file.truncate(position);
                    } else {
                        file.write(new ByteBuffer[] {ByteBuffer.wrap(bytes), ByteBuffer.wrap(bytes, 0, 1)}, position);
                    }
                }
                int from = random.nextInt(RANGE);
                ByteBuffer expected = ByteBuffer.allocate(RANGE);
                ByteBuffer actual = ByteBuffer.allocate(RANGE);
                assertThat(heap.size()).isEqualTo(real.size());
                assertThat(heap.read(actual, from)).isEqualTo(real.read(expected, from));
                assertThat(actual.flip()).isEqualTo(expected.flip());
            }
        }
    }
}
