package io.ngrid.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** {@code itests/bin/raft-timeouts} patches a copy of a class that may change or be renamed, and no build runs the script. */
class RaftTimeoutsTest {
    private static final Path ROOT = Manual.ROOT;

    @Test
    void patchStillApplies() throws IOException {
        String[] hunks = Files.readString(ROOT.resolve("itests/simulation/raft-timeouts.patch"))
                .split("(?m)^@@.*\n");
        String name = hunks[0].lines().findFirst().orElseThrow().replace("--- a/", "");
        Path source = ROOT.resolve("bundles/election/src/main/java/io/ngrid/election/core")
                .resolve(name);

        assertThat(ROOT.resolve("itests/bin/raft-timeouts"))
                .content()
                .contains(ROOT.relativize(source).toString());
        assertThat(source)
                .content()
                .contains(Arrays.stream(hunks)
                        .skip(1)
                        .map(RaftTimeoutsTest::before)
                        .toList());
    }

    /** The lines that a hunk expects. */
    private static String before(String hunk) {
        return hunk.lines()
                .filter(line -> !line.startsWith("+"))
                .map(line -> line.isEmpty() ? line : line.substring(1))
                .collect(Collectors.joining("\n", "", "\n"));
    }
}
