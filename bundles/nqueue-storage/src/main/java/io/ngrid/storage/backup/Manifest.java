package io.ngrid.storage.backup;

import io.ngrid.api.NodeId;
import io.ngrid.spi.ClusterId;
import io.ngrid.spi.LogPosition;
import io.ngrid.spi.StorageId;
import io.ngrid.spi.storage.CorruptionException;
import io.ngrid.spi.storage.Disk;
import io.ngrid.spi.storage.DiskFile;
import io.ngrid.spi.storage.Identity;
import io.ngrid.storage.file.StorageFailures;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The file {@code MANIFEST} of a backup, written last: without it a backup is not whole. It is text for people, and {@code
 * sha256sum -c MANIFEST} reads it too: what is not for that program stands behind {@code #}.
 *
 * @param identity the node that wrote the backup; its level is the one that readers need [U1]
 * @param cluster name of the cluster
 * @param position the last entry that the state has applied
 * @param taken when, for people
 * @param logTime the log time at which it was taken; 0 in backups of older versions
 * @param content what is in it, for people
 * @param files SHA-256 of each file, in hexadecimal digits, by its name
 */
public record Manifest(
        Identity identity,
        String cluster,
        LogPosition position,
        String taken,
        long logTime,
        List<String> content,
        SortedMap<String, String> files) {
    /** Name of the file. */
    public static final String NAME = "MANIFEST";

    /** Rises when a reader of the present one would read something else than what was written. */
    static final int FORMAT = 1;

    private static final String FIRST = "# NGrid backup, format ";
    private static final String END = "# end ";
    private static final Pattern KEY = Pattern.compile("# ([a-z.]+) = (.*)");
    private static final Pattern FILE = Pattern.compile("([0-9a-f]{64}) {2}([A-Za-z0-9._/-]+)");
    private static final long LARGEST = 64L << 20;

    static MessageDigest digest() {
        try {
            return MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every Java has SHA-256", e);
        }
    }

    static String hex(MessageDigest digest) {
        return HexFormat.of().formatHex(digest.digest());
    }

    private static String hashOf(String text) {
        MessageDigest digest = digest();
        digest.update(text.getBytes(StandardCharsets.UTF_8));
        return hex(digest);
    }

    String text() {
        ClusterId id = identity.cluster();
        StringBuilder text = new StringBuilder(FIRST).append(FORMAT).append('\n');
        Map<String, Object> keys = new TreeMap<>(Map.of(
                "level",
                identity.level(),
                "cluster",
                cluster,
                "cluster.id",
                id == null ? "" : id,
                "node",
                identity.node(),
                "storage.id",
                identity.storage(),
                "entry",
                position.epoch() + ":" + position.index(),
                "log.time",
                logTime,
                "taken",
                taken));
        keys.forEach((key, value) ->
                text.append("# ").append(key).append(" = ").append(value).append('\n'));
        content.forEach(line -> text.append("# ").append(line).append('\n'));
        files.forEach(
                (name, hash) -> text.append(hash).append("  ").append(name).append('\n'));
        return text + END + hashOf(text.toString()) + '\n';
    }

    /** Makes the backup whole, durably. */
    public void write(Disk disk) throws IOException {
        try (DiskFile file = disk.open(NAME, true)) {
            file.write(new ByteBuffer[] {ByteBuffer.wrap(text().getBytes(StandardCharsets.UTF_8))}, 0);
            StorageFailures.force(file, NAME);
        }
        StorageFailures.forceDirectory(disk, "");
    }

    /**
     * Reads it.
     *
     * @throws CorruptionException if it is not as it was written
     * @throws IllegalArgumentException if it has a later format
     */
    public static Manifest read(Disk disk) throws IOException {
        String path = disk.root() + "/" + NAME;
        try (DiskFile file = disk.open(NAME, false)) {
            long size = file.size();
            ByteBuffer bytes = ByteBuffer.allocate((int) Math.min(size, LARGEST));
            file.read(bytes, 0);
            return parse(path, new String(bytes.array(), StandardCharsets.UTF_8));
        }
    }

    static Manifest parse(String path, String text) {
        List<String> lines = text.lines().toList();
        String first = lines.isEmpty() ? "" : lines.get(0);
        if (!first.matches(FIRST + "[1-9][0-9]{0,5}")) {
            throw new CorruptionException(path, 0, "it does not begin as that of a backup does");
        }
        int format = Integer.parseInt(first.substring(FIRST.length()));
        if (format > FORMAT) {
            throw new IllegalArgumentException(path + " has format " + format + ", and this version of NGrid reads "
                    + FORMAT + ": use a newer version");
        }
        int end = text.lastIndexOf(END);
        if (end < 0 || !text.substring(end).equals(END + hashOf(text.substring(0, end)) + '\n')) {
            throw new CorruptionException(path, Math.max(0, end), "it is cut short, or was changed");
        }
        Map<String, String> keys = new HashMap<>();
        SortedMap<String, String> files = new TreeMap<>();
        for (String line : lines) {
            Matcher key = KEY.matcher(line);
            Matcher file = FILE.matcher(line);
            if (key.matches()) {
                keys.put(key.group(1), key.group(2));
            } else if (file.matches()) {
                files.put(file.group(2), file.group(1));
            }
        }
        List<String> content = lines.stream()
                .filter(line -> line.matches("# (queue|map) .*"))
                .map(line -> line.substring(2))
                .toList();
        try {
            String[] position = keys.getOrDefault("entry", "").split(":", 2);
            return new Manifest(
                    new Identity(
                            new NodeId(keys.getOrDefault("node", "")),
                            new StorageId(UUID.fromString(keys.getOrDefault("storage.id", ""))),
                            new ClusterId(UUID.fromString(keys.getOrDefault("cluster.id", ""))),
                            1,
                            Integer.parseInt(keys.getOrDefault("level", ""))),
                    keys.getOrDefault("cluster", ""),
                    new LogPosition(Long.parseLong(position[0]), Long.parseLong(position[1])),
                    keys.getOrDefault("taken", ""),
                    Long.parseLong(keys.getOrDefault("log.time", "0")),
                    content,
                    files);
        } catch (RuntimeException e) { // its checksum is right: somebody wrote it so
            throw new IllegalArgumentException(path + " lacks a key, or has a wrong value: " + e.getMessage(), e);
        }
    }
}
