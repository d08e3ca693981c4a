package io.ngrid.storage;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import io.ngrid.api.Durability;
import io.ngrid.spi.EntryKind;
import io.ngrid.spi.LogEntry;
import io.ngrid.spi.ReplayLevels;
import io.ngrid.spi.StorageId;
import io.ngrid.spi.storage.Bodies;
import io.ngrid.spi.storage.ChangeLog;
import io.ngrid.spi.storage.CorruptionException;
import io.ngrid.spi.storage.FileCheck;
import io.ngrid.spi.storage.FileCheck.Verdict;
import io.ngrid.spi.storage.Group;
import io.ngrid.spi.storage.IncomingSnapshot;
import io.ngrid.spi.storage.Snapshot;
import io.ngrid.spi.storage.StorageOptions;
import io.ngrid.spi.storage.UnfinishedException;
import io.ngrid.storage.node.DirectoryCheck;
import io.ngrid.storage.node.NodeStorage;
import io.ngrid.storage.node.SavedFiles;
import io.ngrid.testkit.Loss;
import io.ngrid.testkit.MemoryDisk;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checkpoints that leave large element bodies in the log. */
class SharedBodiesTest {
    private static final StorageOptions OPTIONS = GroupModel.withSharedBodies(Durability.FSYNC);
    private static final long SEGMENT = OPTIONS.logSegmentBytes();

    private final GroupModel model = model(new MemoryDisk(1), OPTIONS);

    private static GroupModel model(MemoryDisk disk, StorageOptions options) {
        return new GroupModel(disk, new Random(5), options);
    }

    /** Offers about half a log segment per round, and checkpoints after every second one. */
    private static void load(GroupModel model, int rounds) {
        for (int i = 1; i <= rounds; i++) {
            model.offer(25);
            if (i % 2 == 0) {
                model.checkpoint(false);
            }
        }
    }

    private static List<String> links(MemoryDisk disk) {
        return disk.files().stream().filter(file -> file.endsWith(".body")).toList();
    }

    private static List<FileCheck> verify(MemoryDisk disk) throws IOException {
        return new DirectoryCheck(disk, path -> {}).verifyOffline().report().files();
    }

    private static long bodyBytes(long first, long last) {
        return LongStream.rangeClosed(first, last)
                .map(sequence -> GroupModel.body(1, sequence).length)
                .sum();
    }

    /** Excludes the checkpoint files, whose size is an artifact of the model's state. */
    private static long writtenFor(GroupModel model, int rounds) {
        long before = model.disk.counters().bytesWritten();
        for (int i = 0; i < rounds; i++) {
            load(model, 2);
            before += model.disk.files().stream()
                    .filter(file -> file.contains("checkpoint-"))
                    .mapToLong(file -> model.disk.content(file).length)
                    .sum();
        }
        return model.disk.counters().bytesWritten() - before;
    }

    @Test
    void writesLargeBodiesOnce() throws IOException {
        MemoryDisk withoutLinks = new MemoryDisk(1);
        withoutLinks.refuseHardLinks();
        GroupModel copying = model(withoutLinks, OPTIONS);
        long bodies = bodyBytes(1, 1_000);

        // Record headers add half to these short bodies.
        assertThat(writtenFor(model, 20)).isBetween(bodies, bodies * 7 / 4);
        assertThat(writtenFor(copying, 20)).isGreaterThan(bodies * 9 / 4);

        assertThat(links(withoutLinks)).isEmpty();
        assertThat(withoutLinks.files()).noneMatch(file -> file.contains("queues") && file.endsWith(".new"));
        for (GroupModel each : List.of(model, copying)) {
            each.check();
            each.recover(each.disk.crash(Loss.ALL));
        }
    }

    @Test
    void sharesNothingBeforeTheFeatureLevelAllowsIt() {
        GroupModel old = model(new MemoryDisk(1), OPTIONS.withKnownLevel(ReplayLevels.SHARED_BODIES - 1));
        load(old, 10);
        assertThat(links(old.disk)).isEmpty();

        old.storage.raise(ReplayLevels.SHARED_BODIES);
        load(old, 4);
        assertThat(links(old.disk)).isNotEmpty();
        old.check();
    }

    @Test
    void neverReusesASharedLogSegment() throws IOException {
        load(model, 6);
        assertThat(links(model.disk)).isNotEmpty();
        model.recover(model.disk.crash(Loss.NONE)); // the new process has not seen the links being made
        List<String> seen = new ArrayList<>();
        for (int i = 0; i < 20; i++) {
            model.poll(model.offer(25), 25);
            model.checkpoint(false);
            seen.addAll(model.disk.files());
        }
        assertThat(seen).as("other segments are reused").anyMatch(file -> file.contains("left-"));
        model.check();
    }

    @Test
    void doesNotShareAnEntryThatHasBeenReplaced() {
        load(model, 6);
        ChangeLog log = model.group.log();
        long index = log.last().index() + 1;
        // The replacement will begin at another offset.
        log.append(
                1_000,
                List.of(
                        new LogEntry(index, 1, 0, EntryKind.COMMAND, new byte[1]),
                        new LogEntry(index + 1, 1, 0, EntryKind.COMMAND, new byte[6_000])));
        log.flush(1_000);
        byte[] body = "x".repeat(6_000).getBytes(ISO_8859_1);
        LogEntry committed = new LogEntry(index + 1, 2, 0, EntryKind.COMMAND, body);
        log.truncate(1_001, index);
        log.append(1_002, List.of(new LogEntry(index, 2, 0, EntryKind.COMMAND, new byte[100]), committed));

        model.group.bodies().applying(committed);
        model.group.bodies().put(7, 1, body);
        model.group
                .checkpoints()
                .write(model.group.bodies().freeze(index + 1, 2, 0), out -> {}, queue -> sequence -> true);

        log.flush(1_001);
        model.group.checkpoints().publish();

        assertThat(model.group.bodies().read(7, 1)).isEqualTo(body);
    }

    /** The body is a copy, as for a single offer, so the store has to find it in the entry for each of the queues. */
    @Test
    void queuesThatGetTheSameBodyShareItUntilTheLastReleasesIt() throws IOException {
        load(model, 6);
        ChangeLog log = model.group.log();
        long index = log.last().index() + 1;
        byte[] body = "x".repeat(6_000).getBytes(ISO_8859_1);
        LogEntry entry = new LogEntry(index, 2, 0, EntryKind.COMMAND, body.clone());
        log.append(1_000, List.of(entry, new LogEntry(index + 1, 2, 0, EntryKind.COMMAND, new byte[1])));
        log.flush(1_000);
        Bodies bodies = model.group.bodies();
        int before = links(model.disk).size();

        bodies.applying(entry);
        LongStream.rangeClosed(7, 9).forEach(queue -> bodies.put(queue, 1, body));
        publishCheckpoint(index);
        assertThat(links(model.disk)).hasSize(before + 3);

        LongStream.rangeClosed(7, 8).forEach(queue -> bodies.release(queue, 1, 1));
        publishCheckpoint(index + 1);
        assertThat(model.disk.files()).noneMatch(file -> file.matches(".*queues/[78]/.*"));
        try (NodeStorage restarted = NodeStorage.open(model.disk.crash(Loss.ALL), OPTIONS, new Random(1))) {
            assertThat(restarted.openGroup().bodies().read(9, 1)).isEqualTo(body);
        }
    }

    private void publishCheckpoint(long index) {
        model.group.checkpoints().write(model.group.bodies().freeze(index, 2, 0), out -> {}, queue -> sequence -> true);
        model.group.checkpoints().publish();
    }

    @Test
    void H40_aFewOldElementsRetainNoLogSegment() throws IOException {
        load(model, 40);
        assertThat(links(model.disk)).hasSizeGreaterThan(15);
        // The last element of a segment exempts an ordinary one from compaction.
        Set<Long> kept = new HashSet<>();
        for (String link : links(model.disk)) {
            kept.add(Long.parseLong(link.replaceAll(".*/|[.]body", "")) - 1);
        }
        for (long sequence = 1; sequence <= 1_000; sequence++) {
            if (!kept.contains(sequence)) {
                model.poll(sequence, 1);
            }
        }
        model.checkpoint(false);

        assertThat(links(model.disk)).isEmpty();
        assertThat(model.live().get(1L)).hasSizeGreaterThan(15);
        model.recover(model.disk.crash(Loss.ALL));
    }

    @Test
    void freesAndCountsSharedSegments() {
        load(model, 40);
        assertThat(model.group.diskBytes()).isCloseTo(model.disk.usedBytes(), within(2 * SEGMENT));
        model.poll(1, 1_000);
        model.checkpoint(false);
        assertThat(model.disk.files()).noneMatch(file -> file.contains("queues"));
    }

    @Test
    void readsAnyRangeOfASnapshotInTheOrdinaryFormat() throws IOException {
        load(model, 10);
        GroupModel receiver = model(new MemoryDisk(2), GroupModel.options(Durability.FSYNC));
        Random random = new Random(1);
        try (Snapshot snapshot = model.group.checkpoints().pin()) {
            model.poll(1, 250);
            model.checkpoint(false);
            assertThat(links(model.disk)).as("pinned").isNotEmpty();
            IncomingSnapshot incoming = receiver.group
                    .checkpoints()
                    .receive(
                            snapshot.index(),
                            snapshot.epoch(),
                            snapshot.checkpointLength(),
                            new StorageId(new UUID(4, 4)));
            boolean complete = false;
            while (!complete) {
                complete =
                        incoming.write(snapshot.read(incoming.position(), 1 + random.nextInt(1 << random.nextInt(14))));
            }
            receiver.group.install(incoming);
        }
        receiver.group.close();

        Group installed = receiver.storage.openGroup();
        assertThat(links(receiver.disk)).isEmpty();
        for (long sequence = 1; sequence <= 250; sequence++) {
            assertThat(installed.bodies().read(1, sequence)).isEqualTo(GroupModel.body(1, sequence));
        }
    }

    @Test
    void exportsSharedBodiesFromAStoppedNode() throws IOException {
        load(model, 10);
        model.storage.close();
        assertThat(verify(model.disk))
                .allMatch(file -> file.verdict() == Verdict.OK)
                .extracting(FileCheck::file)
                .containsAll(links(model.disk));
        List<Long> found = new ArrayList<>();
        try (SavedFiles files = SavedFiles.open(model.disk, path -> {})) {
            files.bodies(1, new TreeMap<>(Map.of(1L, 250L)), (sequence, body) -> {
                assertThat(body).isEqualTo(GroupModel.body(1, sequence));
                found.add(sequence);
            });
        }
        assertThat(found).hasSize(250);
    }

    @Test
    void H37_detectsABitFlipInEveryByteOfASplicedFile() throws IOException {
        load(model, 6);
        model.storage.close();
        String path = links(model.disk).get(0).replace(".body", ".seg");
        for (int offset = 0; offset < model.disk.content(path).length; offset++) {
            model.disk.flipBit(path, offset, offset % 8);
            assertThat(verify(model.disk)).as("offset %s", offset).anyMatch(file -> file.verdict() == Verdict.CORRUPT);
            model.disk.flipBit(path, offset, offset % 8);
        }
    }

    @Test
    void H37_reportsADamagedOrMissingLogSegment() throws IOException {
        load(model, 10);
        String link = links(model.disk).get(1);
        long first = Long.parseLong(link.replaceAll(".*/|[.]body", ""));
        String body = new String(GroupModel.body(1, first), ISO_8859_1);
        model.disk.flipBit(link, new String(model.disk.content(link), ISO_8859_1).indexOf(body), 0);
        assertThatThrownBy(() -> model.group.bodies().read(1, first))
                .isInstanceOf(CorruptionException.class)
                .hasMessageContaining(link);
        model.storage.close();
        assertThat(verify(model.disk))
                .filteredOn(file -> file.verdict() != Verdict.OK)
                .extracting(FileCheck::file)
                .containsExactly(link.replace(".body", ".seg"), link);

        model.disk.delete(link);
        assertThat(verify(model.disk)).noneMatch(file -> file.verdict() == Verdict.LEFT_OVER);
        model.reopen(model.disk);
        assertThat(model.group.repairs().files())
                .singleElement()
                .satisfies(file -> assertThat(file.damage()).contains(link, "missing"));
    }

    private long lastLogFileBytes() {
        List<String> files = model.disk.files().stream()
                .filter(file -> file.endsWith(".log"))
                .toList();
        return model.disk.content(files.get(files.size() - 1)).length;
    }

    private void loadUntilASegmentGrows() {
        load(model, 6);
        while (lastLogFileBytes() > SEGMENT / 2) {
            model.offer(5);
        }
    }

    @Test
    void allocatesTheRestOfASegmentOnceWritesAreSmall() {
        loadUntilASegmentGrows();
        for (int sequence = 1; sequence <= 60; sequence++) {
            model.poll(sequence, 1);
        }
        assertThat(model.disk.files())
                .filteredOn(file -> file.endsWith(".log"))
                .allMatch(file -> model.disk.content(file).length == SEGMENT);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aGrowingSegmentIsNotTornAfterAClose(boolean idle) throws IOException {
        loadUntilASegmentGrows();
        if (idle) {
            model.seal();
        }
        model.storage.close();
        assertThat(verify(model.disk)).allMatch(file -> file.verdict() == Verdict.OK);
    }

    @Test
    void doesNotLetASegmentGrowOnASmallDisk() {
        load(model, 6);
        model.disk.capacity(model.disk.usedBytes() + 7 * SEGMENT);
        for (int i = 0; i < 4; i++) {
            model.offer(25);
        }
        assertThat(lastLogFileBytes()).isEqualTo(SEGMENT);
    }

    @Test
    void recoversWithTheReserveIfTheDiskFillsUpWhileASegmentGrows() throws IOException {
        loadUntilASegmentGrows();
        assertThat(model.group.reserve()).isTrue();
        model.disk.capacity(model.disk.usedBytes());

        assertThatThrownBy(() -> model.offer(10)).isInstanceOf(UnfinishedException.class);

        model.storage.close();
        model.recover(model.disk);
        model.poll(1, 100);
    }
}
