package io.ngrid.management.installer;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The steps of the latest installation, in the log and in a file that the shell and JMX read. A line has the time and a text. The text of
 * the last one starts with {@code OK: } or {@code FAILED: }.
 */
public final class Progress {
    private static final Logger LOG = LoggerFactory.getLogger("io.ngrid.installer");
    private static final int MAX_TEXT = 2_000;

    private final Path file;

    /** Appends to the file in this directory. */
    public Progress(Path directory) {
        file = directory.resolve("progress.log");
    }

    public Path file() {
        return file;
    }

    /** The lines so far; none before the first installation. */
    public List<String> lines() {
        try {
            return Files.readAllLines(file);
        } catch (NoSuchFileException e) {
            return List.of();
        } catch (IOException e) {
            throw new IllegalStateException("cannot read the progress of the installation: " + e, e);
        }
    }

    /** Reports a step. */
    public void step(String text) {
        LOG.info(append(text));
    }

    /** Reports something that needs the operator's attention, but does not fail the installation. */
    public void warn(String text) {
        LOG.warn(append("Warning: " + text));
    }

    /** Writes the last line. */
    public void finish(boolean succeeded, String text) {
        if (succeeded) {
            step("OK: " + text);
        } else {
            LOG.error(append("FAILED: " + text));
        }
    }

    /** A file that cannot be written, as on a full disk, must not stop an installation halfway. */
    private String append(String text) {
        String line = text.replaceAll("[\\s\\p{Cc}]+", " ");
        if (line.codePointCount(0, line.length()) > MAX_TEXT) {
            line = line.substring(0, line.offsetByCodePoints(0, MAX_TEXT)) + "...";
        }
        try {
            Files.writeString(
                    file,
                    Instant.now().truncatedTo(ChronoUnit.SECONDS) + " " + line + "\n",
                    StandardOpenOption.CREATE,
                    StandardOpenOption.APPEND);
        } catch (IOException e) {
            LOG.warn("cannot write {}, so only this log shows the installation: {}", file, e.toString());
        }
        return line;
    }
}
