package io.ngrid.node.state;

import io.ngrid.node.command.Outcome;
import io.ngrid.node.command.Result;
import io.ngrid.spi.LogEntry;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * The running hash of applied entries and their outcomes [R6]. It is equal on nodes that applied the same log
 * identically, and once it diverges it stays different. Nodes compare it and checkpoints store it, so its inputs and
 * algorithm must never change. Messages are excluded.
 */
final class RunningHash {
    private static final int NOTHING = 0;
    private static final int OPENED = 1;
    private static final int SETTLED = 2;
    private static final int GAP = 3;
    private static final int SESSION_UNKNOWN = 4;
    private static final int DONE = 5;
    private static final int FLAG = 6;
    private static final int POLLED = 7;
    private static final int PREVIOUS = 8;
    private static final int FAILED = 9;
    private static final int MAP_CREATED = 10;
    private static final int BATCH = 11;
    private static final int RECEIVED = 12;
    private static final int COUNT = 13;
    private static final int STEP = 14;
    private static final int OFFERED = 15;
    private static final int LOCKED = 16;
    private static final int OFFERED_EACH = 17;
    private static final int TOUCHED = 18;
    private static final int DECLARED = 19;

    private long hash;

    private RunningHash(long hash) {
        this.hash = hash;
    }

    /** Returns the hash after an entry. The outcome is null unless the entry is a command. */
    static long after(long before, LogEntry entry, @Nullable Outcome outcome) {
        RunningHash running = new RunningHash(before);
        running.add(entry.index());
        running.add(entry.epoch());
        running.add(entry.time());
        running.add(entry.kind().code());
        running.add(entry.payload());
        running.add(outcome);
        return running.hash;
    }

    private void add(@Nullable Outcome outcome) {
        switch (outcome) {
            case Outcome.Executed executed -> add(executed.result());
            case Outcome.Batch batch -> {
                add(BATCH);
                for (Outcome.Part part : batch.parts()) {
                    add(part.count());
                    add(part.outcome());
                }
            }
            case Outcome.Gap gap -> {
                add(GAP);
                add(gap.from());
            }
            case Outcome.Opened _ -> add(OPENED);
            case Outcome.Settled _ -> add(SETTLED);
            case Outcome.SessionUnknown _ -> add(SESSION_UNKNOWN);
            case null -> add(NOTHING);
        }
    }

    private void add(Result result) {
        switch (result) {
            case Result.Flag flag -> {
                add(FLAG);
                add(flag.value() ? 1 : 0);
            }
            case Result.Received received -> {
                add(RECEIVED);
                add(received.queue());
                add(received.receipt());
                add(received.sequences().size());
                received.sequences().forEach(this::add);
                received.attempts().forEach(this::add);
            }
            case Result.Offered offered -> {
                add(OFFERED);
                add(offered.verdict().code());
                add(offered.sequence());
            }
            case Result.Step step -> {
                add(STEP);
                add(step.verdict().code());
                add(step.position());
            }
            case Result.Polled polled -> {
                add(POLLED);
                add(polled.queue());
                add(polled.sequences().size());
                polled.sequences().forEach(this::add);
            }
            case Result.Previous previous -> {
                byte[] value = previous.value();
                add(PREVIOUS);
                add(previous.done() ? 1 : 0);
                add(previous.version());
                add(value == null ? 0 : 1);
                add(value == null ? new byte[0] : value);
            }
            case Result.Failed failed -> {
                add(FAILED);
                add(failed.reason().code());
            }
            case Result.MapCreated created -> {
                add(MAP_CREATED);
                add(created.keyLevel());
            }
            case Result.Count count -> {
                add(COUNT);
                add(count.value());
            }
            case Result.OfferedEach each -> {
                add(OFFERED_EACH);
                add(each.offers().size());
                each.offers().forEach(this::add);
            }
            case Result.Locked locked -> {
                add(LOCKED);
                add(locked.token());
            }
            case Result.Touched touched -> {
                add(TOUCHED);
                add(touched.missed().size());
                touched.missed().forEach(position -> add(position.longValue()));
            }
            case Result.Declared declared -> {
                add(DECLARED);
                add((declared.changes().isEmpty() ? 0 : 1) + (declared.isPartial() ? 2 : 0));
            }
            case Result.Done _, Result.Redriven _ -> {
                add(DONE); // released versions hash no field of Redriven
            }
        }
    }

    private void add(byte[] bytes) {
        CRC32C crc = new CRC32C();
        crc.update(bytes);
        add((long) bytes.length << 32 | crc.getValue());
    }

    /** Loses no information: both multiplication by an odd number and xorshift are invertible. */
    private void add(long value) {
        hash = mixed(hash, value);
    }

    static long mixed(long hash, long value) {
        long mixed = (hash ^ value) * 0x9E37_79B9_7F4A_7C15L;
        return mixed ^ mixed >>> 32;
    }
}
