package io.ngrid.storage.node;

import io.ngrid.api.NodeId;
import io.ngrid.spi.StorageHistory;
import io.ngrid.spi.StorageId;
import io.ngrid.spi.election.Vote;
import io.ngrid.spi.storage.CorruptionException;
import io.ngrid.spi.storage.Disk;
import io.ngrid.spi.storage.StorageException;
import io.ngrid.spi.storage.VoteStore;
import io.ngrid.storage.file.Segments;
import io.ngrid.storage.file.SlotFile;
import io.ngrid.storage.file.StorageFailures;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** The {@code vote} file, which persists the current epoch and vote [E1]. */
public final class VoteFile implements VoteStore, AutoCloseable {
    public static final String NAME = "vote";
    private static final long MAGIC = 0x4e47_564f_5445_3031L; // NGVOTE01
    private static final int SLOT_BYTES = 4096;

    private final Disk disk;
    private final SlotFile slots;
    private Vote vote;
    private StorageHistory history;
    private boolean secondSlotPending;
    private @Nullable StorageException failure;

    private VoteFile(Disk disk, SlotFile slots, Vote vote, StorageHistory history) {
        this.disk = disk;
        this.slots = slots;
        this.vote = vote;
        this.history = history;
    }

    static void create(Disk disk, String group, Vote vote) throws IOException {
        SlotFile.create(disk, group, NAME, MAGIC, SLOT_BYTES, encode(vote, StorageHistory.NONE));
    }

    public static VoteFile open(Disk disk, String group) throws IOException {
        SlotFile slots = SlotFile.open(disk, Segments.path(group, NAME), MAGIC, SLOT_BYTES);
        try {
            ByteBuffer in = ByteBuffer.wrap(slots.value());
            return StorageFailures.decode(
                    slots.toString(), () -> new VoteFile(disk, slots, decode(in), decodeHistory(in)));
        } catch (CorruptionException e) {
            slots.close();
            throw e;
        }
    }

    /** Reads the history without modifying the file. */
    static StorageHistory readHistory(Disk disk, String group) throws IOException {
        String path = Segments.path(group, NAME);
        ByteBuffer in = ByteBuffer.wrap(SlotFile.read(disk, path, MAGIC, SLOT_BYTES));
        return StorageFailures.decode(path, () -> {
            var _ = decode(in);
            return decodeHistory(in);
        });
    }

    /** Returns the number of valid slots; one is sufficient. Must not run concurrently with a write. */
    static int validSlots(Disk disk, String group) throws IOException {
        return SlotFile.validSlots(disk, Segments.path(group, NAME), MAGIC, SLOT_BYTES);
    }

    /** Returns the number of valid slots, waiting for any write in progress. Thread-safe. */
    synchronized int validSlots() throws IOException {
        return SlotFile.validSlots(disk, slots.toString(), MAGIC, SLOT_BYTES);
    }

    @Override
    public Vote read() {
        return vote;
    }

    @Override
    public StorageHistory history() {
        return history;
    }

    @Override
    public synchronized void write(Vote newVote, StorageHistory newHistory) {
        writeCopy();
        boolean conflicts = newVote.epoch() == vote.epoch() && vote.isContradictedBy(newVote);
        if (newVote.epoch() < vote.epoch() || conflicts) { // [E1]
            throw new IllegalStateException("vote " + newVote + " conflicts with " + vote);
        }
        try {
            slots.writeFirst(encode(newVote, newHistory));
            vote = newVote;
            history = newHistory;
            secondSlotPending = true;
        } catch (IOException e) {
            throw failed(e);
        }
    }

    @Override
    public synchronized void writeCopy() {
        if (failure != null) {
            throw StorageFailures.stopped("the vote file", failure);
        }
        if (secondSlotPending) {
            try {
                slots.writeSecond();
                secondSlotPending = false;
            } catch (IOException e) {
                throw failed(e);
            }
        }
    }

    private StorageException failed(IOException e) {
        StorageException first = StorageFailures.of(disk, "write the vote", e);
        failure = first;
        return first;
    }

    @Override
    public void close() throws IOException {
        slots.close();
    }

    /**
     * Encodes the epoch and the candidate's name. From feature level 2, these are followed by a zero byte (which no
     * name contains), the optional storage ID and the history.
     */
    private static byte[] encode(Vote vote, StorageHistory history) {
        NodeId votedFor = vote.votedFor();
        StorageId storage = vote.storage();
        ByteBuffer bytes = ByteBuffer.allocate(SLOT_BYTES).putLong(vote.epoch());
        if (votedFor != null) {
            bytes.put(votedFor.value().getBytes(StandardCharsets.UTF_8));
        }
        if (storage != null || !history.votes().isEmpty()) {
            bytes.put((byte) 0).put((byte) (storage == null ? 0 : 1));
            if (storage != null) {
                bytes.putLong(storage.value().getMostSignificantBits())
                        .putLong(storage.value().getLeastSignificantBits());
            }
            for (StorageHistory.VoteRecord entry : history.votes()) {
                bytes.putLong(entry.epoch()).putLong(entry.nonce()).putLong(entry.end());
            }
        }
        return Arrays.copyOf(bytes.array(), bytes.position());
    }

    private static Vote decode(ByteBuffer in) {
        long epoch = in.getLong();
        int start = in.position();
        while (in.hasRemaining() && in.get(in.position()) != 0) {
            in.get();
        }
        String name = new String(in.array(), start, in.position() - start, StandardCharsets.UTF_8);
        boolean hasStorage = in.hasRemaining() && in.getShort() == 1;
        StorageId storage = hasStorage ? new StorageId(new UUID(in.getLong(), in.getLong())) : null;
        return new Vote(epoch, name.isEmpty() ? null : new NodeId(name), storage);
    }

    private static StorageHistory decodeHistory(ByteBuffer in) {
        List<StorageHistory.VoteRecord> votes = new ArrayList<>();
        while (in.hasRemaining()) {
            votes.add(new StorageHistory.VoteRecord(in.getLong(), in.getLong(), in.getLong()));
        }
        return new StorageHistory(votes, 0, 0);
    }
}
