package io.ngrid.spi.storage;

import java.util.List;

/**
 * The result of verifying a data directory.
 *
 * @param files the result for each file
 */
public record StorageReport(List<FileCheck> files) {
    /** Advice on corruption when no other node has the data. */
    public static final String WAY_OUT_OF_ONE =
            "In a single-node cluster, stop the node, move the directory aside, and run bin/ngrid-restore with the moved"
                    + " directory. That restores all its data, or names the next step.";

    /** The end of the advice on corruption when other nodes have the data. */
    public static final String WAY_OUT_OF_SEVERAL =
            "If too few intact voters remain to elect a leader, restore the cluster from the directory with the latest entry:"
                    + " see \"Salvage\" in the manual (operate/salvage.md). Never start this node on an older copy, which lacks"
                    + " its later votes and acknowledgements.";

    /** Advice on corruption in either case, for a node whose identity is intact. */
    public static final String WAYS_OUT = waysOut(true);

    /** Copies the list. */
    public StorageReport {
        files = List.copyOf(files);
    }

    /**
     * Counts the corrupt files.
     *
     * @return the count
     */
    public long corrupt() {
        return files.stream()
                .filter(file -> file.verdict() == FileCheck.Verdict.CORRUPT)
                .count();
    }

    /**
     * Summarizes the report in one line.
     *
     * @return {@code verify: OK} or {@code verify: CORRUPT}, followed by the file and byte counts
     */
    public String summary() {
        return summary(true);
    }

    /**
     * Like {@link #summary()}, with {@code verify: INCOMPLETE} for the intact files of a backup that lacks elements.
     *
     * @since 1.10
     */
    public String summary(boolean complete) {
        String verdict = corrupt() > 0 ? "CORRUPT corrupt=" + corrupt() : complete ? "OK" : "INCOMPLETE";
        return "verify: " + verdict + " files=" + files.size() + " bytes="
                + files.stream().mapToLong(FileCheck::bytes).sum();
    }

    /**
     * Tells an operator what to do about the corrupt files of a node.
     *
     * @param running whether the node is running
     * @return the advice
     */
    public String advice(boolean running) {
        boolean onlyQueues = files.stream()
                .filter(file -> file.verdict() == FileCheck.Verdict.CORRUPT)
                .allMatch(file -> file.file().contains("/queues/"));
        if (onlyQueues) {
            return "Only queue files are damaged, so leave the directory in place. The node "
                    + (running ? "keeps serving" : "starts, serves")
                    + " and repairs them itself. "
                    + (running ? "Run" : "Start it, run ngrid:log-verify to begin the repair, and then run")
                    + " ngrid:findings, which names any element without an intact copy.";
        }
        return running
                ? "Take a backup now with ngrid:backup. Do not restart the node or delete its directory, which may have"
                        + " the last copy of some data. Then follow the advice of ngrid:findings."
                : waysOut(files.stream()
                        .noneMatch(file -> file.verdict() == FileCheck.Verdict.CORRUPT
                                && file.file().equals("identity")));
    }

    private static String waysOut(boolean starts) {
        return "Do not delete the directory: it may have the last copy of some data. " + WAY_OUT_OF_ONE + " "
                + wayOutOfSeveral(starts);
    }

    /**
     * Advice on corruption when other nodes have the data.
     *
     * @param starts whether the node can run with these files, which needs its identity
     * @return the advice
     * @since 1.11
     */
    public static String wayOutOfSeveral(boolean starts) {
        return "In a larger cluster, "
                + (starts
                        ? "let the node run: once per start, it moves its files aside and refills from a leader. "
                        : "move the directory aside and start the node, which then copies the data from a leader. ")
                + WAY_OUT_OF_SEVERAL;
    }
}
