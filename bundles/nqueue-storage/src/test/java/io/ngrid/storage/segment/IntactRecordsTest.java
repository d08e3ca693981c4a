package io.ngrid.storage.segment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ngrid.spi.storage.Disk;
import io.ngrid.spi.storage.DiskFile;
import io.ngrid.storage.file.NioDisk;
import io.ngrid.storage.file.RecordWriter;
import io.ngrid.storage.file.Records;
import io.ngrid.storage.file.SegmentHeader;
import io.ngrid.storage.segment.SplicedLayout.Splice;
import io.ngrid.testkit.MemoryDisk;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Damages real segment files, and expects exactly the elements whose bytes are unchanged. */
class IntactRecordsTest {
    private static final int SEEDS = Integer.getInteger("salvage.seeds", 60);
    private static final long OWNER = 7;
    private static final long SEED = 0x1234_5678_9abc_def0L;
    private static final long BASE = 80_000;
    private static final long FIRST = 900_000_000_000_000_000L;
    private static final String SEGMENT = QueueSegment.name(FIRST, 0);
    private static final String LINK = SplicedLayout.linkPath(SEGMENT);

    enum Form {
        OPEN,
        SEALED,
        SPLICED
    }

    private record Extent(long sequence, String file, int from, int to) {}

    @TempDir
    Path directory;

    private final TreeMap<Long, ByteBuffer> elements = new TreeMap<>();
    private final List<Extent> extents = new ArrayList<>();
    private final Map<String, byte[]> written = new HashMap<>();
    private final Map<String, byte[]> damaged = new HashMap<>();
    private long length;

    /** Whether the bodies adjoin in the log, as those of a batch do. */
    private boolean packed;

    /** Bodies of 256 bytes or more are spliced, and an empty one stands for a gap. */
    private void write(Form form, long step, List<byte[]> bodies) throws IOException {
        elements.clear();
        extents.clear();
        MemoryDisk memory = new MemoryDisk(1);
        DiskFile plain = memory.open(SEGMENT, true);
        SplicingOutput splicing = new SplicingOutput(plain, SEGMENT, 1 << 16);
        DiskFile file = form == Form.SPLICED ? splicing : plain;
        SegmentHeader header = new SegmentHeader(OWNER, SEED, FIRST, BASE, 0);
        file.write(new ByteBuffer[] {header.encode()}, 0);
        QueueSegment segment = new QueueSegment(SEGMENT, 0, file, header);
        RecordWriter out = new RecordWriter(ByteBuffer.allocate(1 << 16), SEED, file, BASE, SegmentHeader.BYTES, 0);
        ByteArrayOutputStream log = new ByteArrayOutputStream();
        int at = form == Form.SPLICED ? 128 : 64;
        long sequence = FIRST;
        for (byte[] body : bodies) {
            int stored = (int) Records.size(body.length);
            if (form == Form.SPLICED && body.length >= 256) {
                byte[] prefix = {9, 9, 9, (byte) (body.length | 0x80), (byte) (body.length >> 7)};
                log.writeBytes(packed ? new byte[log.size() == 0 ? 100 : 0] : prefix);
                splicing.omit(out.offset() + Records.HEADER, body.length, log.size());
                extents.add(new Extent(sequence, LINK, log.size(), log.size() + body.length));
                log.writeBytes(body);
                stored -= body.length;
            }
            extents.add(new Extent(sequence, SEGMENT, at, at + stored));
            segment.addElement(sequence, out.offset(), body.length);
            out.add(body.length == 0 ? Records.GAP : Records.ELEMENT, 0, sequence, 5, BASE, body);
            if (body.length > 0) {
                elements.put(sequence, ByteBuffer.wrap(body));
            }
            at += stored;
            sequence += step;
        }
        if (form != Form.OPEN) {
            segment.writeFooter(out, BASE);
        }
        out.drain();
        length = out.offset();
        if (form == Form.SPLICED) {
            splicing.finish(1, log.size());
        }
        written.put(SEGMENT, memory.content(SEGMENT));
        written.put(LINK, log.toByteArray());
        undoDamage();
    }

    private void undoDamage() {
        written.forEach((name, bytes) -> damaged.put(name, bytes.clone()));
    }

    private byte[] content(String file) {
        return Objects.requireNonNull(damaged.get(file));
    }

    private static List<byte[]> bodies(Random random, int count) {
        boolean equalSizes = random.nextBoolean();
        List<byte[]> bodies = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            bodies.add(new byte[equalSizes || i == 0 ? 456 : random.nextInt(600)]);
            random.nextBytes(bodies.get(i));
        }
        return bodies;
    }

    private void store() throws IOException {
        for (String file : damaged.keySet()) {
            Files.deleteIfExists(directory.resolve(file));
            if (content(file).length > 0) {
                Files.write(directory.resolve(file), content(file));
            }
        }
    }

    private void assertFindsUnchanged(String damage) throws IOException {
        store();
        try (Disk disk = NioDisk.readOnly(directory)) {
            assertFindsUnchanged(disk, damage);
        }
    }

    private void assertFindsUnchanged(Disk disk, String damage) throws IOException {
        TreeMap<Long, ByteBuffer> expected = new TreeMap<>(elements);
        for (Extent at : extents) {
            byte[] now = content(at.file);
            if (now.length < at.to || !Arrays.equals(now, at.from, at.to, written.get(at.file), at.from, at.to)) {
                expected.remove(at.sequence);
            }
        }
        for (long listed : new long[] {length, Long.MAX_VALUE}) {
            Map<Long, ByteBuffer> found = new LinkedHashMap<>();
            IntactRecords intact = IntactRecords.scan(
                    disk,
                    SEGMENT,
                    OWNER,
                    FIRST,
                    listed,
                    (sequence, time, body) -> found.put(sequence, ByteBuffer.wrap(body)));
            assertThat(found.keySet().stream().map(sequence -> sequence - FIRST).toList())
                    .as(damage)
                    .isEqualTo(expected.keySet().stream()
                            .map(sequence -> sequence - FIRST)
                            .toList());
            assertThat(found).as(damage).isEqualTo(expected);
            for (long sequence : List.of(elements.firstKey(), elements.lastKey())) {
                byte[] again = intact.read(sequence);
                assertThat(again == null ? null : ByteBuffer.wrap(again)).isEqualTo(expected.get(sequence));
            }
        }
    }

    @ParameterizedTest
    @EnumSource
    void aFlippedBitCostsAtMostItsRecord(Form form) throws IOException {
        write(form, 1, List.of(filler(257), filler(3), new byte[0], filler(300)));
        for (int at = 0; at < content(SEGMENT).length; at++) {
            undoDamage();
            content(SEGMENT)[at] ^= (byte) (1 << (at % 7));
            assertFindsUnchanged("byte " + at);
        }
    }

    @ParameterizedTest
    @EnumSource
    void randomDamageCostsOnlyTheRecordsThatItHits(Form form) throws IOException {
        for (int seed = 0; seed < SEEDS; seed++) {
            Random random = new Random(seed * 7919L);
            write(form, random.nextBoolean() ? 1 : 1_000_000_007, bodies(random, 80));
            StringBuilder damage = new StringBuilder("seed " + seed);
            for (int faults = 1 + random.nextInt(3); faults > 0; faults--) {
                damage.append(damage(random, form == Form.SPLICED && random.nextBoolean() ? LINK : SEGMENT));
            }
            assertFindsUnchanged(damage.toString());
        }
    }

    private String damage(Random random, String file) {
        byte[] bytes = content(file);
        int at = 128 + random.nextInt(bytes.length - 128);
        byte[] block = new byte[Math.min(bytes.length - at, 1 + random.nextInt(1500))];
        int kind = random.nextInt(4);
        if (kind == 0) {
            bytes[at] ^= (byte) (1 << random.nextInt(8));
        } else if (kind == 1) {
            damaged.put(file, Arrays.copyOf(bytes, at + 1));
        } else {
            if (kind == 2) {
                random.nextBytes(block);
            }
            System.arraycopy(block, 0, bytes, at, block.length);
        }
        return ", fault " + kind + " at " + at + "+" + block.length + " of " + bytes.length + " in " + file;
    }

    @ParameterizedTest
    @EnumSource
    void lostHeadersAreInferredFromTheRecords(Form form) throws IOException {
        for (int seed = 0; seed < SEEDS; seed++) {
            Random random = new Random(seed * 7919L);
            write(form, 1, bodies(random, 40));
            byte[] block = new byte[random.nextInt(seed % 3 == 0 ? 200 : 1500)];
            if (random.nextBoolean()) {
                random.nextBytes(block);
            }
            System.arraycopy(block, 0, content(SEGMENT), 0, block.length);
            assertFindsUnchanged("seed " + seed + ", " + block.length + " bytes");
        }
    }

    @Test
    void adjoiningBodiesAreFoundWithoutTheirSplices() throws IOException {
        packed = true;
        write(Form.SPLICED, 1, List.of(filler(300), filler(301), filler(302)));
        damaged.put(SEGMENT, Arrays.copyOf(content(SEGMENT), content(SEGMENT).length - 3 * Splice.BYTES));
        assertFindsUnchanged("no table");
    }

    @Test
    void missingBodiesDoNotImplyAWrongSeed() throws IOException {
        write(Form.SPLICED, 1, Collections.nCopies(20, filler(300)));
        Arrays.fill(content(SEGMENT), 0, 128, (byte) 0);
        Arrays.fill(content(LINK), (byte) 0);
        assertFindsUnchanged("equal damage in equal bodies");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aMissingFileCostsOnlyItsContent(boolean link) throws IOException {
        write(Form.SPLICED, 1, List.of(filler(300), filler(5), filler(301), filler(6)));
        damaged.put(link ? LINK : SEGMENT, new byte[0]);
        assertFindsUnchanged("missing file");
    }

    @ParameterizedTest
    @EnumSource
    void aReadErrorCostsOnlyItsSector(Form form) throws IOException {
        write(form, 1, bodies(new Random(1), 30));
        store();
        try (Disk disk = NioDisk.readOnly(directory)) {
            for (String file : List.of(SEGMENT, LINK)) {
                for (int at = 0; at < content(file).length; at += 512) {
                    undoDamage();
                    Arrays.fill(content(file), at, Math.min(at + 512, content(file).length), (byte) 0);
                    assertFindsUnchanged(withBadSector(disk, file, at), file + " at " + at);
                }
            }
        }
    }

    private static Disk withBadSector(Disk disk, String path, long sector) {
        return proxy(Disk.class, (self, method, arguments) -> {
            if (!method.getName().equals("open")) {
                return method.invoke(disk, arguments);
            }
            DiskFile file = disk.open((String) arguments[0], false);
            return proxy(DiskFile.class, (opened, call, values) -> {
                if (arguments[0].equals(path)
                        && call.getName().equals("read")
                        && (long) values[1] < sector + 512
                        && (long) values[1] + ((ByteBuffer) values[0]).remaining() > sector) {
                    throw new IOException("Input/output error");
                }
                return call.invoke(file, values);
            });
        });
    }

    private static <T> T proxy(Class<T> type, InvocationHandler handler) {
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler));
    }

    @ParameterizedTest
    @CsvSource({"OPEN, 1", "SEALED, 1", "SEALED, 100", "SPLICED, 1", "SPLICED, 100"})
    void contentWithTheRightSeedAndPositionIsNoRecord(Form form, long step) throws IOException {
        int outer = SegmentHeader.BYTES + (int) Records.size(256);
        int stored = form == Form.SPLICED ? outer + SplicedLayout.BYTES - 256 : outer;
        for (int variant = 0; variant < 6; variant++) {
            MemoryDisk memory = new MemoryDisk(1);
            RecordWriter out = new RecordWriter(
                    ByteBuffer.allocate(256), SEED, memory.open("f", true), BASE + outer + Records.HEADER, 0, 0);
            out.add(Records.ELEMENT, 0, FIRST + step + variant / 2, 5, BASE, filler(8));
            out.drain();
            byte[] lookAlike = Arrays.copyOf(memory.content("f"), variant % 2 == 0 ? 64 : 200);
            write(form, step, List.of(filler(256), lookAlike, filler(9), filler(256)));
            for (int at = stored; at < stored + Records.HEADER; at++) {
                undoDamage();
                content(SEGMENT)[at] ^= 64;
                assertFindsUnchanged("variant " + variant + ", byte " + at);
            }
            Arrays.fill(content(SEGMENT), stored, stored + Records.HEADER, (byte) 0);
            assertFindsUnchanged("variant " + variant + ", zeroed header");
            undoDamage();
            damaged.put(SEGMENT, Arrays.copyOf(content(SEGMENT), stored + Records.HEADER + 64));
            assertFindsUnchanged("variant " + variant + ", truncated");
        }
    }

    @ParameterizedTest
    @CsvSource({"OPEN, 0", "OPEN, 4", "SEALED, 0", "SEALED, 4"})
    void anEmbeddedSegmentIsOneElement(Form form, int place) throws IOException {
        write(form, 1, bodies(new Random(1), 20));
        List<byte[]> bodies = new ArrayList<>(List.of(filler(10), filler(20), filler(30), filler(40)));
        bodies.add(place, content(SEGMENT));
        write(form, 1, bodies);
        int outer = extents.get(place).from;
        for (int zeroed : new int[] {0, 8, Records.HEADER, 512}) {
            Arrays.fill(content(SEGMENT), 0, SegmentHeader.BYTES, (byte) 0);
            Arrays.fill(content(SEGMENT), outer, outer + zeroed, (byte) 0);
            assertFindsUnchanged(zeroed + " bytes");
        }
    }

    @Test
    void anExceptionOfTheVisitorPropagates() throws IOException {
        write(Form.OPEN, 1, List.of(filler(1)));
        store();
        IOException failure = new IOException("cannot write the copy");
        try (Disk disk = NioDisk.readOnly(directory)) {
            assertThatThrownBy(() -> IntactRecords.scan(disk, SEGMENT, OWNER, FIRST, length, (sequence, time, body) -> {
                        throw failure;
                    }))
                    .isSameAs(failure);
        }
    }

    private static byte[] filler(int length) {
        byte[] bytes = new byte[length];
        Arrays.fill(bytes, (byte) 'x');
        return bytes;
    }
}
