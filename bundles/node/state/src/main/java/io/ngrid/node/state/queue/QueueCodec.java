package io.ngrid.node.state.queue;

import io.ngrid.api.OfferOptions;
import io.ngrid.api.QueueSettings;
import io.ngrid.node.collect.PackedMapCodec;
import io.ngrid.node.collect.SequenceSet;
import io.ngrid.node.collect.SequenceTree.Node;
import io.ngrid.node.command.Blocks;
import io.ngrid.node.command.ByteReader;
import io.ngrid.node.command.ByteWriter;
import io.ngrid.node.command.SettingsCodec;
import io.ngrid.node.state.queue.DeliveryRecord.DeadLetter;
import io.ngrid.node.state.queue.DeliveryRecord.Status;
import io.ngrid.spi.gateway.Provenance;
import io.ngrid.spi.settings.Settings;
import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;

/**
 * Binary encoding of a queue with its delivery state, in {@link Blocks}: a header, then one block for
 * each ready run except the last, for each record, and for each block of sizes, then the deduplication keys. The packed encoding of level 10
 * has {@linkplain PackedMapCodec pages} instead of the blocks of runs, records and sizes. A fair queue ends with its {@linkplain FairnessCodec turns}.
 */
public final class QueueCodec {
    private static final Status[] STATUSES = Status.values();

    /** Every checkpoint writes all deduplication keys, so they are packed at a fixed size. */
    private static final int KEYS_PER_BLOCK = 1_024;

    private static final int KEY_BYTES = 32;

    /** The runs, the leases, the other records, the numbers of the reasons, the ranked elements of each priority, the two of {@link WaitIndex}, and the sizes. */
    private static final int PACKED_MAPS = 7 + OfferOptions.MAX_PRIORITY + 1;

    private final boolean packed;

    /** Whether it is the encoding of level 15, which has the lateness of grants and the state of fair queues. */
    private final boolean withFairness;

    /** Interns node IDs. */
    private final Map<String, String> nodes = new HashMap<>();

    public QueueCodec(boolean packed, boolean withFairness) {
        this.packed = packed;
        this.withFairness = withFairness;
    }

    /** Writes a queue without delivery state, as one block. */
    public static void writePlain(DataOutput out, ReadOnlyQueue queue) throws IOException {
        Blocks.write(out, block -> {
            block.varint(queue.created());
            SettingsCodec.write(block, queue.settings());
            block.varint(QueueState.of(queue).head());
            block.varint(queue.tail());
            block.varint(queue.offered());
            block.varint(queue.polled());
        });
    }

    public static QueueState readPlain(DataInput in) throws IOException {
        ByteReader block = Blocks.read(in);
        try {
            QueueState queue = new QueueState(
                    block.varint(),
                    SettingsCodec.readQueue(block),
                    block.varint(),
                    block.varint(),
                    block.varint(),
                    block.varint());
            block.end();
            return queue;
        } catch (IllegalStateException e) {
            throw new IllegalArgumentException(e.getMessage(), e);
        }
    }

    public void write(DataOutput out, ReadOnlyQueue queue) throws IOException {
        DeliveryState deliveries = DeliveryState.of(queue);
        Blocks.write(out, block -> {
            block.varint(queue.created());
            SettingsCodec.writeExtended(block, queue.settings());
            block.varint(QueueState.of(queue).head());
            block.varint(queue.tail());
            block.varint(queue.offered());
            block.varint(queue.polled());
            block.optionalString(queue.deadLetters());
            block.optionalString(queue.origin());
            block.varint(deliveries.totals().receipts());
            block.varint(deliveries.totals().acked());
            block.varint(deliveries.totals().expired());
            block.varint(deliveries.totals().redelivered());
            block.varint(deliveries.scan().expiredBelow());
            block.varint(deliveries.offerTimes().resolution());
            block.longs(boxed(deliveries.offerTimes().sequences()));
            block.longs(boxed(deliveries.offerTimes().times()));
            if (packed) {
                block.varint(queue.totalSize());
                block.varint(deliveries.records().reasons().last());
                if (queue.isTemporary()) {
                    block.varint(queue.ownerDeadline());
                }
                if (Settings.DELIVERY_RATE.isSet(queue.settings().deliveries())) {
                    block.varint(deliveries.grants().place());
                }
                if (withFairness) {
                    block.fixed(deliveries.grants().lateness());
                    block.bool(deliveries.fairness().conversion().firstPass());
                    block.varint(deliveries.fairness().conversion().from());
                }
            } else {
                block.varint(deliveries.early().lengths().size());
                block.varint(deliveries.records().size());
                block.varint(SizeBlocks.count(deliveries.sizes()));
            }
            // Trailing fields are omitted while they are unused, so that older releases can read the block.
            Provenance provenance = queue.provenance();
            boolean counted = deliveries.dedup().size() > 0 || provenance != null;
            if (queue.isPaused() || counted) {
                block.bool(queue.isPaused());
            }
            if (counted) {
                block.varint(deliveries.dedup().size());
            }
            if (deliveries.dedup().size() > 0) {
                block.varint(deliveries.dedup().shift());
            }
            if (provenance != null) {
                SettingsCodec.write(block, provenance);
            }
        });
        if (packed) {
            writePages(out, deliveries);
        } else {
            writeBlocks(out, deliveries);
        }
        write(out, deliveries.dedup());
        if (queue.isFair()) {
            FairnessCodec.write(out, deliveries.fairness());
        }
    }

    private static void writePages(DataOutput out, DeliveryState deliveries) throws IOException {
        PackedMapCodec.write(out, deliveries.early().lengths());
        PackedMapCodec.write(out, deliveries.records().leases());
        PackedMapCodec.write(out, deliveries.records().others());
        PackedMapCodec.write(out, deliveries.records().reasons().live().lengths());
        for (SequenceSet ranked : deliveries.records().options().byPriority()) {
            PackedMapCodec.write(out, ranked.lengths());
        }
        PackedMapCodec.write(out, deliveries.records().waits().retrying().lengths());
        PackedMapCodec.write(out, deliveries.records().waits().dueTimes());
        PackedMapCodec.write(out, deliveries.sizes().bySequence());
    }

    private static void writeBlocks(DataOutput out, DeliveryState deliveries) throws IOException {
        for (Node<Long> run : deliveries.early().lengths()) {
            Blocks.write(out, block -> {
                block.varint(run.key);
                block.varint(run.value);
            });
        }
        for (Node<DeliveryRecord> record : deliveries.records()) {
            Blocks.write(out, block -> write(block, record.key, record.value));
        }
        SizeBlocks.write(out, deliveries.sizes());
    }

    private static void write(DataOutput out, DedupKeys keys) throws IOException {
        Iterator<DedupKeys.Entry> entries = keys.byAge().iterator();
        for (long left = keys.size(); left > 0; left -= KEYS_PER_BLOCK) {
            ByteBuffer block = ByteBuffer.allocate((int) Math.min(left, KEYS_PER_BLOCK) * KEY_BYTES);
            while (block.hasRemaining()) {
                DedupKeys.Entry entry = entries.next();
                block.putLong(entry.key().getMostSignificantBits())
                        .putLong(entry.key().getLeastSignificantBits())
                        .putLong(entry.sequence())
                        .putLong(keys.logTime(entry));
            }
            out.writeInt(block.capacity());
            out.write(block.array());
        }
    }

    private static void write(ByteWriter out, long sequence, DeliveryRecord record) {
        out.varint(sequence);
        out.u8(RecordLayout.code(record.status()));
        out.varint(record.attempts());
        out.varint(record.receipt());
        out.varint(record.deadline());
        out.optionalString(record.node());
        out.bool(record.ttlExempt());
        DeadLetter letter = record.deadLetter();
        out.bool(letter != null);
        if (letter != null) {
            out.string(letter.reason());
            out.varint(letter.time());
            out.varint(letter.attempts());
            out.varint(letter.size());
        }
        if (record.orderingKey() != 0) {
            out.fixed(record.orderingKey());
        }
    }

    /**
     * @param size the number of elements, in the packed encoding
     * @param runs like {@code records} and {@code sizes}, a number of blocks; 0 in the packed encoding
     */
    private record Header(QueueState queue, long size, long runs, long records, long sizes, long keys) {}

    public QueueState read(DataInput in) throws IOException {
        Header header = header(Blocks.read(in));
        DeliveryState deliveries = packed ? readPages(in, header.queue().deliveries()) : readBlocks(in, header);
        DedupKeys keys = deliveries.dedup();
        for (long left = header.keys(); left > 0; left -= KEYS_PER_BLOCK) {
            ByteReader block = Blocks.read(in);
            for (long i = Math.min(left, KEYS_PER_BLOCK); i > 0; i--) {
                keys = keys.with(block.uuid(), block.fixed(), block.fixed());
            }
            block.end();
        }
        try {
            deliveries = header.queue().isFair() ? deliveries.with(FairnessCodec.read(in, deliveries)) : deliveries;
            return header.queue().with(deliveries.with(keys));
        } catch (IllegalStateException e) {
            throw new IllegalArgumentException(e.getMessage(), e);
        }
    }

    private static DeliveryState readPages(DataInput in, DeliveryState empty) throws IOException {
        SequenceSet early = readSet(in);
        Records records = new Records(
                PackedMapCodec.read(in, Records.NONE.leases()),
                PackedMapCodec.read(in, Records.NONE.others()),
                Reasons.of(readSet(in), empty.records().reasons().last()),
                readRanked(in),
                new WaitIndex(
                        readSet(in),
                        PackedMapCodec.read(in, WaitIndex.NONE.dueTimes()),
                        SequenceSet.NONE,
                        DetachedKeys.NONE),
                JobIndex.NONE);
        ElementSizes sizes = new ElementSizes(PackedMapCodec.read(in, ElementSizes.NONE.bySequence()));
        return empty.withEarly(early).withLoaded(records).with(sizes);
    }

    private static OptionIndex readRanked(DataInput in) throws IOException {
        List<SequenceSet> byPriority = new ArrayList<>();
        while (byPriority.size() <= OfferOptions.MAX_PRIORITY) {
            byPriority.add(readSet(in));
        }
        return OptionIndex.of(byPriority);
    }

    private static SequenceSet readSet(DataInput in) throws IOException {
        return new SequenceSet(PackedMapCodec.read(in, SequenceSet.NONE.lengths()));
    }

    private DeliveryState readBlocks(DataInput in, Header header) throws IOException {
        SequenceSet early = SequenceSet.NONE;
        for (long left = header.runs(); left > 0; left--) {
            ByteReader block = Blocks.read(in);
            early = early.with(block.varint(), block.varint());
            block.end();
        }
        DeliveryState deliveries = header.queue().deliveries().withEarly(early);
        for (long left = header.records(); left > 0; left--) {
            ByteReader block = Blocks.read(in);
            deliveries = deliveries.with(block.varint(), record(block));
            block.end();
        }
        ElementSizes sizes = ElementSizes.NONE;
        for (long left = header.sizes(); left > 0; left--) {
            sizes = SizeBlocks.read(Blocks.read(in), sizes);
        }
        return deliveries.with(sizes);
    }

    /** A queue's name and number of elements. */
    public record Summary(String name, long size) {}

    /** Counts a queue's elements without building its state. */
    public Summary summarize(DataInput in) throws IOException {
        Header header = header(Blocks.read(in));
        long size = packed ? header.size() : header.queue().size();
        for (int i = 0; packed && i < PACKED_MAPS; i++) {
            PackedMapCodec.skip(in);
        }
        for (long left = header.runs(); left > 0; left--) {
            ByteReader run = Blocks.read(in);
            run.varint();
            size += run.varint();
        }
        for (long left = header.records(); left > 0; left--) {
            ByteReader record = Blocks.read(in);
            record.varint();
            size += status(record) == Status.READY ? 0 : 1;
        }
        for (long left = header.sizes() + (header.keys() + KEYS_PER_BLOCK - 1) / KEYS_PER_BLOCK; left > 0; left--) {
            Blocks.read(in);
        }
        if (header.queue().isFair()) {
            FairnessCodec.skip(in);
        }
        return new Summary(header.queue().settings().name(), size);
    }

    private Header header(ByteReader block) {
        long created = block.varint();
        QueueSettings settings = SettingsCodec.readExtendedQueue(block);
        long head = block.varint();
        long tail = block.varint();
        long offered = block.varint();
        long polled = block.varint();
        String deadLetters = block.optionalString();
        String origin = block.optionalString();
        Totals totals = new Totals(block.varint(), block.varint(), block.varint(), block.varint());
        long expiredBelow = block.varint();
        long resolution = block.varint();
        OfferTimes offerTimes = OfferTimes.of(unboxed(block.longs()), unboxed(block.longs()), resolution);
        DeliveryState deliveries = DeliveryState.NONE.with(totals).with(new ExpiryScan(offerTimes, expiredBelow));
        try {
            QueueState queue = new QueueState(
                    created, settings, head, tail, offered, polled, deliveries, deadLetters, origin, null);
            long size = packed ? block.varint() : 0;
            Reasons reasons = Reasons.of(SequenceSet.NONE, packed ? block.varint() : 0);
            long owned = queue.isTemporary() ? block.varint() : DeliveryRecord.NO_DEADLINE;
            long lastGrant = Settings.DELIVERY_RATE.isSet(settings.deliveries()) ? block.varint() : 0;
            Grants grants = new Grants(lastGrant, withFairness ? block.fixed() : 0);
            KeyConversion conversion =
                    withFairness ? new KeyConversion(block.bool(), block.varint()) : KeyConversion.DONE;
            long runs = packed ? 0 : block.varint();
            long records = packed ? 0 : block.varint();
            long sizes = packed ? 0 : block.varint();
            boolean paused = block.remaining() > 0 && block.bool();
            long keys = block.remaining() > 0 ? block.varint() : 0;
            DedupKeys dedup = DedupKeys.NONE.shifted(keys > 0 ? block.varint() : 0);
            Provenance provenance = block.remaining() > 0 ? SettingsCodec.readProvenance(block) : null;
            block.end();
            return new Header(
                    queue.withProvenance(provenance)
                            .with(deliveries
                                    .with(new Controls(paused, owned, grants))
                                    .with(Fairness.of(settings.deliveries()).with(conversion))
                                    .with(dedup)
                                    .with(reasons)),
                    size,
                    runs,
                    records,
                    sizes,
                    keys);
        } catch (IllegalStateException e) {
            throw new IllegalArgumentException(e.getMessage(), e);
        }
    }

    private DeliveryRecord record(ByteReader block) {
        Status status = status(block);
        int attempts = block.integer();
        long receipt = block.varint();
        long deadline = block.varint();
        String node = block.optionalString();
        boolean ttlExempt = block.bool();
        DeadLetter letter =
                block.bool() ? new DeadLetter(block.string(), block.varint(), block.integer(), block.integer()) : null;
        String interned = node == null ? null : nodes.computeIfAbsent(node, name -> name);
        return new DeliveryRecord(
                status,
                attempts,
                receipt,
                deadline,
                interned,
                ttlExempt,
                letter,
                block.remaining() > 0 ? block.fixed() : 0);
    }

    private static Status status(ByteReader in) {
        return in.constant("element status", STATUSES, RecordLayout::code);
    }

    private static List<Long> boxed(long[] values) {
        return Arrays.stream(values).boxed().toList();
    }

    private static long[] unboxed(List<Long> values) {
        return values.stream().mapToLong(Long::longValue).toArray();
    }
}
