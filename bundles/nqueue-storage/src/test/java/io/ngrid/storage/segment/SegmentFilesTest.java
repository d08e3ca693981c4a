package io.ngrid.storage.segment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.ngrid.spi.storage.DiskFile;
import io.ngrid.testkit.MemoryDisk;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedChannelException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class SegmentFilesTest {
    private final MemoryDisk disk = new MemoryDisk(1);
    private final SegmentFiles files = new SegmentFiles(disk, 2);
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private int created;

    @AfterEach
    void stop() {
        threads.shutdownNow();
    }

    private DiskFile file() throws IOException {
        String path = "f" + created++;
        return files.manage(path, disk.open(path, true));
    }

    private static void write(DiskFile file, int value) throws IOException {
        file.write(new ByteBuffer[] {ByteBuffer.allocate(4).putInt(0, value)}, 0);
    }

    /** Uses enough other files to evict any idle one, and returns whether the file would have to be reopened. */
    private boolean isEvictable(DiskFile file) throws IOException {
        file();
        file();
        disk.descriptors(0);
        try {
            file.size();
            return false;
        } catch (IOException e) {
            return true;
        } finally {
            disk.descriptors(Integer.MAX_VALUE);
        }
    }

    @Test
    void dirtyFileStaysOpenUntilSynced() throws IOException {
        DiskFile file = file();
        write(file, 1);
        assertThat(isEvictable(file)).isFalse();
        file.force();
        assertThat(isEvictable(file)).isTrue();
        file.truncate(0);
        assertThat(isEvictable(file)).isFalse();
    }

    @Test
    void fileStaysOpenAfterFailedFsync() throws IOException {
        DiskFile file = file();
        write(file, 1);
        disk.failForce(path -> true, 1);
        assertThatThrownBy(file::force).isInstanceOf(IOException.class);
        assertThat(isEvictable(file)).isFalse();
    }

    @Test
    void writeDuringFsyncKeepsFileDirty() throws Exception {
        DiskFile file = file();
        disk.holdForces();
        Future<?> fsync = threads.submit(() -> {
            file.force();
            return null;
        });
        await().until(() -> disk.heldForces() == 1);
        assertThat(isEvictable(file)).as("in use").isFalse();
        write(file, 1);
        disk.releaseForces();
        fsync.get();
        assertThat(isEvictable(file)).isFalse();
    }

    @Test
    void fsyncNeverReopensFile() throws IOException {
        DiskFile file = file();
        assertThat(isEvictable(file)).isTrue();
        disk.descriptors(0);
        file.force();
    }

    @Test
    void oneFileCanBeKeptOpen() throws IOException {
        DiskFile first = file();
        files.keepOpen(first);
        assertThat(isEvictable(first)).isFalse();
        files.keepOpen(file());
        assertThat(isEvictable(first)).isTrue();
    }

    @Test
    void closedFileIsNotReopened() throws IOException {
        DiskFile file = file();
        file.close();
        assertThatThrownBy(file::size).isInstanceOf(ClosedChannelException.class);
        assertThat(disk.openDescriptors()).isZero();
    }

    @Test
    void concurrentReadersNeitherLoseNorLeakADescriptor() throws Exception {
        List<DiskFile> all = new ArrayList<>();
        for (int i = 0; i < 5; i++) {
            all.add(file());
            write(all.get(i), i);
            all.get(i).force();
        }
        Callable<Void> reader = () -> {
            Random random = new Random();
            for (int i = 0; i < 10_000; i++) {
                int number = random.nextInt(all.size());
                ByteBuffer read = ByteBuffer.allocate(4);
                all.get(number).read(read, 0);
                assertThat(read.getInt(0)).isEqualTo(number);
            }
            return null;
        };
        for (Future<Void> done : threads.invokeAll(Collections.nCopies(4, reader))) {
            done.get();
        }
        assertThat(disk.openDescriptors()).isEqualTo(2);
    }
}
