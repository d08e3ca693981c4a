package io.ngrid.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ngrid.api.ConfigurationException;
import io.ngrid.api.Durability;
import io.ngrid.api.NodeId;
import io.ngrid.api.Printable;
import io.ngrid.spi.EntryKind;
import io.ngrid.spi.LogEntry;
import io.ngrid.spi.storage.Backup;
import io.ngrid.spi.storage.BackupRequest;
import io.ngrid.spi.storage.Group;
import io.ngrid.spi.storage.Identity;
import io.ngrid.spi.storage.Storage;
import io.ngrid.spi.storage.StorageOptions;
import io.ngrid.storage.file.NioDisk;
import io.ngrid.storage.node.NodeStorage;
import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.io.PrintStream;
import java.net.URISyntaxException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the command in a separate process with only the three documented jars on the class path. */
class VerifyDirectoryTest {
    private static final StorageOptions OPTIONS =
            new StorageOptions(new NodeId("node-1"), Durability.FSYNC, 16 << 10, 4 << 10, 1 << 10);

    private record Result(int exit, List<String> lines) {
        String last() {
            return lines.get(lines.size() - 1);
        }
    }

    @TempDir
    private Path home;

    private Path data;

    @BeforeEach
    void createDataDirectory() throws IOException {
        data = home.resolve("data");
        try (Storage storage = NodeStorage.open(new NioDisk(data), OPTIONS, new Random(1))) {
            Group group = storage.form(entry(1), GroupModel.CLUSTER);
            for (int i = 2; i < 200; i++) {
                group.log().append(i, List.of(entry(i)));
                group.bodies().put(1, i, new byte[100]);
            }
            group.log().flush(1);
            group.checkpoints()
                    .write(group.bodies().freeze(199, 1, 0), out -> out.writeInt(1), queue -> sequence -> true);
            group.checkpoints().publish();
            group.log().flush(2_000_000_000L);
        }
    }

    private static LogEntry entry(int index) {
        return new LogEntry(index, 1, 0, EntryKind.COMMAND, new byte[50]);
    }

    private static String jar(Class<?> part) {
        try {
            return Path.of(part.getProtectionDomain()
                            .getCodeSource()
                            .getLocation()
                            .toURI())
                    .toString();
        } catch (URISyntaxException e) {
            throw new AssertionError(e);
        }
    }

    private Result verify(Object... arguments) throws Exception {
        String classPath =
                String.join(File.pathSeparator, jar(NodeId.class), jar(Identity.class), jar(VerifyDirectory.class));
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-cp",
                classPath,
                VerifyDirectory.class.getName()));
        Stream.of(arguments).map(String::valueOf).forEach(command::add);
        Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
        List<String> lines =
                new String(process.getInputStream().readAllBytes()).lines().toList();
        assertThat(process.waitFor(2, TimeUnit.MINUTES)).isTrue();
        return new Result(process.exitValue(), lines);
    }

    private List<String> state() throws IOException {
        try (Stream<Path> files = Files.walk(data)) {
            List<String> seen = new ArrayList<>();
            for (Path file : files.sorted().toList()) {
                seen.add(file + " " + Files.size(file) + " " + Files.getLastModifiedTime(file));
            }
            return seen;
        }
    }

    @Test
    void acceptsIntactDirectoryWithoutModifyingIt() throws Exception {
        List<String> before = state();
        Result result = verify(data);
        assertThat(result.exit).as("%s", result.lines).isZero();
        assertThat(result.lines.get(0)).startsWith("File ").contains("Records", "Bytes", "Verdict", "Note");
        assertThat(result.lines).anyMatch(line -> line.startsWith("group-0/vote ") && line.endsWith("OK"));
        assertThat(result.last()).startsWith("verify: OK files=");
        assertThat(state()).isEqualTo(before);
    }

    @Test
    void backupThatLacksElementsIsNotReportedAsOk() throws Exception {
        Path backup = home.resolve("backup");
        try (Storage storage = NodeStorage.open(new NioDisk(data), OPTIONS, new Random(1))) {
            List<String> content = List.of(Backup.LACKS + "the damaged element 7 of queue q");
            storage.openGroup()
                    .backUp(new BackupRequest(
                            backup, 0, "ngrid", Instant.EPOCH, 0, (state, gaps) -> content, (bytes, all) -> {}));
        }

        Result result = verify(backup);

        assertThat(result.lines).contains("INCOMPLETE: this backup lacks the damaged element 7 of queue q.");
        assertThat(result.last()).startsWith("verify: INCOMPLETE files=");
        assertThat(result.exit).isOne();
    }

    @Test
    void reportsCorruptionWithFileOffsetAndAdvice() throws Exception {
        Path log = data.resolve("group-0/log/0000000000000001.log");
        byte[] bytes = Files.readAllBytes(log);
        long offset = FileLayout.start(log.toString(), bytes, 200);
        bytes[200] ^= 4;
        Files.write(log, bytes);
        Result covered = verify(data);
        assertThat(covered.exit).isZero();
        assertThat(covered.lines)
                .anyMatch(line -> line.contains("harmless damage") && line.contains("at offset " + offset));

        Files.delete(data.resolve("group-0/CURRENT")); // without a checkpoint, the node needs the whole log
        Result result = verify(data);
        assertThat(result.exit).isEqualTo(1);
        assertThat(result.lines)
                .anyMatch(line -> line.startsWith("group-0/log/0000000000000001.log")
                        && line.contains("CORRUPT")
                        && line.contains("at offset " + offset + ": "));
        assertThat(result.lines).anyMatch(line -> line.startsWith("Do not delete the directory:"));
        assertThat(result.last()).startsWith("verify: CORRUPT corrupt=1 files=");
    }

    /** lost+found has a name that the disk rejects, and is usually unreadable for other users. */
    @Test
    void reportsUnknownFilesAsLeftOver() throws Exception {
        Files.createDirectory(data.resolve("lost+found"));
        Files.writeString(data.resolve("read me"), "x");
        try (Storage running = NodeStorage.open(new NioDisk(data), OPTIONS, new Random(1))) {
            assertThat(running.identity().start()).isEqualTo(2);
            assertThat(running.verify(file -> {}).corrupt()).isZero();
        }
        Result result = verify(data);
        assertThat(result.exit).as("%s", result.lines).isZero();
        for (String name : List.of("lost+found", "read me")) {
            assertThat(result.lines)
                    .anyMatch(line -> line.startsWith(name + " ")
                            && line.contains("LEFT_OVER")
                            && line.contains("ignored by the node"));
        }
    }

    @Test
    void rejectsDirectoryOfRunningNode() throws Exception {
        try (Storage running = NodeStorage.open(new NioDisk(data), OPTIONS, new Random(1))) {
            assertThat(running.identity().start()).isEqualTo(2);
            Result result = verify(data);
            assertThat(result.exit).isEqualTo(1);
            assertThat(result.lines).hasSize(1);
            assertThat(result.last()).contains("verify: FAILED", "is in use: stop the node", "ngrid:log-verify");
        }
    }

    /** Under POSIX, closing any descriptor of a file releases all of the process's locks on it. */
    @Test
    void lockSurvivesSecondOpenInSameProcess() throws Exception {
        try (Storage running = NodeStorage.open(new NioDisk(data), OPTIONS, new Random(1))) {
            assertThatThrownBy(() -> NodeStorage.open(new NioDisk(data), OPTIONS, new Random(1)))
                    .isInstanceOf(ConfigurationException.class)
                    .hasMessageContaining("in use");
            assertThat(running.identity().start()).isEqualTo(2);
            assertThat(verify(data).last()).contains("is in use");
        }
        assertThat(verify(data).exit).isZero();
        NodeStorage.open(new NioDisk(data), OPTIONS, new Random(1)).close();
    }

    @Test
    void reportsInvalidArgumentInOneLine() throws Exception {
        assertFails("does not exist: specify a node's data directory", home.resolve("nosuch"));
        assertFails("is a file: specify a node's data directory", Files.writeString(home.resolve("file"), "x"));
        assertFails("contains neither identity nor group-0", Files.createDirectory(home.resolve("foreign")));
        NQueue.open(home.resolve("queue"), NQueueOptions.defaults()).close();
        assertFails("it is an NQueue directory, so use NQueue.verify", home.resolve("queue"));
        assertFails("usage: one argument");
        assertFails("usage: one argument", "--help");
        assertThat(home.resolve("nosuch")).doesNotExist();
        assertThat(home.resolve("foreign")).isEmptyDirectory();
    }

    private void assertFails(String message, Object... arguments) throws Exception {
        Result result = verify(arguments);
        assertThat(result.exit).isEqualTo(1);
        assertThat(result.lines).hasSize(1);
        assertThat(result.last()).startsWith("verify: FAILED").contains(message);
    }

    @Test
    void escapesControlCharactersInPaths() throws IOException {
        String hostileName = "a\u001b[31m\nverify: OK\u202eb";
        ByteArrayOutputStream printed = new ByteArrayOutputStream();
        PrintStream out = new PrintStream(printed, true, StandardCharsets.UTF_8);
        assertThat(VerifyDirectory.run(new String[] {hostileName}, false, out, out))
                .isFalse();
        Files.createFile(data.resolve("group-0").resolve(hostileName));
        VerifyDirectory.run(new String[] {data.toString()}, true, out, out);
        assertThat(printed.toString(StandardCharsets.UTF_8)
                        .replace("\r\u001b[K", "")
                        .lines())
                .allMatch(line -> line.codePoints().allMatch(Printable::isPlain))
                .first()
                .asString()
                .startsWith("verify: FAILED a\\u001b[31m\\nverify: OK\\u202eb does not exist");
    }

    @Test
    void advisesAStartIfOnlyQueueFilesAreDamaged() throws Exception {
        try (Stream<Path> files = Files.walk(data)) {
            Files.delete(files.filter(file -> file.toString().endsWith(".seg"))
                    .findFirst()
                    .orElseThrow());
        }
        Result result = verify(data);
        assertThat(result.exit).isEqualTo(1);
        assertThat(String.join(" ", result.lines))
                .contains("Start it", "ngrid:findings")
                .doesNotContain("aside");
    }
}
