package io.ngrid.itests.processes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ngrid.testkit.Timeouts;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Follows each tutorial as its reader does. {@link TutorialBlock} describes the format of the pages. */
@Tag("manual")
class ManualTutorialsIT {
    @ParameterizedTest
    @MethodSource("io.ngrid.itests.processes.TutorialBlock#pages")
    void commandsPrintWhatThePageShows(Path page, @TempDir(cleanup = CleanupMode.ON_SUCCESS) Path files)
            throws Exception {
        List<TutorialBlock> blocks = TutorialBlock.parse(page);
        assertThat(blocks).extracting(TutorialBlock::type).contains("sh", "text");
        try (TutorialTerminal terminal = new TutorialTerminal(files.toRealPath())) {
            for (int i = 0; i < blocks.size(); i++) {
                TutorialBlock block = blocks.get(i);
                boolean prints =
                        i + 1 < blocks.size() && blocks.get(i + 1).type().equals("text");
                String expected = prints ? blocks.get(i + 1).text() : "";
                switch (block.type()) {
                    case "sh" -> check(terminal, block, expected);
                    case "sh repeat" ->
                        await().pollInSameThread()
                                .pollDelay(Duration.ZERO)
                                .pollInterval(Duration.ofMillis(500))
                                .atMost(Timeouts.HANG)
                                .untilAsserted(() -> check(terminal, block, expected));
                    case "diff" -> block.applyTo(terminal.directory());
                    case "text" -> assertThat(blocks.get(i - 1).type()).startsWith("sh");
                    default -> {} // a listing, which TutorialPagesTest checks
                }
            }
            assertThat(terminal.home()).as("after the tutorial's cleanup").isEmptyDirectory();
            await().atMost(Timeouts.HANG).untilAsserted(() -> Cleanup.assertNoProcess(terminal.home()));
        }
    }

    private static void check(TutorialTerminal terminal, TutorialBlock commands, String expected) throws Exception {
        String output = terminal.run(commands.text());
        assertThat(output)
                .withFailMessage("%s%nshould print:%n%s%nbut printed:%n%s", commands.text(), expected, output)
                .matches(TutorialBlock.outputPattern(expected));
        assertThat(output).doesNotContain("[WARNING]");
    }
}
