package io.ngrid.storage;

import io.ngrid.testkit.Mutant;
import io.ngrid.testkit.MutationCase;
import java.util.List;

/**
 * Faults of what is written, synced, renamed and read back, each with a test that finds it. Those below 101 are in the
 * simulator's list too, in docs/testing.md.
 */
final class StorageMutants {
    private static final String STORAGE = "nqueue-storage/src/main/java/io/ngrid/storage/";

    private static final String KILLED = "KilledThenPowerCutTest#"
            + "H42_whatAQueueHoldsAfterAKillIsStillThereAfterAPowerCut(io.ngrid.storage.NQueueOptions$Durability)";

    /** All of them. */
    static final List<MutationCase> ALL = List.of(
            in(
                    "101",
                    "a checkpoint published before the fsync of its bodies",
                    "CheckpointTest#aStateLargerThanABlockComesBack",
                    "checkpoint/BodyStore.java",
                    "queue.store.force();",
                    "queue.store.write();"),
            in(
                    "102",
                    "a checkpoint published before the fsync of its file",
                    "CheckpointTest#aStateLargerThanABlockComesBack",
                    "checkpoint/CheckpointFile.java",
                    "StorageFailures.force(file, path);",
                    ""),
            in(
                    "103",
                    "a checkpoint published before the fsync of its directory",
                    "CheckpointTest#aStateLargerThanABlockComesBack",
                    "checkpoint/CheckpointStore.java",
                    """
                                StorageFailures.forceDirectory(disk, directory());
                                written = new Written(at, queues, size);
                    """,
                    """
                                written = new Written(at, queues, size);
                    """),
            in(
                    "104",
                    "files deleted before CURRENT is durable",
                    "CheckpointTest#nothingIsDeletedBeforeCurrentIsForced",
                    "checkpoint/CheckpointStore.java",
                    """
                                named.write(disk, group);
                    """,
                    """
                                bodies.published(at, next.queues);
                                if (old != null) {
                                    delete(old.path);
                                }
                                named.write(disk, group);
                    """),
            in(
                    "105",
                    "the log may be released before CURRENT is durable",
                    "CheckpointTest#theLogIsNotReleasedBeforeCurrentIsForced",
                    "checkpoint/CheckpointStore.java",
                    """
                                named.write(disk, group);
                    """,
                    """
                                index.set(at.index());
                                named.write(disk, group);
                    """),
            in(
                    "106",
                    "replay from one too late",
                    "CheckpointTest#whatCurrentDoesNotNameIsDeletedAtTheStart",
                    "checkpoint/CheckpointStore.java",
                    "new Loaded(file.index,",
                    "new Loaded(file.index + 1,"),
            in(
                    "107",
                    "replay from one too early",
                    "CheckpointTest#whatCurrentDoesNotNameIsDeletedAtTheStart",
                    "checkpoint/CheckpointStore.java",
                    "new Loaded(file.index,",
                    "new Loaded(file.index - 1,"),
            in(
                    "108",
                    "a queue's segment not cut to its listed length",
                    "DirectoryCheckTest#whatACrashLeavesIsTornOrLeftOverNeverCorrupt",
                    "segment/QueueStore.java",
                    "cutFile(segment, entry.length);",
                    ""),
            in(
                    "24",
                    "CURRENT and identity: no fsync of the directory",
                    "NodeStorageTest#H24_epochsNeverGoBackAcrossCrashes",
                    "file/SmallFile.java",
                    """
                            StorageFailures.rename(disk, directory, temporary, path);
                    """,
                    """
                            disk.rename(temporary, path);
                    """),
            in(
                    "109",
                    "CURRENT and identity renamed before their fsync",
                    "SparseSegmentsTest#H40_aCrashAtAnyForceLeavesTheOldFilesOrTheCopy",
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
            in(
                    "110",
                    "the slots of vote and cursor renamed before their fsync",
                    "file.SlotFileTest#H24_aCrashAtAnyForceOfItsMakingLeavesNoneOrAWholeOne",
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
            in(
                    "111",
                    "the slots of vote and cursor without an fsync when they are made",
                    "file.SlotFileTest#H24_aCrashAtAnyForceOfItsMakingLeavesNoneOrAWholeOne",
                    "file/SlotFile.java",
                    "            StorageFailures.force(file, temporary);\n",
                    ""),
            in(
                    "112",
                    "the slots of vote and cursor: no fsync of the directory",
                    "file.SlotFileTest#H24_aCrashAtAnyForceOfItsMakingLeavesNoneOrAWholeOne",
                    "file/SlotFile.java",
                    "StorageFailures.rename(disk, directory, temporary, path);",
                    "disk.rename(temporary, path);"),
            in(
                    "1",
                    "vote and cursor without an fsync",
                    "TornWritesTest#aVoteIsTheOldOneOrTheNewOne",
                    "file/SlotFile.java",
                    """
                            file.write(new ByteBuffer[] {encode(magic, slotBytes, slot)}, (long) index * slotBytes);
                            file.force();
                    """,
                    """
                            file.write(new ByteBuffer[] {encode(magic, slotBytes, slot)}, (long) index * slotBytes);
                    """),
            in(
                    "113",
                    "one slot only of vote and cursor",
                    "TornWritesTest#aVoteIsTheOldOneOrTheNewOne",
                    "file/SlotFile.java",
                    "        store(1, new Slot(counter, value));\n",
                    "",
                    "        store(1, slot);\n",
                    ""),
            in(
                    "114",
                    "both slots written before the fsync of the first one",
                    "FaultAtEveryOperationTest#H42_aQueueLosesNothingThatItAcknowledged",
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
            in(
                    "115",
                    "a segment of the log without an fsync",
                    "SnapshotTest#H16_H17_aCrashAtAnyForceLeavesTheOldStateOrTheNewOne",
                    "log/LogFiles.java",
                    """
                            segment.file.write(new ByteBuffer[] {segment.header.encode()}, 0);
                            StorageFailures.force(segment.file, segment.path);
                    """,
                    """
                            segment.file.write(new ByteBuffer[] {segment.header.encode()}, 0);
                    """),
            in(
                    "116",
                    "a segment of the log renamed before its fsync",
                    "log.SegmentedLogTest#H42_aSegmentWhoseForceFailedWhileItWasMadeIsMadeAnew",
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
            in(
                    "117",
                    "a segment of the log: no fsync of the directory",
                    "log.SegmentedLogTest#aLogGoesOnOverManySegmentsAndReopens",
                    "log/LogFiles.java",
                    """
                            StorageFailures.rename(disk, directory, segment.path, path);
                    """,
                    """
                            disk.rename(segment.path, path);
                    """),
            in(
                    "118",
                    "a segment of a queue renamed before its fsync",
                    "NQueueTest#H42_whatAFailedForceLeftInTheCacheIsOnDiskBeforeItIsBelieved",
                    "segment/QueueSegment.java",
                    """
                                StorageFailures.force(file, unfinished);
                                StorageFailures.rename(disk, directory, unfinished, path);
                    """,
                    """
                                StorageFailures.rename(disk, directory, unfinished, path);
                                StorageFailures.force(file, path);
                    """),
            in(
                    "119",
                    "a segment of a queue: no fsync of the directory",
                    "FaultAtEveryOperationTest#H42_aQueueLosesNothingThatItAcknowledged",
                    "segment/QueueSegment.java",
                    """
                            StorageFailures.rename(disk, directory, unfinished, path);
                    """,
                    """
                            disk.rename(unfinished, path);
                    """),
            in(
                    "120",
                    "a copy of a sparse segment without an fsync",
                    "SparseSegmentsTest#H40_aCrashAtAnyForceLeavesTheOldFilesOrTheCopy",
                    "segment/SegmentCopy.java",
                    "            StorageFailures.force(file, unfinished);\n",
                    ""),
            in(
                    "121",
                    "a copy of a sparse segment: no fsync of the directory",
                    "SparseSegmentsTest#H40_aCrashAtAnyForceLeavesTheOldFilesOrTheCopy",
                    "segment/SegmentCopy.java",
                    "StorageFailures.rename(disk, directory, unfinished, path);",
                    "disk.rename(unfinished, path);"),
            in(
                    "122",
                    "sparse segments gone before the checkpoint that lists their copy counts",
                    "SparseSegmentsTest#H40_aCrashAtAnyForceLeavesTheOldFilesOrTheCopy",
                    "checkpoint/BodyStore.java",
                    "frozen meanwhile\");\n                }\n",
                    "frozen meanwhile\");\n                }\n"
                            + "for (QueueSegment old : copied.run()) {\n    store.sparse().drop(old);\n}\n"),
            in(
                    "20",
                    "a bad record in the middle of the log taken for a torn tail",
                    "log.SegmentedLogTest#H37_everyByteFlippedBeforeTheLastProofIsCorruption",
                    "log/LogChain.java",
                    "if (proof >= 0) {",
                    "if (proof >= 0 && badOffset < 0) {"),
            in(
                    "123",
                    "a bad record in the middle of the log skipped, and reading goes on behind it",
                    "log.SegmentedLogTest#H37_everyByteFlippedBeforeTheLastProofIsCorruption",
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
            in(
                    "21",
                    "a torn batch with a valid record behind it taken for corruption",
                    "log.SegmentedLogTest#anUnflushedBadRecordBeforeAGoodOneIsATornTail",
                    "file/RecordReader.java",
                    "&& view.getLong(at + 16) > badPosition && read(offset)",
                    "&& read(offset)"),
            in(
                    "124",
                    "damage in a queue's last segment taken for a torn tail where it had been on disk",
                    "NQueueTest#H37_everyByteFlippedIsCorruptionNeverWrongData",
                    "segment/QueueRecovery.java",
                    "if (proof >= 0) {",
                    "if (proof >= 0 && bad < 0) {"),
            in(
                    "125",
                    "the same in a segment that was left without an fsync",
                    "NQueueFilesTest#H37_damageInASegmentThatWasLeftUnforcedIsNoTornTailWhereItHadBeenForcedBefore",
                    "segment/QueueRecovery.java",
                    "if (proven > segment.header.base() + torn) {",
                    "if (proven < 0) {"),
            in(
                    "126",
                    "the same before a segment that was begun when all was durable",
                    "NQueueFilesTest#H37_damageBeforeASegmentThatWasBegunWhenAllWasForcedIsNoTornTail",
                    "segment/QueueRecovery.java",
                    "if (!next.isAfterUnsynced() || proven >= next.header.base()) {",
                    "if (proven >= next.header.base()) {"),
            in(
                    "127",
                    "a queue's segment that a killed process left without an fsync believed",
                    KILLED,
                    "segment/QueueRecovery.java",
                    "                makeDurable(segment, SegmentHeader.BYTES);\n",
                    ""),
            in("128", "the same of the last one, sealed", KILLED, "segment/QueueStore.java", """
                            } else if (isLast) {
                                QueueRecovery.makeDurable(segment, SegmentHeader.BYTES);
                            }
                    """, """
                            }
                    """),
            in(
                    "129",
                    "the same of the last one, open",
                    "NQueueTest#H42_whatAFailedForceLeftInTheCacheIsOnDiskBeforeItIsBelieved",
                    "segment/QueueRecovery.java",
                    "makeDurable(segment, Math.max(SegmentHeader.BYTES, tail.flushed() - segment.header.base()));",
                    ""),
            in(
                    "130",
                    "what a killed process left without an fsync in the log believed",
                    "log.SegmentedLogTest#H42_whatAFailedForceLeftInTheCacheIsOnDiskBeforeItIsBelieved",
                    "log/LogRecovery.java",
                    "        rewriteUnproven();\n",
                    ""),
            in(
                    "131",
                    "what a killed process left made durable, but not written again",
                    "NQueueTest#H42_whatAFailedForceLeftInTheCacheIsOnDiskBeforeItIsBelieved",
                    "file/Segments.java",
                    """
                                file.write(new ByteBuffer[] {bytes.flip()}, at);
                            }
                    """,
                    """
                            }
                    """),
            in(
                    "132",
                    "the same written again, but without an fsync",
                    "NQueueTest#H42_whatAFailedForceLeftInTheCacheIsOnDiskBeforeItIsBelieved",
                    "segment/QueueRecovery.java",
                    "        StorageFailures.force(segment.file, segment.path);\n",
                    ""),
            in(
                    "133",
                    "a cut of a queue whose fsync failed taken for made",
                    "NQueueFilesTest#H42_aCutWhoseForceFailedIsMadeAgainByTheNextStart",
                    "segment/QueueRecovery.java",
                    "if (size == tail.offset() &&",
                    "if (size < tail.offset() &&"),
            in(
                    "27",
                    "an older snapshot swapped in",
                    "SnapshotTest#anOlderSnapshotIsNotInstalled",
                    "node/NodeGroup.java",
                    "!received.isWhole() || index <= checkpoints.index()",
                    "!received.isWhole()"),
            in(
                    "31",
                    "the log discarded before CURRENT says so",
                    "SnapshotTest#H16_H17_aCrashAtAnyForceLeavesTheOldStateOrTheNewOne",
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
            in(
                    "134",
                    "what is cut while it is verified taken for corruption",
                    "DirectoryCheckTest#whatIsCutReplacedOrReleasedMeanwhileIsNeverCalledCorrupt",
                    "log/SegmentedLog.java",
                    "if (flush.cuts() == then) {",
                    "if (flush.cuts() >= then) {"),
            in(
                    "135",
                    "files of an older checkpoint deleted though somebody reads them",
                    "DirectoryCheckTest#whatIsCutReplacedOrReleasedMeanwhileIsNeverCalledCorrupt",
                    "checkpoint/PinnedSnapshot.java",
                    "        pins.pin(paths);\n",
                    ""));

    private StorageMutants() {}

    /** @param edit pairs of what was and what is */
    private static MutationCase in(String number, String name, String test, String file, String... edit) {
        Mutant mutant = Mutant.of(number, name, STORAGE + file, edit[0], edit[1]);
        for (int i = 2; i < edit.length; i += 2) {
            mutant = mutant.and(STORAGE + file, edit[i], edit[i + 1]);
        }
        return new MutationCase(mutant, "io.ngrid.storage." + test);
    }
}
