package io.ngrid.outbox;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The rows that the cluster has received last from a table. It stores them as pairs of 64-bit numbers: an ID and its token. */
record SentBatch(List<Long> ids, List<Long> tokens) {
    static SentBatch of(List<Row> rows) {
        return new SentBatch(
                rows.stream().map(Row::id).toList(),
                rows.stream().map(Row::token).toList());
    }

    static byte[] encode(List<Row> rows) {
        ByteBuffer out = ByteBuffer.allocate(rows.size() * 2 * Long.BYTES);
        rows.forEach(row -> out.putLong(row.id()).putLong(row.token()));
        return out.array();
    }

    static SentBatch decode(byte @Nullable [] stored) {
        List<Long> ids = new ArrayList<>();
        List<Long> tokens = new ArrayList<>();
        for (ByteBuffer in = ByteBuffer.wrap(stored == null ? new byte[0] : stored); in.hasRemaining(); ) {
            ids.add(in.getLong());
            tokens.add(in.getLong());
        }
        return new SentBatch(ids, tokens);
    }
}
