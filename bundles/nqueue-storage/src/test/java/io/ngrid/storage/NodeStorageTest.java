package io.ngrid.storage;

import static io.ngrid.storage.Refusals.STOPPED;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.ngrid.api.ConfigurationException;
import io.ngrid.api.Durability;
import io.ngrid.api.NodeId;
import io.ngrid.spi.ClusterId;
import io.ngrid.spi.EntryKind;
import io.ngrid.spi.LogEntry;
import io.ngrid.spi.election.Vote;
import io.ngrid.spi.storage.CorruptionException;
import io.ngrid.spi.storage.Group;
import io.ngrid.spi.storage.Identity;
import io.ngrid.spi.storage.Storage;
import io.ngrid.spi.storage.StorageException;
import io.ngrid.spi.storage.StorageFactory;
import io.ngrid.spi.storage.StorageOptions;
import io.ngrid.spi.storage.VoteStore;
import io.ngrid.storage.file.SlotFile;
import io.ngrid.storage.file.SmallFile;
import io.ngrid.storage.node.NodeStorage;
import io.ngrid.testkit.Loss;
import io.ngrid.testkit.MemoryDisk;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.ServiceLoader;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class NodeStorageTest {
    private static final StorageOptions OPTIONS =
            new StorageOptions(new NodeId("node-1"), Durability.FSYNC, 16 << 10, 16 << 10, 16 << 10);
    private static final ClusterId CLUSTER = new ClusterId(new UUID(7, 8));
    private static final LogEntry FORMATION = new LogEntry(1, 1, 0, EntryKind.CONFIGURATION, new byte[100]);

    private final Random random = new Random(1);
    private MemoryDisk disk = new MemoryDisk(1);

    private Storage open() {
        return new NqueueStorageFactory().open(disk, OPTIONS, random);
    }

    @Test
    void serviceLoaderFindsFactory() {
        assertThat(ServiceLoader.load(StorageFactory.class).findFirst().orElseThrow())
                .isInstanceOf(NqueueStorageFactory.class);
    }

    @Test
    void freshDirectoryGetsIdentityAndCountsStarts() {
        Identity first = open().identity();
        assertThat(first.node()).isEqualTo(OPTIONS.node());
        assertThat(first.cluster()).isNull();
        assertThat(first.start()).isEqualTo(1);
        disk = disk.crash(Loss.ALL);
        Identity second = open().identity();
        assertThat(second.storage()).isEqualTo(first.storage());
        assertThat(second.start()).isEqualTo(2);
    }

    @Test
    void locksDirectoryUntilClosed() {
        Storage storage = open();
        assertThatThrownBy(this::open)
                .isInstanceOf(ConfigurationException.class)
                .hasMessageContaining("in use");
        assertThatThrownBy(this::open)
                .isInstanceOf(ConfigurationException.class); // the first rejection did not release the lock
        storage.close();
        open().close();
    }

    @Test
    void formationSyncsVoteThenLogThenIdentity() {
        List<String> forced = new ArrayList<>();
        Storage storage = open();
        disk.onForce(forced::add);
        Group group = storage.form(FORMATION, CLUSTER);
        assertThat(group.votes().read()).isEqualTo(new Vote(1, null));
        assertThat(group.log().entries(1, 1).get(0).payload()).isEqualTo(FORMATION.payload());
        assertThat(group.log().flushedIndex()).isEqualTo(1);
        int vote = forced.indexOf("group-0/vote.tmp");
        int log = forced.lastIndexOf("group-0/log/0000000000000001.log");
        int identity = forced.indexOf("identity.tmp");
        assertThat(vote).isNotNegative();
        assertThat(identity).isGreaterThan(vote);
        assertThat(forced.indexOf("group-0/log")).isBetween(vote, identity);
        assertThat(log).isGreaterThan(vote);

        disk = disk.crash(Loss.ALL);
        Storage reopened = open();
        assertThat(reopened.identity().cluster()).isEqualTo(CLUSTER);
        assertThat(reopened.openGroup().log().last().index()).isEqualTo(1);
    }

    /** Even with durability os, a node that belongs to a cluster has its formation entry [M1]. */
    @ParameterizedTest
    @EnumSource(Durability.class)
    @Tag("slow")
    void formationIsAtomicAcrossCrashes(Durability durability) {
        StorageOptions options = StorageOptions.of(OPTIONS.node(), durability);
        for (int at = 0; at < 40; at++) {
            for (Loss loss : Loss.values()) {
                MemoryDisk crashing = new MemoryDisk(at);
                MemoryDisk[] after = new MemoryDisk[1];
                int[] countdown = {at};
                Storage storage = NodeStorage.open(crashing, options, random);
                crashing.onForce(path -> {
                    if (countdown[0]-- == 0) {
                        after[0] = crashing.crash(loss);
                    }
                });
                try {
                    storage.form(FORMATION, CLUSTER);
                } catch (StorageException e) {
                    assertThat(after[0]).isNotNull();
                }
                disk = after[0] != null ? after[0] : crashing.crash(loss);
                Storage reopened = open();
                if (reopened.identity().cluster() == null) {
                    assertThat(disk.files()).doesNotContain("group-0/vote");
                    reopened.form(FORMATION, CLUSTER);
                } else {
                    Group group = reopened.openGroup();
                    assertThat(group.votes().read()).isEqualTo(new Vote(1, null));
                    assertThat(group.log().last().index()).isEqualTo(1);
                }
            }
        }
    }

    /** The first attempt fails after it has stored its cluster, and the node crashes during the second. */
    @Test
    void repeatedFormationNeverLeavesAClusterWithoutItsGroup() {
        Storage storage = open();
        boolean[] renamed = {false};
        disk.onForce(path -> {
            if (renamed[0]) {
                throw new OutOfMemoryError("planned");
            }
            renamed[0] = path.equals("identity.tmp");
        });
        assertThatThrownBy(() -> storage.form(FORMATION, CLUSTER)).isNotNull();
        MemoryDisk[] crashed = new MemoryDisk[1];
        disk.onForce(path -> {
            if (path.equals("group-0") && crashed[0] == null) {
                crashed[0] = disk.crash(Loss.NONE);
            }
        });
        assertThatThrownBy(() -> storage.form(FORMATION, CLUSTER)).isInstanceOf(StorageException.class);

        disk = crashed[0];
        assertThat(open().identity().cluster()).isNull();
    }

    @Test
    void dropClusterAssignsNewStorageId() {
        Storage storage = open();
        Identity before = storage.identity();
        storage.form(FORMATION, CLUSTER).close();
        Identity after = storage.dropCluster();
        assertThat(after.cluster()).isNull();
        assertThat(after.storage()).isNotEqualTo(before.storage());
        disk = disk.crash(Loss.ALL);
        assertThat(disk.files()).containsExactly("identity", "lock");
        assertThat(open().identity().storage()).isEqualTo(after.storage());
    }

    @Test
    void directoryKeepsItsNodeIdWhileInCluster() {
        StorageOptions other = StorageOptions.of(new NodeId("node-2"), Durability.FSYNC);
        Storage storage = open();
        storage.close();
        Storage claimed = NodeStorage.open(disk, other, random);
        assertThat(claimed.identity().node()).isEqualTo(other.node()); // no cluster yet, so another node may claim it
        claimed.close();
        Storage mine = open();
        mine.form(FORMATION, CLUSTER);
        mine.close();
        Storage foreign = NodeStorage.open(disk, other, random);
        assertThat(foreign.identity().node()).isEqualTo(OPTIONS.node());
        assertThat(foreign.identity().cluster()).isEqualTo(CLUSTER);
        Identity dropped = foreign.dropCluster();
        assertThat(dropped.node()).isEqualTo(other.node());
        foreign.close();
        Storage own = NodeStorage.open(disk, other, random);
        assertThat(own.identity().storage()).isEqualTo(dropped.storage());
        own.close();
    }

    @Test
    void H24_missingVoteFileIsCorruption() throws Exception {
        formCluster();
        disk.delete("group-0/vote");
        assertThatThrownBy(() -> open().openGroup())
                .isInstanceOf(CorruptionException.class)
                .hasMessageContaining("group-0/vote");
    }

    @Test
    void H24_missingIdentityWithExistingGroupIsCorruption() throws Exception {
        formCluster();
        disk.delete("identity");
        assertThatThrownBy(this::open).isInstanceOf(CorruptionException.class).hasMessageContaining("identity");
    }

    @Test
    void H24_missingLogIsCorruption() throws Exception {
        formCluster();
        disk.delete("group-0/log/0000000000000001.log");
        assertThatThrownBy(() -> open().openGroup()).isInstanceOf(CorruptionException.class);
    }

    @Test
    void H24_epochNeverDecreasesAcrossCrashes() {
        Storage storage = open();
        Group group = storage.form(FORMATION, CLUSTER);
        for (int epoch = 2; epoch < 200; epoch++) {
            Vote durable = new Vote(epoch, new NodeId("node-" + epoch % 3));
            group.votes().write(durable);
            disk.failForce(path -> path.equals("group-0/vote"), 1 + random.nextInt(2));
            Vote lost = new Vote(epoch + 1, new NodeId("node-9"));
            Group current = group;
            assertThatThrownBy(() -> current.votes().write(lost)).isInstanceOf(StorageException.class);
            disk = disk.crash();
            group = open().openGroup();
            assertThat(group.votes().read()).isIn(durable, lost);
            epoch += group.votes().read().equals(lost) ? 1 : 0;
        }
    }

    /**
     * A vote is sent once the first slot is durable [E1]. The next write must sync the second slot before it overwrites
     * the first.
     */
    @Test
    void H24_voteSurvivesWithDeferredSecondSlot() {
        Group group = open().form(FORMATION, CLUSTER);
        Vote answered = new Vote(2, new NodeId("node-2"));
        group.votes().write(answered);
        disk.failForce(path -> path.equals("group-0/vote"), 2);
        assertThatThrownBy(() -> group.votes().write(new Vote(3, null))).isInstanceOf(StorageException.class);
        disk = disk.crash();
        disk.flipBit("group-0/vote", 30, 1);
        assertThat(open().openGroup().votes().read()).isEqualTo(answered);
    }

    @Test
    void H42_neverRetriesFailedVoteWrite() {
        Group group = open().form(FORMATION, CLUSTER);
        disk.failForce(path -> path.equals("group-0/vote"), 1);
        assertThatThrownBy(() -> group.votes().write(new Vote(2, null))).isInstanceOf(StorageException.class);
        long writes = disk.counters().writes();
        assertThatThrownBy(() -> group.votes().write(new Vote(2, null))).hasMessageContaining(STOPPED);
        assertThat(disk.counters().writes()).isEqualTo(writes);
        assertThat(group.votes().read()).isEqualTo(new Vote(1, null));
    }

    @Test
    void rejectsConflictingVote() {
        Group group = open().form(FORMATION, CLUSTER);
        group.votes().write(new Vote(5, new NodeId("node-2")));
        assertThatThrownBy(() -> group.votes().write(new Vote(5, new NodeId("node-3"))))
                .isInstanceOf(IllegalStateException.class);
        assertThatThrownBy(() -> group.votes().write(new Vote(4, null))).isInstanceOf(IllegalStateException.class);
    }

    @Test
    void H37_repairsOneBadVoteSlotButNotBoth() throws Exception {
        Storage storage = open();
        Vote vote = new Vote(3, new NodeId("node-2"));
        VoteStore votes = storage.form(FORMATION, CLUSTER).votes();
        votes.write(vote);
        votes.writeCopy();
        storage.close();
        MemoryDisk good = disk;
        for (int at = 0; at < 40; at++) {
            for (int slot = 0; slot < 2; slot++) {
                disk = good.copy();
                disk.flipBit("group-0/vote", slot * 4096L + at, at % 8);
                Storage repaired = open();
                assertThat(repaired.openGroup().votes().read()).isEqualTo(vote);
                repaired.close();
                disk.flipBit("group-0/vote", (1 - slot) * 4096L + at % 30, at % 8); // later, the other slot
                assertThat(open().openGroup().votes().read()).isEqualTo(vote);
            }
            disk = good.copy();
            disk.flipBit("group-0/vote", at % 30, at % 8);
            disk.flipBit("group-0/vote", 4096 + at % 30, at % 8);
            Throwable thrown = catchThrowable(() -> open().openGroup());
            FileLayout.assertCorruptionAt(thrown, "group-0/vote", good.content("group-0/vote"), at % 30);
        }
    }

    @Test
    void H37_detectsBitFlipInIdentity() {
        formCluster();
        MemoryDisk good = disk;
        for (int at = 0; at < good.content("identity").length; at++) {
            disk = good.copy();
            disk.flipBit("identity", at, at % 8);
            FileLayout.assertCorruptionAt(catchThrowable(this::open), "identity", good.content("identity"), at);
        }
    }

    /** The checksum is valid, but the node name is not. */
    @Test
    void H37_invalidContentWithValidChecksumIsCorruption() throws Exception {
        formCluster();
        byte[] name = "node 1".getBytes(StandardCharsets.UTF_8);
        MemoryDisk good = disk;

        disk = good.copy();
        byte[] identity =
                ByteBuffer.allocate(64).putShort((short) name.length).put(name).array();
        SmallFile.replace(disk, "", "identity", magic(good, "identity"), identity);
        assertThatThrownBy(this::open)
                .isInstanceOf(CorruptionException.class)
                .hasMessageContaining("identity")
                .hasMessageContaining("node 1");

        for (byte[] vote : List.of(ByteBuffer.allocate(14).putLong(1).put(name).array(), new byte[3])) {
            disk = good.copy();
            SlotFile.create(disk, "group-0", "vote", magic(good, "group-0/vote"), 4096, vote);
            assertThatThrownBy(() -> open().openGroup())
                    .isInstanceOf(CorruptionException.class)
                    .hasMessageContaining("group-0/vote");
        }
    }

    private static long magic(MemoryDisk of, String path) {
        return ByteBuffer.wrap(of.content(path)).getLong();
    }

    private void limitFreeSpace(long free) {
        MemoryDisk current = disk;
        disk.capacity(current.files().stream()
                        .mapToLong(path -> current.content(path).length)
                        .sum()
                + free);
    }

    @Test
    void D3_rejectsNewDirectoryOnTooSmallDisk() {
        disk.capacity(3 * OPTIONS.logSegmentBytes());
        assertThatThrownBy(this::open)
                .isInstanceOf(ConfigurationException.class)
                .hasMessageContaining(disk.root())
                .hasMessageContaining("data.directory");
        assertThat(disk.files()).doesNotContain("identity");
        disk.capacity(4 * OPTIONS.logSegmentBytes());
        formCluster();
        disk.capacity(3 * OPTIONS.logSegmentBytes());
        assertThat(open().openGroup().log().last().index()).isEqualTo(1); // an existing directory stays accessible
    }

    @Test
    void D3_startsOnFullDiskUsingReserve() {
        Storage storage = open();
        Group group = storage.form(FORMATION, CLUSTER);
        assertThat(group.reserve()).isTrue();
        group.votes().write(new Vote(2, null));
        storage.close();
        limitFreeSpace(0);
        Storage reopened = open();
        assertThat(reopened.identity().start()).isEqualTo(storage.identity().start() + 1);
        assertThat(disk.files()).doesNotContain("group-0/reserve");
        Group opened = reopened.openGroup();
        assertThat(opened.votes().read()).isEqualTo(new Vote(2, null));
        opened.log().append(1, List.of(new LogEntry(2, 2, 0, EntryKind.COMMAND, new byte[100])));
        opened.log().flush(0);
        assertThat(opened.log().flushedIndex()).isEqualTo(2);
        disk.capacity(Long.MAX_VALUE);
        assertThat(opened.reserve()).isTrue();
        assertThat(disk.files()).contains("group-0/reserve");
        reopened.close();
    }

    @Test
    void reserveCountsAsDiskUsage() {
        Group group = open().form(FORMATION, CLUSTER);
        long before = group.diskBytes();
        assertThat(group.reserve()).isTrue();
        assertThat(group.diskBytes() - before).isPositive().isEqualTo(disk.content("group-0/reserve").length);
    }

    @Test
    void D3_failsToStartOnFullDiskWithoutReserve() {
        formCluster();
        limitFreeSpace(0);
        assertThatThrownBy(this::open).isInstanceOf(StorageException.class).hasMessageContaining("No space left");
        disk.capacity(Long.MAX_VALUE);
        open().openGroup();
    }

    /** Recovery writes a seal, which here requires a new segment. */
    @Test
    void D3_opensLogWithFullLastSegmentUsingReserve() {
        Group group = open().form(FORMATION, CLUSTER);
        assertThat(group.reserve()).isTrue();
        limitFreeSpace(0);
        MemoryDisk before = disk.copy();
        for (long index = 2; disk.files().contains("group-0/reserve"); index++) {
            assertThat(index).isLessThan(1_000);
            before = disk.copy();
            group.log().append(index, List.of(new LogEntry(index, 1, 0, EntryKind.COMMAND, new byte[0])));
            group.log().flush(0);
        }
        disk = before;
        limitFreeSpace(200); // enough for the identity
        Storage storage = open();
        assertThat(disk.files()).contains("group-0/reserve");
        assertThat(storage.openGroup().log().last().index()).isGreaterThan(100);
        assertThat(disk.files()).doesNotContain("group-0/reserve");
    }

    private void formCluster() {
        Storage storage = open();
        storage.form(FORMATION, CLUSTER);
        storage.close();
    }
}
