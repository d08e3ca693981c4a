package io.ngrid.storage.checkpoint;

import io.ngrid.spi.storage.CorruptionException;
import io.ngrid.spi.storage.Disk;
import io.ngrid.storage.file.Segments;
import io.ngrid.storage.file.SmallFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The content of the {@code CURRENT} file, which points to the active checkpoint. A generation holds the files that
 * descend from one installed snapshot, or from the initial empty state.
 *
 * @param generation the checkpoint's generation
 * @param index the checkpoint's index
 * @param restartsLog whether recovery must first discard the log and restart it after the checkpoint
 */
public record CurrentFile(int generation, long index, boolean restartsLog) {
    public static final String FILE = "CURRENT";
    public static final String CHECKPOINT = "checkpoint-";
    static final String GENERATION = "gen-";
    private static final String RESTART = " restart-log";
    private static final Pattern CONTENT =
            Pattern.compile(GENERATION + "([1-9][0-9]{0,8})/" + CHECKPOINT + "([0-9]{12,18})(" + RESTART + ")?");
    private static final long MAGIC = 0x4e47_4355_5252_4e31L; // NGCURRN1

    public static @Nullable CurrentFile read(Disk disk, String group) throws IOException {
        String path = Segments.path(group, FILE);
        if (!disk.exists(path)) {
            return null;
        }
        String content = new String(SmallFile.read(disk, path, MAGIC), StandardCharsets.UTF_8);
        Matcher matcher = CONTENT.matcher(content);
        if (!matcher.matches()) {
            throw new CorruptionException(path, 0, "invalid content '" + content + "'");
        }
        return new CurrentFile(
                Integer.parseInt(matcher.group(1)), Long.parseLong(matcher.group(2)), matcher.group(3) != null);
    }

    /** Without {@code CURRENT}, the log must start at index 1 [D2]. */
    public static void checkMayBeMissing(String group, long firstIndexOfLog) {
        if (firstIndexOfLog > 1) {
            throw new CorruptionException(
                    Segments.path(group, FILE),
                    0,
                    "the file is missing although the log starts at index " + firstIndexOfLog);
        }
    }

    public void write(Disk disk, String group) throws IOException {
        String content = directory(generation) + "/" + name(index) + (restartsLog ? RESTART : "");
        SmallFile.replace(disk, group, FILE, MAGIC, content.getBytes(StandardCharsets.UTF_8));
    }

    /** Returns the path of the checkpoint file. */
    public String path(String group) {
        return Segments.path(group, directory(generation) + "/" + name(index));
    }

    static String directory(int generation) {
        return GENERATION + generation;
    }

    /** Returns the directory that holds a generation's queue segments. */
    public static String bodies(String group, int generation) {
        return Segments.path(group, directory(generation)) + "/queues";
    }

    static String name(long index) {
        return String.format(Locale.ROOT, "%s%012d", CHECKPOINT, index);
    }
}
