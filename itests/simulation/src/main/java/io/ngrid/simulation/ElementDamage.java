package io.ngrid.simulation;

import io.ngrid.node.command.Envelope;
import io.ngrid.spi.storage.DiskFile;
import io.ngrid.spi.view.NodeStatus;
import io.ngrid.storage.file.SegmentHeader;
import io.ngrid.storage.segment.IntactRecords;
import io.ngrid.testkit.MemoryDisk;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Damages the files of queues on all nodes, but never all copies of an element. Each element has a keeper, whose copy stays intact, and is
 * damaged elsewhere only after the keeper's checkpoint has it. In some queues the keepers alternate, and single bodies are damaged. The
 * others have one keeper, and whole files are damaged.
 */
final class ElementDamage {

    private static final Pattern SEGMENT = Pattern.compile("group-0/gen-\\d+/queues/(\\d+)/(\\d+)(-\\d+)?\\.seg");

    int count;

    private final SimulatedCluster cluster;
    private final SplittableRandom random;
    private final long salt;
    private final Map<SimulatedNode, Long> checkpoints = new HashMap<>();

    ElementDamage(SimulatedCluster cluster, SplittableRandom random) {
        this.cluster = cluster;
        this.random = random;
        salt = random.nextInt(1_000);
    }

    /** Damages a random file of a node. */
    void inflict(SimulatedNode node) {
        for (SimulatedNode each : cluster.nodes()) {
            NodeStatus status = each.status();
            checkpoints.merge(each, status == null ? 0 : status.applied().checkpointIndex(), Math::max);
        }
        List<Matcher> files = node.disk().files().stream()
                .map(SEGMENT::matcher)
                .filter(Matcher::matches)
                .toList();
        if (files.isEmpty()) {
            return;
        }
        Matcher file = files.get(random.nextInt(files.size()));
        long queue = Long.parseLong(file.group(1));
        try {
            List<Long> values = new ArrayList<>();
            IntactRecords.scan(
                    node.disk(),
                    file.group(),
                    queue,
                    Long.parseLong(file.group(2)),
                    Long.MAX_VALUE,
                    (sequence, time, body) -> values.add(Values.decode(Envelope.payload(body))));
            if (values.isEmpty()) {
                return;
            }
            if ((values.get(0) / 1_000_000 + salt) % 2 == 0) {
                flipEverywhere(values.get(random.nextInt(values.size())));
            } else if (node != keeper(queue) && values.stream().allMatch(value -> has(keeper(queue), value))) {
                damageFile(node, file.group());
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private SimulatedNode keeper(long number) {
        return cluster.nodes().get((int) ((number + salt) % cluster.nodes().size()));
    }

    private boolean has(SimulatedNode keeper, long value) {
        return checkpoints.getOrDefault(keeper, 0L) >= cluster.monitor().states.writtenAt(value);
    }

    private void flipEverywhere(long value) {
        String marker = text(Values.encode(value, 0));
        for (SimulatedNode node : cluster.nodes()) {
            if (node == keeper(value) || !has(keeper(value), value)) {
                continue;
            }
            MemoryDisk disk = node.disk();
            List<String> holders = disk.files().stream()
                    .filter(path -> path.contains("/queues/") || path.endsWith(".log"))
                    .filter(path -> text(disk.content(path)).contains(marker))
                    .toList();
            boolean inLog = holders.stream().anyMatch(path -> path.contains("/log/"));
            for (String path : holders) {
                int offset = text(disk.content(path)).indexOf(marker); // another link may have been damaged just now
                if (offset >= 0 && path.contains("/queues/") && !(inLog && path.endsWith(".body"))) {
                    note(node, "value " + value, path);
                    disk.flipBit(path, offset, 6);
                }
            }
        }
    }

    /** A running node could append elements that their keeper does not have yet, so its files keep their headers and lengths. */
    private void damageFile(SimulatedNode node, String path) throws IOException {
        MemoryDisk disk = node.disk();
        int size = disk.content(path).length;
        int offset = random.nextInt(node.isUp() ? SegmentHeader.BYTES : 0, size);
        int kind = random.nextInt(node.isUp() ? 2 : 4);
        note(node, List.of("bit", "zeros", "truncation", "deletion").get(kind) + " at " + offset, path);
        switch (kind) {
            case 0 -> disk.flipBit(path, offset, random.nextInt(8));
            case 1 -> disk.overwrite(path, offset, new byte[Math.min(512, size - offset)]);
            case 2 -> {
                try (DiskFile file = disk.open(path, false)) {
                    file.truncate(offset);
                }
            }
            default -> disk.delete(path);
        }
    }

    private void note(SimulatedNode node, String what, String path) {
        count++;
        cluster.trace().note("damage on " + node + ": " + what + " in " + path);
    }

    private static String text(byte[] bytes) {
        return new String(bytes, StandardCharsets.ISO_8859_1);
    }
}
