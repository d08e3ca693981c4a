package io.ngrid.testkit;

/** What a crash does to data that has not been fsynced. */
public enum Loss {
    /** Nothing is lost: only the process dies. The data stays in the page cache, still not fsynced. */
    NONE,
    /** All such data is lost. */
    ALL,
    /** A power cut: each change is kept, lost or torn, as determined by the seed. */
    RANDOM
}
