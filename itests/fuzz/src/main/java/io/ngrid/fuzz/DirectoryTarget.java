package io.ngrid.fuzz;

import io.ngrid.api.Codecs;
import io.ngrid.api.ConfigurationException;
import io.ngrid.api.Durability;
import io.ngrid.api.NGridNode;
import io.ngrid.node.NGridBackups;
import io.ngrid.node.NGridNodes;
import io.ngrid.spi.storage.StorageException;
import io.ngrid.spi.view.NodeView;
import io.ngrid.spi.view.Selection;
import io.ngrid.storage.NQueue;
import io.ngrid.storage.NQueueOptions;
import io.ngrid.testkit.Timeouts;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Stream;

/** Fuzzes the data directory of a node, a backup and an NQueue, each time with one corrupt file. */
final class DirectoryTarget implements Target {
    /** The ID of the only node that may report corrupt data. */
    static final String NODE = "damaged";

    private static final String MANIFEST = "MANIFEST";
    private static final String END = "# end ";

    private final Path home;
    private final Path node;
    private final Path backup;
    private final Path queue;

    DirectoryTarget(Path home) throws IOException, InterruptedException {
        this.home = home;
        node = home.resolve("node");
        backup = home.resolve("backup");
        queue = home.resolve("queue");
        try (NGridNode started = start(node)) {
            for (int i = 0; i < 50; i++) {
                started.queue("q", Codecs.string()).offer("element " + i);
                started.map("m", Codecs.string(), Codecs.string()).put("key " + i, "value");
            }
            started.queue("q", Codecs.string()).receive(3, Duration.ZERO, Duration.ofMinutes(1));
            ((NodeView) started).backup(backup, line -> {});
            started.queue("q", Codecs.string()).poll();
        }
        Files.deleteIfExists(node.resolve("group-0/reserve"));
        try (NQueue filled = NQueue.open(queue, options())) {
            for (int i = 0; i < 50; i++) {
                filled.append(new byte[100 * i]);
            }
            filled.poll(10);
        }
    }

    private static NQueueOptions options() {
        return NQueueOptions.defaults().withSizes(64 << 10, 1 << 20);
    }

    private static NGridNode start(Path directory) {
        return NGridNodes.start(Timeouts.config()
                .nodeId(NODE)
                .port(0)
                .durability(Durability.OS)
                .dataDirectory(directory)
                .build());
    }

    @Override
    public synchronized void attempt(SplittableRandom random) throws Exception {
        Path copy = home.resolve("damaged");
        delete(copy);
        int kind = random.nextInt(4);
        copy(kind == 0 ? queue : kind == 1 ? backup : node, copy);
        corrupt(copy, random);
        try {
            if (kind == 0) {
                readQueue(copy);
            } else if (kind == 3) {
                start(copy).close();
            } else {
                NGridBackups.export(copy, Selection.ALL, null, OutputStream.nullOutputStream(), line -> {});
            }
        } catch (ConfigurationException | StorageException | UncheckedIOException e) {
            requireMessage(e);
        } catch (IllegalArgumentException e) {
            if (e.getClass() != IllegalArgumentException.class) {
                throw e;
            }
            requireMessage(e);
        }
    }

    private static void requireMessage(RuntimeException e) {
        if (e.getMessage() == null || e.getMessage().isBlank()) {
            throw e;
        }
    }

    private static void readQueue(Path directory) throws IOException {
        NQueue.verify(directory);
        try (NQueue opened = NQueue.open(directory, options())) {
            while (!opened.poll(100).isEmpty()) {
                // read every element
            }
        }
    }

    private static void corrupt(Path directory, SplittableRandom random) throws IOException {
        List<Path> files;
        try (Stream<Path> all = Files.walk(directory)) {
            files = all.filter(Files::isRegularFile).sorted().toList();
        }
        Path file = files.get(random.nextInt(files.size()));
        byte[] content = Files.readAllBytes(file);
        int used = content.length; // most of a segment is zeros
        while (used > 0 && content[used - 1] == 0) {
            used--;
        }
        byte[] corrupted = Mutator.mutate(java.util.Arrays.copyOf(content, used), random);
        if (random.nextBoolean()) { // keep the original length
            corrupted = java.util.Arrays.copyOf(corrupted, content.length);
        }
        Files.write(file, file.endsWith(MANIFEST) && random.nextBoolean() ? withChecksum(corrupted) : corrupted);
    }

    /** Recomputes the checksum of a manifest. */
    private static byte[] withChecksum(byte[] manifest) {
        String text = new String(manifest, StandardCharsets.UTF_8);
        int end = text.lastIndexOf(END);
        String lines = end < 0 ? text : text.substring(0, end);
        try {
            byte[] hash = MessageDigest.getInstance("SHA-256").digest(lines.getBytes(StandardCharsets.UTF_8));
            return (lines + END + HexFormat.of().formatHex(hash) + "\n").getBytes(StandardCharsets.UTF_8);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException(e);
        }
    }

    private static void copy(Path from, Path to) throws IOException {
        try (Stream<Path> all = Files.walk(from)) {
            for (Path file : all.toList()) {
                Files.copy(file, to.resolve(from.relativize(file)));
            }
        }
    }

    static void delete(Path directory) throws IOException {
        if (Files.exists(directory)) {
            try (Stream<Path> all = Files.walk(directory)) {
                for (Path file : all.sorted(Comparator.reverseOrder()).toList()) {
                    Files.delete(file);
                }
            }
        }
    }
}
