package io.ngrid.storage.segment;

/**
 * The location of a record's bytes.
 *
 * @param source the offset of its body in the log segment, or {@link SplicedSegment#NOT_IN_LOG}
 */
record StoredRecord(RecordHeader header, long source) {
    boolean isSpliced() {
        return source != SplicedSegment.NOT_IN_LOG;
    }

    long end() {
        return header.end(isSpliced());
    }
}
