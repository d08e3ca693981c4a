package io.ngrid.itests.processes;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The checks of the tutorials that need no process. {@link ManualTutorialsIT} runs their commands. */
class TutorialPagesTest {
    @ParameterizedTest
    @MethodSource("io.ngrid.itests.processes.TutorialBlock#pages")
    void listingsEqualTheirFiles(Path page) throws IOException {
        assertThat(TutorialBlock.parse(page))
                .filteredOn(TutorialBlock::isListing)
                .isNotEmpty()
                .allSatisfy(
                        block -> assertThat(page.resolveSibling(block.file())).hasContent(block.text()));
    }

    @Test
    void onlyAnEllipsisMatchesOtherOutput() {
        assertThat(TutorialBlock.outputPattern("...\n[a]\nb ... c\n").asMatchPredicate())
                .accepts("[a]\nb 1 c\n", "x\ny\n[a]\nb 1 c\n")
                .rejects("x[a]\nb 1 c\n", "[a]\nx\nb 1 c\n", "[a]\nb \n c\n", "[a]\nb 1 c\nx\n", "[a]\n");
    }
}
