package io.ngrid.node.state.queue;

import io.ngrid.api.OfferOptions;
import io.ngrid.node.collect.RowLayout;
import io.ngrid.node.collect.SequenceTree.Aggregator;
import io.ngrid.node.state.queue.DeliveryRecord.DeadLetter;
import io.ngrid.node.state.queue.DeliveryRecord.Status;
import java.util.Objects;
import java.util.UUID;

/** The packed form of a record. Checkpoints contain it, so the fields and their order must not change. A page lacks the columns that were appended later, which read as 0. */
final class RecordLayout implements RowLayout<DeliveryRecord> {
    private static final Status[] STATUSES = Status.values();
    private static final int STATUS_MASK = 7;
    private static final int TTL_EXEMPT = 8;
    private static final int DEAD = 16;
    private static final int UNTIMED = 32;
    private static final int LEASE_EXPIRED = 64;
    private static final int FOR_CLIENT = 128;
    private static final int LOSSES_SHIFT = 8;

    // The column of the priority also has the flags of the options.
    private static final int OPTION_FLAGS =
            ElementOptions.DAMAGED | ElementOptions.SUPERSEDED | ElementOptions.DETACHED;
    private static final int HAS_JOB = 128;
    private static final UUID NO_JOB = new UUID(0, 0);

    private static final DeadLetter ALIVE = new DeadLetter("", 0, 0, 0);

    @Override
    public Aggregator<DeliveryRecord> aggregator() {
        return Aggregator.min(DeliveryRecord::dueTime).withSecondary(DeliveryRecord::blockedOnlyFrom);
    }

    @Override
    public int fields() {
        return 14;
    }

    /** The deadline is one of the aggregator's numbers. */
    @Override
    public void write(DeliveryRecord record, Writer row) {
        DeadLetter letter = Objects.requireNonNullElse(record.deadLetter(), ALIVE);
        row.number(code(record.status())
                | (record.ttlExempt() ? TTL_EXEMPT : 0)
                | (record.deadLetter() == null ? 0 : DEAD)
                | (record.deadline() == DeliveryRecord.NO_DEADLINE ? UNTIMED : 0)
                | (record.lastError().leaseExpired() ? LEASE_EXPIRED : 0)
                | (record.lastError().forClient() ? FOR_CLIENT : 0)
                | record.lastError().losses() << LOSSES_SHIFT);
        row.number(record.attempts());
        row.number(record.receipt());
        row.string(record.node());
        row.number(record.orderingKey());
        // A column of zeros takes no space.
        row.number((record.options().priority() ^ ElementOptions.NONE.priority())
                | record.options().flags()
                | (record.options().job() == null ? 0 : HAS_JOB));
        row.number(
                record.options().expires() == DeliveryRecord.NO_DEADLINE
                        ? 0
                        : record.options().expires());
        row.string(letter.reason().isEmpty() ? null : letter.reason());
        row.number(record.reasonNumber());
        row.number(record.deadLetter() == null ? record.options().due() : letter.time());
        row.number(letter.attempts());
        row.number(letter.size());
        UUID job = Objects.requireNonNullElse(record.options().job(), NO_JOB);
        row.number(job.getMostSignificantBits());
        row.number(job.getLeastSignificantBits());
    }

    @Override
    public DeliveryRecord read(long dueTime, long blockedOnlyFrom, Reader row) {
        long flags = row.number();
        Status status = status(flags & STATUS_MASK);
        int attempts = (int) row.number();
        long receipt = row.number();
        String node = row.string();
        long orderingKey = row.number();
        long options = row.number();
        long priority = (options & ~(OPTION_FLAGS | HAS_JOB)) ^ ElementOptions.NONE.priority();
        long expires = row.number();
        if (priority < 0 || priority > OfferOptions.MAX_PRIORITY) {
            throw new IllegalArgumentException("unknown priority " + priority);
        }
        String reason = Objects.requireNonNullElse(row.string(), "");
        long reasonNumber = row.number();
        long time = row.number();
        int failures = (int) row.number();
        int size = (int) row.number();
        DeadLetter letter = (flags & DEAD) == 0 ? null : new DeadLetter(reason, reasonNumber, time, failures, size);
        UUID job = (options & HAS_JOB) == 0 ? null : new UUID(row.number(), row.number());
        long deadline = status == Status.BLOCKED ? blockedOnlyFrom : dueTime;
        return new DeliveryRecord(
                status,
                attempts,
                receipt,
                (flags & UNTIMED) == 0 ? deadline : DeliveryRecord.NO_DEADLINE,
                node,
                (flags & TTL_EXEMPT) != 0,
                letter,
                orderingKey,
                ElementOptions.of(
                        (int) priority,
                        expires == 0 ? DeliveryRecord.NO_DEADLINE : expires,
                        letter == null ? time : 0,
                        job,
                        (int) (options & OPTION_FLAGS)),
                LastError.of(
                        letter == null ? reasonNumber : 0,
                        (flags & LEASE_EXPIRED) != 0,
                        (int) (flags >>> LOSSES_SHIFT),
                        (flags & FOR_CLIENT) != 0));
    }

    @Override
    public long bytes(DeliveryRecord record) {
        DeadLetter letter = record.deadLetter();
        return (record.options().isNone() ? 64 : 104)
                + (record.options().job() == null ? 0 : 32)
                + (record.lastError().isNone() ? 0 : 24)
                + (letter == null ? 0 : 40 + (letter.reason().isEmpty() ? 0 : RowLayout.stringBytes(letter.reason())));
    }

    /** The codes are stored, so never reuse one. */
    static int code(Status status) {
        return switch (status) {
            case IN_FLIGHT -> 1;
            case DELAYED -> 2;
            case RETURNED -> 3;
            case READY -> 4;
            case BLOCKED -> 5;
        };
    }

    private static Status status(long code) {
        for (Status status : STATUSES) {
            if (code(status) == code) {
                return status;
            }
        }
        throw new IllegalArgumentException("unknown element status " + code);
    }
}
