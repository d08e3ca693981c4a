package io.ngrid.camel;

/**
 * Recognizes the calls with which Camel's file consumers choose their files. The arguments cannot: an eager endpoint calls {@code add} before it
 * processes a file, whereas any other endpoint makes the same call afterwards, and never confirms it.
 */
final class FilePolls {
    private static final String PACKAGE = "org.apache.camel.component.file.";

    /** Allows for repositories that wrap this one. */
    private static final int MAX_DEPTH = 24;

    private FilePolls() {}

    /** Whether a file consumer is asking if it may process a file. It skips a refused file only until its next poll. */
    static boolean isCaller() {
        return StackWalker.getInstance().walk(frames -> frames.limit(MAX_DEPTH).anyMatch(FilePolls::choosesFiles));
    }

    private static boolean choosesFiles(StackWalker.StackFrame frame) {
        return frame.getClassName().startsWith(PACKAGE)
                && (frame.getMethodName().equals("isValidFile")
                        || frame.getMethodName().equals("acquireExclusiveReadLock"));
    }
}
