package io.ngrid.storage;

import io.ngrid.testkit.Mutant;
import io.ngrid.testkit.MutationCase;
import java.util.List;

/**
 * Mutations of the storage's write, fsync, rename and recovery paths, each with a test that must detect it. Those
 * numbered below 101 are also in the simulator's list.
 */
final class StorageMutants {
    private static final String STORAGE = "nqueue-storage/src/main/java/io/ngrid/storage/";

    private static final String KILL_THEN_POWER_FAILURE_TEST = "KilledThenPowerCutTest#"
            + "H42_queueContentAfterKillSurvivesPowerFailure(io.ngrid.storage.NQueueOptions$Durability)";

    static final List<MutationCase> ALL = List.of(
            mutant(
                    "101",
                    "a checkpoint published before the fsync of its bodies",
                    "CheckpointTest#theBodiesOfAPublishedCheckpointSurviveAPowerFailure",
                    "checkpoint/QueueAppends.java",
                    "store.force();\n                store.forceNames();",
                    "store.write();\n                store.forceNames();"),
            mutant(
                    "140",
                    "a checkpoint published before the fsync of a queue's directory",
                    "checkpoint.ManyQueuesTest#manyQueuesAreWrittenReadRecoveredAndDeleted",
                    "checkpoint/QueueAppends.java",
                    "store.forceNames();",
                    ""),
            mutant(
                    "141",
                    "a checkpoint published before the fsync of the parent of a new queue's directory",
                    "checkpoint.ManyQueuesTest#manyQueuesAreWrittenReadRecoveredAndDeleted",
                    "checkpoint/QueueAppends.java",
                    "StorageFailures.forceDirectory(disk, directory);",
                    ""),
            mutant(
                    "143",
                    "spilled bodies appended to a segment that the checkpoint lists",
                    "checkpoint.SpillTest#C2_aBusyQueueDoesNotFillTheMemoryDuringACheckpointOfManyQueues",
                    "checkpoint/QueueAppends.java",
                    "store.finishSegment();",
                    ""),
            mutant(
                    "144",
                    "evicted bodies rolled back with a failed checkpoint",
                    "checkpoint.SpillTest#D3_aFailedCheckpointKeepsTheEvictedBodies",
                    "checkpoint/QueueAppends.java",
                    "stores.forEach(appends::remove);",
                    ""),
            mutant(
                    "142",
                    "a segment deleted while the published checkpoint lists it",
                    "DiskSpaceTest#closingASnapshotKeepsWhatThePublishedCheckpointLists",
                    "checkpoint/BodyStore.java",
                    "listed.stream().noneMatch(segment::isListedAs)",
                    "true"),
            mutant(
                    "102",
                    "a checkpoint published before the fsync of its file",
                    "CheckpointTest#restoresStateLargerThanOneBlock",
                    "checkpoint/CheckpointFile.java",
                    "StorageFailures.force(file, path);",
                    ""),
            mutant(
                    "103",
                    "a checkpoint published before the fsync of its directory",
                    "CheckpointTest#restoresStateLargerThanOneBlock",
                    "checkpoint/CheckpointStore.java",
                    """
                                StorageFailures.forceDirectory(disk, directory());
                                written = new Written(at, queues, size);
                    """,
                    """
                                written = new Written(at, queues, size);
                    """),
            mutant(
                    "104",
                    "files deleted before CURRENT is durable",
                    "CheckpointTest#deletesNothingBeforeCurrentIsSynced",
                    "checkpoint/CheckpointStore.java",
                    """
                                named.write(disk, group);
                    """,
                    """
                                bodies.onPublished(at, next.queues);
                                if (old != null) {
                                    delete(old.path);
                                }
                                named.write(disk, group);
                    """),
            mutant(
                    "105",
                    "the log may be released before CURRENT is durable",
                    "CheckpointTest#doesNotReleaseLogBeforeCurrentIsSynced",
                    "checkpoint/CheckpointStore.java",
                    """
                                named.write(disk, group);
                    """,
                    """
                                index.set(at.index());
                                named.write(disk, group);
                    """),
            mutant(
                    "106",
                    "replay starts one entry too late",
                    "CheckpointTest#startupDeletesUnpublishedCheckpoint",
                    "checkpoint/CheckpointStore.java",
                    "new Loaded(file.index,",
                    "new Loaded(file.index + 1,"),
            mutant(
                    "107",
                    "replay starts one entry too early",
                    "CheckpointTest#startupDeletesUnpublishedCheckpoint",
                    "checkpoint/CheckpointStore.java",
                    "new Loaded(file.index,",
                    "new Loaded(file.index - 1,"),
            mutant(
                    "108",
                    "queue segment not truncated to its checkpointed length",
                    "DirectoryCheckTest#crashLeftoversAreNeverReportedAsCorrupt",
                    "segment/CheckpointedStore.java",
                    "segment.truncateFile(entry.length());",
                    ""),
            mutant(
                    "24",
                    "CURRENT and identity: no fsync of the directory",
                    "NodeStorageTest#H24_epochNeverDecreasesAcrossCrashes",
                    "file/SmallFile.java",
                    """
                            StorageFailures.rename(disk, directory, temporary, path);
                    """,
                    """
                            disk.rename(temporary, path);
                    """),
            mutant(
                    "109",
                    "CURRENT and identity renamed before their fsync",
                    "SparseSegmentsTest#H40_crashAtAnyFsyncLeavesOriginalsOrCopy",
                    "file/SmallFile.java",
                    """
                                StorageFailures.force(file, temporary);
                            }
                            StorageFailures.rename(disk, directory, temporary, path);
                    """,
                    """
                                StorageFailures.rename(disk, directory, temporary, path);
                                StorageFailures.force(file, temporary);
                            }
                    """),
            mutant(
                    "110",
                    "slot file renamed before its fsync",
                    "file.SlotFileTest#H24_creationIsAtomicAcrossCrashAtAnyFsync",
                    "file/SlotFile.java",
                    """
                                StorageFailures.force(file, temporary);
                            }
                            StorageFailures.rename(disk, directory, temporary, path);
                    """,
                    """
                                StorageFailures.rename(disk, directory, temporary, path);
                                StorageFailures.force(file, temporary);
                            }
                    """),
            mutant(
                    "111",
                    "slot file not synced on creation",
                    "file.SlotFileTest#H24_creationIsAtomicAcrossCrashAtAnyFsync",
                    "file/SlotFile.java",
                    "            StorageFailures.force(file, temporary);\n",
                    ""),
            mutant(
                    "112",
                    "slot file: no fsync of the directory",
                    "file.SlotFileTest#H24_creationIsAtomicAcrossCrashAtAnyFsync",
                    "file/SlotFile.java",
                    "StorageFailures.rename(disk, directory, temporary, path);",
                    "disk.rename(temporary, path);"),
            mutant(
                    "1",
                    "vote and cursor writes not synced",
                    "TornWritesTest#tornVoteIsOldOrNew",
                    "file/SlotFile.java",
                    """
                            file.write(new ByteBuffer[] {encode(magic, slotBytes, slot)}, (long) index * slotBytes);
                            file.force();
                    """,
                    """
                            file.write(new ByteBuffer[] {encode(magic, slotBytes, slot)}, (long) index * slotBytes);
                    """),
            mutant(
                    "113",
                    "only one slot of vote and cursor written",
                    "TornWritesTest#tornVoteIsOldOrNew",
                    "file/SlotFile.java",
                    "        store(1, new Slot(counter, value));\n",
                    "",
                    "        store(1, slot);\n",
                    ""),
            mutant(
                    "114",
                    "both slots written before the fsync of the first one",
                    "FaultAtEveryOperationTest#H42_queueLosesNoAcknowledgedData",
                    "file/SlotFile.java",
                    """
                            file.force();
                        }
                    """,
                    """
                            if (index == 1) {
                                file.force();
                            }
                        }
                    """),
            mutant(
                    "115",
                    "new log segment not synced",
                    "SnapshotTest#H16_H17_installIsAtomicAcrossCrashAtAnyFsync",
                    "log/LogFiles.java",
                    """
                            segment.file.write(new ByteBuffer[] {segment.header.encode()}, 0);
                            StorageFailures.force(segment.file, segment.path);
                    """,
                    """
                            segment.file.write(new ByteBuffer[] {segment.header.encode()}, 0);
                    """),
            mutant(
                    "116",
                    "log segment renamed before its fsync",
                    "log.SegmentedLogTest#H42_recreatesSegmentAfterFailedFsyncDuringCreation",
                    "log/LogFiles.java",
                    """
                            StorageFailures.force(segment.file, segment.path);
                            String path = Segments.path(directory, Segments.name(segment.header.number(), SUFFIX));
                            StorageFailures.rename(disk, directory, segment.path, path);
                    """,
                    """
                            String path = Segments.path(directory, Segments.name(segment.header.number(), SUFFIX));
                            StorageFailures.rename(disk, directory, segment.path, path);
                            StorageFailures.force(segment.file, path);
                    """),
            mutant(
                    "117",
                    "log segment: no fsync of the directory",
                    "log.SegmentedLogTest#reopensLogWithManySegments",
                    "log/LogFiles.java",
                    """
                            StorageFailures.rename(disk, directory, segment.path, path);
                    """,
                    """
                            disk.rename(segment.path, path);
                    """),
            mutant(
                    "118",
                    "queue segment renamed before its fsync",
                    "NQueueTest#H42_recoveryRewritesDataCachedAfterFailedFsync",
                    "segment/QueueSegment.java",
                    """
                                StorageFailures.force(file, temporary);
                                StorageFailures.rename(disk, directory, temporary, path);
                    """,
                    """
                                StorageFailures.rename(disk, directory, temporary, path);
                                StorageFailures.force(file, path);
                    """),
            mutant(
                    "119",
                    "queue segment: no fsync of the directory",
                    "FaultAtEveryOperationTest#H42_queueLosesNoAcknowledgedData",
                    "segment/QueueSegment.java",
                    """
                            StorageFailures.rename(disk, directory, temporary, path);
                    """,
                    """
                            disk.rename(temporary, path);
                    """),
            mutant(
                    "120",
                    "compacted segment not synced",
                    "SparseSegmentsTest#H40_crashAtAnyFsyncLeavesOriginalsOrCopy",
                    "segment/SegmentCopy.java",
                    "            StorageFailures.force(file, temporary);\n",
                    ""),
            mutant(
                    "121",
                    "compacted segment: no fsync of the directory",
                    "SparseSegmentsTest#H40_crashAtAnyFsyncLeavesOriginalsOrCopy",
                    "segment/SegmentCopy.java",
                    "StorageFailures.rename(disk, directory, temporary, path);",
                    "disk.rename(temporary, path);"),
            mutant(
                    "122",
                    "sparse segments deleted before the checkpoint that lists their copy is published",
                    "SparseSegmentsTest#H40_crashAtAnyFsyncLeavesOriginalsOrCopy",
                    "checkpoint/SpaceReclaimer.java",
                    "freeze occurred\");\n        }\n",
                    "freeze occurred\");\n        }\n"
                            + "for (QueueSegment old : copied.run()) {\n    sparse.store.compactor().drop(old);\n}\n"),
            mutant(
                    "20",
                    "corrupt record in the middle of the log treated as a torn tail",
                    "log.SegmentedLogTest#H37_bitFlipBeforeLastProofIsCorruption",
                    "log/LogChain.java",
                    "if (proof >= 0) {",
                    "if (proof >= 0 && badOffset < 0) {"),
            mutant(
                    "123",
                    "corrupt record in the middle of the log skipped",
                    "log.SegmentedLogTest#H37_bitFlipBeforeLastProofIsCorruption",
                    "log/LogChain.java",
                    """
                                        && reader.read(at)
                                        && follows(reader, segment, at, i == 0)) {
                    """,
                    """
                                        && (at = skip(reader, at, segment)) >= 0
                                        && reader.read(at)
                                        && follows(reader, segment, at, i == 0)) {
                    """,
                    """
                        private boolean follows(""",
                    """
                        private long skip(RecordReader reader, long at, LogSegment segment) throws IOException {
                            if (at == LogSegment.FIRST_RECORD || reader.read(at)) {
                                return at;
                            }
                            for (long next = at + 8; next + Records.HEADER <= segment.header.size(); next += 8) {
                                if (reader.read(next)) {
                                    previousCrc = reader.previousCrc();
                                    lastIndex = reader.kind() >= Records.START ? reader.index() : reader.index() - 1;
                                    lastEpoch = reader.kind() >= Records.START ? reader.epoch() : lastEpoch;
                                    return next;
                                }
                            }
                            return at;
                        }

                        private boolean follows("""),
            mutant(
                    "21",
                    "torn batch followed by a valid record treated as corruption",
                    "log.SegmentedLogTest#unsyncedBadRecordBeforeGoodOneIsTornTail",
                    "file/RecordReader.java",
                    "&& view.getLong(recordStart + 16) > badPosition",
                    ""),
            mutant(
                    "124",
                    "damage to synced data in a queue's last segment treated as a torn tail",
                    "NQueueTest#H37_bitFlipIsCorruptionNeverWrongData",
                    "segment/QueueRecovery.java",
                    "if (proof >= 0) {",
                    "if (proof >= 0 && bad < 0) {"),
            mutant(
                    "125",
                    "damage to synced data in a segment rolled without an fsync treated as a torn tail",
                    "NQueueFilesTest#H37_damageInSyncedPartOfUnsyncedSegmentIsCorruption",
                    "segment/QueueRecovery.java",
                    "if (proven > segment.header.base() + torn) {",
                    "if (proven < 0) {"),
            mutant(
                    "126",
                    "damage before a segment created after a full sync treated as a torn tail",
                    "NQueueFilesTest#H37_damageBeforeSegmentCreatedAfterFullSyncIsCorruption",
                    "segment/QueueRecovery.java",
                    "if (!next.isAfterUnsynced() || proven >= next.header.base()) {",
                    "if (proven >= next.header.base()) {"),
            mutant(
                    "127",
                    "unsynced queue segment trusted after a kill",
                    KILL_THEN_POWER_FAILURE_TEST,
                    "segment/QueueRecovery.java",
                    "                makeDurable(segment, SegmentHeader.BYTES);\n",
                    ""),
            mutant(
                    "128",
                    "unsynced, sealed last segment trusted after a kill",
                    KILL_THEN_POWER_FAILURE_TEST,
                    "segment/StandaloneStore.java",
                    """
                            } else if (isLast) {
                                QueueRecovery.makeDurable(segment, SegmentHeader.BYTES);
                            }
                    """,
                    """
                            }
                    """),
            mutant(
                    "129",
                    "unsynced active segment trusted after a kill",
                    "NQueueTest#H42_recoveryRewritesDataCachedAfterFailedFsync",
                    "segment/QueueRecovery.java",
                    "makeDurable(segment, Math.max(SegmentHeader.BYTES, tail.flushed() - segment.header.base()));",
                    ""),
            mutant(
                    "130",
                    "unsynced log tail trusted after a kill",
                    "log.SegmentedLogTest#H42_recoveryRewritesDataCachedAfterFailedFsync",
                    "log/LogRecovery.java",
                    "        rewriteUnproven();\n",
                    ""),
            mutant(
                    "131",
                    "data left by a killed process synced but not rewritten",
                    "NQueueTest#H42_recoveryRewritesDataCachedAfterFailedFsync",
                    "file/Segments.java",
                    """
                                file.write(new ByteBuffer[] {bytes.flip()}, offset);
                            }
                    """,
                    """
                            }
                    """),
            mutant(
                    "132",
                    "data left by a killed process rewritten but not synced",
                    "NQueueTest#H42_recoveryRewritesDataCachedAfterFailedFsync",
                    "segment/QueueRecovery.java",
                    "        segment.force();\n",
                    ""),
            mutant(
                    "133",
                    "queue truncation trusted although its fsync failed",
                    "NQueueFilesTest#H42_startupRepeatsTruncationAfterFailedFsync",
                    "segment/QueueRecovery.java",
                    "if (size == tail.offset() &&",
                    "if (size < tail.offset() &&"),
            mutant(
                    "27",
                    "older snapshot installed",
                    "SnapshotTest#rejectsOlderSnapshot",
                    "node/NodeGroup.java",
                    "!received.isComplete() || index <= checkpoints.index()",
                    "!received.isComplete()"),
            mutant(
                    "31",
                    "log discarded before CURRENT is updated",
                    "SnapshotTest#H16_H17_installIsAtomicAcrossCrashAtAnyFsync",
                    "node/NodeGroup.java",
                    """
                                received.current(!keepsLog).write(disk, DIRECTORY);
                    """,
                    """
                                if (!keepsLog) {
                                    Segments.deleteTree(disk, LOG);
                                    StorageFailures.forceDirectory(disk, DIRECTORY);
                                }
                                received.current(!keepsLog).write(disk, DIRECTORY);
                    """),
            mutant(
                    "134",
                    "truncation during verification reported as corruption",
                    "DirectoryCheckTest#concurrentChangesAreNotReportedAsCorruption",
                    "log/SegmentedLog.java",
                    "if (flusher.truncations() == truncationsBefore) {",
                    "if (flusher.truncations() >= truncationsBefore) {"),
            mutant(
                    "135",
                    "files of an older checkpoint deleted while being read",
                    "DirectoryCheckTest#concurrentChangesAreNotReportedAsCorruption",
                    "checkpoint/PinnedSnapshot.java",
                    "        pins.pin(paths);\n",
                    ""),
            mutant(
                    "136",
                    "a shared log segment is reused",
                    "SharedBodiesTest#neverReusesASharedLogSegment",
                    "log/LogFiles.java",
                    "return disk.hasHardLink(segment.path);",
                    "return disk.hasHardLink(segment.path) && false;"),
            mutant(
                    "137",
                    "spliced segment not synced",
                    "SharedBodiesTest#writesLargeBodiesOnce",
                    "segment/SplicingOutput.java",
                    "StorageFailures.force(file, path);",
                    ""),
            mutant(
                    "138",
                    "spliced segment and its link: no fsync of the directory",
                    "SharedBodiesTest#writesLargeBodiesOnce",
                    "segment/SplicedSegment.java",
                    "StorageFailures.rename(disk, directory, temporary, path);",
                    "disk.rename(temporary, path);"),
            mutant(
                    "139",
                    "a truncated entry's bytes are shared",
                    "SharedBodiesTest#doesNotShareAnEntryThatHasBeenReplaced",
                    "log/SegmentedLog.java",
                    "if (index > flushedIndex) {",
                    "if (index < 0) {"));

    private StorageMutants() {}

    /**
     * @param edit pairs of original and replacement source text
     */
    private static MutationCase mutant(String number, String name, String test, String file, String... edit) {
        Mutant mutant = Mutant.of(number, name, STORAGE + file, edit[0], edit[1]);
        for (int i = 2; i < edit.length; i += 2) {
            mutant = mutant.and(STORAGE + file, edit[i], edit[i + 1]);
        }
        return new MutationCase(mutant, "io.ngrid.storage." + test);
    }
}
