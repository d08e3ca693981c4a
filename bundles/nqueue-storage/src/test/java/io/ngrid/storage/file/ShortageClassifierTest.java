package io.ngrid.storage.file;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ngrid.spi.storage.DiskFile;
import io.ngrid.spi.storage.Shortage;
import io.ngrid.spi.storage.StorageException;
import io.ngrid.spi.storage.UnfinishedException;
import io.ngrid.testkit.MemoryDisk;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Uses synthetic errors; {@link DiskContractTest} covers real ones. */
class ShortageClassifierTest {
    @TempDir
    Path root;

    @Test
    void shortageReportsFileCauseAndRemedy() {
        IOException error = new FileSystemException("f", null, "Too many open files");

        IOException classified = new ShortageClassifier(root).ofOpen(error, root.resolve("f"));

        assertThat(Shortage.of(classified)).isEqualTo(Shortage.PROCESS_FILES);
        assertThat(classified)
                .hasMessageContainingAll(root.resolve("f").toString(), "Too many open files", "ulimit -n")
                .cause()
                .isSameAs(error);
    }

    @Test
    void noSpaceWithFreeBlocksMeansInodesOnlyOnCreate() {
        ShortageClassifier shortages = new ShortageClassifier(root);
        IOException error = new IOException("No space left on device");

        assertThat(Shortage.of(shortages.ofOpen(error, root))).isEqualTo(Shortage.INODES);
        assertThat(Shortage.of(shortages.ofWrite(error, root))).isEqualTo(Shortage.SPACE);
    }

    @Test
    void leavesOtherErrorsUnchanged() {
        ShortageClassifier shortages = new ShortageClassifier(root);
        for (IOException error : List.of(
                new IOException("Input/output error"), new NoSuchFileException("f"), new AccessDeniedException("f"))) {
            assertThat(shortages.classify(error, root)).isSameAs(error);
            assertThat(shortages.ofWrite(error, root)).isSameAs(error);
            assertThat(shortages.ofOpen(error, root)).isSameAs(error);
        }
    }

    @Test
    void onlyShortagesAreRetriable() {
        MemoryDisk disk = new MemoryDisk(1);
        IOException shortage = new ShortageClassifier(root).classify(new IOException("Disk quota exceeded"), root);

        assertThat(StorageFailures.of(disk, "write", shortage)).isInstanceOf(UnfinishedException.class);
        assertThat(StorageFailures.of(disk, "write", new IOException("Input/output error")))
                .isExactlyInstanceOf(StorageException.class);
    }

    @Test
    void fsyncFailureOnFullDiskIsFatal() throws IOException {
        MemoryDisk disk = new MemoryDisk(1);
        disk.onForce(path -> {
            throw new ShortageClassifier(root).classify(new IOException("No space left on device"), root);
        });
        try (DiskFile file = disk.open("f", true)) {
            for (ThrowingCallable fsync : List.<ThrowingCallable>of(
                    () -> StorageFailures.force(file, "f"),
                    () -> StorageFailures.rename(disk, "", "f", "g"),
                    () -> StorageFailures.forceDirectory(disk, ""))) {
                assertThatThrownBy(fsync)
                        .isExactlyInstanceOf(StorageException.class)
                        .satisfies(e -> assertThat(Shortage.of(e)).isNull());
            }
        }
    }
}
