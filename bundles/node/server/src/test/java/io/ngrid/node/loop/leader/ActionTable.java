package io.ngrid.node.loop.leader;

import static io.ngrid.node.loop.leader.ActionTable.Limit.CAPACITY;
import static io.ngrid.node.loop.leader.ActionTable.Limit.CAPACITY_BYTES;
import static io.ngrid.node.loop.leader.ActionTable.Limit.DISK;
import static io.ngrid.node.loop.leader.ActionTable.Limit.DISK_RESERVE;
import static io.ngrid.node.loop.leader.ActionTable.Limit.DISK_SHARE;
import static io.ngrid.node.loop.leader.ActionTable.Limit.MAP_MEMORY;
import static io.ngrid.node.loop.leader.ActionTable.Limit.MEMORY_RESERVE;
import static io.ngrid.node.loop.leader.ActionTable.Limit.OFFER_SHARE;
import static io.ngrid.node.loop.leader.ActionTable.Limit.RECEIVE_SHARE;

import io.ngrid.api.DeliverySettings;
import io.ngrid.api.FullPolicy;
import io.ngrid.api.HeaderFilter;
import io.ngrid.api.JobId;
import io.ngrid.api.MapSettings;
import io.ngrid.api.OfferOptions;
import io.ngrid.api.QueueSettings;
import io.ngrid.node.client.OptionActions;
import io.ngrid.node.command.Action;
import io.ngrid.node.command.CatalogAction;
import io.ngrid.node.command.CompositeAction;
import io.ngrid.node.command.Declaration;
import io.ngrid.node.command.DeclarationAction;
import io.ngrid.node.command.DeclarationRecord;
import io.ngrid.node.command.DeliveryAction;
import io.ngrid.node.command.DeliveryRef;
import io.ngrid.node.command.ElementAction;
import io.ngrid.node.command.Envelope;
import io.ngrid.node.command.LockAction;
import io.ngrid.node.command.MapAction;
import io.ngrid.node.command.OwnerAction;
import io.ngrid.node.command.QueueAction;
import io.ngrid.node.command.RestoreAction;
import io.ngrid.node.command.Result;
import io.ngrid.node.command.SavedElement;
import io.ngrid.node.command.SavedEntry;
import io.ngrid.node.command.SavedKey;
import io.ngrid.node.command.SavedProducer;
import io.ngrid.node.command.Slice;
import io.ngrid.node.state.ElementStamps;
import io.ngrid.runtime.EntryLeases;
import io.ngrid.runtime.EntryLeases.Lease;
import io.ngrid.spi.gateway.Mark;
import io.ngrid.spi.gateway.Provenance;
import io.ngrid.spi.view.ElementStore.Change;
import io.ngrid.spi.view.ElementStore.Stamped;
import io.ngrid.spi.view.Schedules;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Every action with its feature level and the limits that reject it, in the state that {@link ActionLimitsTest}
 * prepares.
 */
final class ActionTable {
    enum Limit {
        /** The disk is full, and the log has used the reserve. */
        DISK_RESERVE(null),
        DISK(DISK_RESERVE),
        /** Queue {@code q} has reached its share of the disk. */
        DISK_SHARE(DISK),
        /** Queue {@code q} takes twice the memory budget. */
        MEMORY_RESERVE(null),
        RECEIVE_SHARE(MEMORY_RESERVE),
        OFFER_SHARE(RECEIVE_SHARE),
        MAP_MEMORY(null),
        CAPACITY(null),
        CAPACITY_BYTES(null);

        /** The next stage of the same shortage, which rejects everything that this one does. Rows name only the first stage. */
        private final @Nullable Limit next;

        Limit(@Nullable Limit next) {
            this.next = next;
        }
    }

    record Row(String name, int level, Action action, Set<Limit> rejectedAt) {
        @Override
        public String toString() {
            return name;
        }
    }

    static final long MINUTE = 60_000_000_000L;
    private static final EntryLeases.Owner ENTRY_OWNER = new EntryLeases.Owner(new UUID(1, 2), "a", MINUTE);
    static final QueueSettings QUEUE = QueueSettings.of("q", "bytes");
    static final MapSettings MAP = MapSettings.of("m", "bytes", "bytes");
    static final UUID REMEMBERED = new UUID(3, 4);
    static final List<byte[]> BODY = List.of(new byte[] {42});

    private static final DeliveryRef IN_FLIGHT = new DeliveryRef("q", 3, 2, 1);
    private static final QueueSettings NEW_QUEUE = QueueSettings.of("new", "bytes");
    private static final QueueSettings STRICT = NEW_QUEUE.with(DeliverySettings.UNSET.withStrict(true));
    private static final MapSettings EXPIRING = MAP.withTtl(Duration.ofHours(1));
    private static final Action OFFER = new QueueAction.Offer("q", BODY);
    private static final Action DELAYED = new QueueAction.OfferDelayed("q", BODY, MINUTE);
    private static final Mark MARK = new Mark(new UUID(1, 2), 3);
    private static final Action ACK = new DeliveryAction.Ack(IN_FLIGHT);

    private static final UUID DIGEST = new UUID(5, 6);
    private static final QueueSettings WINDOW =
            NEW_QUEUE.with(DeliverySettings.UNSET.withDedupWindow(Duration.ofHours(1)));
    private static final Action KEYED =
            new QueueAction.OfferWith("q", Envelope.wrap(BODY.get(0), "k", Map.of("h", "v")), DIGEST, 0);
    private static final Action KEYED_DELAYED = new QueueAction.OfferWith("q", BODY.get(0), DIGEST, MINUTE);
    private static final Action PUT_EXPIRING = new MapAction.PutWithExpiry(put('b', 1), MINUTE, true);
    private static final Action PUT_SCHEDULE =
            new MapAction.Put(Schedules.MAP, key('s'), key('v'), MapAction.Condition.ALWAYS, 0);
    private static final Action HOLDING = new LockAction.Check("held", 1);

    private static final Action PUBLISH = new QueueAction.Offer("topic:t", BODY);
    private static final QueueAction.OfferWith URGENT = offerWith("q", OfferOptions.NONE.withPriority(9));
    private static final DeclarationRecord DECLARED = new DeclarationRecord(
            15,
            Map.of("ttl", new DeclarationRecord.History(true, "2h", List.of("1h", "2h"))),
            List.of(new DeclarationRecord.Declarer(
                    "n",
                    DIGEST,
                    false,
                    Map.of("ttl", List.of("2h")),
                    Map.of("ttl", List.of("1h")),
                    Map.of("ttl", "3h"))));

    static final String TEMPORARY = "temporary:old";

    static final List<Row> ROWS = List.of(
            row("create-queue", 0, new CatalogAction.CreateQueue(NEW_QUEUE)),
            row("create-strict-queue", 4, new CatalogAction.CreateQueue(STRICT)),
            row("create-map", 0, new CatalogAction.CreateMap(MAP)),
            row("create-expiring-map", 4, new CatalogAction.CreateMap(EXPIRING)),
            row("define-queue", 1, new CatalogAction.DefineQueue(QUEUE, true)),
            row("define-strict-queue", 4, new CatalogAction.DefineQueue(STRICT, false)),
            row("define-map", 1, new CatalogAction.DefineMap(MAP, false)),
            row("define-expiring-map", 4, new CatalogAction.DefineMap(EXPIRING, true)),
            row("delete-queue", 1, new CatalogAction.DeleteQueue("q", "q.dlq", true)),
            row("delete-map", 1, new CatalogAction.DeleteMap("m", true)),
            row("offer", 0, OFFER, DISK_SHARE, OFFER_SHARE, CAPACITY, CAPACITY_BYTES),
            row("offer-delayed", 4, DELAYED, DISK_SHARE, OFFER_SHARE, CAPACITY, CAPACITY_BYTES),
            row("poll", 0, new QueueAction.Poll("q", 2)),
            row(
                    "move",
                    1,
                    new QueueAction.Move("other", 1, "q", BODY),
                    DISK_SHARE,
                    OFFER_SHARE,
                    CAPACITY,
                    CAPACITY_BYTES),
            row("clear", 0, new QueueAction.Clear("q")),
            row("put", 0, put('b', 1), DISK, MAP_MEMORY),
            row("put-smaller", 0, put('a', 1), DISK),
            row("put-if-absent-without-effect", 0, putIf('a', MapAction.Condition.ABSENT), DISK),
            row("put-if-present-without-effect", 0, putIf('b', MapAction.Condition.PRESENT), DISK),
            row("put-if-version-without-effect", 0, putIf('a', MapAction.Condition.VERSION), DISK),
            row("put-with-ttl", 4, new MapAction.PutWithTtl(put('b', 1), MINUTE), DISK, MAP_MEMORY),
            row("put-all", 0, new MapAction.PutAll("m", List.of(key('b')), BODY), DISK, MAP_MEMORY),
            row("remove", 0, new MapAction.Remove("m", key('a'), null)),
            row("remove-if-version", 0, new MapAction.Remove("m", key('a'), 7L)),
            row("clear-map", 0, new MapAction.ClearMap("m")),
            row("receive", 4, new DeliveryAction.Receive("q", 2, MINUTE), RECEIVE_SHARE),
            row("receive-dead-letter", 4, new DeliveryAction.Receive("q.dlq", 2, MINUTE)),
            row("ack", 4, ACK),
            row("nack", 4, new DeliveryAction.Nack(IN_FLIGHT, MINUTE, true, "why")),
            row("extend", 4, new DeliveryAction.Extend(IN_FLIGHT, MINUTE)),
            row("reject", 4, new DeliveryAction.Reject(IN_FLIGHT, "why")),
            row(
                    "add-dead-letters",
                    4,
                    new DeliveryAction.AddDeadLetters("q", BODY, "why"),
                    DISK_RESERVE,
                    MEMORY_RESERVE),
            // Memory stops a redrive only while redriven elements are ready; see QueuesMemoryTest.
            row("redrive", 4, new DeliveryAction.Redrive("q", 2), CAPACITY, CAPACITY_BYTES),
            row("redrive-page", 6, new DeliveryAction.RedrivePage("q", 2, 1, Long.MAX_VALUE), CAPACITY, CAPACITY_BYTES),
            row("atomic-offer", 4, atomically(OFFER), DISK_SHARE, OFFER_SHARE, CAPACITY, CAPACITY_BYTES),
            row("atomic-delayed", 4, atomically(DELAYED), DISK_SHARE, OFFER_SHARE, CAPACITY, CAPACITY_BYTES),
            row("atomic-ack", 4, atomically(ACK)),
            row("atomic-ack-and-delayed", 4, atomically(ACK, DELAYED), DISK_SHARE, OFFER_SHARE),
            row(
                    "atomic-ack-and-smaller-offer",
                    4,
                    atomically(ACK, new QueueAction.Offer("other", List.of(new byte[0]))),
                    DISK_RESERVE),
            row(
                    "atomic-ack-and-two-offers",
                    4,
                    atomically(ACK, new QueueAction.Offer("q", List.of(new byte[1], new byte[1]))),
                    DISK_SHARE,
                    OFFER_SHARE,
                    CAPACITY,
                    CAPACITY_BYTES),
            row("offer-to-other-queue", 4, new QueueAction.OfferDelayed("other", BODY, MINUTE), DISK),
            row("receive-from-other-queue", 4, new DeliveryAction.Receive("other", 2, MINUTE)),
            row("atomic-put", 4, atomically(put('b', 1)), DISK, MAP_MEMORY),
            row("atomic-shrink-one-key-twice", 4, atomically(put('a', 0), put('a', 0), put('b', 1)), DISK, MAP_MEMORY),
            row("idempotent-offer", 4, once(OFFER), DISK_SHARE, OFFER_SHARE, CAPACITY, CAPACITY_BYTES),
            row("idempotent-delayed", 4, once(DELAYED), DISK_SHARE, OFFER_SHARE, CAPACITY, CAPACITY_BYTES),
            row("idempotent-atomic-put", 4, once(atomically(put('b', 1))), DISK, MAP_MEMORY),
            row("idempotent-duplicate", 4, new CompositeAction.Idempotent("known", 1, DELAYED), DISK),
            row("restore-element", 6, restore(0, null), DISK_SHARE, OFFER_SHARE, CAPACITY, CAPACITY_BYTES),
            row("restore-delayed", 6, restore(MINUTE, null), DISK_SHARE, OFFER_SHARE, CAPACITY, CAPACITY_BYTES),
            row(
                    "restore-dead-letter",
                    6,
                    restore(0, new SavedElement.DeadLetter("why", 2, MINUTE)),
                    DISK_SHARE,
                    OFFER_SHARE),
            row(
                    "restore-entry",
                    6,
                    new RestoreAction.PutEntries("m", List.of(new SavedEntry(key('b'), key('v'), MINUTE))),
                    DISK,
                    MAP_MEMORY),
            row(
                    "restore-producer",
                    6,
                    new RestoreAction.MergeProducers(
                            List.of(new SavedProducer("p", 7, "q", new Result.Flag(true), MINUTE))),
                    DISK),
            row("delete-element", 7, new ElementAction.Delete("q", 2)),
            row("retry-element", 7, new ElementAction.Retry("q", 1), CAPACITY, CAPACITY_BYTES),
            row("deliver-element", 7, new ElementAction.DeliverNow("other", 2)),
            row(
                    "move-element",
                    7,
                    new ElementAction.Move("q", 3, 1, "q", BODY.get(0)),
                    DISK_SHARE,
                    OFFER_SHARE,
                    CAPACITY,
                    CAPACITY_BYTES),
            row("pause", 7, new ElementAction.Pause("q", true)),
            row("resume", 7, new ElementAction.Pause("q", false)),
            row("create-queue-with-window", 8, new CatalogAction.CreateQueue(WINDOW)),
            row(
                    "define-queue-with-window",
                    8,
                    new CatalogAction.DefineQueue(
                            WINDOW.with(WINDOW.deliveries().withDeadLetters("failed")), false)),
            row(
                    "offer-without-options",
                    8,
                    new QueueAction.OfferWith("q", BODY.get(0), null, 0),
                    DISK_SHARE,
                    OFFER_SHARE,
                    CAPACITY,
                    CAPACITY_BYTES),
            row("offer-keyed", 8, KEYED, DISK_SHARE, OFFER_SHARE, CAPACITY, CAPACITY_BYTES),
            row("offer-keyed-delayed", 8, KEYED_DELAYED, DISK_SHARE, OFFER_SHARE, CAPACITY, CAPACITY_BYTES),
            row("offer-duplicate", 8, new QueueAction.OfferWith("q", BODY.get(0), REMEMBERED, 0), DISK),
            row("cancel-element", 8, new ElementAction.Cancel("q", 3)),
            row(
                    "restore-keys",
                    8,
                    new RestoreAction.AddKeys("q", List.of(new SavedKey(DIGEST, MINUTE))),
                    DISK,
                    OFFER_SHARE),
            row("put-with-expiry", 8, PUT_EXPIRING, DISK, MAP_MEMORY),
            row("put-smaller-with-expiry", 8, new MapAction.PutWithExpiry(put('a', 1), 0, false), DISK),
            row("nack-with-trace", 14, new DeliveryAction.Nack(IN_FLIGHT, MINUTE, true, "why", "at"), DISK_SHARE),
            row("reject-with-trace", 14, new DeliveryAction.Reject(IN_FLIGHT, "why", "at"), DISK_SHARE),
            row(
                    "restore-dead-letter-with-trace",
                    14,
                    restore(0, new SavedElement.DeadLetter("why", 2, MINUTE, "at")),
                    DISK_SHARE,
                    OFFER_SHARE),
            row("return-rest", 15, new ElementAction.ReturnRest("q", 1, List.of(1L))),
            row("return-polled", 14, new ElementAction.ReturnPolled("q")),
            row("return-damaged", 13, new ElementAction.ReturnDamaged("q", List.of(1L))),
            row("await-lock", 12, new LockAction.Await(new LockAction.Acquire("free", DIGEST, "owner", MINUTE), true)),
            row("acquire-lock", 8, new LockAction.Acquire("free", DIGEST, "owner", MINUTE)),
            row("renew-lock", 8, new LockAction.Renew("held", 1, MINUTE)),
            row("release-lock", 8, new LockAction.Release("held", 1)),
            row("check-lock", 8, HOLDING),
            row("raise-tokens", 8, new LockAction.RaiseTokens(1_000)),
            row("break-lock", 10, new LockAction.Break("held", 1)),
            row("atomic-keyed", 8, atomically(KEYED), DISK_SHARE, OFFER_SHARE, CAPACITY, CAPACITY_BYTES),
            row(
                    "atomic-keyed-delayed",
                    8,
                    atomically(KEYED_DELAYED),
                    DISK_SHARE,
                    OFFER_SHARE,
                    CAPACITY,
                    CAPACITY_BYTES),
            row("atomic-ack-and-keyed-delayed", 8, atomically(ACK, KEYED_DELAYED), DISK_SHARE, OFFER_SHARE),
            row("atomic-put-with-expiry", 8, atomically(PUT_EXPIRING), DISK, MAP_MEMORY),
            row("atomic-holding-and-ack", 8, atomically(HOLDING, ACK)),
            row(
                    "atomic-holding-and-offer",
                    8,
                    atomically(HOLDING, OFFER),
                    DISK_SHARE,
                    OFFER_SHARE,
                    CAPACITY,
                    CAPACITY_BYTES),
            row(
                    "idempotent-atomic-keyed",
                    8,
                    once(atomically(HOLDING, KEYED)),
                    DISK_SHARE,
                    OFFER_SHARE,
                    CAPACITY,
                    CAPACITY_BYTES),
            row("create-topic", 10, new CatalogAction.CreateQueue(QueueSettings.of("topic:new", "bytes"))),
            row(
                    "create-subscription",
                    10,
                    new CatalogAction.CreateQueue(NEW_QUEUE.with(
                            DeliverySettings.UNSET.withTopic("t").withFilter(HeaderFilter.parse("region=eu|us"))))),
            row("create-temporary", 10, new CatalogAction.CreateTemporary(temporary("temporary:new", "t"), MINUTE)),
            row("renew-temporary", 10, new CatalogAction.RenewTemporary(List.of(TEMPORARY), MINUTE)),
            row(
                    "create-subscription",
                    11,
                    new CatalogAction.CreateSubscription(
                            NEW_QUEUE.with(DeliverySettings.UNSET.withTopic("t")),
                            new Provenance(Provenance.Kind.SHARED, "ann"))),
            row("delete-subscription", 11, new CatalogAction.DeleteSubscription("sub", 22)),
            row("receive-for-client", 11, new DeliveryAction.Receive("q", 2, MINUTE, true), RECEIVE_SHARE),
            row("abandon", 11, new DeliveryAction.Abandon(IN_FLIGHT, DeliveryAction.Abandon.Cause.LOST, MINUTE)),
            row("record-mark", 11, new CompositeAction.RecordMark(MARK)),
            row("ack-with-mark", 11, atomically(ACK, new CompositeAction.RecordMark(MARK))),
            row("fence", 11, new CompositeAction.Fence(MARK)),
            row("check-codec", 11, new CompositeAction.CheckCodec(QUEUE.name(), QUEUE.codec())),
            row(
                    "send-dead-letter",
                    11,
                    new DeliveryAction.SendDeadLetter("q", Slice.of(BODY.get(0))),
                    DISK_SHARE,
                    OFFER_SHARE),
            row(
                    "define-with-policy",
                    11,
                    new CatalogAction.DefineQueue(
                            NEW_QUEUE.with(DeliverySettings.UNSET
                                    .withRedeliveryDelay(Duration.ofSeconds(1))
                                    .withRedeliveryDelayMax(Duration.ofMinutes(1))
                                    .withDeadLetterExpired(true)
                                    .withPolicy("n*")),
                            false)),
            row(
                    "define-with-options",
                    12,
                    new CatalogAction.DefineQueue(
                            NEW_QUEUE.with(DeliverySettings.UNSET
                                    .withOption("dead.letters.max", "1000")
                                    .withOption("redelivery.delay.first", "1s")),
                            false)),
            row("delete-temporary", 1, new CatalogAction.DeleteQueue(TEMPORARY, "", true)),
            row("publish", 0, PUBLISH, DISK_SHARE, OFFER_SHARE, CAPACITY, CAPACITY_BYTES),
            row(
                    "publish-delayed",
                    4,
                    new QueueAction.OfferDelayed("topic:t", BODY, MINUTE),
                    DISK_SHARE,
                    OFFER_SHARE,
                    CAPACITY,
                    CAPACITY_BYTES),
            row(
                    "publish-keyed",
                    8,
                    new QueueAction.OfferWith("topic:t", BODY.get(0), DIGEST, 0),
                    DISK_SHARE,
                    OFFER_SHARE,
                    CAPACITY,
                    CAPACITY_BYTES),
            row("publish-to-temporary", 0, new QueueAction.Offer("topic:volatile", BODY), DISK),
            row("atomic-publish", 4, atomically(PUBLISH), DISK_SHARE, OFFER_SHARE, CAPACITY, CAPACITY_BYTES),
            row("atomic-ack-and-publish", 4, atomically(ACK, PUBLISH), DISK_SHARE),
            row(
                    "idempotent-atomic-publish",
                    4,
                    once(atomically(PUBLISH)),
                    DISK_SHARE,
                    OFFER_SHARE,
                    CAPACITY,
                    CAPACITY_BYTES),
            row("offer-with-priority", 10, URGENT, DISK_SHARE, OFFER_SHARE, CAPACITY, CAPACITY_BYTES),
            row(
                    "offer-with-ttl",
                    10,
                    offerWith("q", OfferOptions.NONE.withTimeToLive(Duration.ofHours(1))),
                    DISK_SHARE,
                    OFFER_SHARE,
                    CAPACITY,
                    CAPACITY_BYTES),
            row("atomic-ack-and-priority", 10, atomically(ACK, URGENT), DISK_SHARE, OFFER_SHARE, CAPACITY_BYTES),
            row(
                    "restore-with-priority",
                    10,
                    new RestoreAction.AddElements("q", List.of(SavedElement.plain(URGENT.body()))),
                    DISK_SHARE,
                    OFFER_SHARE,
                    CAPACITY,
                    CAPACITY_BYTES),
            row(
                    "offer-each",
                    10,
                    new CompositeAction.OfferEach(List.of(URGENT, offerWith("q", OfferOptions.NONE))),
                    DISK_SHARE,
                    OFFER_SHARE,
                    CAPACITY,
                    CAPACITY_BYTES),
            row(
                    "publish-each",
                    10,
                    new CompositeAction.OfferEach(List.of(offerWith("topic:t", OfferOptions.NONE))),
                    DISK_SHARE,
                    OFFER_SHARE,
                    CAPACITY,
                    CAPACITY_BYTES),
            row("receive-chosen", 10, new DeliveryAction.ReceiveChosen("q", List.of(3L, 304L), MINUTE), RECEIVE_SHARE),
            row("receive-following", 10, new DeliveryAction.ReceiveFollowing("q", List.of(IN_FLIGHT), 2, MINUTE)),
            row("bulk-delete", 10, bulk(Change.DELETE, "", List.of())),
            row("bulk-move", 10, bulk(Change.MOVE, "other", BODY), DISK),
            row("add-to-new-counter", 12, add('b'), DISK, MAP_MEMORY),
            row("add-to-existing-counter", 12, add('n'), DISK),
            row("add-with-ttl", 12, new MapAction.Add("m", key('n'), Long.MIN_VALUE, MINUTE, false), DISK),
            row("atomic-add-to-new-counter", 12, atomically(add('b')), DISK, MAP_MEMORY),
            row("atomic-add-to-existing-counter", 12, atomically(add('n')), DISK),
            row("atomic-add-and-put", 12, atomically(add('n'), put('n', 100)), DISK, MAP_MEMORY),
            row("idempotent-atomic-add", 12, once(atomically(add('b'))), DISK, MAP_MEMORY),
            row("hold", 12, new MapAction.Hold(put('b', 1), MINUTE), DISK, MAP_MEMORY),
            row("hold-smaller", 12, new MapAction.Hold(put('a', 1), MINUTE), DISK),
            row(
                    "touch",
                    12,
                    new MapAction.Touch(
                            "m",
                            List.of(
                                    new Lease(key('a'), EntryLeases.ANY_VERSION, MINUTE),
                                    new Lease(key('b'), 7, MINUTE)))),
            row(
                    "atomic-schedule-and-offer",
                    4,
                    atomically(PUT_SCHEDULE, OFFER),
                    DISK_SHARE,
                    OFFER_SHARE,
                    CAPACITY,
                    CAPACITY_BYTES),
            row("atomic-schedule-and-put", 4, atomically(PUT_SCHEDULE, put('b', 1)), DISK, MAP_MEMORY),
            row("hold-owned", 13, new OwnerAction.Hold(put('b', 1), ENTRY_OWNER), DISK, MAP_MEMORY),
            row(
                    "renew-owners",
                    13,
                    new OwnerAction.Renew(
                            "m",
                            List.of(new EntryLeases.Renewal(
                                    ENTRY_OWNER, MINUTE, List.of(new Lease(key('b'), 7, MINUTE)))))),
            row("release-owner", 13, new OwnerAction.Release("m", ENTRY_OWNER.id())),
            row(
                    "declare-queue",
                    15,
                    new DeclarationAction.DeclareQueue(QUEUE, new Declaration("n file", null, List.of()))),
            row(
                    "declare-map",
                    15,
                    new DeclarationAction.DeclareMap(EXPIRING, new Declaration("n", DIGEST, List.of("ttl")))),
            row("release-key", 15, new DeliveryAction.Release(IN_FLIGHT, MINUTE)),
            row("restore-declarations", 15, new DeclarationAction.Restore(true, "m", DECLARED)),
            row("raise-numbers", 16, new RestoreAction.RaiseNumbers(1_000)),
            row(
                    "declare-queue-with-nodes",
                    16,
                    new DeclarationAction.DeclareQueue(
                            QUEUE, new Declaration("n file", null, List.of(), List.of("n")))),
            row(
                    "declare-map-with-nodes",
                    16,
                    new DeclarationAction.DeclareMap(
                            EXPIRING, new Declaration("n", DIGEST, List.of("ttl"), List.of("m", "n")))),
            row(
                    "offer-replacing",
                    16,
                    OptionActions.offer("q", BODY.get(0), OfferOptions.NONE.replacing(JobId.of("k", "j"))),
                    DISK_SHARE,
                    OFFER_SHARE,
                    CAPACITY,
                    CAPACITY_BYTES),
            row("cancel-job", 16, OptionActions.cancel("q", JobId.of("k", "j"))));

    /** Names the ready element 3. */
    private static Action bulk(Change change, String target, List<byte[]> bodies) {
        return new ElementAction.Bulk("q", 3, change, target, List.of(new Stamped(3, ElementStamps.of(null))), bodies);
    }

    private ActionTable() {}

    private static Row row(String name, int level, Action action, Limit... refusedAt) {
        Set<Limit> stages = EnumSet.noneOf(Limit.class);
        for (Limit first : refusedAt) {
            for (Limit limit = first; limit != null; limit = limit.next) {
                stages.add(limit);
            }
        }
        return new Row(name, level, action, stages);
    }

    static QueueSettings temporary(String name, String topic) {
        return QueueSettings.of(name, "bytes")
                .withCapacity(100_000)
                .withFullPolicy(FullPolicy.DROP_OLDEST)
                .with(DeliverySettings.UNSET.withCapacityBytes(1L << 40).withTopic(topic));
    }

    private static QueueAction.OfferWith offerWith(String queue, OfferOptions options) {
        return new QueueAction.OfferWith(queue, Envelope.wrap(BODY.get(0), options), null, 0);
    }

    private static byte[] key(char name) {
        return new byte[] {(byte) name};
    }

    static MapAction.Put put(char key, int size) {
        return new MapAction.Put("m", key(key), new byte[size], MapAction.Condition.ALWAYS, 0);
    }

    static Action add(char key) {
        return new MapAction.Add("m", key(key), 9, 0, true);
    }

    private static Action putIf(char key, MapAction.Condition condition) {
        return new MapAction.Put("m", key(key), new byte[] {42}, condition, 1);
    }

    private static Action atomically(Action... steps) {
        return new CompositeAction.Atomically(List.of(new CompositeAction.Condition("m", key('c'), 0)), List.of(steps));
    }

    private static Action once(Action action) {
        return new CompositeAction.Idempotent("producer", 7, action);
    }

    private static Action restore(long delay, SavedElement.@Nullable DeadLetter letter) {
        return new RestoreAction.AddElements(
                "q", List.of(new SavedElement(BODY.get(0), 3, delay, true, RestoreAction.NO_TTL, "n", letter)));
    }
}
