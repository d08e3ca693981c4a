package io.ngrid.storage.file;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@DisabledOnOs(OS.WINDOWS)
class PresenceCheckTest {
    @TempDir
    Path root;

    private Path directory;
    private Path file;

    @BeforeEach
    void createFile() throws IOException {
        directory = Files.createDirectory(root.resolve("log"));
        file = Files.createFile(directory.resolve("segment"));
    }

    private PresenceCheck check(LongSupplier nanoTime) throws IOException {
        return new PresenceCheck(
                Files.readAttributes(file, BasicFileAttributes.class).fileKey(), nanoTime);
    }

    /** Uses the real clock, because the file system does. */
    private PresenceCheck settled() throws IOException {
        PresenceCheck check = check(System::nanoTime);
        await().forever().until(() -> check.isAt(file) && check.isSettled());
        return check;
    }

    @Test
    void readsTheFileUntilTheDirectoryHasBeenUnchangedForATick() throws IOException {
        AtomicLong now = new AtomicLong();
        PresenceCheck check = check(now::get);
        assertThat(check.isAt(file)).isTrue();
        now.set(PresenceCheck.TICK_NANOS);
        assertThat(check.isAt(file)).isTrue();
        assertThat(check.isSettled()).isFalse();
        now.set(TimeUnit.MINUTES.toNanos(1));
        assertThat(check.isAt(file)).isTrue();
        assertThat(check.isSettled()).isTrue();
    }

    @Test
    void detectsADeletedFile() throws IOException {
        PresenceCheck check = settled();
        Files.delete(file);
        assertThat(check.isAt(file)).isFalse();
        assertThat(check.isAt(file)).isFalse();
    }

    /** As {@code rsync -a} does. */
    @Test
    void detectsAReplacedFileEvenIfTheModificationTimeIsRestored() throws IOException {
        Path copy = Files.createFile(root.resolve("copy"));
        PresenceCheck check = settled();
        FileTime modified = Files.getLastModifiedTime(directory);
        Files.move(copy, file, StandardCopyOption.REPLACE_EXISTING);
        Files.setLastModifiedTime(directory, modified);
        assertThat(check.isAt(file)).isFalse();
    }

    @Test
    void detectsAMovedOrReplacedDirectory() throws IOException {
        PresenceCheck check = settled();
        Files.move(directory, root.resolve("moved"));
        assertThat(check.isAt(file)).isFalse();
        createFile();
        assertThat(check.isAt(file)).isFalse();
    }

    @Test
    void acceptsChangesToOtherFiles() throws IOException {
        PresenceCheck check = settled();
        Files.createFile(directory.resolve("next"));
        assertThat(check.isAt(file)).isTrue();
        assertThat(check.isSettled()).isFalse();
    }

    @Test
    void detectsTheDeletedTargetOfALink() throws IOException {
        Path target = Files.move(file, root.resolve("target"));
        Files.createSymbolicLink(file, target);
        AtomicLong now = new AtomicLong();
        PresenceCheck check = check(() -> now.addAndGet(TimeUnit.MINUTES.toNanos(1)));
        assertThat(check.isAt(file)).isTrue();
        Files.delete(target);
        assertThat(check.isAt(file)).isFalse();
    }
}
