package io.ngrid.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.testkit.Mutant;
import io.ngrid.testkit.MutationCase;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Faults in how older copies of disks are treated [M8] are found. */
class OldCopiesMutantsTest {
    private static final String OLD_COPIES = "node/src/main/java/io/ngrid/node/loop/OldCopies.java";

    @TempDir
    Path directory;

    @ParameterizedTest
    @MethodSource("planted")
    void itIsFound(MutationCase planted) throws IOException {
        assertThat(planted.isDetected(directory)).as(planted.toString()).isTrue();
    }

    static List<MutationCase> planted() {
        return MutationCase.selected(List.of(
                new MutationCase(
                        Mutant.of(
                                        "46",
                                        "an older copy is accepted",
                                        OLD_COPIES,
                                        "if (isOutdated || present().includes(heard)) {",
                                        "if (isOutdated || !heard.promises().isEmpty()) {")
                                .and(OLD_COPIES, "refused.add(from);", "remember(from, heard);"),
                        test("anOlderCopyIsToldAndBeginsAnew")),
                new MutationCase(
                        Mutant.of(
                                "47",
                                "the last good log is cut for an older copy",
                                OLD_COPIES,
                                "if (lost.acknowledged() >= fromIndex && hasEntryOf(lost.epoch(), fromIndex)) {",
                                "if (lost.acknowledged() < 0) {"),
                        test("theLastLogThatHasAcknowledgedEntriesIsNotCut")),
                new MutationCase(
                        Mutant.of(
                                "48",
                                "a refilled node keeps its old identity, and so its vote",
                                "nqueue-storage/src/main/java/io/ngrid/storage/node/NodeStorage.java",
                                "replace(new Identity(options.node(), newStorageId(random), null, identity.start()));",
                                "replace(new Identity(options.node(), identity.storage(), null, identity.start()));"),
                        test("anOlderCopyIsToldAndBeginsAnew"))));
    }

    private static String test(String method) {
        return RollbackTest.class.getName() + "#" + method;
    }
}
