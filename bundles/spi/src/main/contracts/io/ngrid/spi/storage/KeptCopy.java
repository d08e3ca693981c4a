package io.ngrid.spi.storage;

import io.ngrid.spi.ClusterId;
import org.jspecify.annotations.Nullable;

/**
 * Files that a node no longer uses, but keeps in its data directory.
 *
 * @param directory their path, relative to the data directory. Except for {@link Origin#UNCONFIRMED}, it is itself a data directory
 * @param cluster the cluster whose data it has; null if its identity cannot be read, or if it is not from a refill
 */
public record KeptCopy(
        String directory, Origin origin, @Nullable ClusterId cluster) {
    /** Why the files are kept. Only those of a refill are ever deleted automatically. */
    public enum Origin {
        /** The node's files before a refill [D2]. */
        REFILL("kept-"),
        /** The node's files before a forced recovery [M7], in one subdirectory per cluster. */
        RECOVERY("given-up"),
        /** The node's files before a setup file was applied. */
        SETUP("before-setup-"),
        /** Bodies from log entries that a snapshot has replaced, if it lacks them [D6]. */
        UNCONFIRMED("unconfirmed");

        private final String prefix;

        Origin(String prefix) {
            this.prefix = prefix;
        }

        /** The name of the directory, or its beginning if there can be several. */
        public String prefix() {
            return prefix;
        }
    }
}
