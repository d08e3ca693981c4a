package io.ngrid.node.state;

import io.ngrid.api.DeliverySettings;
import io.ngrid.api.MapSettings;
import io.ngrid.api.QueueSettings;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/** Opcodes and decoding of an {@link Action}. The codes are stored and sent; never reuse one. */
public final class ActionCodec {
    static final int CREATE_QUEUE = 1;
    static final int CREATE_MAP = 2;
    static final int OFFER = 3;
    static final int POLL = 4;
    static final int CLEAR = 5;
    static final int PUT = 6;
    static final int PUT_ALL = 7;
    static final int REMOVE = 8;
    static final int CLEAR_MAP = 9;
    static final int MOVE = 10;
    static final int DEFINE_QUEUE = 11;
    static final int DEFINE_MAP = 12;
    static final int DELETE_QUEUE = 13;
    static final int DELETE_MAP = 14;
    static final int CREATE_QUEUE_WITH_DELIVERIES = 15;
    static final int DEFINE_QUEUE_WITH_DELIVERIES = 16;
    static final int CREATE_MAP_WITH_TTL = 17;
    static final int DEFINE_MAP_WITH_TTL = 18;
    static final int RESTORE_ELEMENTS = 19;
    static final int RESTORE_ENTRIES = 20;
    static final int RESTORE_PRODUCERS = 21;
    static final int RECEIVE = 32;
    static final int ACK = 33;
    static final int NACK = 34;
    static final int EXTEND = 35;
    static final int REJECT = 36;
    static final int OFFER_DELAYED = 37;
    static final int REDRIVE = 38;
    static final int REDRIVE_PAGE = 48;
    static final int ONCE = 39;
    static final int ATOMICALLY = 40;
    static final int BURY = 41;
    static final int PUT_WITH_TTL = 42;

    private ActionCodec() {}

    /** Settings that every version knows are written so that every version can read them [U1]. */
    static void write(ByteWriter out, int first, int withDeliveries, QueueSettings settings) {
        if (settings.deliveries().equals(DeliverySettings.UNSET)) {
            out.u8(first);
            SettingsCodec.write(out, settings);
        } else {
            out.u8(withDeliveries);
            SettingsCodec.writeAll(out, settings);
        }
    }

    static void write(ByteWriter out, int first, int withTtl, MapSettings settings) {
        if (settings.ttl() == null) {
            out.u8(first);
            SettingsCodec.write(out, settings);
        } else {
            out.u8(withTtl);
            SettingsCodec.writeAll(out, settings);
        }
    }

    /**
     * Reads an action.
     *
     * @throws IllegalArgumentException if it is malformed
     */
    public static Action read(ByteReader in) {
        return read(in.u8(), in);
    }

    private static Action read(int code, ByteReader in) {
        return switch (code) {
            case CREATE_QUEUE -> new CatalogAction.CreateQueue(SettingsCodec.readQueue(in));
            case CREATE_MAP -> new CatalogAction.CreateMap(SettingsCodec.readMap(in));
            case OFFER -> new QueueAction.Offer(in.string(), in.arrays());
            case POLL -> new QueueAction.Poll(in.string(), in.integer());
            case CLEAR -> new QueueAction.Clear(in.string());
            case PUT -> new MapAction.Put(in.string(), in.bytes(), in.bytes(), condition(in.u8()), in.varint());
            case PUT_ALL -> new MapAction.PutAll(in.string(), in.arrays(), in.arrays());
            case REMOVE -> new MapAction.Remove(in.string(), in.bytes(), in.bool() ? in.varint() : null);
            case CLEAR_MAP -> new MapAction.ClearMap(in.string());
            case MOVE -> new QueueAction.Move(in.string(), in.varint(), in.string(), in.arrays());
            case DEFINE_QUEUE -> new CatalogAction.DefineQueue(SettingsCodec.readQueue(in), in.bool());
            case DEFINE_MAP -> new CatalogAction.DefineMap(SettingsCodec.readMap(in), in.bool());
            case DELETE_QUEUE -> new CatalogAction.DeleteQueue(in.string(), in.string(), in.bool());
            case DELETE_MAP -> new CatalogAction.DeleteMap(in.string(), in.bool());
            case CREATE_QUEUE_WITH_DELIVERIES -> new CatalogAction.CreateQueue(SettingsCodec.readAllOfQueue(in));
            case DEFINE_QUEUE_WITH_DELIVERIES ->
                new CatalogAction.DefineQueue(SettingsCodec.readAllOfQueue(in), in.bool());
            case CREATE_MAP_WITH_TTL -> new CatalogAction.CreateMap(SettingsCodec.readAllOfMap(in));
            case DEFINE_MAP_WITH_TTL -> new CatalogAction.DefineMap(SettingsCodec.readAllOfMap(in), in.bool());
            case RESTORE_ELEMENTS -> new RestoreAction.AddElements(in.string(), items(in, SavedElement::read));
            case RESTORE_ENTRIES -> new RestoreAction.PutEntries(in.string(), items(in, SavedEntry::read));
            case RESTORE_PRODUCERS -> new RestoreAction.MergeProducers(items(in, SavedProducer::read));
            case RECEIVE -> new DeliveryAction.Receive(in.string(), in.integer(), in.varint());
            case ACK -> new DeliveryAction.Ack(delivery(in));
            case NACK -> new DeliveryAction.Nack(delivery(in), in.varint(), in.bool(), in.string());
            case EXTEND -> new DeliveryAction.Extend(delivery(in), in.varint());
            case REJECT -> new DeliveryAction.Reject(delivery(in), in.string());
            case OFFER_DELAYED -> new QueueAction.OfferDelayed(in.string(), in.arrays(), in.varint());
            case REDRIVE_PAGE -> new DeliveryAction.RedrivePage(in.string(), in.integer(), in.varint(), in.varint());
            case REDRIVE -> new DeliveryAction.Redrive(in.string(), in.integer());
            case BURY -> new DeliveryAction.Bury(in.string(), in.arrays(), in.string());
            case PUT_WITH_TTL -> putWithTtl(in);
            case ONCE -> new CompositeAction.Once(in.string(), in.varint(), part(in, true));
            case ATOMICALLY -> new CompositeAction.Atomically(conditions(in), steps(in));
            default -> throw new IllegalArgumentException("no action has code " + code);
        };
    }

    /** Whether actions with a code may share an entry, as {@link Action#mayShareAnEntry} says. */
    static boolean mayShareAnEntry(int code) {
        return code == OFFER
                || code == POLL
                || code == PUT
                || code == REMOVE
                || code >= RECEIVE && code <= OFFER_DELAYED;
    }

    static int conditionCode(MapAction.Condition condition) {
        return switch (condition) {
            case ALWAYS -> 1;
            case ABSENT -> 2;
            case PRESENT -> 3;
            case VERSION -> 4;
        };
    }

    private static MapAction.Condition condition(int code) {
        return switch (code) {
            case 1 -> MapAction.Condition.ALWAYS;
            case 2 -> MapAction.Condition.ABSENT;
            case 3 -> MapAction.Condition.PRESENT;
            case 4 -> MapAction.Condition.VERSION;
            default -> throw new IllegalArgumentException("no condition has code " + code);
        };
    }

    private static Action putWithTtl(ByteReader in) {
        long ttlNanos = in.varint();
        int code = in.u8();
        if (code != PUT) {
            throw new IllegalArgumentException("an action of code " + code + " with a time to live");
        }
        return new MapAction.PutWithTtl((MapAction.Put) read(code, in), ttlNanos);
    }

    private static DeliveryId delivery(ByteReader in) {
        return new DeliveryId(in.string(), in.varint(), in.varint(), in.varint());
    }

    private static List<CompositeAction.Condition> conditions(ByteReader in) {
        int count = count(in);
        List<CompositeAction.Condition> conditions = new ArrayList<>(count);
        for (int i = 0; i < count; i++) {
            conditions.add(new CompositeAction.Condition(in.string(), in.bytes(), in.varint()));
        }
        return conditions;
    }

    private static List<Action> steps(ByteReader in) {
        int count = count(in);
        List<Action> steps = new ArrayList<>(count);
        for (int i = 0; i < count; i++) {
            steps.add(part(in, false));
        }
        return steps;
    }

    private static int count(ByteReader in) {
        int count = in.integer();
        if (count < 0 || count > DeliveryAction.MAX_STEPS) {
            throw new IllegalArgumentException(
                    count + " conditions or steps in one action, at most " + DeliveryAction.MAX_STEPS);
        }
        return count;
    }

    /** An action within another; what cannot be there is refused before it is read, so that nothing nests without end. */
    private static Action part(ByteReader in, boolean once) {
        int code = in.u8();
        boolean allowed = code == OFFER_DELAYED
                || code == OFFER
                || (once ? code == ATOMICALLY : code == ACK || code == PUT || code == REMOVE);
        if (!allowed) {
            throw new IllegalArgumentException("an action of code " + code + " within another");
        }
        return read(code, in);
    }

    private static <T> List<T> items(ByteReader in, Function<ByteReader, T> item) {
        int count = in.integer();
        RestoreAction.checkRange("number of restored items", count, 1, RestoreAction.MAX_ITEMS);
        List<T> items = new ArrayList<>(count);
        for (int i = 0; i < count; i++) {
            items.add(item.apply(in));
        }
        return items;
    }
}
