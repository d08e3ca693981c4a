package io.ngrid.storage.segment;

import io.ngrid.storage.file.Checksum;
import io.ngrid.storage.file.Records;
import io.ngrid.storage.file.SegmentHeader;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Finds the valid records of a segment that may be damaged. It steps over a damaged record whose end a checksum proves, and
 * so never looks inside it. Otherwise it searches for further chains, which {@link LookAlikes} judges.
 */
final class RecordSearch {
    /** The search for a damaged record's successor ends after this many other headers. */
    private static final int MAX_CANDIDATES = 64;

    private static final int MIN_FOOTER_BYTES = 6 * Long.BYTES;
    private static final long UNKNOWN = -1;

    interface Visitor {
        void visit(StoredRecord record, byte[] payload) throws IOException;
    }

    private record Valid(StoredRecord record, ByteBuffer payload) {}

    private final SegmentBytes bytes;
    private final SegmentShape shape;
    private final SegmentHeader segment;
    private final BodySearch bodies;

    RecordSearch(SegmentBytes bytes, SegmentShape shape, SegmentHeader segment) {
        this.bytes = bytes;
        this.shape = shape;
        this.segment = segment;
        this.bodies = new BodySearch(bytes, segment.seed());
    }

    /** Visits the records in order. */
    void run(Visitor visitor) throws IOException {
        RecordChain first = new RecordChain(shape.start(), segment.number() - 1);
        follow(first, visitor);
        List<RecordChain> later = first.footer == null ? chainsFrom(first.end) : List.of();
        if (later.isEmpty()) {
            return;
        }
        RecordChain last = later.getLast();
        new LookAlikes(first, later, segment).remove(last.footer != null || onlyZerosFrom(last.end) ? last : null);
        for (RecordChain chain : later) {
            for (StoredRecord record : chain.records) {
                byte[] payload = bytes.payload(record, segment.seed());
                if (payload != null) {
                    visitor.visit(record, payload);
                }
            }
        }
    }

    private List<RecordChain> chainsFrom(long from) throws IOException {
        List<RecordChain> chains = new ArrayList<>();
        for (long at = from; shape.hasHeaderAt(at); ) {
            RecordHeader header = bytes.header(at);
            at += shape.alignment();
            if (header.isPlausible() && isInPlace(header)) {
                RecordChain chain = new RecordChain(header.at(), segment.number() - 1);
                follow(chain, (record, payload) -> chain.records.add(record));
                if (!chain.records.isEmpty()) {
                    chains.add(chain);
                }
                at = Math.max(at, chain.end);
            }
        }
        return chains;
    }

    private void follow(RecordChain chain, Visitor visitor) throws IOException {
        RecordHeader previous = null;
        while (chain.footer == null && shape.hasHeaderAt(chain.end)) {
            RecordHeader header = bytes.header(chain.end);
            Valid valid = verify(header);
            if (valid == null) {
                long end = provenEnd(header);
                // Without a link on this side too, a chain inside an element could continue into the real records.
                if (end == UNKNOWN || !(chain.start == shape.start() || isLinked(previous, header))) {
                    chain.claimedEnd = claimedEnd(header);
                    return;
                }
                chain.end = end;
                previous = null;
            } else if (header.sequenceBefore() < chain.lastSequence
                    || (previous != null && header.previousCrc() != previous.crc())) {
                return;
            } else {
                visitor.visit(valid.record, valid.payload.array());
                bodies.pass(valid.record);
                chain.end = valid.record.end();
                chain.lastSequence = header.index();
                chain.count += header.hasSequence() ? 1 : 0;
                chain.footer =
                        header.kind() == Records.FOOTER && header.length() >= MIN_FOOTER_BYTES ? valid.payload : null;
                previous = header;
            }
        }
    }

    /** The damage may be a flipped bit in the link itself. */
    private static boolean isLinked(@Nullable RecordHeader previous, RecordHeader damaged) {
        return previous == null || Integer.bitCount(damaged.previousCrc() ^ previous.crc()) <= 1;
    }

    private @Nullable Valid verify(RecordHeader header) throws IOException {
        if (!header.isPlausible() || !isInPlace(header)) {
            return null;
        }
        Valid valid = verifyAt(shape.locate(header));
        SpliceTable splices = shape.splices();
        if (valid != null || splices == null) {
            return valid;
        }
        valid = verifyAt(new StoredRecord(header, SplicedSegment.NOT_IN_LOG));
        // The log segment can also hold a body that this file stores itself. That copy would give the record a wrong
        // end.
        boolean isInline = shape.hasHeaderAt(header.end(false))
                && bytes.header(header.end(false)).follows(header);
        StoredRecord found = valid == null && !isInline ? bodies.find(header, splices) : null;
        return found == null ? valid : verifyAt(found);
    }

    private @Nullable Valid verifyAt(StoredRecord record) throws IOException {
        byte[] payload = record.end() <= shape.end() ? bytes.payload(record, segment.seed()) : null;
        return payload == null ? null : new Valid(record, ByteBuffer.wrap(payload));
    }

    private boolean isInPlace(RecordHeader header) {
        return shape.isInPlace(header, segment.base());
    }

    /** Returns the end of a damaged record if a checksum proves it. Its length alone may be the damaged part. */
    private long provenEnd(RecordHeader damaged) throws IOException {
        long claimed = damaged.hasPlausibleLength() ? shape.locate(damaged).end() : shape.end();
        if (shape.hasHeaderAt(claimed) && bytes.header(claimed).follows(damaged)) {
            return claimed;
        }
        if (!isInPlace(damaged)) {
            return UNKNOWN;
        }
        int candidates = 0;
        for (long at = damaged.at() + Records.HEADER; shape.hasHeaderAt(at); at += shape.alignment()) {
            RecordHeader next = bytes.header(at);
            if (next.hasKnownKind() && next.follows(damaged)) {
                return at;
            }
            if (next.hasKnownKind() && isInPlace(next)) {
                if ((candidates == 0 || at == claimed) && isValidUpTo(damaged, at, next.previousCrc())) {
                    return at;
                }
                if (++candidates == MAX_CANDIDATES) {
                    return UNKNOWN;
                }
            }
        }
        return isValidUpTo(damaged, shape.end(), damaged.crc()) ? shape.end() : UNKNOWN;
    }

    /** Whether some length that ends a record at an offset gives it its stored checksum, or the expected one. */
    private boolean isValidUpTo(RecordHeader damaged, long end, int expectedCrc) throws IOException {
        long padded = end - damaged.at() - Records.HEADER;
        if (padded > RecordHeader.MAX_LENGTH) {
            return false;
        }
        ByteBuffer record = ByteBuffer.wrap(bytes.file.read(damaged.at(), (int) (end - damaged.at())));
        for (int length = (int) padded; length >= 0 && length > padded - Long.BYTES; length--) {
            int crc = Checksum.seeded(
                    segment.seed(), record.putInt(Integer.BYTES, length).array());
            if (crc == damaged.crc() || crc == expectedCrc) {
                return true;
            }
        }
        return false;
    }

    /** A length is credible if the position next to it has survived, or if it leads exactly to the end. */
    private long claimedEnd(RecordHeader damaged) throws IOException {
        SpliceTable splices = shape.splices();
        if (!damaged.hasPlausibleLength()) {
            return 0;
        }
        // Without its splice, a body may be in either file. The next record's position shows whether it was omitted.
        if (splices != null && !splices.isConfirmed(damaged.at()) && !isFollowedByContent(damaged)) {
            return 0;
        }
        long end = shape.locate(damaged).end();
        return end == shape.end() || (isInPlace(damaged) && end <= shape.writtenEnd()) ? end : 0;
    }

    private boolean isFollowedByContent(RecordHeader damaged) throws IOException {
        for (long at = damaged.at() + Records.HEADER; at < damaged.end(false) && shape.hasHeaderAt(at); at++) {
            RecordHeader next = bytes.header(at);
            if (next.isPlausible() && isInPlace(next)) {
                return next.position() < damaged.position() + damaged.size();
            }
        }
        return false;
    }

    /** A standalone queue preallocates zeros after its last record. */
    private boolean onlyZerosFrom(long from) throws IOException {
        long at = from;
        while (at < shape.end() && bytes.file.view(at, Long.BYTES).getLong() == 0) {
            at += Long.BYTES;
        }
        return at >= shape.end();
    }
}
