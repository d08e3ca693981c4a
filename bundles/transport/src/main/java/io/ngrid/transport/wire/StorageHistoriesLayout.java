package io.ngrid.transport.wire;

import io.ngrid.spi.Member;
import io.ngrid.spi.StorageHistory;
import io.ngrid.spi.StorageId;
import io.ngrid.spi.message.StorageHistories;
import io.ngrid.spi.message.StorageHistories.Known;
import java.util.ArrayList;
import java.util.List;

final class StorageHistoriesLayout implements Layout<StorageHistories> {
    private static final int MIN_BYTES = 22;
    private static final int MIN_VOTE_BYTES = 3;

    @Override
    public void write(StorageHistories value, BodyWriter out) {
        out.u8(1).varint(value.known().size());
        for (Known known : value.known()) {
            StorageHistory history = known.history();
            out.node(known.member().node())
                    .uuid(known.member().storage().value())
                    .varint(history.end())
                    .varint(history.acknowledged())
                    .varint(history.votes().size());
            for (StorageHistory.VoteRecord vote : history.votes()) {
                out.varint(vote.epoch()).varint(vote.nonce()).varint(vote.end());
            }
        }
    }

    @Override
    public StorageHistories read(BodyReader in) {
        in.version();
        int count = in.count(MIN_BYTES);
        List<Known> known = new ArrayList<>(count);
        for (int i = 0; i < count; i++) {
            Member member = new Member(in.node(), new StorageId(in.uuid()));
            long end = in.number();
            long acknowledged = in.number();
            int size = in.count(MIN_VOTE_BYTES);
            List<StorageHistory.VoteRecord> promises = new ArrayList<>(size);
            for (int j = 0; j < size; j++) {
                promises.add(new StorageHistory.VoteRecord(in.epoch(), in.varint(), in.number()));
            }
            known.add(new Known(member, new StorageHistory(promises, end, acknowledged)));
        }
        return new StorageHistories(known);
    }
}
