package io.ngrid.storage.file;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.sun.management.ThreadMXBean;
import io.ngrid.spi.storage.DiskFile;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class NioDiskTest {
    private static final String VANISHED = "deleted, moved or replaced";

    @TempDir
    Path directory;

    private NioDisk disk;

    @BeforeEach
    void open() throws IOException {
        disk = new NioDisk(directory.resolve("a/b"));
    }

    private static ByteBuffer bytes(String text) {
        return ByteBuffer.wrap(text.getBytes(UTF_8));
    }

    @Test
    void supportsBasicFileOperations() throws IOException {
        disk.createDirectory("x/y");
        try (DiskFile file = disk.open("x/y/f", true)) {
            file.write(new ByteBuffer[] {bytes("one "), bytes(""), bytes("two"), bytes("")}, 3);
            file.write(new ByteBuffer[] {bytes("abc")}, 0);
            file.force();
            ByteBuffer target = ByteBuffer.allocate(20);
            assertThat(file.read(target, 1)).isEqualTo(9);
            assertThat(new String(target.array(), 0, 9, UTF_8)).isEqualTo("bcone two");
            file.truncate(4);
            file.truncate(100);
            assertThat(file.size()).isEqualTo(4);
            assertThat(file.read(ByteBuffer.allocate(5), 4)).isZero();
            file.force();
        }
        disk.forceDirectory("x/y");
        disk.forceDirectory("");
        disk.rename("x/y/f", "x/y/g");
        assertThat(disk.list("x/y")).containsExactly("g");
        assertThat(disk.exists("x/y/f")).isFalse();
        disk.delete("x/y/g");
        disk.delete("x/y/g");
        disk.delete("x/y");
        assertThat(disk.list("x/y")).isEmpty();
        assertThat(disk.usableBytes()).isPositive();
    }

    /** Log segments are zero-filled while other threads write, so this must not create garbage. */
    @Test
    void zeroFillAllocatesLittleMemory() throws IOException {
        ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        long length = 16 << 20;
        try (DiskFile file = disk.open("f", true)) {
            Segments.fillWithZeros(file, 0, 1);
            long before = threads.getThreadAllocatedBytes(Thread.currentThread().threadId());
            Segments.fillWithZeros(file, 0, length);
            assertThat(threads.getThreadAllocatedBytes(Thread.currentThread().threadId()) - before)
                    .isLessThan(length / 16);
            assertThat(file.size()).isEqualTo(length);
        }
    }

    /** A recycled segment keeps the folios of the writes that have filled it. */
    @ParameterizedTest
    @ValueSource(strings = {"zeros", "rewrite", "bulk", "mapping"})
    void smallCommitDirtiesLittleHoweverTheFileWasFilled(String filling) throws IOException {
        Path counters = Path.of("/proc/thread-self/io");
        assumeTrue(Files.isReadable(counters), "only Linux counts the dirtied bytes");
        int size = 4 << 20;
        try (DiskFile file = disk.open("f", true)) {
            switch (filling) {
                case "zeros" -> Segments.fillWithZeros(file, 0, size);
                case "rewrite" -> Segments.rewrite(file, 0, size);
                case "bulk" -> file.write(new ByteBuffer[] {ByteBuffer.allocate(size)}, 0);
                default -> file.prepare(0, size);
            }
            file.force();
            long before = dirtiedBytes(counters);

            file.write(new ByteBuffer[] {ByteBuffer.allocate(100)}, size / 2 + 1_000);

            assertThat(dirtiedBytes(counters) - before).isLessThanOrEqualTo(128 << 10);
        }
    }

    private static long dirtiedBytes(Path counters) throws IOException {
        return Files.readAllLines(counters).stream()
                .filter(line -> line.startsWith("write_bytes: "))
                .mapToLong(line -> Long.parseLong(line.substring(line.indexOf(' ') + 1)))
                .sum();
    }

    @Test
    void largeWriteAtAnOddPositionKeepsItsBytes() throws IOException {
        byte[] written = new byte[300_000];
        new Random(1).nextBytes(written);
        try (DiskFile file = disk.open("f", true)) {
            file.write(new ByteBuffer[] {ByteBuffer.wrap(written, 7, 250_000)}, 65_000);

            ByteBuffer read = ByteBuffer.allocate(written.length);
            file.read(read, 65_000);
            assertThat(read.flip()).isEqualTo(ByteBuffer.wrap(written, 7, 250_000));
        }
    }

    /** Covers both writers, because Windows cannot rename a file that is open in the POSIX one. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void interruptedWriteKeepsFileUsable(boolean posix) throws IOException {
        NioDisk tested = new NioDisk(directory.resolve("c"), posix);
        try (DiskFile file = tested.open("f", true)) {
            Thread.currentThread().interrupt();
            file.write(new ByteBuffer[] {bytes("one "), bytes("two")}, 2);
            assertThat(Thread.interrupted()).isTrue();
            tested.rename("f", "g");
            file.write(new ByteBuffer[] {bytes("ab")}, 0);
            file.force();
            tested.forceDirectory("");
            file.prepare(9, 4096);
            file.write(new ByteBuffer[] {bytes("!")}, 9);
            ByteBuffer target = ByteBuffer.allocate(10);
            assertThat(file.read(target, 0)).isEqualTo(10);
            assertThat(new String(target.array(), UTF_8)).isEqualTo("abone two!");
        }
        assertThat(tested.list("")).containsExactly("g");
    }

    @Test
    void createsOwnerOnlyFilesAndDirectories() throws IOException {
        disk.createDirectory("x");
        disk.open("x/f", true).close();
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(directory.resolve("a/b"))))
                .isEqualTo("rwx------");
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(directory.resolve("a/b/x"))))
                .isEqualTo("rwx------");
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(directory.resolve("a/b/x/f"))))
                .isEqualTo("rw-------");
    }

    @Test
    void lockExcludesOtherInstancesInSameProcess() throws IOException {
        NioDisk other = new NioDisk(directory.resolve("a/b"));
        assertThat(disk.lock("lock")).isTrue();
        assertThat(disk.lock("lock")).isFalse();
        assertThat(other.lock("lock")).isFalse();
        other.close();
        assertThat(new NioDisk(directory.resolve("a/b")).lock("lock")).isFalse();
        disk.close();
        assertThat(other.lock("lock")).isTrue();
        other.close();
    }

    @Test
    void pathsAreValidated() {
        assertThatThrownBy(() -> disk.open("../f", true)).hasMessageContaining("not allowed");
        assertThatThrownBy(() -> disk.open("/etc/passwd", false)).hasMessageContaining("not allowed");
        assertThatThrownBy(() -> disk.open("a".repeat(129), true)).hasMessageContaining("not allowed");
        assertThatThrownBy(() -> disk.open("f", false)).isInstanceOf(NoSuchFileException.class);
    }

    @Test
    void explainsWhyDirectoryIsUnusable() throws IOException {
        Path file = Files.writeString(directory.resolve("file"), "x");
        assertThatThrownBy(() -> new NioDisk(file.resolve("below")))
                .isInstanceOf(IOException.class)
                .hasMessageContaining(file.resolve("below").toString())
                .hasMessageContaining("create it");
        assertThatThrownBy(() -> new NioDisk(file)).isInstanceOf(IOException.class);
    }

    @Test
    void rejectsReadOnlyDirectory() throws Exception {
        Path readOnly = Files.createDirectory(
                directory.resolve("closed"),
                PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("r-xr-xr-x")));
        List<String> command = new ArrayList<>();
        if (Files.isWritable(readOnly)) { // root ignores permissions, unless it drops this capability
            command.addAll(List.of("setpriv", "--bounding-set=-dac_override", "--inh-caps=-dac_override"));
            assumeTrue(
                    new ProcessBuilder("sh", "-c", String.join(" ", command) + " test ! -w \"$0\"", readOnly.toString())
                                    .start()
                                    .waitFor()
                            == 0,
                    "as root, needs setpriv and CAP_SETPCAP to drop CAP_DAC_OVERRIDE");
        }
        command.addAll(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-cp",
                System.getProperty("java.class.path"),
                Open.class.getName(),
                readOnly.toString()));

        Process process = new ProcessBuilder(command).redirectErrorStream(true).start();

        assertThat(process.getInputStream()).asString(UTF_8).contains("is not writable");
        assertThat(process.waitFor()).isNotZero();
    }

    static final class Open {
        public static void main(String[] arguments) throws IOException {
            new NioDisk(Path.of(arguments[0])).close();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"renamed", "moved with its directory", "replaced", "deleted"})
    void firstWriteReachesOpenFileAfterRenameOrDelete(String change) throws IOException {
        disk.createDirectory("x");
        disk.open("other", true).close();
        try (DiskFile file = disk.open("x/f", true)) {
            switch (change) {
                case "renamed" -> disk.rename("x/f", "x/g");
                case "replaced" -> disk.rename("other", "x/f");
                case "deleted" -> disk.delete("x/f");
                default -> disk.rename("x", "y");
            }
            file.write(new ByteBuffer[] {bytes("one")}, 0);

            assertThat(file.size()).isEqualTo(3);
            assertThat(disk.exists("x/f")).isEqualTo(change.equals("replaced"));
        }
    }

    @Test
    void writeDoesNotRecreateExternallyDeletedFile() throws IOException {
        try (DiskFile file = disk.open("f", true)) {
            Files.delete(directory.resolve("a/b/f"));

            file.write(new ByteBuffer[] {bytes("one")}, 0);

            assertThatThrownBy(file::force).hasMessageContaining(VANISHED);
            assertThat(disk.exists("f")).isFalse();
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void fsyncFailsAfterExternalDeletion(boolean replaced) throws IOException {
        try (DiskFile file = disk.open("f", true)) {
            disk.rename("f", "g");
            disk.delete("f");
            file.force();
            Files.delete(directory.resolve("a/b/g"));
            if (replaced) {
                Files.createFile(directory.resolve("a/b/g"));
            }

            assertThatThrownBy(file::force).hasMessageContaining(VANISHED);
        }
    }

    @Test
    void doesNotRecreateDeletedRoot() throws IOException {
        Files.delete(directory.resolve("a/b"));

        assertThatThrownBy(() -> disk.createDirectory("x/y")).hasMessageContaining(VANISHED);
        assertThat(directory.resolve("a/b")).doesNotExist();
    }

    @Test
    void interruptedThreadCanCreateRoot() throws IOException {
        Thread.currentThread().interrupt();
        try {
            new NioDisk(directory.resolve("c")).close();
        } finally {
            assertThat(Thread.interrupted()).isTrue();
        }
        assertThat(directory.resolve("c")).isDirectory();
    }

    private DiskFile mappedFile() throws IOException {
        DiskFile file = disk.open("f", true);
        file.prepare(0, 4096);
        return file;
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void freesMappedFileOnceDeletionIsDurable(boolean replaced) throws IOException {
        DiskFile file = mappedFile();
        Path path = directory.resolve("a/b/f");
        try (NioDisk reopened = new NioDisk(directory.resolve("a/b"));
                FileChannel observer = FileChannel.open(path)) {
            if (replaced) {
                reopened.open("g", true).close();
                reopened.rename("g", "f");
            } else {
                reopened.delete("f");
            }
            file.close(); // not earlier: a garbage collection could release the mapping
            reopened.createDirectory("other");
            reopened.forceDirectory("other");
            assertThat(observer.size())
                    .as("a power cut could still restore the file")
                    .isEqualTo(4096);

            reopened.forceDirectory("");

            assertThat(observer.size()).isZero();
        }
    }

    @Test
    void deletedMappedFileKeepsContentWhileOpen() throws IOException {
        try (DiskFile file = mappedFile()) {
            disk.delete("f");
            disk.forceDirectory("");
            file.force();
            assertThat(file.size()).isEqualTo(4096);
        }
        disk.close();
    }

    @Test
    void deletedMappedFileKeepsContentUnderHardLink() throws IOException {
        mappedFile().close();
        Path copy = Files.createLink(directory.resolve("copy"), directory.resolve("a/b/f"));
        disk.delete("f");
        disk.forceDirectory("");
        assertThat(copy).hasSize(4096);
    }
}
