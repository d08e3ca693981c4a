package io.ngrid.node.osgi;

import io.ngrid.api.ConfigurationException;
import io.ngrid.api.Printable;
import io.ngrid.node.settings.NodeSettings;
import io.ngrid.spi.settings.ConfigFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.AclFileAttributeView;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps a copy of the last file that the node has applied, and recognizes a file that has lost its keys. A stock Karaf erases a file if a
 * config command reads it while File Install rewrites it. What remains is valid, and has only the keys that were set afterwards.
 *
 * <p>The copy is beside the file, so that it vanishes when {@code ngrid-run} replaces {@code etc}.
 */
final class LastGoodFile {
    private static final Logger LOG = LoggerFactory.getLogger(LastGoodFile.class);

    private final ConfigFile file;

    LastGoodFile(ConfigFile file) {
        this.file = file;
    }

    static Path copyOf(Path file) {
        return file.resolveSibling(file.getFileName() + ".last-good");
    }

    private Optional<Path> original() {
        return Optional.of(file.source())
                .filter(source -> source.endsWith(".cfg"))
                .map(Path::of);
    }

    /** Without a copy, the result has no keys. */
    private ConfigFile previous() {
        return original()
                .map(LastGoodFile::copyOf)
                .flatMap(ConfigFile::unresolved)
                .orElseGet(() -> new ConfigFile(Map.of()));
    }

    /**
     * Accepts the removal of some lines, and of any number of lines that have their defaults.
     *
     * @throws ConfigurationException if the file has lost a setting together with at least half of its keys
     */
    void check() {
        ConfigFile previous = previous();
        List<String> keys = previous.otherKeys();
        long missing = keys.stream().filter(key -> !file.has(key)).count();
        List<String> lost = removedSettings(previous);
        if (!lost.isEmpty() && 2 * missing >= keys.size()) {
            Path copy = copyOf(original().orElseThrow());
            throw new ConfigurationException(file.source() + " has lost " + missing + " of its " + keys.size()
                    + " keys, including " + String.join(" and ", lost) + ". Restore them from " + copy
                    + ", or delete that copy to use their defaults on purpose");
        }
    }

    /** A clause for another refusal of the file, or an empty string if the copy has nothing to add. */
    String hint() {
        return previous().otherKeys().stream().allMatch(file::has)
                ? ""
                : "; its last good text is in " + copyOf(original().orElseThrow());
    }

    private List<String> removedSettings(ConfigFile previous) {
        return NodeSettings.keys()
                .filter(key -> !file.has(key.name()))
                .filter(key -> !List.of("", key.defaultValue()).contains(previous.delivered(key.name())))
                .map(key -> key.name() + " = " + Printable.value(ConfigFile.repaired(previous.delivered(key.name()))))
                .toList();
    }

    /** Replaces the copy. Call it once the node runs with the file. */
    void save() {
        byte[] content = file.content().orElse(null);
        Path original = original().orElse(null);
        if (content == null || original == null) {
            return; // it is empty, or Karaf is about to deliver a newer text
        }
        List<String> removed = removedSettings(previous());
        if (!removed.isEmpty()) {
            LOG.warn(
                    "{} no longer has {}, so the defaults apply",
                    Printable.of(original),
                    String.join(" and ", removed));
        }
        try {
            write(original, content);
        } catch (IOException e) {
            if (Files.isWritable(original)) { // otherwise Karaf cannot erase it
                LOG.warn(
                        "cannot write {}, so the settings cannot be restored if Karaf erases them: {}",
                        Printable.of(copyOf(original)),
                        Printable.of(e));
            }
        }
    }

    /** With POSIX permissions, only the node's user can read the copy, so it stays private if the original is restricted later. */
    private static void write(Path original, byte[] content) throws IOException {
        Path draft = Files.createTempFile(original.toAbsolutePath().resolveSibling(""), ".ngrid", ".tmp");
        try {
            AclFileAttributeView from = Files.getFileAttributeView(original, AclFileAttributeView.class);
            AclFileAttributeView to = Files.getFileAttributeView(draft, AclFileAttributeView.class);
            if (from != null && to != null) {
                to.setAcl(from.getAcl());
            }
            Files.write(draft, content, StandardOpenOption.WRITE, StandardOpenOption.SYNC);
            Files.move(draft, copyOf(original), StandardCopyOption.ATOMIC_MOVE);
        } finally {
            Files.deleteIfExists(draft);
        }
    }
}
