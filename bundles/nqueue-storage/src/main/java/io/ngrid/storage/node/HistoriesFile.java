package io.ngrid.storage.node;

import io.ngrid.api.NodeId;
import io.ngrid.spi.Member;
import io.ngrid.spi.StorageHistory;
import io.ngrid.spi.StorageId;
import io.ngrid.spi.message.StorageHistories.Known;
import io.ngrid.spi.storage.CorruptionException;
import io.ngrid.spi.storage.Disk;
import io.ngrid.spi.storage.Identity;
import io.ngrid.storage.file.Segments;
import io.ngrid.storage.file.SmallFile;
import io.ngrid.storage.file.StorageFailures;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;

/**
 * The {@code histories} file, which records what this node knows about each voter's storage [M8]. It is advisory, so a
 * damaged file is simply replaced.
 */
final class HistoriesFile {
    static final String NAME = "histories";
    private static final long MAGIC = 0x4e47_4849_5354_3031L; // NGHIST01

    private HistoriesFile() {}

    static List<Known> read(Disk disk, String group) {
        String path = Segments.path(group, NAME);
        try {
            return disk.exists(path) ? decode(disk, path) : List.of();
        } catch (IOException | CorruptionException e) {
            StorageFailures.rethrowShortage(disk, "read " + path, e);
            return List.of(); // the next write replaces the file
        }
    }

    /**
     * Makes the comparison of a starting node [M8] for a closed directory. Without an intact vote, there is nothing to compare.
     *
     * @param lastIndex the end of the log
     * @throws CorruptionException if the directory lacks an entry that its node is known to have acknowledged
     */
    static void checkLogEnd(Disk disk, String group, Identity identity, long lastIndex) {
        StorageHistory own;
        try {
            own = VoteFile.readHistory(disk, group).at(lastIndex, 0);
        } catch (IOException | CorruptionException e) {
            StorageFailures.rethrowShortage(disk, "read the vote", e);
            return;
        }
        Member self = new Member(identity.node(), identity.storage());
        for (Known known : read(disk, group)) {
            if (known.member().equals(self) && !own.includes(known.history())) {
                throw new CorruptionException(NodeGroup.LOG, 0, "the node " + own.describeLoss(known.history()));
            }
        }
    }

    /** Returns the number of recorded histories. Throws if the file is damaged. */
    static int count(Disk disk, String group) throws IOException {
        return decode(disk, Segments.path(group, NAME)).size();
    }

    static void write(Disk disk, String group, List<Known> histories) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        DataOutputStream out = new DataOutputStream(bytes);
        out.writeInt(histories.size());
        for (Known known : histories) {
            StorageHistory history = known.history();
            UUID storage = known.member().storage().value();
            out.writeUTF(known.member().node().value());
            out.writeLong(storage.getMostSignificantBits());
            out.writeLong(storage.getLeastSignificantBits());
            out.writeLong(history.end());
            out.writeLong(history.acknowledged());
            out.writeInt(history.votes().size());
            for (StorageHistory.VoteRecord vote : history.votes()) {
                out.writeLong(vote.epoch());
                out.writeLong(vote.nonce());
                out.writeLong(vote.end());
            }
        }
        SmallFile.replace(disk, group, NAME, MAGIC, bytes.toByteArray());
    }

    private static List<Known> decode(Disk disk, String path) throws IOException {
        byte[] body = SmallFile.read(disk, path, MAGIC);
        return StorageFailures.decode(path, () -> decode(body));
    }

    private static List<Known> decode(byte[] body) throws IOException {
        DataInputStream in = new DataInputStream(new ByteArrayInputStream(body));
        List<Known> histories = new ArrayList<>();
        for (int count = in.readInt(); count > 0; count--) {
            Member member = new Member(new NodeId(in.readUTF()), new StorageId(new UUID(in.readLong(), in.readLong())));
            long end = in.readLong();
            long acknowledged = in.readLong();
            List<StorageHistory.VoteRecord> votes = new ArrayList<>();
            for (int left = in.readInt(); left > 0; left--) {
                votes.add(new StorageHistory.VoteRecord(in.readLong(), in.readLong(), in.readLong()));
            }
            histories.add(new Known(member, new StorageHistory(votes, end, acknowledged)));
        }
        return histories;
    }
}
