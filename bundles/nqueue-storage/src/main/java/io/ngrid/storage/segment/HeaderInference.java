package io.ngrid.storage.segment;

import io.ngrid.spi.storage.Disk;
import io.ngrid.storage.file.Checksum;
import io.ngrid.storage.file.Records;
import io.ngrid.storage.file.SegmentHeader;
import io.ngrid.storage.file.Segments;
import io.ngrid.storage.file.TolerantFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Infers the base and the seed of a segment whose header is lost. Every record implies one of each, even a damaged record or
 * one inside an element, so both need confirmation.
 */
final class HeaderInference {
    private static final int SEED_OFFSET = 16;

    private HeaderInference() {}

    /** Returns a header that verifies the same records as the lost one, or null if they leave doubt. */
    static @Nullable SegmentHeader infer(
            Disk disk, String path, SegmentBytes bytes, SegmentShape shape, long owner, long first) throws IOException {
        List<StoredRecord> records = ownRecords(bytes, shape, first);
        Long seed = records.isEmpty() ? null : seed(bytes, records, storedSeeds(disk, path));
        return seed == null ? null : new SegmentHeader(owner, seed, first, baseOf(records.getFirst(), shape), 0);
    }

    private static long baseOf(StoredRecord record, SegmentShape shape) {
        return record.header().position() - shape.offsetOf(record.header().at());
    }

    /** Groups the records by the base that they imply, and returns the group that is not inside an element. */
    private static List<StoredRecord> ownRecords(SegmentBytes bytes, SegmentShape shape, long first)
            throws IOException {
        Map<Long, List<StoredRecord>> byBase = new TreeMap<>();
        Set<Long> foreign = new HashSet<>();
        for (long at = shape.start(); shape.hasHeaderAt(at); ) {
            RecordHeader header = bytes.header(at);
            long next = at + shape.alignment();
            if (header.isPlausible()) {
                StoredRecord record = shape.locate(header);
                byBase.computeIfAbsent(baseOf(record, shape), base -> new ArrayList<>())
                        .add(record);
                if (isOfEmbeddedFile(bytes, shape, record, first)) {
                    foreign.add(baseOf(record, shape));
                }
                if (record.end() == shape.end() || bytes.header(record.end()).follows(header)) {
                    next = record.end();
                }
            }
            at = next;
        }
        byBase.keySet().removeIf(base -> base < 0 || foreign.contains(base));
        // A single record may just have a damaged position. Of the larger groups, only the segment's own can begin with
        // the
        // first record, and it extends at least as far as any group inside its elements.
        return byBase.values().stream()
                .max(Comparator.<List<StoredRecord>, Boolean>comparing(group -> group.size() > 1)
                        .thenComparing(group -> group.getFirst().header().at() == shape.start())
                        .thenComparingLong(group -> group.getLast().end()))
                .filter(best -> byBase.values().stream().noneMatch(other -> encloses(other, best, shape)))
                .orElse(List.of());
    }

    /** Whether a group lies inside a record whose successor is missing, or before a last record that has another base. */
    private static boolean encloses(List<StoredRecord> other, List<StoredRecord> group, SegmentShape shape) {
        StoredRecord outer = other.getLast();
        StoredRecord last = group.getLast();
        long start = group.getFirst().header().at();
        if (outer.header().at() < start) {
            return outer.end() >= last.end() && outer.end() <= shape.writtenEnd();
        }
        return start != shape.start()
                && shape.splices() == null
                && outer.header().at() > last.header().at()
                && !outer.header().follows(last.header());
    }

    /** An embedded file gives itself away by its header, or by a footer with another name and offset. */
    private static boolean isOfEmbeddedFile(SegmentBytes bytes, SegmentShape shape, StoredRecord record, long first)
            throws IOException {
        RecordHeader header = record.header();
        if (header.kind() == Records.FOOTER && record.end() <= shape.end()) {
            long name =
                    bytes.file.view(header.at() + Records.HEADER, Long.BYTES).getLong();
            long offset = bytes.file.view(record.end() - Long.BYTES, Long.BYTES).getLong();
            long shift = shape.offsetOf(header.at()) - offset;
            return offset > 0 && shift > 0 && (name != first || Long.bitCount(offset ^ (offset + shift)) > 1);
        }
        return header.previousCrc() == 0
                && SegmentHeader.decode(bytes.file.read(header.at() - SegmentHeader.BYTES, SegmentHeader.BYTES))
                        != null;
    }

    /**
     * Records of equal size with equal damage imply the same wrong seed. A seed is therefore certain only if it is stored
     * somewhere or records of different sizes imply it, and otherwise needs more than two thirds of the records.
     */
    private static @Nullable Long seed(SegmentBytes bytes, List<StoredRecord> records, Set<Long> stored)
            throws IOException {
        Map<Long, Integer> sizes = new HashMap<>();
        Map<Long, Integer> votes = new TreeMap<>();
        long seed = 0;
        for (StoredRecord record : records) {
            if (record.end() > bytes.file.size()) {
                continue;
            }
            byte[] content = bytes.assemble(record);
            int crc = record.header().crc();
            seed = Checksum.seeded(seed, content) == crc ? seed : Checksum.seedOf(content, crc);
            if (stored.contains(seed) || sizes.computeIfAbsent(seed, key -> content.length) != content.length) {
                return seed;
            }
            // Bodies that are missing read as zeros, which is equal damage if they were equal.
            if (!record.isSpliced()
                    || IntStream.range(Records.HEADER, content.length).anyMatch(i -> content[i] != 0)) {
                votes.merge(seed, 1, Integer::sum);
            }
        }
        votes.values().removeIf(count -> count < 2 || 3L * count <= 2L * records.size());
        return votes.keySet().stream().findFirst().orElse(null);
    }

    /** The seed may have survived in the damaged header, and segments that one process has written share it. */
    private static Set<Long> storedSeeds(Disk disk, String path) throws IOException {
        String directory = path.substring(0, Math.max(0, path.lastIndexOf('/')));
        Set<Long> seeds = new HashSet<>();
        try {
            for (String name : disk.list(directory)) {
                if (name.endsWith(QueueSegment.SUFFIX)) {
                    try (TolerantFile file = new TolerantFile(disk, Segments.path(directory, name))) {
                        ByteBuffer headers = file.view(0, SplicedLayout.BYTES + SegmentHeader.BYTES);
                        seeds.add(Checksum.equivalentSeed(headers.getLong(SEED_OFFSET)));
                        seeds.add(Checksum.equivalentSeed(headers.getLong(SplicedLayout.BYTES + SEED_OFFSET)));
                    }
                }
            }
        } catch (IOException e) {
            TolerantFile.rethrowShortage(e);
        }
        return seeds;
    }
}
