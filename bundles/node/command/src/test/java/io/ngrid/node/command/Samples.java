package io.ngrid.node.command;

import io.ngrid.api.DeliverySettings;
import io.ngrid.api.ElementState;
import io.ngrid.api.FullPolicy;
import io.ngrid.api.MapSettings;
import io.ngrid.api.NodeId;
import io.ngrid.api.QueueSettings;
import io.ngrid.runtime.EntryLeases;
import io.ngrid.runtime.EntryLeases.Lease;
import io.ngrid.spi.Member;
import io.ngrid.spi.StorageId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.function.Supplier;

/** Generates random commands, results, queries and answers from a seed. */
public final class Samples {
    private final Random random;

    public Samples(long seed) {
        random = new Random(seed);
    }

    public Command command() {
        return switch (random.nextInt(5)) {
            case 4 -> new Command.DropElements(text());
            case 0 -> new Command.OpenSession(uuid(), member(), number());
            case 1 -> new Command.CloseSession(uuid());
            case 2 ->
                new Command.Batch(
                        uuid(),
                        sequence(),
                        sequence(),
                        list(this::sequence),
                        list(this::sequence),
                        Command.steps(operations()));
            default ->
                new Command.Execute(
                        uuid(), sequence(), sequence(), list(this::sequence), list(this::sequence), action());
        };
    }

    /** A non-empty list of batchable actions. */
    public List<Action> operations() {
        List<Action> operations = new ArrayList<>();
        while (operations.isEmpty() || random.nextInt(5) > 0) {
            Action action = action();
            if (random.nextInt(3) > 0) {
                operations.add(new QueueAction.Offer("q-" + random.nextInt(2), List.of(bytes())));
            } else if (action.isBatchable()) {
                operations.add(action);
            }
        }
        return operations;
    }

    private EntryLeases.Owner entryOwner() {
        return new EntryLeases.Owner(uuid(), text(), number());
    }

    public Action action() {
        return switch (random.nextInt(37)) {
            case 35 -> new DeclarationAction.DeclareQueue(queueSettings(), declaration());
            case 36 -> new DeclarationAction.DeclareMap(anyMapSettings(), declaration());
            case 32 ->
                new OwnerAction.Hold(
                        new MapAction.Put(text(), bytes(), bytes(), pick(MapAction.Condition.values()), number()),
                        entryOwner());
            case 33 ->
                new OwnerAction.Renew(
                        text(),
                        list(() -> new EntryLeases.Renewal(
                                entryOwner(), number(), list(() -> new Lease(bytes(), number(), number())))));
            case 34 -> new OwnerAction.Release(text(), uuid());
            case 29 -> add();
            case 30 ->
                new MapAction.Hold(
                        new MapAction.Put(text(), bytes(), bytes(), pick(MapAction.Condition.values()), number()),
                        number());
            case 31 -> new MapAction.Touch(text(), list(() -> new Lease(bytes(), number(), number())));
            case 23, 24, 25 -> withOptions();
            case 26, 27, 28 -> lock();
            case 20, 21, 22 -> element();
            case 14, 15, 16, 17, 18 -> delivery();
            case 19 -> new CompositeAction.Idempotent(text(), number(), random.nextBoolean() ? offer() : atomically());
            case 0 -> new CatalogAction.CreateQueue(queueSettings());
            case 1 -> new CatalogAction.CreateMap(anyMapSettings());
            case 2 -> new QueueAction.Offer(text(), list(this::bytes));
            case 3 -> new QueueAction.Poll(text(), random.nextInt());
            case 4 -> new QueueAction.Clear(text());
            case 5 -> new MapAction.Put(text(), bytes(), bytes(), pick(MapAction.Condition.values()), number());
            case 6 -> new MapAction.PutAll(text(), list(this::bytes), list(this::bytes));
            case 7 -> new MapAction.Remove(text(), bytes(), random.nextBoolean() ? number() : null);
            case 8 -> new QueueAction.Move(text(), number(), text(), list(this::bytes));
            case 9 -> new CatalogAction.DefineQueue(queueSettings(), random.nextBoolean());
            case 10 -> new CatalogAction.DefineMap(anyMapSettings(), random.nextBoolean());
            case 11 -> new CatalogAction.DeleteQueue(text(), text(), random.nextBoolean());
            case 12 -> new CatalogAction.DeleteMap(text(), random.nextBoolean());
            default -> new MapAction.ClearMap(text());
        };
    }

    private Declaration declaration() {
        return new Declaration(text(), random.nextBoolean() ? null : uuid(), list(this::text), list(this::text));
    }

    private Action delivery() {
        return switch (random.nextInt(9)) {
            case 7 -> new DeliveryAction.AddDeadLetters(text(), list(this::bytes), text());
            case 0 ->
                new DeliveryAction.Receive(
                        text(),
                        random.nextInt(),
                        1 + Math.floorMod(number(), DeliveryAction.MAX_LEASE_NANOS),
                        random.nextBoolean());
            case 1 -> new DeliveryAction.Ack(deliveryId());
            case 2 -> new DeliveryAction.Nack(deliveryId(), number(), random.nextBoolean(), text(), text());
            case 3 -> new DeliveryAction.Extend(deliveryId(), number());
            case 4 -> new DeliveryAction.Reject(deliveryId(), text(), text());
            case 5 -> new QueueAction.OfferDelayed(text(), list(this::bytes), number());
            case 6 -> new DeliveryAction.Redrive(text(), random.nextInt());
            default -> atomically();
        };
    }

    private Action element() {
        return switch (random.nextInt(5)) {
            case 0 -> new ElementAction.Delete(text(), number());
            case 1 -> new ElementAction.Retry(text(), number());
            case 2 -> new ElementAction.DeliverNow(text(), number());
            case 3 -> new ElementAction.Move(text(), number(), number(), text(), bytes());
            default -> new ElementAction.Pause(text(), random.nextBoolean());
        };
    }

    private Action withOptions() {
        return switch (random.nextInt(4)) {
            case 0 -> offerWith();
            case 1 -> putWithExpiry();
            case 2 ->
                random.nextBoolean()
                        ? new ElementAction.Cancel(text(), number())
                        : new ElementAction.CancelJob(text(), uuid());
            default ->
                new RestoreAction.AddKeys(
                        text(),
                        List.of(
                                new SavedKey(uuid(), 0),
                                new SavedKey(uuid(), random.nextLong(RestoreAction.MAX_NANOS))));
        };
    }

    private Action offerWith() {
        List<UUID> unmatched = list(this::uuid);
        return new QueueAction.OfferWith(
                text(),
                Slice.of(bytes()),
                random.nextBoolean() ? uuid() : null,
                number(),
                random.nextBoolean(),
                unmatched.isEmpty() ? Set.of() : new LinkedHashSet<>(unmatched),
                random.nextBoolean());
    }

    private Action putWithExpiry() {
        return new MapAction.PutWithExpiry(
                new MapAction.Put(text(), bytes(), bytes(), pick(MapAction.Condition.values()), number()),
                number(),
                random.nextBoolean());
    }

    private Action lock() {
        return switch (random.nextInt(7)) {
            case 6 ->
                new LockAction.Await(new LockAction.Acquire(text(), uuid(), text(), number()), random.nextBoolean());
            case 0 -> new LockAction.Acquire(text(), uuid(), text(), number());
            case 1 -> new LockAction.Renew(text(), number(), number());
            case 2 -> new LockAction.Release(text(), number());
            case 3 -> new LockAction.Check(text(), number());
            case 4 -> new LockAction.Break(text(), number());
            default -> new LockAction.RaiseTokens(number());
        };
    }

    private Action add() {
        return new MapAction.Add(text(), bytes(), random.nextLong(), number(), random.nextBoolean());
    }

    private Action step() {
        return switch (random.nextInt(6)) {
            case 5 -> add();
            case 0 -> offer();
            case 1 -> offerWith();
            case 2 -> putWithExpiry();
            case 3 -> new LockAction.Check(text(), number());
            default -> new DeliveryAction.Ack(deliveryId());
        };
    }

    private Answer.Item item() {
        return new Answer.Item(
                number(),
                pick(ElementState.values()),
                random.nextInt(),
                number(),
                number(),
                random.nextBoolean() ? null : name(),
                random.nextBoolean() ? null : text(),
                random.nextBoolean() ? "" : text(),
                random.nextBoolean() ? 0 : number());
    }

    private Action offer() {
        return new QueueAction.Offer(text(), list(this::bytes));
    }

    private Action atomically() {
        return new CompositeAction.Atomically(
                list(() -> new CompositeAction.Condition(text(), bytes(), number())), list(this::step));
    }

    private DeliveryRef deliveryId() {
        return new DeliveryRef(text(), number(), number(), number());
    }

    public Result result() {
        return switch (random.nextInt(15)) {
            case 14 -> new Result.Declared(number(), text(), text(), text());
            case 12 -> new Result.Touched(list(() -> random.nextInt(200_000)));
            case 13 -> new Result.OfferedEach(list(() -> new Result.Offered(pick(Result.Verdict.values()), number())));
            case 10 -> new Result.Offered(pick(Result.Verdict.values()), number());
            case 11 -> new Result.Locked(number(), number());
            case 9 -> new Result.Redriven(random.nextInt(1_000), number(), number());
            case 6 -> {
                List<Long> sequences = list(this::number);
                yield new Result.Received(
                        number(),
                        number(),
                        sequences,
                        sequences.stream().map(sequence -> number()).toList());
            }
            case 7 -> new Result.Count(number());
            case 8 -> new Result.Step(pick(Result.Verdict.values()), random.nextInt(9));
            case 0 -> new Result.Done();
            case 1 -> new Result.Flag(random.nextBoolean());
            case 2 -> new Result.Polled(number(), list(this::number));
            case 3 -> new Result.Previous(random.nextBoolean(), random.nextBoolean() ? bytes() : null, number());
            case 4 -> new Result.MapCreated(random.nextInt(9));
            default -> new Result.Failed(pick(Result.Reason.values()), text());
        };
    }

    public Query query() {
        return switch (random.nextInt(21)) {
            case 20 -> new Query.Job(text(), uuid());
            case 19 -> new Query.Sequences(text(), number());
            case 18 -> new Query.Remembers(text(), new UUID(number(), number()));
            case 17 -> new Query.Head(text());
            case 16 -> new Query.SmallMap(text());
            case 15 -> new Query.StackTrace(text(), number());
            case 14 -> new Query.Delayed(text(), random.nextBoolean(), number(), random.nextInt());
            case 13 -> new Query.Chosen(text(), number(), list(this::number));
            case 12 -> new Query.BrowseAfter(text(), random.nextInt(10), number(), random.nextInt());
            case 9 -> new Query.Paused(text());
            case 11 -> new Query.Drainable(text());
            case 10 ->
                new Query.Listing(
                        text(), random.nextBoolean() ? null : pick(ElementState.values()), number(), random.nextInt());
            case 7 -> new Query.Deliveries(text());
            case 8 -> new Query.DeadLetters(text(), number(), random.nextInt());
            case 0 -> new Query.QueueSize(text());
            case 1 -> new Query.Browse(text(), number(), random.nextInt());
            case 2 -> new Query.BrowseFrom(text(), number(), random.nextInt());
            case 3 -> new Query.QueueInfo(text());
            case 4 -> new Query.Get(text(), bytes());
            case 5 -> new Query.MapSize(text());
            default -> new Query.MapPage(text(), random.nextBoolean() ? bytes() : null, random.nextInt());
        };
    }

    public Answer answer() {
        return switch (random.nextInt(9)) {
            case 8 -> new Answer.Listing(number(), list(this::item), number());
            case 6 ->
                new Answer.Deliveries(
                        text(),
                        counts(),
                        number(),
                        list(() -> new Answer.Lease(number(), name(), random.nextInt(), number())));
            case 7 ->
                new Answer.DeadLetters(
                        list(() -> new Answer.DeadLetter(number(), random.nextInt(), text(), name(), number())));
            case 0 -> new Answer.Count(number());
            case 1 -> new Answer.Elements(number(), list(this::number));
            case 2 -> new Answer.Queue(queueSettings(), number());
            case 3 -> new Answer.Value(random.nextBoolean() ? bytes() : null, number());
            case 4 -> {
                List<byte[]> keys = list(this::bytes);
                yield new Answer.Page(
                        keys,
                        keys.stream().map(key -> bytes()).toList(),
                        keys.stream().map(key -> number()).toList());
            }
            default -> new Answer.Failed(pick(Result.Reason.values()), text());
        };
    }

    private QueueCounts counts() {
        return new QueueCounts(
                number(), number(), number(), number(), number(), number(), number(), number(), number(), number());
    }

    public QueueSettings queueSettings() {
        return new QueueSettings(
                name(),
                name(),
                list(this::text),
                1 + random.nextInt(100),
                pick(FullPolicy.values()),
                random.nextInt(3) > 0 ? DeliverySettings.UNSET : deliverySettings());
    }

    private DeliverySettings deliverySettings() {
        return DeliverySettings.UNSET
                .withMaxDeliveries(random.nextBoolean() ? null : random.nextInt(5))
                .withElementTtl(random.nextBoolean() ? null : Duration.ofSeconds(1 + random.nextInt(9)))
                .withCapacityBytes(random.nextBoolean() ? null : 1 + number() >>> 1 | 1)
                .withStrict(random.nextBoolean() ? null : random.nextBoolean())
                .withDeadLetters(random.nextBoolean() ? null : name())
                .withDedupWindow(random.nextBoolean() ? null : Duration.ofSeconds(1 + random.nextInt(9)));
    }

    public MapSettings mapSettings() {
        return new MapSettings(name(), name(), list(this::text), name(), list(this::text));
    }

    private MapSettings anyMapSettings() {
        return mapSettings().withTtl(random.nextBoolean() ? null : Duration.ofSeconds(1 + random.nextInt(9)));
    }

    public Member member() {
        return new Member(new NodeId(name()), new StorageId(uuid()));
    }

    public UUID uuid() {
        return new UUID(random.nextLong(), random.nextLong());
    }

    public long sequence() {
        return 1 + (random.nextLong() >>> (2 + random.nextInt(61)));
    }

    public long number() {
        return random.nextLong() >> random.nextInt(64);
    }

    public byte[] bytes() {
        byte[] bytes = new byte[random.nextInt(20)];
        random.nextBytes(bytes);
        return bytes;
    }

    public String name() {
        return "n-" + random.nextInt(1000);
    }

    public String text() {
        return random.nextInt(10) == 0 ? "Grüße, 你好 \uD83D\uDE00" : name();
    }

    public <T> T pick(T[] values) {
        return values[random.nextInt(values.length)];
    }

    public <T> List<T> list(Supplier<T> element) {
        List<T> list = new ArrayList<>();
        for (int i = random.nextInt(5); i > 0; i--) {
            list.add(element.get());
        }
        return list;
    }

    public int below(int bound) {
        return random.nextInt(bound);
    }
}
