package io.ngrid.fuzz;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The log of the nodes. Invalid input may be logged as rejected, but must neither cause an internal error nor inject
 * log lines.
 */
record NodeLog(Path file) {
    /** Matches a log record, or a line of the stack trace that follows it. */
    private static final Pattern LINE = Pattern.compile("\\[[\\w .-]+] (INFO|WARN|ERROR) [\\w.]+ - \\P{Cntrl}*"
            + "|\t(at|Suppressed:|\\.\\.\\.) \\P{Cntrl}*|(Caused by: )?[\\w.$]+(Exception|Error)(: \\P{Cntrl}*)?");

    /** Matches errors that no input may cause. */
    private static final Pattern FORBIDDEN = Pattern.compile(
            "LEAK|state=(degraded|divided) node=(?!" + DirectoryTarget.NODE
                    + ")|must not throw|(OutOfMemory|StackOverflow|Assertion)Error"
                    + "|(NullPointer|ClassCast|Bounds|NegativeArraySize|IllegalState|Arithmetic|NoSuchElement)\\w*Exception");

    /** Redirects all logging to a file. Must be called before any logger is created. */
    static NodeLog redirectTo(Path file) {
        System.setProperty("org.slf4j.simpleLogger.logFile", file.toString());
        return new NodeLog(file);
    }

    /** The first line that must not be in the log, or null. */
    @Nullable
    String firstForbiddenLine() {
        try (Stream<String> lines = Files.lines(file)) {
            return lines.filter(line -> !LINE.matcher(line).matches()
                            || FORBIDDEN.matcher(line).find())
                    .findFirst()
                    .orElse(null);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
