package io.ngrid.simulation.mutants;

import io.ngrid.testkit.Mutant;
import java.util.List;
import java.util.Map;

/** Bugs of the kinds that have occurred in other replicated systems. */
public final class Mutants {
    private static final String ELECTION = "election/src/main/java/io/ngrid/election/core/";
    private static final String REPLICATION = "replication/src/main/java/io/ngrid/replication/core/";
    private static final String STORAGE = "nqueue-storage/src/main/java/io/ngrid/storage/";
    private static final String STATE = "node/state/src/main/java/io/ngrid/node/state/";
    private static final String CLIENT = "node/client/src/main/java/io/ngrid/node/client/";
    private static final String LOOP = "node/server/src/main/java/io/ngrid/node/loop/";
    private static final String SPI = "spi/src/main/contracts/io/ngrid/spi/";

    /**
     * The seed to try first, for mutants that seed 1 does not detect. If a seed no longer detects its mutant, the test
     * tries all seeds and prints the new one.
     */
    static final Map<String, Long> FOUND_BY = Map.ofEntries(
            Map.entry("3", 9L),
            Map.entry("6", 10L),
            Map.entry("7", 30L),
            Map.entry("8", 5L),
            Map.entry("11", 5L),
            Map.entry("12", 28L),
            Map.entry("13b", 100L),
            Map.entry("14", 3L),
            Map.entry("15", 3L),
            Map.entry("16", 15L),
            Map.entry("17", 18L),
            Map.entry("19", 44L),
            Map.entry("21", 34L),
            Map.entry("22", 8L),
            Map.entry("23", 16L),
            Map.entry("29", 32L),
            Map.entry("32", 4L),
            Map.entry("33", 43L),
            Map.entry("34", 4L),
            Map.entry("35", 2L),
            Map.entry("36", 35L),
            Map.entry("37", 51L),
            Map.entry("38", 18L),
            Map.entry("39", 9L),
            Map.entry("40", 45L),
            Map.entry("41", 120L),
            Map.entry("42", 9L),
            Map.entry("43", 99L),
            Map.entry("44", 16L),
            Map.entry("45", 57L),
            Map.entry("60", 30L),
            Map.entry("61", 7L),
            Map.entry("62", 30L),
            Map.entry("63", 244L),
            Map.entry("64", 7L),
            Map.entry("65", 7L),
            Map.entry("66", 30L),
            Map.entry("67", 7L),
            Map.entry("68", 88L),
            Map.entry("70", 80L),
            Map.entry("71", 244L),
            Map.entry("72", 88L),
            Map.entry("73", 244L),
            Map.entry("74", 244L),
            Map.entry("75", 30L),
            Map.entry("77", 116L),
            Map.entry("78", 116L),
            Map.entry("79", 116L),
            Map.entry("100", 7L),
            Map.entry("110", 25_002L),
            Map.entry("111", 25_002L),
            Map.entry("112", 25_002L),
            Map.entry("113", 25_002L),
            Map.entry("150", 26_002L),
            Map.entry("151", 26_008L),
            Map.entry("152", 26_005L),
            Map.entry("153", 26_002L),
            Map.entry("154", 26_005L),
            Map.entry("155", 26_009L),
            Map.entry("156", 26_032L),
            Map.entry("161", 700_022L),
            Map.entry("162", 700_008L),
            Map.entry("170", 800_013L),
            Map.entry("171", 800_013L),
            Map.entry("172", 800_010L),
            Map.entry("173", 800_013L),
            Map.entry("216", 3_000_018L),
            Map.entry("217", 3_000_018L),
            Map.entry("290", 11_000_010L),
            Map.entry("291", 11_000_025L),
            Map.entry("292", 11_000_002L),
            Map.entry("293", 11_000_010L),
            Map.entry("294", 11_000_002L),
            Map.entry("295", 11_000_011L),
            Map.entry("296", 11_000_002L),
            Map.entry("80", 1_001L),
            Map.entry("81", 1_006L),
            Map.entry("82", 1_017L),
            Map.entry("83", 1_017L),
            Map.entry("84", 1_006L),
            Map.entry("85", 1002L),
            Map.entry("86", 30L),
            Map.entry("87", 80L),
            Map.entry("250", 30L),
            Map.entry("300", 12_000_113L),
            Map.entry("301", 12_000_113L),
            Map.entry("302", 12_000_098L),
            Map.entry("303", 12_000_098L),
            Map.entry("304", 12_000_022L),
            Map.entry("305", 10_000_001L),
            Map.entry("306", 10_000_001L),
            Map.entry("307", 10_000_001L),
            Map.entry("49", 8L),
            Map.entry("51", 3L));

    /** For some mutants, the start of the violation that must detect them. Another one would not show that this check works. */
    static final Map<String, String> DETECTED_AS = Map.ofEntries(
            Map.entry("150", "[Q36] all or none"),
            Map.entry("151", "[Q36] one order"),
            Map.entry("152", "[Q38]"),
            Map.entry("153", "[Q39]"),
            Map.entry("154", "[Q41]"),
            Map.entry("155", "[Q37]"),
            Map.entry("156", "[Q40]"),
            Map.entry("170", "[Q51]"),
            Map.entry("171", "[Q52]"),
            Map.entry("172", "[L3]"),
            Map.entry("173", "[Q53]"),
            Map.entry("250", "[Q32] the stack trace"),
            Map.entry("293", "[Q6]"),
            Map.entry("294", "[S1] a later call"),
            Map.entry("295", "[S1] a later call"),
            Map.entry("296", "[S3] a step has returned"),
            Map.entry("300", "[Q58] turns"),
            Map.entry("301", "[Q59] slots"),
            Map.entry("302", "[Q59] key.rate"),
            Map.entry("303", "[Q59] hold"),
            Map.entry("304", "[Q59] key.rate"),
            Map.entry("216", "[Q52] a handle is held a whole lease"),
            Map.entry("217", "[Q52] a handle has replaced"));

    public static final List<Mutant> ALL = List.of(
            Mutant.of("1", "no fsync after a vote", STORAGE + "file/SlotFile.java", """
                            file.write(new ByteBuffer[] {encode(magic, slotBytes, slot)}, (long) index * slotBytes);
                            file.force();
                    """, """
                            file.write(new ByteBuffer[] {encode(magic, slotBytes, slot)}, (long) index * slotBytes);
                    """),
            Mutant.of(
                    "2",
                    "acknowledged before it is durable",
                    REPLICATION + "Follower.java",
                    "return Math.min(log.flushedIndex(), verified);",
                    "return Math.min(log.last().index(), verified);"),
            Mutant.of(
                    "3",
                    "an unverified tail acknowledged",
                    REPLICATION + "Follower.java",
                    "return Math.min(log.flushedIndex(), verified);",
                    "return log.flushedIndex();"),
            Mutant.of(
                    "4",
                    "committed by counting an older epoch's entry",
                    REPLICATION + "Leader.java",
                    "if (isCurrentEpoch(committable)) {",
                    "if (committable > 0) {"),
            Mutant.of(
                    "5",
                    "likewise, once the no-op is on the leader's disk",
                    REPLICATION + "Leader.java",
                    "if (isCurrentEpoch(committable)) {",
                    "if (isCurrentEpoch(log.flushedIndex())) {"),
            Mutant.of(
                    "6",
                    "votes granted without checking the candidate's log",
                    ELECTION + "VoteHandler.java",
                    "return request.last().compareTo(state.last()) >= 0; // [E1]",
                    "return true;"),
            Mutant.of(
                    "7",
                    "logs compared by index alone",
                    SPI + "LogPosition.java",
                    "return epoch != other.epoch ? Long.compare(epoch, other.epoch) : Long.compare(index, other.index);",
                    "return Long.compare(index, other.index);"),
            Mutant.of(
                    "8",
                    "election quorum without the majority floor",
                    SPI + "Quorums.java",
                    "Math.max(voters - replication + 1, majority)",
                    "voters - replication + 1"),
            Mutant.of("9", "a conflicting tail not truncated", REPLICATION + "Follower.java", """
                                if (entry.index() > log.last().index() || conflictsAt(entry.index(), entry.epoch())) {
                    """, """
                                if (entry.index() > log.last().index()) {
                    """),
            Mutant.of(
                    "11",
                    "acknowledged before it is on W disks",
                    LOOP + "leader/ProposalTracker.java",
                    "head.outcome != null && head.index <= answerableIndex)",
                    "head.outcome != null)"),
            Mutant.of(
                    "12",
                    "reads answered without confirmation",
                    REPLICATION + "PendingReads.java",
                    "while (!reads.isEmpty() && reads.getFirst().round <= echoedRound) {",
                    "while (!reads.isEmpty()) {"),
            Mutant.of(
                    "13b",
                    "reads confirmed by heartbeats that do not echo the round",
                    ELECTION + "LeaderRole.java",
                    """
                            boolean isCurrent = heartbeat.epoch() == epoch && heartbeat.echoEpoch() == epoch;
                            if (isCurrent
                                    && rounds.echo(from, heartbeat.echoRound())
                                    && state.configuration().isVoter(from)) {
                                state.emit(new ElectionEffect.Echoed(from, heartbeat.echoRound()));
                    """,
                    """
                            if (heartbeat.epoch() == epoch
                                    && rounds.echo(from, rounds.current())
                                    && state.configuration().isVoter(from)) {
                                state.emit(new ElectionEffect.Echoed(from, rounds.current()));
                    """),
            Mutant.of(
                            "14",
                            "session table left out of the checkpoint",
                            STATE + "checkpoint/StateCodec.java",
                            "header.varint(state.sessions().size());",
                            "header.varint(0);")
                    .and(STATE + "checkpoint/StateCodec.java", "writeSession(out, session._1, session._2);", ""),
            Mutant.of(
                            "15",
                            "poll result not stored",
                            STATE + "Execution.java",
                            "session.executed(command.sequence(), 1, result);",
                            """
                            session.executed(
                                    command.sequence(),
                                    1,
                                    result instanceof Result.Polled ? new Result.Polled(0, List.of()) : result);
                            """)
                    .and(STATE + "Execution.java", "session.executed(sequence, 1, result);", """
                            session.executed(
                                    sequence,
                                    1,
                                    result instanceof Result.Polled ? new Result.Polled(0, List.of()) : result);
                            """),
            Mutant.of(
                            "16",
                            "a sequence below the floor executed",
                            STATE + "session/SessionState.java",
                            "if (sequence < floor || closed.contains(sequence)) {",
                            "if (closed.contains(sequence)) {")
                    .and(STATE + "session/SessionState.java", """
                                throw new IllegalStateException("executed sequence " + first + " while " + next + " is open");
                    """, """
                                return this;
                    """),
            Mutant.of(
                    "17",
                    "'not executed' reported after an attempt of unknown outcome",
                    CLIENT + "session/PendingWrite.java",
                    "return attempts == rejectedAttempts;",
                    "return attempts == 0 || rejectedAttempts > 0;"),
            Mutant.of(
                            "18",
                            "sessions ended by every node's own clock",
                            LOOP + "apply/ApplyScheduler.java",
                            "lanes.apply().execute(() -> applier.apply(batch));",
                            "lanes.apply().execute(() -> applier.apply(batch, lanes.nanoTime()));")
                    .and(
                            LOOP + "apply/ApplyScheduler.java",
                            "                applier.apply(batch);",
                            "                applier.apply(batch, lanes.nanoTime());")
                    .and(LOOP + "apply/Applier.java", """
                                public synchronized void apply(List<LogEntry> entries) {
                                    checkConsistent();
                                    partiallyApplied = true;
                                    GridState next = state;
                            """, """
                                private final java.util.Map<Object, Long> seen = new java.util.HashMap<>();

                                void apply(List<LogEntry> entries, long now) {
                                    checkConsistent();
                                    partiallyApplied = true;
                                    GridState all = state;
                                    GridState next = new GridState(
                                            all.appliedIndex(), all.appliedEpoch(), all.time(), all.configuration(), all.formation(),
                                            all.queues(), all.maps(),
                                            all.sessions().filterValues(session ->
                                                    now - seen.computeIfAbsent(session, s -> now) < 2_000_000_000L),
                                            all.ended(), all.tombstones(), all.declarations(), all.used(), all.expiry(), all.producers(), all.locks(), all.hash());
                            """),
            Mutant.of(
                    "19",
                    "a wiped voter keeps its identity",
                    STORAGE + "node/NodeStorage.java",
                    "new Identity(options.node(), newStorageId(random), null, 1)",
                    """
                    new Identity(
                            options.node(),
                            new StorageId(UUID.nameUUIDFromBytes(options.node().value().getBytes())),
                            null,
                            1)
                    """),
            Mutant.of(
                    "21",
                    "a torn batch followed by a valid record treated as corruption",
                    STORAGE + "file/RecordReader.java",
                    "&& view.getLong(recordStart + 16) > badPosition",
                    ""),
            Mutant.of(
                            "22",
                            "a checkpoint published ahead of the node's own log",
                            LOOP + "apply/Checkpointer.java",
                            "if (frozen == null || store.log().flushedIndex() < frozen.bodies().index()) {",
                            "if (frozen == null) {")
                    .and(
                            STORAGE + "checkpoint/CheckpointStore.java",
                            "if (log.flushedIndex() < at.index() || log.epochAt(at.index()) != at.epoch()) {",
                            "if (log.epochAt(at.index()) != at.epoch()) {"),
            Mutant.of(
                    "23",
                    "a body consumed during a checkpoint omitted from it",
                    STORAGE + "checkpoint/BodyStore.java",
                    "frozen == null ? 0 : frozen.bounds().getOrDefault(queue, 0L);",
                    "0;"),
            Mutant.of(
                    "24",
                    "the log released before CURRENT is durable",
                    STORAGE + "file/SmallFile.java",
                    "StorageFailures.rename(disk, directory, temporary, path);",
                    "disk.rename(temporary, path);"),
            Mutant.of(
                            "29",
                            "'empty' by read accepted for a resent poll",
                            CLIENT + "session/ClientProxy.java",
                            "if (write.attempts > 1) {",
                            "if (write.attempts > 1_000_000) {")
                    .and(LOOP + "leader/WriteSequencer.java", "else if (!write.resent()", "else if (true"),
            Mutant.of("32", "clear keeps the newest element", STATE + "QueueExecution.java", """
                            if (queue.totalSize() > 0) {
                                execution.releaseAll(queue);
                                execution.store(queue, queue.cleared());
                    """, """
                            if (queue.size() > 1) {
                                execution.store(queue, drop(queue, queue.size() - 1));
                    """),
            Mutant.of(
                    "33",
                    "an offer to a full queue drops one too many",
                    STATE + "QueueExecution.java",
                    "Math.max(1, count - rest.room())",
                    "Math.max(1, count - rest.room() + 1)"),
            Mutant.of(
                    "34",
                    "putAll omits the last entry",
                    STATE + "MapExecution.java",
                    "for (int i = 0; i < all.keys().size(); i++) {",
                    "for (int i = 0; i < Math.max(1, all.keys().size() - 1); i++) {"),
            Mutant.of(
                    "35",
                    "a longer class list is accepted despite a different prefix",
                    STATE + "SettingsCompatibility.java",
                    "if (!existing.get(i).equals(requested.get(i))) {",
                    "if (existing.size() == requested.size() && !existing.get(i).equals(requested.get(i))) {"),
            Mutant.of(
                            "36",
                            "an iterator skips an element",
                            STATE + "QueryEvaluator.java",
                            "queue.readyFrom(sequence, Math.min(",
                            "queue.readyFrom(sequence > io.ngrid.node.state.queue.QueueState.of(queue).head() && queue.size() % 4 == 3 ? sequence + 1 : sequence, Math.min(")
                    .and(STATE + "queue/QueueState.java", "long head() {", "public long head() {"),
            Mutant.of(
                    "37",
                    "a truncated configuration stays in effect",
                    REPLICATION + "ConfigurationTracker.java",
                    "while (!appended.isEmpty() && appended.getLast().index >= fromIndex) {",
                    "while (!appended.isEmpty() && appended.getLast().index > fromIndex + 100) {"),
            Mutant.of(
                    "38",
                    "a deadline passes without a tick",
                    REPLICATION + "Leader.java",
                    "if (nowNanos >= tickDueNanos()) {",
                    "if (nowNanos >= tickDueNanos() + 200_000_000L) {"),
            Mutant.of(
                    "39",
                    "a fresh node takes part in a cluster that does not name it",
                    REPLICATION + "FormationCore.java",
                    "if (exclusion == null && formed.isVoter(self) || notice.level() >= ReplayLevels.MEMBERS) {",
                    "if (formed.isVoter(self) || formed.voter(self.node()) == null) {"),
            Mutant.of(
                    "40",
                    "writes in flight at close are reported as not executed",
                    CLIENT + "session/ClientProxy.java",
                    "if (!(call instanceof PendingWrite write && write.isInFlight())) {",
                    "if (call.id > 0) {"),
            Mutant.of(
                    "41",
                    "the feature level raised without asking one of the voters",
                    LOOP + "membership/UpgradeCoordinator.java",
                    "common = Math.min(common, supportedLevel(voter));",
                    """
                    common = voter.equals(configuration.voters().get(0))
                            ? common
                            : Math.min(common, supportedLevel(voter));
                    """),
            Mutant.of(
                    "42",
                    "voters change without a joint configuration",
                    SPI + "Configuration.java",
                    "next.equals(current) ? null : current",
                    "null"),
            Mutant.of(
                    "43",
                    "a leader that is removed counts itself",
                    REPLICATION + "Tally.java",
                    "countsSelf = voters.members().contains(self);",
                    "countsSelf = true;"),
            Mutant.of("44", "a learner counts", REPLICATION + "Tally.java", """
                            others = voters.members().stream()
                                    .filter(voter -> !voter.equals(self))
                                    .map(followers::get)
                                    .toList();
                    """, """
                            others = List.copyOf(followers.values());
                    """),
            Mutant.of(
                    "45",
                    "a change ends before everything is on W disks of the new voters",
                    REPLICATION + "Leader.java",
                    "return Math.min(local.commitment.index(), replicated)",
                    "return Math.max(local.commitment.index(), replicated)"),
            Mutant.of(
                    "60",
                    "a stale ack is accepted",
                    STATE + "DeliveryExecution.java",
                    "&& record.receipt() == receipt",
                    ""),
            Mutant.of(
                    "61",
                    "a dead letter without its body",
                    STATE + "DeliveryExecution.java",
                    "QueueState letters = execution.deadLetters(queue);\n        int size",
                    "QueueState letters = execution.deadLetters(queue);\n        execution.release(queue, sequence, sequence);\n        int size"),
            Mutant.of(
                    "62",
                    "deadlines are rounded down",
                    STATE + "queue/Deadlines.java",
                    "Math.addExact(time, RESOLUTION_NANOS - 1) / RESOLUTION_NANOS",
                    "time / RESOLUTION_NANOS"),
            Mutant.of(
                    "63",
                    "a failed atomic step is not rolled back",
                    STATE + "CompositeExecution.java",
                    "execution.rollBack(before);\n            return failure;",
                    "return failure;"),
            Mutant.of(
                    "64",
                    "a producer's result is forgotten",
                    STATE + "session/Producers.java",
                    "new Producers(last.put(name, now), used.with(now.index(), name), marks);",
                    "new Producers(last, used, marks);"),
            Mutant.of(
                            "65",
                            "records left out of the checkpoint",
                            STATE + "queue/QueueCodec.java",
                            "for (Node<DeliveryRecord> record : deliveries.records()) {",
                            "for (Node<DeliveryRecord> record : DeliveryState.NONE.records()) {")
                    .and(
                            STATE + "queue/QueueCodec.java",
                            "block.varint(deliveries.records().size());",
                            "block.varint(0);")
                    .and(
                            STATE + "queue/QueueCodec.java",
                            "PackedMapCodec.write(out, deliveries.records().others());",
                            "PackedMapCodec.write(out, Records.NONE.others());"),
            Mutant.of(
                    "66",
                    "a delivery does not increment the attempts",
                    STATE + "queue/DeliveryRecord.java",
                    "before == null ? 1 : before.attempts + 1,",
                    "before == null ? 1 : before.attempts,"),
            Mutant.of(
                    "67",
                    "leases expire while there is no leader",
                    STATE + "ExpiryIndex.java",
                    "now + GRACE_NANOS",
                    "now"),
            Mutant.of(
                            "68",
                            "a returned element moves to the tail",
                            STATE + "Receives.java",
                            "ready.get(i)",
                            "after.readyFrom(after.head() < after.tail() ? after.head() : 0)")
                    .and(STATE + "queue/QueueState.java", "long head() {", "public long head() {"),
            Mutant.of(
                    "70",
                    "elements expire after half of their time to live",
                    STATE + "queue/QueueTimes.java",
                    "Deadlines.roundUp(start + ttl)",
                    "Deadlines.roundUp(start + ttl / 2)"),
            Mutant.of(
                    "71",
                    "only the bytes of the offer itself count for the capacity",
                    STATE + "queue/QueueState.java",
                    "bytes <= limit - deliveries.sizes().bytes()",
                    "bytes <= limit"),
            Mutant.of(
                    "72",
                    "the byte capacity drops one element too many",
                    STATE + "QueueExecution.java",
                    "Math.max(1, count - rest.room())",
                    "count > rest.room() ? count - rest.room() : 2"),
            Mutant.of(
                    "73",
                    "an atomic step ignores its conditions",
                    STATE + "CompositeExecution.java",
                    "if ((current == null ? 0 : current.version()) != condition.version()) {",
                    "if ((current == null ? 0 : current.version()) < 0) {"),
            Mutant.of(
                    "74",
                    "a value expires with the TTL of its predecessor",
                    STATE + "map/MapHistory.java",
                    "oldDeadline == StoredValue.NO_DEADLINE ? deadlines : deadlines.remove(new KeyEvent(oldDeadline, key));",
                    "deadlines;"),
            Mutant.of(
                    "75",
                    "a resumed listener misses removals",
                    STATE + "map/MapState.java",
                    "if (at.at() > index) {",
                    "if (index == 0) {"),
            Mutant.of(
                    "76",
                    "a read misses a write that a follower has acknowledged",
                    REPLICATION + "Leader.java",
                    "return Math.max(served, announcedFlushedIndex);",
                    "return served;"),
            Mutant.of(
                    "77",
                    "a move copies the element",
                    STATE + "ElementExecution.java",
                    "remove(holder, sequence);",
                    ""),
            Mutant.of(
                    "78",
                    "a paused queue still delivers",
                    STATE + "queue/QueueState.java",
                    "return isPaused()\n",
                    "return false\n"),
            Mutant.of(
                    "79",
                    "a pause is left out of the checkpoint",
                    STATE + "queue/QueueCodec.java",
                    "block.bool(queue.isPaused());",
                    "block.bool(false);"),
            Mutant.of(
                    "80",
                    "an element overtakes the only other one of its ordering key",
                    STATE + "queue/OrderingKeys.java",
                    "if (key == null) {",
                    "if (key == null || (key.blocked.isEmpty() && arrivals.isEmpty())) {"),
            Mutant.of(
                    "81",
                    "a deduplication key is forgotten up to a second early",
                    STATE + "queue/DedupKeys.java",
                    "RESOLUTION_NANOS) + 1) * RESOLUTION_NANOS",
                    "RESOLUTION_NANOS)) * RESOLUTION_NANOS"),
            Mutant.of(
                    "82",
                    "a lock condition accepts the token of a former holder",
                    STATE + "LockExecution.java",
                    "return new Result.Flag(held(action.lock(), action.token()) != null);",
                    "return new Result.Flag(execution.heldLocks().get(action.lock()) != null);"),
            Mutant.of(
                    "83",
                    "a holder adds the margin to its lease",
                    "runtime/src/main/java/io/ngrid/runtime/LeaseTimer.java",
                    "leaseNanos - leaseNanos / MARGINS_PER_LEASE",
                    "leaseNanos + leaseNanos / MARGINS_PER_LEASE"),
            Mutant.of(
                    "84",
                    "a broken lock is renewed",
                    STATE + "LockExecution.java",
                    "lock == null || lock.broken()",
                    "lock == null"),
            Mutant.of(
                    "85",
                    "a redriven dead letter follows the next element of its key",
                    STATE + "Execution.java",
                    "KeyOrder.yieldToRedriven(queue, record.orderingKey())",
                    "queue"),
            Mutant.of(
                    "86",
                    "leases expire during a planned transfer",
                    STATE + "Execution.java",
                    "DowntimeExecution.extendLeasesOverGracePeriod(this);",
                    ""),
            Mutant.of(
                    "87",
                    "TTLs stand still after an election",
                    STATE + "Execution.java",
                    "planned || empty || hasPromptTimers()",
                    "planned || empty"),
            Mutant.of(
                    "305",
                    "a declared TTL expires the backlog",
                    STATE + "DataLoss.java",
                    "QueueTimes.wouldExpire(queue, ttl.toNanos(), execution.now())",
                    "false"),
            Mutant.of(
                    "306",
                    "a program's rollback keeps a TTL",
                    STATE + "DeclarationRules.java",
                    "&& dropsData(setting)",
                    "&& false"),
            Mutant.of(
                    "307",
                    "a TTL is reset while another instance declares it",
                    STATE + "DeclarationRules.java",
                    "otherSource(key, inEffect, this::mayBeRunning)",
                    "null"),
            Mutant.of(
                    "110",
                    "one queue's use of memory stops the receives of all",
                    STATE + "QueueBudget.java",
                    "used > Math.max(minimum, RECEIVE_FACTOR * free)\n                            && received > minimum",
                    "bytes - free > RECEIVE_FACTOR * free"),
            Mutant.of(
                    "111",
                    "one queue's use of memory stops the offers of all",
                    STATE + "QueueBudget.java",
                    "!replaces && used + added >",
                    "!replaces && bytes - free + added >"),
            Mutant.of(
                    "112",
                    "applied proposals still count against the memory budget",
                    LOOP + "leader/WriteAdmission.java",
                    "unappliedGrowth -= proposal.growth;",
                    "unappliedGrowth -= proposal.growth / 100 * 99;"),
            Mutant.of(
                    "113",
                    "the memory budget is not checked",
                    STATE + "MemoryLimits.java",
                    "return ample ? null : budget.rejection(state, footprint, action, toEmpty);",
                    "return null;"),
            Mutant.of(
                    "150",
                    "a refused publication stays in the subscriptions that had room",
                    STATE + "Publications.java",
                    "execution.rollBack(before);",
                    ""),
            Mutant.of(
                    "151",
                    "a temporary subscription gets a batch in reverse order",
                    STATE + "Publications.java",
                    "queues.append(subscription, elements, delay)",
                    "queues.append(subscription, !subscription.isTemporary() ? elements : PackedBodies.of("
                            + "java.util.stream.IntStream.range(0, elements.count())"
                            + ".mapToObj(i -> elements.get(elements.count() - 1 - i)).toList()), delay)"),
            Mutant.of(
                    "152",
                    "a returned element loses its priority",
                    STATE + "DeliveryExecution.java",
                    ": record.ready(attempts);",
                    ": record.ready(attempts).with(io.ngrid.node.state.queue.ElementOptions.of("
                            + "attempts > 0 ? 4 : record.options().priority(), record.options().expires()));"),
            Mutant.of(
                    "153",
                    "an element does not expire while its ordering key blocks it",
                    STATE + "queue/DeliveryRecord.java",
                    "status == Status.IN_FLIGHT ? NO_DEADLINE : options.expires()",
                    "status == Status.IN_FLIGHT || status == Status.BLOCKED ? NO_DEADLINE : options.expires()"),
            Mutant.of(
                    "154",
                    "the later deliveries of a key stay valid when an element is returned",
                    STATE + "DeliveryExecution.java",
                    "KeyOrder.withoutFollowers(\n                leased, sequence, record, dropped -> execution.release(leased, dropped, dropped))",
                    "leased"),
            Mutant.of(
                    "155",
                    "downtime shortens the lease of a temporary queue",
                    STATE + "DowntimeExecution.java",
                    "queue.ownerDeadline() + bridged",
                    "queue.ownerDeadline()"),
            Mutant.of(
                    "156",
                    "a chosen element overtakes others in a strict queue",
                    STATE + "Receives.java",
                    "!queue.isStrict() || after.readyFrom(0) == sequence",
                    "true"),
            Mutant.of(
                    "161",
                    "a session remembers results of any size",
                    LOOP + "leader/RememberedResults.java",
                    " || isFullBefore(sequence, floor, closed)",
                    ""),
            Mutant.of(
                    "162",
                    "a batch counts only the payload of its writes",
                    "node/command/src/main/java/io/ngrid/node/rpc/Request.java",
                    "action.encodedBytes()",
                    "0"),
            Mutant.of(
                    "170",
                    "a retried addition is applied again",
                    STATE + "Execution.java",
                    "Outcome outcome = session.deduplicate(sequence);",
                    "Outcome outcome = session.deduplicate(sequence);"
                            + " if (outcome instanceof Outcome.Executed && action instanceof MapAction.Add) run(action);"),
            Mutant.of(
                    "171",
                    "a stale renewal extends the value of another writer",
                    STATE + "MapExecution.java",
                    "lease.version() == stored.version()",
                    "lease.version() <= stored.version()"),
            Mutant.of(
                    "172",
                    "a listener that resumes receives updates as additions",
                    CLIENT + "map/MapWatch.java",
                    "complete(merged, after == 0)",
                    "complete(merged, true)"),
            Mutant.of(
                    "173",
                    "a clock that was set back repeats occurrences",
                    "node/server/src/main/java/io/ngrid/node/schedule/ScheduleState.java",
                    " || position.offered().containing(due) != null",
                    ""),
            Mutant.of(
                    "216",
                    "an entry stays held without renewals as long as it has an owner",
                    "spi/src/main/copied/io/ngrid/spi/held/EntryState.java",
                    "(owner == null || !owner.covers(now))",
                    "owner == null"),
            Mutant.of(
                    "217",
                    "a recovery replaces the value of another writer",
                    "spi/src/main/copied/io/ngrid/spi/held/EntryState.java",
                    "stored.version() == EntryLeases.ABSENT || isFromUncertainWrite(stored, ours)",
                    "true"),
            Mutant.of(
                    "290",
                    "a step applies its parts despite a stale acknowledgement",
                    STATE + "CompositeExecution.java",
                    "result instanceof Result.Flag flag && !flag.value()",
                    "result instanceof Result.Flag flag && !flag.value() && !(step instanceof DeliveryAction.Ack)"),
            Mutant.of(
                    "291",
                    "a stale acknowledgement does not undo the earlier ones of its step",
                    STATE + "CompositeExecution.java",
                    "execution.rollBack(before);\n            return failure;",
                    "if (!(failure instanceof Result.Step ended && ended.verdict() == Verdict.STALE))"
                            + " execution.rollBack(before); return failure;"),
            Mutant.of(
                    "292",
                    "a failed step keeps its acknowledgement, which frees the successor",
                    STATE + "CompositeExecution.java",
                    "// A duplicate takes precedence",
                    "before = failure == null ? execution.savepoint() : before; //"),
            Mutant.of(
                    "293",
                    "a strict queue delivers while an element is in flight",
                    STATE + "queue/QueueState.java",
                    "(isStrict() && (deliveries.isBusy() ||",
                    "(isStrict() && (held().returned() > 0 ||"),
            Mutant.of(
                    "294",
                    "a waiting receive overtakes the write that waits for it",
                    CLIENT + "session/WritePipeline.java",
                    "overtakable.firstKey() < queue.firstKey()",
                    "overtakable.firstKey() < queue.firstKey() || queue.firstEntry().getValue().joinsNext"),
            Mutant.of(
                    "295",
                    "a write that waits for the next call overtakes earlier ones",
                    CLIENT + "session/ClientProxy.java",
                    "call.id : ++lastArrival;",
                    "call.id : call.joinsNext ? -call.id : ++lastArrival;"),
            Mutant.of(
                    "296",
                    "a retried step is executed again, and so reported as stale",
                    STATE + "Execution.java",
                    "Outcome outcome = session.deduplicate(sequence);",
                    "Outcome outcome = session.deduplicate(sequence); if (outcome instanceof Outcome.Executed"
                            + " && action instanceof io.ngrid.node.command.CompositeAction.Atomically step && !step.steps().isEmpty()"
                            + " && step.steps().get(0) instanceof DeliveryAction.Ack) return new Outcome.Executed(run(action));"),
            Mutant.of(
                    "100",
                    "the reason of a removed dead letter stays on disk",
                    STATE + "Execution.java",
                    "bodies.add(new BodyChange.Release(key, first, last))",
                    "{}"),
            Mutant.of(
                    "250",
                    "the last attempt loses its stack trace",
                    STATE + "DeliveryExecution.java",
                    "failure.withReason(text)",
                    "FailureText.of(text)"),
            Mutant.of(
                    "300",
                    "a key keeps its turn after a delivery",
                    STATE + "queue/Fairness.java",
                    "rotation.with(key, rotation.get(key), FairKey.NONE, 0)",
                    "rotation"),
            Mutant.of(
                    "301",
                    "a key gets one slot more than its limit",
                    STATE + "queue/ConcurrentKeys.java",
                    "usedBy(key) < fairness.maxSlots()",
                    "usedBy(key) <= fairness.maxSlots()"),
            Mutant.of(
                    "302",
                    "a poll uses no grant of its key",
                    STATE + "QueueExecution.java",
                    "withoutReady(next, 1), key, now, level)",
                    "withoutReady(next, 1), 0, now, level)"),
            Mutant.of(
                    "303",
                    "a key that is held back gets its turn",
                    STATE + "queue/Rotation.java",
                    "Math.max(nextGrant, changed.heldUntil())",
                    "nextGrant"),
            Mutant.of(
                    "304",
                    "late grants do not lengthen the intervals",
                    STATE + "queue/Grants.java",
                    "rate.intervalNanos(latest * MILLISECOND)",
                    "rate.intervalNanos(0)"),
            Mutant.of(
                    "49",
                    "half of a batch is skipped if not all offers fit",
                    STATE + "Execution.java",
                    "for (int i = 0; i < step.count(); i++, sequence++) {",
                    "for (int i = 0; i < (step.count() + 1) / 2; i++, sequence++) {"),
            Mutant.of(
                    "51",
                    "a run of results that is one too long",
                    STATE + "session/StoredResults.java",
                    "return first + count;",
                    "return first + count + (count > 2 ? 1 : 0);"));

    private Mutants() {}
}
