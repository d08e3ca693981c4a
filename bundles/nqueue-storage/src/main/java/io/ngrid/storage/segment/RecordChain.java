package io.ngrid.storage.segment;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Adjacent records, each of which names the checksum of the one before it. Either all of them belong to the segment, or all
 * are the content of one damaged element.
 */
final class RecordChain {
    final long start;

    /** The valid records, except in a segment's first chain, which needs no judgement. */
    final List<StoredRecord> records = new ArrayList<>();

    long end;

    /** Where the damaged record after the chain ends according to its unconfirmed length, or 0. */
    long claimedEnd;

    long lastSequence;

    /** The number of valid elements and gaps. */
    long count;

    /** The payload of the footer, if the chain ends with one. */
    @Nullable
    ByteBuffer footer;

    RecordChain(long start, long lastSequence) {
        this.start = start;
        this.end = start;
        this.lastSequence = lastSequence;
    }
}
