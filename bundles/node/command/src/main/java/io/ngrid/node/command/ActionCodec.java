package io.ngrid.node.command;

import io.ngrid.spi.FeatureLevel;
import io.ngrid.spi.ReplayLevels;
import io.ngrid.spi.gateway.Mark;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Opcodes and decoding of an {@link Action}. Opcodes are stored and sent, so never reuse one. */
public final class ActionCodec {
    private static final boolean BATCHABLE = true;
    private static final boolean ALONE = false;
    private static final MapAction.Condition[] CONDITIONS = MapAction.Condition.values();

    /** The stored code of each action, its minimum feature level, and whether it may share an entry with other operations. */
    public enum Opcode {
        CREATE_QUEUE(1, ReplayLevels.FIRST, ALONE),
        CREATE_MAP(2, ReplayLevels.FIRST, ALONE),
        OFFER(3, ReplayLevels.FIRST, BATCHABLE),
        POLL(4, ReplayLevels.FIRST, BATCHABLE),
        CLEAR(5, ReplayLevels.FIRST, ALONE),
        PUT(6, ReplayLevels.FIRST, BATCHABLE),
        PUT_ALL(7, ReplayLevels.FIRST, ALONE),
        REMOVE(8, ReplayLevels.FIRST, BATCHABLE),
        CLEAR_MAP(9, ReplayLevels.FIRST, ALONE),
        MOVE(10, Action.SECOND_LEVEL, ALONE),
        DEFINE_QUEUE(11, Action.SECOND_LEVEL, ALONE),
        DEFINE_MAP(12, Action.SECOND_LEVEL, ALONE),
        DELETE_QUEUE(13, Action.SECOND_LEVEL, ALONE),
        DELETE_MAP(14, Action.SECOND_LEVEL, ALONE),
        CREATE_QUEUE_WITH_DELIVERIES(15, ReplayLevels.DELIVERIES, ALONE),
        DEFINE_QUEUE_WITH_DELIVERIES(16, ReplayLevels.DELIVERIES, ALONE),
        CREATE_MAP_WITH_TTL(17, ReplayLevels.DELIVERIES, ALONE),
        DEFINE_MAP_WITH_TTL(18, ReplayLevels.DELIVERIES, ALONE),
        RESTORE_ELEMENTS(19, ReplayLevels.FULL_RESTORE, ALONE),
        RESTORE_ENTRIES(20, ReplayLevels.FULL_RESTORE, ALONE),
        RESTORE_PRODUCERS(21, ReplayLevels.FULL_RESTORE, ALONE),
        RECEIVE(32, ReplayLevels.DELIVERIES, BATCHABLE),
        ACK(33, ReplayLevels.DELIVERIES, BATCHABLE),
        NACK(34, ReplayLevels.DELIVERIES, BATCHABLE),
        EXTEND(35, ReplayLevels.DELIVERIES, BATCHABLE),
        REJECT(36, ReplayLevels.DELIVERIES, BATCHABLE),
        OFFER_DELAYED(37, ReplayLevels.DELIVERIES, BATCHABLE),
        REDRIVE(38, ReplayLevels.DELIVERIES, ALONE),
        IDEMPOTENT(39, ReplayLevels.DELIVERIES, ALONE),
        ATOMICALLY(40, ReplayLevels.DELIVERIES, ALONE),
        ADD_DEAD_LETTERS(41, ReplayLevels.DELIVERIES, ALONE),
        PUT_WITH_TTL(42, ReplayLevels.DELIVERIES, ALONE),
        REDRIVE_PAGE(48, ReplayLevels.PAGED_REDRIVE, ALONE),
        DELETE_ELEMENT(49, ReplayLevels.ELEMENTS, ALONE),
        RETRY_ELEMENT(50, ReplayLevels.ELEMENTS, ALONE),
        DELIVER_ELEMENT(51, ReplayLevels.ELEMENTS, ALONE),
        MOVE_ELEMENT(52, ReplayLevels.ELEMENTS, ALONE),
        PAUSE(53, ReplayLevels.ELEMENTS, ALONE),
        OFFER_WITH(56, ReplayLevels.OFFER_OPTIONS, BATCHABLE),
        CANCEL_ELEMENT(57, ReplayLevels.OFFER_OPTIONS, ALONE),
        RESTORE_KEYS(58, ReplayLevels.OFFER_OPTIONS, ALONE),
        PUT_WITH_EXPIRY(59, ReplayLevels.MAP_EXPIRY, ALONE),
        ACQUIRE_LOCK(60, ReplayLevels.LOCKS, ALONE),
        RENEW_LOCK(61, ReplayLevels.LOCKS, ALONE),
        RELEASE_LOCK(62, ReplayLevels.LOCKS, ALONE),
        CHECK_LOCK(63, ReplayLevels.LOCKS, ALONE),
        RAISE_TOKENS(64, ReplayLevels.LOCKS, ALONE),
        BREAK_LOCK(65, ReplayLevels.LOCK_BREAKING, ALONE),
        RECEIVE_CHOSEN(66, ReplayLevels.CHOSEN_RECEIVES, BATCHABLE),
        RECEIVE_FOLLOWING(67, ReplayLevels.CHOSEN_RECEIVES, BATCHABLE),
        OFFER_EACH(68, ReplayLevels.LARGE_STEPS, ALONE),
        CREATE_TEMPORARY(69, ReplayLevels.TOPICS, ALONE),
        RENEW_TEMPORARY(70, ReplayLevels.TOPICS, ALONE),
        CREATE_SUBSCRIPTION(71, ReplayLevels.PROVENANCE, ALONE),
        DELETE_SUBSCRIPTION(72, ReplayLevels.PROVENANCE, ALONE),
        ABANDON(73, ReplayLevels.CLIENT_FAILOVER, BATCHABLE),
        RECORD_MARK(74, ReplayLevels.CLIENT_FAILOVER, ALONE),
        FENCE(75, ReplayLevels.CLIENT_FAILOVER, ALONE),
        CHECK_CODEC(76, ReplayLevels.CLIENT_FAILOVER, ALONE),
        SEND_DEAD_LETTER(77, ReplayLevels.CONVENTIONS, ALONE),
        BULK(80, ReplayLevels.DIAGNOSIS, ALONE),
        ADD(81, ReplayLevels.COORDINATION, ALONE),
        HOLD(82, ReplayLevels.COORDINATION, ALONE),
        TOUCH(83, ReplayLevels.COORDINATION, ALONE),
        AWAIT_LOCK(84, ReplayLevels.LOCK_QUEUES, ALONE),
        RETURN_DAMAGED(85, ReplayLevels.DAMAGED_ELEMENTS, ALONE),
        HOLD_OWNED(86, ReplayLevels.ENTRY_OWNERS, ALONE),
        RENEW_OWNERS(87, ReplayLevels.ENTRY_OWNERS, ALONE),
        RELEASE_OWNER(88, ReplayLevels.ENTRY_OWNERS, ALONE),
        RETURN_POLLED(89, ReplayLevels.RETURNED_POLLS, ALONE),
        NACK_WITH_TRACE(90, ReplayLevels.STACK_TRACES, BATCHABLE),
        REJECT_WITH_TRACE(91, ReplayLevels.STACK_TRACES, BATCHABLE),
        DECLARE_QUEUE(92, ReplayLevels.DECLARATIONS, ALONE),
        DECLARE_MAP(93, ReplayLevels.DECLARATIONS, ALONE),
        RETURN_REST(94, ReplayLevels.KEPT_PLACES, ALONE),
        RESTORE_DECLARATIONS(95, ReplayLevels.DECLARATIONS, ALONE),
        RELEASE(96, ReplayLevels.FAIR_QUEUES, BATCHABLE),
        RAISE_NUMBERS(97, FeatureLevel.RAISED_SEQUENCES, ALONE),
        DECLARE_QUEUE_WITH_NODES(98, FeatureLevel.SAFE_DECLARATIONS, ALONE),
        DECLARE_MAP_WITH_NODES(99, FeatureLevel.SAFE_DECLARATIONS, ALONE),
        CANCEL_JOB(100, FeatureLevel.JOBS, BATCHABLE);

        private static final @Nullable Opcode[] BY_CODE = new Opcode[256];

        static {
            for (Opcode opcode : values()) {
                if (BY_CODE[opcode.code] != null) {
                    throw new AssertionError("duplicate opcode " + opcode.code);
                }
                BY_CODE[opcode.code] = opcode;
            }
        }

        final int code;
        final int level;
        final boolean batchable;

        Opcode(int code, int level, boolean batchable) {
            this.code = code;
            this.level = level;
            this.batchable = batchable;
        }
    }

    private ActionCodec() {}

    /**
     * Reads an action.
     *
     * @throws IllegalArgumentException if it is malformed
     */
    public static Action read(ByteReader in) {
        return read(opcode(in), in);
    }

    private static Opcode opcode(ByteReader in) {
        int code = in.u8();
        Opcode opcode = Opcode.BY_CODE[code];
        if (opcode == null) {
            throw new IllegalArgumentException("unknown action code " + code);
        }
        return opcode;
    }

    private static Action read(Opcode opcode, ByteReader in) {
        return switch (opcode) { // no default, so that a new opcode needs a case
            case CREATE_QUEUE -> new CatalogAction.CreateQueue(SettingsCodec.readQueue(in));
            case CREATE_MAP -> new CatalogAction.CreateMap(SettingsCodec.readMap(in));
            case OFFER -> new QueueAction.Offer(in.string(), in.arrays());
            case POLL -> new QueueAction.Poll(in.string(), in.integer());
            case CLEAR -> new QueueAction.Clear(in.string());
            case PUT ->
                new MapAction.Put(
                        in.string(),
                        in.bytes(),
                        in.bytes(),
                        in.constant("condition", CONDITIONS, ActionCodec::conditionCode),
                        in.varint());
            case PUT_ALL -> new MapAction.PutAll(in.string(), in.arrays(), in.arrays());
            case REMOVE -> new MapAction.Remove(in.string(), in.bytes(), in.bool() ? in.varint() : null);
            case CLEAR_MAP -> new MapAction.ClearMap(in.string());
            case MOVE -> new QueueAction.Move(in.string(), in.varint(), in.string(), in.arrays());
            case DEFINE_QUEUE -> new CatalogAction.DefineQueue(SettingsCodec.readQueue(in), in.bool());
            case DEFINE_MAP -> new CatalogAction.DefineMap(SettingsCodec.readMap(in), in.bool());
            case DELETE_QUEUE -> new CatalogAction.DeleteQueue(in.string(), in.string(), in.bool());
            case DELETE_MAP -> new CatalogAction.DeleteMap(in.string(), in.bool());
            case CREATE_QUEUE_WITH_DELIVERIES -> new CatalogAction.CreateQueue(SettingsCodec.readExtendedQueue(in));
            case DEFINE_QUEUE_WITH_DELIVERIES ->
                new CatalogAction.DefineQueue(SettingsCodec.readExtendedQueue(in), in.bool());
            case CREATE_MAP_WITH_TTL -> new CatalogAction.CreateMap(SettingsCodec.readExtendedMap(in));
            case DEFINE_MAP_WITH_TTL -> new CatalogAction.DefineMap(SettingsCodec.readExtendedMap(in), in.bool());
            case RESTORE_ELEMENTS -> new RestoreAction.AddElements(in.string(), items(in, SavedElement::read));
            // From level 15, one without entries marks an empty map as loaded [L3].
            case RESTORE_ENTRIES -> new RestoreAction.PutEntries(in.string(), items(in, 0, SavedEntry::read));
            case RESTORE_PRODUCERS -> new RestoreAction.MergeProducers(items(in, SavedProducer::read));
            case RECEIVE -> {
                String queue = in.string();
                int max = in.integer();
                long lease = in.varint();
                yield new DeliveryAction.Receive(queue, max, leaseNanos(lease), isForClient(lease));
            }
            case ABANDON ->
                new DeliveryAction.Abandon(
                        delivery(in),
                        in.constant("cause", DeliveryAction.Abandon.Cause.values(), cause -> cause.code),
                        in.varint());
            case RECORD_MARK -> new CompositeAction.RecordMark(new Mark(in.uuid(), in.varint()));
            case FENCE -> new CompositeAction.Fence(new Mark(in.uuid(), in.varint()));
            case CHECK_CODEC -> new CompositeAction.CheckCodec(in.string(), in.string());
            case ACK -> new DeliveryAction.Ack(delivery(in));
            case NACK -> new DeliveryAction.Nack(delivery(in), in.varint(), in.bool(), in.string());
            case EXTEND -> new DeliveryAction.Extend(delivery(in), in.varint());
            case REJECT -> new DeliveryAction.Reject(delivery(in), in.string());
            case RELEASE -> new DeliveryAction.Release(delivery(in), in.varint());
            case NACK_WITH_TRACE ->
                ((DeliveryAction.Nack) read(Opcode.NACK, in)).withStackTrace(FailureText.readStackTrace(in));
            case REJECT_WITH_TRACE ->
                ((DeliveryAction.Reject) read(Opcode.REJECT, in)).withStackTrace(FailureText.readStackTrace(in));
            case OFFER_DELAYED -> new QueueAction.OfferDelayed(in.string(), in.arrays(), in.varint());
            case REDRIVE_PAGE -> new DeliveryAction.RedrivePage(in.string(), in.integer(), in.varint(), in.varint());
            case REDRIVE -> new DeliveryAction.Redrive(in.string(), in.integer());
            case ADD_DEAD_LETTERS -> new DeliveryAction.AddDeadLetters(in.string(), in.arrays(), in.string());
            case SEND_DEAD_LETTER -> new DeliveryAction.SendDeadLetter(in.string(), in.slice());
            case DELETE_ELEMENT -> new ElementAction.Delete(in.string(), in.varint());
            case RETRY_ELEMENT -> new ElementAction.Retry(in.string(), in.varint());
            case DELIVER_ELEMENT -> new ElementAction.DeliverNow(in.string(), in.varint());
            case MOVE_ELEMENT -> new ElementAction.Move(in.string(), in.varint(), in.varint(), in.string(), in.bytes());
            case RETURN_DAMAGED -> new ElementAction.ReturnDamaged(in.string(), in.sequences());
            case RETURN_POLLED -> new ElementAction.ReturnPolled(in.string());
            case RETURN_REST -> new ElementAction.ReturnRest(in.string(), in.varint(), in.sequences());
            case BULK -> ElementAction.Bulk.read(in);
            case PAUSE -> new ElementAction.Pause(in.string(), in.bool());
            case PUT_WITH_TTL -> putWithTtl(in);
            case PUT_WITH_EXPIRY ->
                new MapAction.PutWithExpiry((MapAction.Put) read(Opcode.PUT, in), in.varint(), in.bool());
            case ADD -> new MapAction.Add(in.string(), in.bytes(), in.varint(), in.varint(), in.bool());
            case HOLD -> new MapAction.Hold((MapAction.Put) read(Opcode.PUT, in), in.varint());
            case TOUCH -> new MapAction.Touch(in.string(), MapAction.Touch.readLeases(in));
            case HOLD_OWNED -> new OwnerAction.Hold((MapAction.Put) read(Opcode.PUT, in), OwnerAction.readOwner(in));
            case RENEW_OWNERS -> OwnerAction.Renew.read(in);
            case RELEASE_OWNER -> new OwnerAction.Release(in.string(), in.uuid());
            case OFFER_WITH -> QueueAction.OfferWith.read(in);
            case CANCEL_ELEMENT -> new ElementAction.Cancel(in.string(), in.varint());
            case CANCEL_JOB -> new ElementAction.CancelJob(in.string(), in.uuid());
            case RESTORE_KEYS ->
                new RestoreAction.AddKeys(in.string(), items(in, key -> new SavedKey(key.uuid(), key.varint())));
            case ACQUIRE_LOCK -> new LockAction.Acquire(in.string(), in.uuid(), in.string(), in.varint());
            case AWAIT_LOCK -> new LockAction.Await((LockAction.Acquire) read(Opcode.ACQUIRE_LOCK, in), in.bool());
            case RENEW_LOCK -> new LockAction.Renew(in.string(), in.varint(), in.varint());
            case RELEASE_LOCK -> new LockAction.Release(in.string(), in.varint());
            case CHECK_LOCK -> new LockAction.Check(in.string(), in.varint());
            case RAISE_NUMBERS -> new RestoreAction.RaiseNumbers(in.varint());
            case RAISE_TOKENS -> new LockAction.RaiseTokens(in.varint());
            case BREAK_LOCK -> new LockAction.Break(in.string(), in.varint());
            case RECEIVE_CHOSEN -> {
                String queue = in.string();
                List<Long> sequences = in.list(count(in), ByteReader::varint);
                long lease = in.varint();
                yield new DeliveryAction.ReceiveChosen(queue, sequences, leaseNanos(lease), isForClient(lease));
            }
            case RECEIVE_FOLLOWING -> {
                String queue = in.string();
                List<DeliveryRef> held = in.list(count(in), ActionCodec::delivery);
                int max = in.integer();
                long lease = in.varint();
                yield new DeliveryAction.ReceiveFollowing(queue, held, max, leaseNanos(lease), isForClient(lease));
            }
            case OFFER_EACH ->
                new CompositeAction.OfferEach(
                        in.list(count(in), offer -> (QueueAction.OfferWith) read(Opcode.OFFER_WITH, offer)));
            case CREATE_TEMPORARY ->
                new CatalogAction.CreateTemporary(SettingsCodec.readExtendedQueue(in), in.varint());
            case RENEW_TEMPORARY -> new CatalogAction.RenewTemporary(in.strings(), in.varint());
            case CREATE_SUBSCRIPTION ->
                new CatalogAction.CreateSubscription(
                        SettingsCodec.readExtendedQueue(in), in.bool() ? SettingsCodec.readProvenance(in) : null);
            case DELETE_SUBSCRIPTION -> new CatalogAction.DeleteSubscription(in.string(), in.varint());
            case DECLARE_QUEUE, DECLARE_QUEUE_WITH_NODES ->
                new DeclarationAction.DeclareQueue(
                        SettingsCodec.readExtendedQueue(in), Declaration.read(in, opcode != Opcode.DECLARE_QUEUE));
            case DECLARE_MAP, DECLARE_MAP_WITH_NODES ->
                new DeclarationAction.DeclareMap(
                        SettingsCodec.readExtendedMap(in), Declaration.read(in, opcode != Opcode.DECLARE_MAP));
            case RESTORE_DECLARATIONS ->
                new DeclarationAction.Restore(in.bool(), in.string(), DeclarationRecord.read(in));
            case IDEMPOTENT -> new CompositeAction.Idempotent(in.string(), in.varint(), part(in, true));
            case ATOMICALLY -> new CompositeAction.Atomically(in.list(count(in), ActionCodec::condition), steps(in));
        };
    }

    /** Whether the work of an action is proportional to its size, without decoding it. False for an unknown code. */
    static boolean isCheap(int code) {
        Opcode opcode = Opcode.BY_CODE[code];
        return opcode != null && (opcode.batchable || opcode == Opcode.ATOMICALLY || opcode == Opcode.ADD);
    }

    static int conditionCode(MapAction.Condition condition) {
        return switch (condition) {
            case ALWAYS -> 1;
            case ABSENT -> 2;
            case PRESENT -> 3;
            case VERSION -> 4;
        };
    }

    private static Action putWithTtl(ByteReader in) {
        long ttlNanos = in.varint();
        Opcode opcode = opcode(in);
        if (opcode != Opcode.PUT) {
            throw new IllegalArgumentException("action " + opcode + " cannot have a TTL");
        }
        return new MapAction.PutWithTtl((MapAction.Put) read(opcode, in), ttlNanos);
    }

    private static boolean isForClient(long encodedLease) {
        return encodedLease > DeliveryAction.FOR_CLIENT;
    }

    private static long leaseNanos(long encodedLease) {
        return isForClient(encodedLease) ? encodedLease - DeliveryAction.FOR_CLIENT : encodedLease;
    }

    private static DeliveryRef delivery(ByteReader in) {
        return new DeliveryRef(in.string(), in.varint(), in.varint(), in.varint());
    }

    private static CompositeAction.Condition condition(ByteReader in) {
        return new CompositeAction.Condition(in.string(), in.bytes(), in.varint());
    }

    /** Marks and codec checks do not count, so that a client's transaction has the same limit as any other step. */
    private static List<Action> steps(ByteReader in) {
        List<Action> steps = in.list(checked(in.integer(), 2 * DeliveryAction.MAX_STEPS), step -> part(step, false));
        checked(steps.size(), (int)
                steps.stream().filter(CompositeAction.Atomically::isGuard).count());
        return steps;
    }

    private static int count(ByteReader in) {
        return checked(in.integer(), 0);
    }

    private static int checked(int count, int extra) {
        if (count < 0 || count > DeliveryAction.MAX_STEPS + extra) {
            throw new IllegalArgumentException(
                    count + " conditions or steps in one action; the limit is " + DeliveryAction.MAX_STEPS);
        }
        return count;
    }

    /** Reads a nested action. The opcode is checked first, which bounds the nesting depth. */
    private static Action part(ByteReader in, boolean inIdempotent) {
        Opcode opcode = opcode(in);
        boolean allowed = switch (opcode) {
            case OFFER, OFFER_DELAYED -> true;
            case ATOMICALLY -> inIdempotent;
            case ACK,
                    PUT,
                    REMOVE,
                    OFFER_WITH,
                    CANCEL_JOB,
                    PUT_WITH_EXPIRY,
                    ADD,
                    CHECK_LOCK,
                    RECORD_MARK,
                    CHECK_CODEC,
                    SEND_DEAD_LETTER -> !inIdempotent;
            default -> false;
        };
        if (!allowed) {
            throw new IllegalArgumentException("action " + opcode + " cannot be nested here");
        }
        return read(opcode, in);
    }

    private static <T> List<T> items(ByteReader in, Function<ByteReader, T> item) {
        return items(in, 1, item);
    }

    private static <T> List<T> items(ByteReader in, int min, Function<ByteReader, T> item) {
        int count = in.integer();
        RestoreAction.checkRange("number of restored items", count, min, RestoreAction.MAX_ITEMS);
        return in.list(count, item);
    }
}
