package io.ngrid.storage.backup;

import io.ngrid.api.NodeId;
import io.ngrid.spi.ClusterId;
import io.ngrid.spi.Digests;
import io.ngrid.spi.LogPosition;
import io.ngrid.spi.StorageId;
import io.ngrid.spi.storage.Backup;
import io.ngrid.spi.storage.CorruptionException;
import io.ngrid.spi.storage.Disk;
import io.ngrid.spi.storage.DiskFile;
import io.ngrid.spi.storage.Identity;
import io.ngrid.storage.file.StorageFailures;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The {@code MANIFEST} file of a backup. It is written last, so a backup without it is incomplete. The file is
 * human-readable and also valid input for {@code sha256sum -c}, because all metadata lines start with {@code #}.
 *
 * @param identity the node that wrote the backup, with the feature level required to read it [U1]
 * @param cluster the cluster name
 * @param position the last entry applied to the state
 * @param taken the time of the backup, for display only
 * @param logTime the log time of the backup; 0 in backups from older versions
 * @param content a summary of the queues and maps, for display only
 * @param files the hexadecimal SHA-256 of each file, by file name
 */
public record Manifest(
        Identity identity,
        String cluster,
        LogPosition position,
        String taken,
        long logTime,
        List<String> content,
        SortedMap<String, String> files) {
    public static final String NAME = "MANIFEST";

    /** Increment this whenever existing readers would misinterpret the new format. */
    static final int FORMAT = 1;

    private static final String HEADER_PREFIX = "# NGrid backup, format ";
    private static final String FOOTER_PREFIX = "# end ";
    private static final Pattern KEY = Pattern.compile("# ([a-z.]+) = (.*)");
    private static final Pattern FILE = Pattern.compile("([0-9a-f]{64}) {2}([A-Za-z0-9._/-]+)");
    private static final long MAX_BYTES = 64L << 20;

    String text() {
        ClusterId id = identity.cluster();
        StringBuilder text = new StringBuilder(HEADER_PREFIX).append(FORMAT).append('\n');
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
        return text + FOOTER_PREFIX + Digests.hex(text.toString()) + '\n';
    }

    /** Writes and syncs the manifest, which completes the backup. */
    public void write(Disk disk) throws IOException {
        try (DiskFile file = disk.open(NAME, true)) {
            file.write(new ByteBuffer[] {ByteBuffer.wrap(text().getBytes(StandardCharsets.UTF_8))}, 0);
            StorageFailures.force(file, NAME);
        }
        StorageFailures.forceDirectory(disk, "");
    }

    /**
     * Reads the manifest of a backup.
     *
     * @throws CorruptionException if it is truncated or modified
     * @throws IllegalArgumentException if it has a newer format
     */
    public static Manifest read(Disk disk) throws IOException {
        String path = disk.root() + "/" + NAME;
        try (DiskFile file = disk.open(NAME, false)) {
            long size = file.size();
            ByteBuffer bytes = ByteBuffer.allocate((int) Math.min(size, MAX_BYTES));
            file.read(bytes, 0);
            return parse(path, new String(bytes.array(), StandardCharsets.UTF_8));
        }
    }

    static Manifest parse(String path, String text) {
        List<String> lines = text.lines().toList();
        String first = lines.isEmpty() ? "" : lines.getFirst();
        if (!first.matches(HEADER_PREFIX + "[1-9][0-9]{0,5}")) {
            throw new CorruptionException(path, 0, "the manifest header is missing or invalid");
        }
        int format = Integer.parseInt(first.substring(HEADER_PREFIX.length()));
        if (format > FORMAT) {
            throw new IllegalArgumentException(path + " has format " + format + ", and this version of NGrid reads "
                    + FORMAT + ": use a newer version");
        }
        int end = text.lastIndexOf(FOOTER_PREFIX);
        if (end < 0 || !text.substring(end).equals(FOOTER_PREFIX + Digests.hex(text.substring(0, end)) + '\n')) {
            throw new CorruptionException(path, Math.max(0, end), "the file is truncated or modified");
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
                .filter(line -> line.matches("# (queue|map) .*") || line.startsWith("# " + Backup.LACKS))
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
        } catch (RuntimeException e) { // the checksum matches, so this is not corruption
            throw new IllegalArgumentException(path + " has a missing key or an invalid value: " + e.getMessage(), e);
        }
    }
}
