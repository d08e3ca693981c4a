package io.ngrid.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.api.DistributedLock;
import io.ngrid.api.HeldLock;
import io.ngrid.api.NGridNode;
import io.ngrid.management.findings.FindingTexts;
import io.ngrid.management.service.ManagementService;
import io.ngrid.node.NGridNodes;
import io.ngrid.spi.admin.NodeAdmin;
import io.ngrid.spi.view.LockView;
import io.ngrid.testkit.Ports;
import io.ngrid.testkit.Timeouts;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Lock names that are free text, from their acquisition to an operator's break. */
class LockNamesTest {
    @TempDir
    private Path directory;

    @Test
    void theShellListsThemAndBreaksThemAsAFindingAdvises() throws Exception {
        try (NGridNode node = start();
                ManagementService management = new ManagementService((NodeAdmin) node)) {
            for (String name : List.of(
                    "order:4711", "it's \"$HOME\" (a|b); \\n", "é€ ${x} [y] <z>", "a: b/c", "%(1)", " c:\\users\\")) {
                try (HeldLock held = node.lock(name, DistributedLock.MAX_LEASE).acquire()) {
                    assertThat(OperatorShell.run(management, "ngrid:lock-list")).contains(held.name());

                    OperatorShell.run(management, "ngrid:lock-break " + FindingTexts.shellWord(name));

                    management.monitoring().statusNow();
                    assertThat(management.monitoring().locks())
                            .filteredOn(LockView::broken)
                            .extracting(LockView::name)
                            .contains(name);
                }
            }
        }
    }

    private NGridNode start() {
        return NGridNodes.start(Timeouts.config()
                .port(Ports.free(1)[0])
                .dataDirectory(directory)
                .build());
    }
}
