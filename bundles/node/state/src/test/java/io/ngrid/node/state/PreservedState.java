package io.ngrid.node.state;

import io.ngrid.api.DeliverySettings;
import io.ngrid.api.FullPolicy;
import io.ngrid.api.HeaderFilter;
import io.ngrid.api.JobId;
import io.ngrid.api.MapSettings;
import io.ngrid.api.Names;
import io.ngrid.api.OfferOptions;
import io.ngrid.api.QueueSettings;
import io.ngrid.node.command.Action;
import io.ngrid.node.command.ByteKey;
import io.ngrid.node.command.CatalogAction;
import io.ngrid.node.command.CompositeAction;
import io.ngrid.node.command.Declaration;
import io.ngrid.node.command.DeclarationAction;
import io.ngrid.node.command.DeliveryAction;
import io.ngrid.node.command.DeliveryRef;
import io.ngrid.node.command.ElementAction;
import io.ngrid.node.command.Envelope;
import io.ngrid.node.command.LockAction;
import io.ngrid.node.command.MapAction;
import io.ngrid.node.command.OwnerAction;
import io.ngrid.node.command.QueueAction;
import io.ngrid.node.command.Result;
import io.ngrid.node.state.lock.LockState;
import io.ngrid.node.state.lock.Locks;
import io.ngrid.node.state.map.MapState;
import io.ngrid.node.state.map.StoredValue;
import io.ngrid.node.state.queue.Deduplication;
import io.ngrid.node.state.queue.DeliveryLimits;
import io.ngrid.node.state.queue.DeliveryRecord;
import io.ngrid.node.state.queue.DeliveryRecord.DeadLetter;
import io.ngrid.node.state.queue.DeliveryRecord.Status;
import io.ngrid.node.state.queue.ElementOptions;
import io.ngrid.node.state.queue.Held;
import io.ngrid.node.state.queue.Jobs;
import io.ngrid.node.state.queue.KeyDeliveries;
import io.ngrid.node.state.queue.KeyOrder;
import io.ngrid.node.state.queue.LastError;
import io.ngrid.node.state.queue.QueueInternals;
import io.ngrid.node.state.queue.QueueState;
import io.ngrid.node.state.queue.QueueTimes;
import io.ngrid.node.state.queue.ReadOnlyQueue;
import io.ngrid.node.state.queue.StoredReasons;
import io.ngrid.node.state.session.Marks;
import io.ngrid.node.state.session.Producers;
import io.ngrid.runtime.EntryLeases;
import io.ngrid.runtime.EntryLeases.Lease;
import io.ngrid.spi.FeatureLevel;
import io.ngrid.spi.gateway.Mark;
import io.ngrid.spi.gateway.Provenance;
import io.vavr.collection.Iterator;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Stream;

/** A state with every setting and element state, and the table of values that must survive. Times are in whole hours. */
final class PreservedState {
    /**
     * A value in the state.
     *
     * @param covers the field or enum constant that it checks
     * @param restarted the value after a restart or a snapshot
     * @param offline the value after an offline restore
     * @param online the value after an online restore or an import
     */
    record Row(String covers, Function<GridState, Object> probe, Object restarted, Object offline, Object online) {
        Row(String covers, Function<GridState, Object> probe, Object offline, Object online) {
            this(covers, probe, offline, offline, online);
        }
    }

    private static final JobId JOB = JobId.of("b", "job \"ü\"");
    private static final String JUMPED = "above all old numbers";

    /** Each field or constant of these types needs a row, or an entry in {@link #NOT_TRANSFERRED}. */
    static final List<Class<?>> TYPES = Stream.concat(
                    QueueInternals.TYPES.stream(),
                    Stream.<Class<?>>of(
                            GridState.class,
                            QueueState.class,
                            QueueSettings.class,
                            DeliverySettings.class,
                            DeliveryRecord.class,
                            ElementOptions.class,
                            LastError.class,
                            Status.class,
                            DeadLetter.class,
                            MapState.class,
                            MapSettings.class,
                            StoredValue.class,
                            Producers.Producer.class,
                            Marks.class,
                            Held.class,
                            Locks.class,
                            LockState.class))
            .toList();

    /** These describe one cluster's log and members, or are derived from values that have a row. */
    static final List<String> NOT_TRANSFERRED = List.of(
            "GridState.appliedIndex",
            "GridState.appliedEpoch",
            "GridState.time",
            "GridState.configuration",
            "GridState.formation",
            "GridState.sessions",
            "GridState.ended",
            "GridState.hash",
            "GridState.mapsMemory",
            "QueueState.created",
            "QueueState.head",
            "QueueState.tail",
            "DeliveryState.scan",
            "DeliveryState.controls",
            "ExpiryScan.expiredBelow",
            "MapState.created",
            "MapState.history",
            "Producer.index",
            "Marks.byUse",
            "Marks.forgotten",
            "OrderingKeys.alone",
            "OrderingKeys.released",
            "OrderingKeys.arrivals");

    /** The elements of queue {@code q}, in order. */
    static final List<String> ELEMENTS =
            List.of("redriven", "dead", "retrying", "in flight", "retried", "delayed", "old", "young");

    /** The bodies of queue {@code keyed}, in order: a dead letter and three elements of key a, two of key b, and one with only a header. */
    static final List<byte[]> KEYED_BODIES = List.of(
            Envelope.wrap(TestGrid.bytes("dead"), "a", Map.of("trace", "1", "\"quoted\"", "Grüße\n")),
            Envelope.wrap(TestGrid.bytes("ready"), "a", Map.of("trace", "2")),
            Envelope.wrap(TestGrid.bytes("blocked"), "a", Map.of()),
            Envelope.wrap(TestGrid.bytes("detached"), "a", Map.of()),
            Envelope.wrap(TestGrid.bytes("delayed"), OfferOptions.NONE.keeping(JOB)),
            Envelope.wrap(TestGrid.bytes("beside a delay"), "b", Map.of()),
            Envelope.wrap(TestGrid.bytes("unordered"), null, Map.of("trace", "")));

    /** The bodies of subscription {@code sub}: two of one key in flight, one with a time to live, one with a high priority, and a delayed one of that key. */
    static final List<byte[]> PUBLISHED_BODIES = Stream.of(
                    OfferOptions.NONE.withOrderingKey("c"),
                    OfferOptions.NONE.withOrderingKey("c"),
                    OfferOptions.NONE.withPriority(5).withTimeToLive(Duration.ofHours(30)),
                    OfferOptions.NONE.withPriority(9),
                    OfferOptions.NONE.withOrderingKey("c"))
            .map(options -> Envelope.wrap(TestGrid.bytes("event"), options.withHeader("region", "eu")))
            .toList();

    static final String TEMPORARY = "temporary:1";
    private static final String TOPIC = Names.ofTopic("t");
    private static final QueueSettings TOPIC_SETTINGS =
            QueueSettings.of(TOPIC, "string").with(DeliverySettings.UNSET.withDedupWindow(Duration.ofHours(20)));
    private static final HeaderFilter FILTER = HeaderFilter.parse("region=eu|us");
    private static final Provenance CREATOR = new Provenance(Provenance.Kind.SHARED, "Zoë \"Z\"", "shop/1", "all news");
    private static final UUID OLD_KEY = new UUID(1, -1);
    private static final UUID YOUNG_KEY = new UUID(-2, 2);
    private static final Mark MARK = new Mark(new UUID(4, 4), 7);
    private static final UUID HOLDER = new UUID(3, 3);
    private static final long HOUR = 3_600_000_000_000L;
    private static final QueueSettings QUEUE = new QueueSettings(
            "q",
            "kryo",
            List.of("com.acme.Order"),
            50,
            FullPolicy.DROP_OLDEST,
            DeliverySettings.UNSET
                    .withMaxDeliveries(7)
                    .withElementTtl(Duration.ofHours(100))
                    .withCapacityBytes(5_000L)
                    .withStrict(true)
                    .withDeadLetters("failed"));
    private static final MapSettings MAP = new MapSettings(
            "m", "kryo", List.of("com.acme.Key"), "own", List.of("com.acme.Value"), Duration.ofHours(50));

    static final List<Row> ROWS = List.of(
            new Row(
                    "GridState.queues",
                    s -> s.queues().keySet().mkString(" "),
                    "failed keyed keyed.dlq q sub sub.dlq temporary:1 topic:t",
                    "failed keyed keyed.dlq q sub sub.dlq topic:t",
                    "failed keyed keyed.dlq q sub sub.dlq topic:t"),
            new Row(
                    "GridState.subscriptions",
                    s -> s.subscriptions().names(TOPIC).mkString(" "),
                    "sub temporary:1",
                    "sub",
                    "sub"),
            new Row(
                    "Controls.ownerDeadline",
                    s -> s.queues()
                            .get(TEMPORARY)
                            .map(queue -> (Object) left(s, queue.ownerDeadline()))
                            .getOrElse("dropped"),
                    1,
                    "dropped",
                    "dropped"),
            same(
                    "DeliverySettings.topic",
                    s -> subscription(s).settings().deliveries().topic(),
                    "t"),
            same(
                    "DeliverySettings.filter",
                    s -> subscription(s).settings().deliveries().filter(),
                    FILTER),
            same("QueueState.provenance", s -> subscription(s).provenance(), CREATOR),
            new Row("GridState.tombstones", s -> s.tombstones().barred().contains("barred"), true, false),
            same("QueueState.settings", s -> s.queue(TOPIC).settings(), TOPIC_SETTINGS),
            same("DeliveryState.dedup", s -> left(s, Deduplication.deadline(s.queue(TOPIC))), 16),
            same(
                    "DeliveryRecord.options",
                    s -> subscription(s).inDeliveryOrder(0, 2).stream()
                            .map(sequence -> sequence - skipped(subscription(s)))
                            .toList(),
                    "[4, 3]"),
            same(
                    "ElementOptions.priority",
                    s -> subscription(s)
                            .record(skipped(subscription(s)) + 4)
                            .options()
                            .priority(),
                    9),
            same(
                    "ElementOptions.expires",
                    s -> left(
                            s,
                            subscription(s)
                                    .record(skipped(subscription(s)) + 3)
                                    .options()
                                    .expires()),
                    26),
            new Row("OrderingKeys.keys", s -> subscription(s).held(), new Held(2, 0, 0, 1), new Held(0, 0, 0, 2)),
            same(
                    "ElementOptions.due",
                    s -> left(
                            s,
                            subscription(s)
                                    .record(skipped(subscription(s)) + 5)
                                    .options()
                                    .due()),
                    36),
            same("GridState.maps", s -> s.maps().keySet().mkString(" "), "m"),
            same(
                    "GridState.declarations",
                    s -> s.declarations().ofQueue("q").history("capacity").applied(),
                    "50"),
            same(
                    "GridState.declarations",
                    s -> s.declarations().ofQueue(TOPIC).declarers().size(),
                    1),
            same(
                    "GridState.declarations",
                    s -> s.declarations().ofMap("m").declarers().get(0).name(),
                    "node-1 file"),
            same("GridState.used", GridState::used, true),
            same("GridState.producers", s -> s.producers().byUse().size(), 3),
            same("GridState.expiry", s -> s.expiry().ordered(), 6),
            same("GridState.expiry", s -> s.expiry().dedupKeys(), 3),
            new Row("GridState.tombstones", s -> s.tombstones().maps().containsKey("deleted"), true, false),
            new Row("GridState.tombstones", s -> jumped(s.tombstones().firstSequence("deleted")), 3, JUMPED, JUMPED),
            same("QueueState.settings", s -> queue(s).settings(), QUEUE),
            same("QueueSettings.name", s -> queue(s).settings().name(), "q"),
            same("QueueSettings.codec", s -> letters(s).settings().codec(), "kryo"),
            same("QueueSettings.classes", s -> letters(s).settings().classes(), "[com.acme.Order]"),
            same("QueueSettings.capacity", s -> queue(s).room(), 43),
            same("QueueSettings.fullPolicy", s -> queue(s).settings().fullPolicy(), FullPolicy.DROP_OLDEST),
            same("QueueSettings.deliveries", s -> queue(s).settings().deliveries(), QUEUE.deliveries()),
            same("DeliverySettings.maxDeliveries", s -> queue(s).maxDeliveries(), 7),
            same("DeliverySettings.elementTtl", s -> hours(queue(s).ttlNanos()), 100),
            same("DeliverySettings.capacityBytes", s -> queue(s).hasRoom(1, 4_999), false),
            same(
                    "DeliverySettings.strict",
                    s -> QueueState.of(queue(s)).paused(false).isBlocked(),
                    true),
            same("Controls.paused", s -> queue(s).isPaused(), true),
            same("Controls.paused", s -> letters(s).isPaused(), false),
            same("DeliverySettings.deadLetters", s -> letters(s).size(), 1),
            same("QueueState.deadLetters", s -> queue(s).deadLetters(), "failed"),
            same("QueueState.origin", s -> letters(s).origin(), "q"),
            same("QueueState.deliveries", s -> queue(s).totalSize(), 7),
            new Row("QueueState.offered", s -> queue(s).offered(), 9, 8),
            new Row("QueueState.polled", s -> queue(s).polled(), 1, 0),
            new Row("DeliveryState.totals", s -> s.counts(queue(s)).redelivered(), 2, 0),
            new Row("DeliveryState.early", s -> queue(s).size(), 4, 5),
            new Row("DeliveryState.held", s -> queue(s).held(), new Held(1, 1, 1, 0), new Held(0, 1, 1, 0)),
            same(
                    "DeliveryState.records",
                    s -> Iterator.ofAll(queue(s).recordsFrom(0)).size(),
                    5),
            same("DeliveryState.sizes", s -> QueueInternals.bytes(queue(s)), 47),
            same("ExpiryScan.offerTimes", s -> left(s, QueueTimes.expiry(queue(s), sequence(s, "old"))), 90),
            same("ExpiryScan.offerTimes", s -> left(s, QueueTimes.expiry(queue(s), sequence(s, "young"))), 96),
            same("Status.READY", s -> element(s, "retried").status(), Status.READY),
            same("Status.DELAYED", s -> element(s, "delayed").status(), Status.DELAYED),
            same("Status.RETURNED", s -> element(s, "retrying").status(), Status.RETURNED),
            new Row("Status.IN_FLIGHT", s -> element(s, "in flight").status(), Status.IN_FLIGHT, Status.READY),
            same("DeliveryRecord.status", s -> element(s, "dead").status(), Status.READY),
            same("DeliveryRecord.attempts", s -> element(s, "in flight").attempts(), 2),
            same("DeliveryRecord.attempts", s -> element(s, "retried").attempts(), 1),
            same("DeliveryRecord.attempts", s -> element(s, "retrying").attempts(), 1),
            new Row("DeliveryRecord.receipt", s -> element(s, "in flight").receipt(), 3, 0),
            same("DeliveryRecord.deadline", s -> left(s, element(s, "delayed").deadline()), 20),
            same("DeliveryRecord.deadline", s -> left(s, element(s, "retrying").deadline()), 5),
            same("DeliveryRecord.node", s -> element(s, "dead").node(), "node-1"),
            same("DeliveryRecord.ttlExempt", s -> element(s, "redriven").ttlExempt(), true),
            same("DeliveryRecord.deadLetter", s -> element(s, "redriven").deadLetter(), "null"),
            same(
                    "DeliveryRecord.lastError",
                    s -> element(s, "redriven").lastError().isNone(),
                    true),
            same(
                    "LastError.reasonNumber",
                    s -> StoredReasons.contains(queue(s), element(s, "retrying").reasonNumber()),
                    true),
            // An export has the text of the error instead.
            new Row(
                    "LastError.leaseExpired",
                    s -> element(s, "retried").lastError().leaseExpired(),
                    true,
                    false),
            new Row("LastError.losses", s -> element(s, "in flight").lastError().losses(), 1, 0),
            new Row(
                    "LastError.forClient",
                    s -> element(s, "in flight").lastError().forClient(),
                    true,
                    false),
            new Row("Marks.streams", s -> s.producers().marks().isOpen(MARK), false, true),
            same("DeadLetter.reason", s -> element(s, "dead").deadLetter().reason(), ""),
            same(
                    "DeadLetter.reasonNumber",
                    s -> StoredReasons.contains(letters(s), element(s, "dead").reasonNumber()),
                    true),
            same("DeadLetter.time", s -> left(s, element(s, "dead").deadLetter().time()), -10),
            same("DeadLetter.attempts", s -> element(s, "dead").deadLetter().attempts(), 1),
            same("DeadLetter.size", s -> element(s, "dead").deadLetter().size(), 4),
            same("MapState.settings", s -> map(s).settings(), MAP),
            same("MapSettings.name", s -> map(s).settings().name(), "m"),
            same("MapSettings.keyCodec", s -> map(s).settings().keyCodec(), "kryo"),
            same("MapSettings.keyClasses", s -> map(s).settings().keyClasses(), "[com.acme.Key]"),
            same("MapSettings.valueCodec", s -> map(s).settings().valueCodec(), "own"),
            same("MapSettings.valueClasses", s -> map(s).settings().valueClasses(), "[com.acme.Value]"),
            same("MapSettings.ttl", s -> map(s).settings().ttl(), "PT50H"),
            new Row("MapState.entries", s -> map(s).size(), 7, 6, 6),
            new Row("MapState.owners", s -> map(s).owners().byId().size(), 1, 0, 0),
            new Row("MapState.bytes", s -> map(s).bytes(), 51, 45, 45),
            same("MapState.keyLevel", s -> map(s).keyLevel(), 4),
            new Row("MapState.puts", s -> map(s).puts(), 9, 6),
            new Row("MapState.removes", s -> map(s).removes(), 1, 2, 0),
            same("StoredValue.value", s -> TestGrid.text(entry(s, "own").value()), "3"),
            same(
                    "StoredValue.version",
                    s -> entry(s, "own").version() > map(s).created()
                            && entry(s, "own").version() <= s.appliedIndex(),
                    true),
            same("StoredValue.deadline", s -> entry(s, "permanent").deadline(), StoredValue.NO_DEADLINE),
            same("StoredValue.deadline", s -> left(s, entry(s, "default").deadline()), 40),
            same("StoredValue.deadline", s -> left(s, entry(s, "own").deadline()), 60),
            same("StoredValue.value", s -> entry(s, "counter").asCounter(), -42),
            same("StoredValue.deadline", s -> left(s, entry(s, "counter").deadline()), 20),
            same("StoredValue.deadline", s -> left(s, entry(s, "touched").deadline()), 76),
            same("StoredValue.value", s -> TestGrid.text(entry(s, "held").value()), "6"),
            same("StoredValue.deadline", s -> left(s, entry(s, "held").deadline()), 1),
            same("Producer.sequence", s -> s.producers().require("shop").sequence(), Long.MAX_VALUE),
            same("Producer.target", s -> s.producers().require("shop").target(), "q"),
            same("Producer.time", s -> left(s, s.producers().require("shop").time()), -4),
            same("Producer.result", s -> s.producers().require("shop").result(), new Result.Flag(true)),
            same("Producer.result", s -> s.producers().require("full").result(), new Result.Flag(false)),
            same(
                    "Producer.result",
                    s -> s.producers().require("step").result(),
                    new Result.Step(Result.Verdict.FULL, 1)),
            same(
                    "DeliverySettings.dedupWindow",
                    s -> keyed(s).settings().deliveries().dedupWindow(),
                    "PT20H"),
            same(
                    "DeliverySettings.redeliveryDelay",
                    s -> keyed(s).settings().deliveries().redeliveryDelay(),
                    "PT0S"),
            same(
                    "DeliverySettings.redeliveryDelayMax",
                    s -> keyed(s).settings().deliveries().redeliveryDelayMax(),
                    "PT1M"),
            same(
                    "DeliverySettings.deadLetterExpired",
                    s -> keyed(s).settings().deliveries().deadLetterExpired(),
                    true),
            same(
                    "DeliverySettings.policy",
                    s -> keyed(s).settings().deliveries().policy(),
                    "k*/ü"),
            same(
                    "DeliverySettings.options",
                    s -> keyed(s).settings().deliveries().options(),
                    "{dead.letters.max=5, delivery.rate=1/30h, in.flight.max=9, key.rate=1/25h, order=fair, redelivery.delay.first=1500ms}"),
            new Row("Controls.grants", s -> left(s, DeliveryLimits.nextGrant(keyed(s), s.time())), 17, 0),
            new Row(
                    "DeliveryState.fairness",
                    s -> left(s, Math.max(s.time(), KeyDeliveries.notBefore(keyed(s), hash("a")))),
                    12,
                    0),
            same("DeliveryState.dedup", s -> left(s, Deduplication.deadline(keyed(s))), 10),
            same("DedupKeys.byAge", s -> Deduplication.keyCount(keyed(s)), 2),
            same("DedupKeys.byAge", s -> List.copyOf(keyTimes(s).keySet()), List.of(OLD_KEY, YOUNG_KEY)),
            new Row("DedupKeys.shift", s -> hours(QueueInternals.dedupShift(keyed(s))), 3, 0),
            same("Entry.key", s -> Deduplication.remembers(keyed(s), YOUNG_KEY), true),
            same("Entry.time", s -> left(s, keyTimes(s).get(OLD_KEY)), -10),
            same("Entry.time", s -> left(s, keyTimes(s).get(YOUNG_KEY)), -4),
            new Row("Entry.sequence", s -> Deduplication.sequenceOf(keyed(s), YOUNG_KEY), 7, 0),
            same(
                    "DeliveryState.ordering",
                    s -> keyed(s).readyFrom(0, 10).stream()
                            .map(sequence -> sequence - skipped(keyed(s)))
                            .toList(),
                    "[2, 6, 7]"),
            same("OrderingKeys.size", s -> KeyOrder.orderedCount(keyed(s)), 3),
            same(
                    "OrderingKeys.keys",
                    s -> QueueInternals.blocked(keyed(s), hash("a")).size(),
                    1),
            same("OrderingKeys.keys", s -> QueueInternals.active(keyed(s), hash("b")) - skipped(keyed(s)), 6),
            same("Held.blocked", s -> keyed(s).held().blocked(), 1),
            same("Held.delayed", s -> keyed(s).held().delayed(), 2),
            same("Held.returned", s -> queue(s).held().returned(), 1),
            new Row("Held.inFlight", s -> queue(s).held().inFlight(), 1, 0),
            same("Status.BLOCKED", s -> keyed(s, 3).status(), Status.BLOCKED),
            same("ElementOptions.flags", s -> keyed(s, 4).isDetached(), true),
            same("ElementOptions.job", s -> Jobs.current(keyed(s), Envelope.digest(JOB)) - skipped(keyed(s)), 5),
            same(
                    "Status.BLOCKED",
                    s -> subscription(s).record(skipped(subscription(s)) + 5).status(),
                    Status.BLOCKED),
            same(
                    "DeliveryRecord.deadline",
                    s -> left(
                            s,
                            subscription(s).record(skipped(subscription(s)) + 5).deadline()),
                    36),
            same("DeliveryRecord.deadline", s -> keyed(s, 3).deadline(), DeliveryRecord.NO_DEADLINE),
            same("DeliveryRecord.deadline", s -> left(s, keyed(s, 4).deadline()), 17),
            same("DeliveryRecord.deadline", s -> left(s, keyed(s, 5).deadline()), 17),
            same("DeliveryRecord.orderingKey", s -> keyed(s, 6).orderingKey(), hash("b")),
            same(
                    "DeliveryRecord.orderingKey",
                    s -> s.queue("keyed.dlq").record(skipped(keyed(s)) + 1).orderingKey(),
                    hash("a")),
            new Row("GridState.locks", s -> s.locks().byName().values().count(s::isHeld), 1, 0, 0),
            new Row("Locks.byName", s -> s.locks().byName().keySet().mkString(), "report", "", ""),
            new Row("Locks.lastToken", s -> jumped(s.locks().lastToken()), 42, JUMPED, JUMPED),
            holder("LockState.token", (s, lock) -> lock.token(), 41),
            holder("LockState.holder", (s, lock) -> lock.holder(), HOLDER),
            holder("LockState.node", (s, lock) -> lock.node(), "node-1"),
            holder("LockState.owner", (s, lock) -> lock.owner(), "billing"),
            holder("LockState.leaseNanos", (s, lock) -> lock.leaseNanos(), HOUR),
            holder("LockState.queue", (s, lock) -> lock.queue().nodes(), List.of("node-1")),
            holder("LockState.broken", (s, lock) -> lock.broken(), true),
            holder("LockState.deadline", (s, lock) -> left(s, lock.deadline()), 1));

    private PreservedState() {}

    /** Ten hours of history, so that a timer that starts again has a different value. */
    static TestGrid build() {
        TestGrid grid = TestGrid.withSession();
        grid.upgradeTo(FeatureLevel.LATEST);
        addKeyedQueue(grid);
        grid.bridge(3 * HOUR);
        grid.advance(HOUR / 60); // the grace period
        grid.run(new CatalogAction.CreateMap(MapSettings.of("deleted", "bytes", "bytes")));
        grid.run(new CatalogAction.DeleteMap("deleted", true));
        grid.createQueue("deleted", 2, FullPolicy.REJECT);
        grid.run(TestGrid.offer("deleted", "a", "b"));
        grid.run(new CatalogAction.DeleteQueue("deleted", "deleted.dlq", true));
        grid.run(new CatalogAction.DefineQueue(
                QueueSettings.of("barred", "bytes").with(DeliverySettings.UNSET.withTopic("gone")), false));
        grid.run(new CatalogAction.DeleteQueue("barred", "", true));
        grid.run(new CatalogAction.CreateMap(MAP.withTtl(null)));
        grid.run(TestGrid.put("m", "permanent", "1"));
        grid.run(new CatalogAction.DefineMap(MAP, true));
        grid.run(TestGrid.put("m", "default", "2"));
        grid.run(new MapAction.PutWithTtl((MapAction.Put) TestGrid.put("m", "own", "3"), 70 * HOUR));
        grid.run(new MapAction.PutWithTtl((MapAction.Put) TestGrid.put("m", "expired", "4"), HOUR));
        grid.run(new MapAction.Add("m", TestGrid.bytes("counter"), 8, 30 * HOUR, true));
        grid.run(TestGrid.put("m", "touched", "5"));

        grid.run(new CatalogAction.CreateQueue(QUEUE.with(QUEUE.deliveries().withStrict(false))));
        grid.run(TestGrid.offer("q", "polled", "redriven", "dead", "retrying", "in flight", "retried"));
        grid.run(new QueueAction.OfferDelayed("q", List.of(TestGrid.bytes("delayed")), 30 * HOUR));
        grid.run(TestGrid.offer("q", "old"));
        grid.run(TestGrid.poll("q"));
        long created = ((Result.Received) grid.run(new DeliveryAction.Receive("q", 5, HOUR))).queue();
        grid.run(new DeliveryAction.Reject(new DeliveryRef("q", created, 2, 1), "first"));
        grid.run(new DeliveryAction.Reject(new DeliveryRef("q", created, 3, 1), "bad \"IBAN\"\n"));
        grid.run(new DeliveryAction.Nack(new DeliveryRef("q", created, 4, 1), 15 * HOUR, true, "later"));
        grid.advance(6 * HOUR);
        grid.run(new QueueAction.OfferWith("keyed", KEYED_BODIES.get(6), YOUNG_KEY, 0));
        publish(grid);
        grid.run(new MapAction.Add("m", TestGrid.bytes("counter"), -50, 30 * HOUR, true));
        grid.run(new MapAction.Touch(
                "m", List.of(new Lease(TestGrid.bytes("touched"), EntryLeases.ANY_VERSION, 80 * HOUR))));
        Action tooLarge = TestGrid.offer("q", "x".repeat(6_000));
        grid.run(new CompositeAction.Idempotent("shop", Long.MAX_VALUE, TestGrid.offer("q", "young")));
        grid.run(new CompositeAction.Idempotent("full", 1, tooLarge));
        grid.run(new CompositeAction.Idempotent(
                "step", 1, new CompositeAction.Atomically(List.of(), List.of(TestGrid.put("m", "k", "v"), tooLarge))));
        grid.advance(4 * HOUR);
        grid.run(new DeliveryAction.Receive("q", 1, HOUR));
        grid.run(new DeliveryAction.Abandon(new DeliveryRef("q", created, 5, 2), DeliveryAction.Abandon.Cause.LOST, 0));
        grid.run(new DeliveryAction.Receive("q", 1, HOUR, true));
        grid.run(new CompositeAction.RecordMark(MARK));
        grid.run(new DeliveryAction.Redrive("q", 1));
        grid.run(new CatalogAction.DefineQueue(QUEUE, true));
        grid.run(new ElementAction.Pause("q", true));

        leaseFromTopic(grid);
        grid.run(new MapAction.Hold((MapAction.Put) TestGrid.put("m", "held", "6"), HOUR));
        grid.run(new OwnerAction.Hold(
                (MapAction.Put) TestGrid.put("m", "owned", "7"), new EntryLeases.Owner(HOLDER, "billing", HOUR)));
        grid.run(new LockAction.RaiseTokens(40));
        grid.run(new LockAction.Acquire("report", HOLDER, "billing", HOUR));
        grid.run(new LockAction.Acquire("released", HOLDER, "billing", HOUR));
        grid.run(new LockAction.Release("released", 42));
        grid.run(new LockAction.Break("report", 41));
        grid.run(new LockAction.Await(new LockAction.Acquire("report", HOLDER, "billing", HOUR), true));
        Declaration noKeys = new Declaration("node-1 file", null, List.of());
        grid.run(new DeclarationAction.DeclareQueue(QUEUE, new Declaration("node-1 file", null, List.of("capacity"))));
        grid.run(new DeclarationAction.DeclareQueue(TOPIC_SETTINGS, noKeys));
        grid.run(new DeclarationAction.DeclareMap(MapSettings.of("m", "bytes", "bytes"), noKeys));
        return grid;
    }

    private static void publish(TestGrid grid) {
        grid.run(new CatalogAction.CreateQueue(TOPIC_SETTINGS));
        grid.run(new CatalogAction.CreateSubscription(
                QueueSettings.of("sub", "string")
                        .with(DeliverySettings.UNSET.withTopic("t").withFilter(FILTER)),
                CREATOR));
        for (int i = 0; i < PUBLISHED_BODIES.size(); i++) {
            grid.run(new QueueAction.OfferWith(
                    TOPIC, PUBLISHED_BODIES.get(i), i == 0 ? OLD_KEY : null, i == 4 ? 40 * HOUR : 0));
        }
    }

    /** Only the temporary subscription matches the last publication. */
    private static void leaseFromTopic(TestGrid grid) {
        Result.Received first = (Result.Received) grid.run(new DeliveryAction.ReceiveChosen("sub", List.of(1L), HOUR));
        grid.run(new DeliveryAction.ReceiveFollowing(
                "sub", List.of(new DeliveryRef("sub", first.queue(), 1, first.receipt())), 1, HOUR));
        grid.run(new CatalogAction.CreateTemporary(
                QueueSettings.of(TEMPORARY, "string")
                        .withCapacity(10)
                        .withFullPolicy(FullPolicy.DROP_OLDEST)
                        .with(DeliverySettings.UNSET.withCapacityBytes(100L).withTopic("t")),
                HOUR));
        grid.run(TestGrid.offer(TOPIC, "temporary"));
    }

    static ReadOnlyQueue subscription(GridState state) {
        return state.queues().get("sub").get();
    }

    private static void addKeyedQueue(TestGrid grid) {
        grid.run(new CatalogAction.CreateQueue(QueueSettings.of("keyed", "string")
                .with(DeliverySettings.UNSET
                        .withDedupWindow(Duration.ofHours(20))
                        .withRedeliveryDelay(Duration.ZERO)
                        .withRedeliveryDelayMax(Duration.ofMinutes(1))
                        .withDeadLetterExpired(true)
                        .withOption("dead.letters.max", "5")
                        .withOption("delivery.rate", "1/30h")
                        .withOption("in.flight.max", "9")
                        .withOption("key.rate", "1/25h")
                        .withOption("order", "fair")
                        .withOption("redelivery.delay.first", "1500ms")
                        .withPolicy("k*/ü"))));
        for (int i = 0; i < 6; i++) {
            grid.run(new QueueAction.OfferWith(
                    "keyed", KEYED_BODIES.get(i), i == 0 ? OLD_KEY : null, i == 3 || i == 4 ? 30 * HOUR : 0));
        }
        grid.run(new DeliveryAction.Receive("keyed", 1, HOUR));
        grid.run(new DeliveryAction.Reject(
                new DeliveryRef("keyed", keyed(grid.state).created(), 1, 1), "bad"));
    }

    /** A value of the lock's holder, which every restore drops. */
    private static Row holder(String covers, BiFunction<GridState, LockState, Object> probe, Object value) {
        return new Row(
                covers,
                s -> s.locks()
                        .byName()
                        .get("report")
                        .map(lock -> probe.apply(s, lock))
                        .getOrElse("dropped"),
                value,
                "dropped",
                "dropped");
    }

    static ReadOnlyQueue keyed(GridState state) {
        return state.queues().get("keyed").get();
    }

    private static DeliveryRecord keyed(GridState state, long sequence) {
        return keyed(state).record(skipped(keyed(state)) + sequence);
    }

    /** The start of each deduplication key's window, oldest first. */
    private static Map<UUID, Long> keyTimes(GridState state) {
        Map<UUID, Long> times = new LinkedHashMap<>();
        Deduplication.forEachKey(keyed(state), times::put);
        return times;
    }

    private static long hash(String key) {
        return new Envelope(key, null, Map.of(), 4, 0, null, 0).orderingHash();
    }

    private static Row same(String covers, Function<GridState, Object> probe, Object value) {
        return new Row(covers, probe, value, value);
    }

    static ReadOnlyQueue queue(GridState state) {
        return state.queues().get("q").get();
    }

    private static ReadOnlyQueue letters(GridState state) {
        return state.queues().get("failed").get();
    }

    private static MapState map(GridState state) {
        return state.maps().get("m").get();
    }

    static long sequence(GridState state, String element) {
        return skipped(queue(state)) + queue(state).offered() - ELEMENTS.size() + ELEMENTS.indexOf(element) + 1;
    }

    /** The sequences that an online restore has skipped before the elements of a queue [M11]. */
    static long skipped(ReadOnlyQueue queue) {
        return jumped(queue.lowestSequence()).equals(JUMPED) ? queue.tail() - 1 - queue.offered() : 0;
    }

    /** A restore chooses its numbers from the clock [M11]. */
    private static Object jumped(long number) {
        return number > 1_000_000 ? JUMPED : number;
    }

    private static DeliveryRecord element(GridState state, String element) {
        return (element.equals("dead") ? letters(state) : queue(state)).record(sequence(state, element));
    }

    private static StoredValue entry(GridState state, String key) {
        return map(state).entries().get(new ByteKey(TestGrid.bytes(key)));
    }

    private static long left(GridState state, long time) {
        return hours(time - state.time());
    }

    private static long hours(long nanos) {
        return Math.round((double) nanos / HOUR);
    }
}
