package io.ngrid.benchmarks.sustained;

import java.io.IOException;
import java.nio.file.Path;

/** Moves the queue files of an NGrid node into and out of the page cache. Needs GNU tools but no privileges. */
final class PageCache {
    private static final String FILES = "find . -ignore_readdir_race -path '*/queues/*' -type f ";

    private PageCache() {}

    static void evict(Path directory) throws IOException, InterruptedException {
        run(directory, FILES + "-exec dd if={} iflag=nocache count=0 status=none ';'");
    }

    /** Reads the files that were written first, which hold the head of a backlog. Hard links count once. */
    static void loadOldest(Path directory, long bytes) throws IOException, InterruptedException {
        run(
                directory,
                FILES + "-printf '%T@ %i %s %p\\n' | sort -n | awk '!seen[$2]++ && sum < " + bytes
                        + " { sum += $3; print $4 }' | xargs -r cat");
    }

    /** Ignores failures, because a node may delete a file at any time. The disk reads of a round show the effect. */
    private static void run(Path directory, String script) throws IOException, InterruptedException {
        new ProcessBuilder("sh", "-c", script)
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .start()
                .waitFor();
    }
}
