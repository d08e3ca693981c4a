package io.ngrid.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ngrid.api.AtomicPart;
import io.ngrid.api.Codecs;
import io.ngrid.api.NGridNode;
import io.ngrid.api.NotExecutedException;
import io.ngrid.spi.view.NodeView;
import io.ngrid.testkit.TestCluster;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The parts of a step have public constructors, so their names can have any length. Only the call may fail [R7]. */
class OversizedCallsTest {
    @TempDir
    Path directory;

    private static List<AtomicPart> removals(int count, int nameLength) {
        return Collections.nCopies(count, new AtomicPart.Remove("m".repeat(nameLength), new byte[1]));
    }

    @Test
    void longNamesFailOnlyTheirCall() {
        try (TestCluster cluster =
                new TestCluster(directory, 2, NGridNodes::start).start().awaitReady()) {
            for (NGridNode node : cluster.all()) {
                assertThatIllegalArgumentException()
                        .isThrownBy(() -> node.atomically(removals(1, 70_000)))
                        .withMessageContaining("too long");
                assertThatIllegalArgumentException()
                        .isThrownBy(() -> node.atomically(removals(300, 60_000)))
                        .withMessageContaining("split it");
                assertThatThrownBy(() -> node.atomically(removals(1, 65_536))).isInstanceOf(NotExecutedException.class);

                // The checkpoint contains the remembered error, which quotes the name.
                ((NodeView) node).backup(directory.resolve("backup-" + node.id()), progress -> {});
                assertThat(node.queue("orders", Codecs.string()).offer("one")).isTrue();
            }
        }
    }
}
