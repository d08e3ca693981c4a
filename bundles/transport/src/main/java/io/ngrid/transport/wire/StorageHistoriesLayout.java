package io.ngrid.transport.wire;

import io.ngrid.spi.Member;
import io.ngrid.spi.StorageHistory;
import io.ngrid.spi.StorageHistory.VoteRecord;
import io.ngrid.spi.StorageId;
import io.ngrid.spi.message.StorageHistories;
import io.ngrid.spi.message.StorageHistories.Known;
import java.util.List;

final class StorageHistoriesLayout implements Layout<StorageHistories> {
    private static final int MIN_BYTES = 22;
    private static final int MIN_VOTE_BYTES = 3;

    @Override
    public void write(StorageHistories value, BodyWriter out) {
        out.u8(1)
                .list(
                        value.known(),
                        known -> out.node(known.member().node())
                                .uuid(known.member().storage().value())
                                .varint(known.history().end())
                                .varint(known.history().acknowledged())
                                .list(
                                        known.history().votes(),
                                        vote -> out.varint(vote.epoch())
                                                .varint(vote.nonce())
                                                .varint(vote.end())));
    }

    @Override
    public StorageHistories read(BodyReader in) {
        in.version();
        return new StorageHistories(in.list(MIN_BYTES, () -> readKnown(in)));
    }

    private static Known readKnown(BodyReader in) {
        Member member = new Member(in.node(), new StorageId(in.uuid()));
        long end = in.number();
        long acknowledged = in.number();
        List<VoteRecord> votes = in.list(MIN_VOTE_BYTES, () -> new VoteRecord(in.epoch(), in.varint(), in.number()));
        return new Known(member, new StorageHistory(votes, end, acknowledged));
    }
}
