package io.ngrid.itests.processes;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.stream.Stream;

/** Cleanup after a test: files are deleted, and logs are printed if it failed. */
final class Cleanup {
    private static final int LINES = 40;

    private Cleanup() {}

    /** Asserts that no process has the directory in its command line. */
    static void assertNoProcess(Path directory) {
        assertThat(ProcessHandle.allProcesses()
                        .filter(process ->
                                process.info().commandLine().orElse("").contains(directory.toString()))
                        .toList())
                .isEmpty();
    }

    /** Prints the tail of a file to standard error. */
    static void printTail(Path file) throws IOException {
        if (Files.exists(file)) {
            List<String> lines = Files.readAllLines(file);
            System.err.println("---- last lines of " + file);
            lines.subList(Math.max(0, lines.size() - LINES), lines.size()).forEach(System.err::println);
        }
    }

    static void delete(Path directory) throws IOException {
        try (Stream<Path> files = Files.walk(directory)) {
            for (Iterator<Path> all = files.sorted(Comparator.reverseOrder()).iterator(); all.hasNext(); ) {
                Files.delete(all.next());
            }
        }
    }
}
