package io.ngrid.simulation;

import io.ngrid.api.DeliverySettings;
import io.ngrid.api.FullPolicy;
import io.ngrid.api.HeaderFilter;
import io.ngrid.api.Names;
import io.ngrid.api.OfferOptions;
import io.ngrid.api.QueueSettings;
import io.ngrid.node.client.GridClient;
import io.ngrid.node.command.Action;
import io.ngrid.node.command.CatalogAction;
import io.ngrid.node.command.CompositeAction;
import io.ngrid.node.command.DeliveryAction;
import io.ngrid.node.command.Envelope;
import io.ngrid.node.command.QueueAction;
import io.ngrid.node.command.Result;
import io.ngrid.node.state.GridState;
import io.ngrid.spi.settings.Settings;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Publishes to a topic whose subscriptions change [Q36], and offers elements with priorities [Q38] and times to live [Q39]. Also drives
 * {@link MessagingOwners} and {@link MessagingConsumers}. All queues are small, so that they are often full.
 */
final class MessagingWorkload {
    static final long MILLI = 1_000_000;
    static final String TOPIC = Names.ofTopic("events");
    static final String RANKED = "ranked";
    static final String STRICT = "ranked-strict";
    static final Duration WINDOW = Duration.ofSeconds(3);
    static final DeliverySettings DELIVERIES = DeliverySettings.UNSET.withMaxDeliveries(4);

    private static final List<String> RATES = List.of("1/2s", "3/1s", "10/1s", "120/1s");
    private static final String REGION = "region";

    /** The regions that each filter admits. The first filter also admits publications without a region. */
    private static final List<List<String>> FILTERS = List.of(List.of(), List.of("eu"), List.of("eu", "us"));

    private static final QueueSettings REGIONAL = subscription("events.regional", 10, FullPolicy.REJECT, 1);

    static final List<QueueSettings> CONSUMED = List.of(
            QueueSettings.of(RANKED, "bytes").withCapacity(16).with(DELIVERIES),
            QueueSettings.of(STRICT, "bytes").withCapacity(8).with(DELIVERIES.withStrict(true)),
            subscription("events.audit", 6, FullPolicy.DROP_OLDEST, 0),
            subscription("events.billing", 12, FullPolicy.REJECT, 0),
            REGIONAL);

    private static final QueueSettings TOPIC_SETTINGS =
            QueueSettings.of(TOPIC, "bytes").with(DeliverySettings.UNSET.withDedupWindow(WINDOW));
    private static final List<QueueSettings> DURABLE =
            Stream.concat(Stream.of(TOPIC_SETTINGS), CONSUMED.stream()).toList();

    static final Set<String> DURABLE_NAMES =
            DURABLE.stream().map(QueueSettings::name).collect(Collectors.toSet());

    private final SimulatedCluster cluster;
    private final MessagingMonitor monitor;
    private final Recorder recorder;
    private final SplittableRandom random;
    private final long timeoutNanos;
    private final boolean limitsDeadLetters;
    private final boolean limitsDeliveries;
    private final MessagingOwners owners;
    private final MessagingConsumers consumers;
    private final List<Action> publications = new ArrayList<>();
    private final List<CompletableFuture<?>> pending = new ArrayList<>();
    private boolean stopped;

    MessagingWorkload(SimulatedCluster cluster, Plan plan, Recorder recorder) {
        this.cluster = cluster;
        this.monitor = cluster.monitor().messaging;
        this.recorder = recorder;
        this.random = new SplittableRandom(plan.seed() * 31 + 7);
        this.timeoutNanos = plan.operationTimeoutNanos();
        this.limitsDeadLetters = plan.limitsDeadLetters();
        this.limitsDeliveries = plan.limitsDeliveries();
        this.owners = new MessagingOwners(this, random.split());
        this.consumers = new MessagingConsumers(cluster, this, random.split(), timeoutNanos, plan.seed());
        monitor.activate();
        cluster.onCrash(node -> pending.clear()); // the calls of a crashed node never complete
    }

    static QueueSettings subscription(String name, long capacity, FullPolicy policy, int filter) {
        return QueueSettings.of(name, "bytes")
                .withCapacity(capacity)
                .withFullPolicy(policy)
                .with(DELIVERIES.withTopic(Names.unqualified(TOPIC)).withFilter(filter(FILTERS.get(filter))));
    }

    private static HeaderFilter filter(List<String> regions) {
        return regions.isEmpty() ? HeaderFilter.ALL : HeaderFilter.ALL.with(REGION, regions.toArray(String[]::new));
    }

    /** Decides without {@link HeaderFilter#matches}. */
    static boolean matches(QueueSettings subscription, Map<String, String> headers) {
        HeaderFilter filter = Objects.requireNonNull(subscription.deliveries().filter());
        return filter.equals(HeaderFilter.ALL)
                || FILTERS.stream()
                        .anyMatch(regions ->
                                regions.contains(headers.getOrDefault(REGION, "")) && filter.equals(filter(regions)));
    }

    void start() {
        cluster.time().at(cluster.time().now() + random.nextInt(160) * MILLI, () -> {
            if (!stopped) {
                SimulatedNode node =
                        cluster.nodes().get(random.nextInt(cluster.nodes().size()));
                if (isReady(node)) {
                    act(node);
                }
                start();
            }
        });
    }

    void stop() {
        stopped = true;
    }

    int pending() {
        pending.removeIf(CompletableFuture::isDone);
        return pending.size();
    }

    private boolean isRunning(SimulatedNode node) {
        return !stopped && node.isUp() && !node.isPaused();
    }

    boolean isReady(SimulatedNode node) {
        return isRunning(node) && node.hasServedLevel();
    }

    private void act(SimulatedNode node) {
        GridState state = node.client().state();
        if (state == null) {
            return;
        }
        if (state.queue(TOPIC) == null || random.nextInt(8) == 0) {
            DURABLE.stream()
                    .filter(settings -> state.queue(settings.name()) == null)
                    .forEach(settings -> write(node, new CatalogAction.DefineQueue(settings, false)));
        }
        owners.act(node);
        if (limitsDeadLetters && random.nextInt(15) == 0) {
            limitDeadLetters(node);
        }
        if (limitsDeliveries && random.nextInt(20) == 0) {
            limitDeliveries(node);
        }
        int kind = random.nextInt(100);
        if (kind < 22) {
            publish(node);
        } else if (kind < 38) {
            String queue = kind < 34 ? RANKED : STRICT;
            write(node, new CompositeAction.OfferEach(some(() -> offer(queue))));
        } else if (kind < 39) {
            changeCatalog(node);
        } else {
            consumers.act(node, owners.any());
        }
    }

    /** Changes what happens to the expired elements of a queue [Q48]. */
    void keepExpired(SimulatedNode node, boolean kept) {
        QueueSettings ranked = CONSUMED.get(0);
        write(
                node,
                new CatalogAction.DefineQueue(ranked.with(ranked.deliveries().withDeadLetterExpired(kept)), true));
    }

    /** Sets, changes or removes the limit of a queue [Q50]. */
    private void limitDeadLetters(SimulatedNode node) {
        QueueSettings queue = CONSUMED.get(random.nextInt(2));
        long max = random.nextInt(3);
        write(
                node,
                new CatalogAction.DefineQueue(
                        queue.with(Settings.DEAD_LETTERS_MAX.with(queue.deliveries(), max == 0 ? null : max)), true));
        for (int i = 0; i < 3; i++) { // consumers alone rarely reach the limit
            Action letter = new DeliveryAction.SendDeadLetter(
                    queue.name(), offer(RANKED).element());
            write(node, new CompositeAction.Atomically(List.of(), List.of(letter)));
        }
    }

    /** Sets, changes or removes the limits of a queue [Q56]. */
    private void limitDeliveries(SimulatedNode node) {
        QueueSettings queue = CONSUMED.get(random.nextInt(4));
        int max = random.nextInt(4);
        int rate = random.nextInt(RATES.size() + 1);
        DeliverySettings limits = queue.deliveries()
                .withOption("in.flight.max", max == 0 ? null : String.valueOf(max))
                .withOption("delivery.rate", rate == RATES.size() ? null : RATES.get(rate));
        write(node, new CatalogAction.DefineQueue(queue.with(limits), true));
    }

    private void changeCatalog(SimulatedNode node) {
        int kind = random.nextInt(8);
        QueueSettings refiltered =
                subscription(REGIONAL.name(), REGIONAL.capacity(), REGIONAL.fullPolicy(), random.nextInt(3));
        write(
                node,
                kind < 3
                        ? new CatalogAction.DefineQueue(refiltered, true)
                        : new CatalogAction.DeleteQueue(kind < 7 ? REGIONAL.name() : TOPIC, "", true));
    }

    // ---- producing

    private void publish(SimulatedNode node) {
        int kind = random.nextInt(10);
        if (kind < 3 && !publications.isEmpty()) { // whatever its outcome was; some are older than the window
            int recent = Math.min(publications.size(), random.nextBoolean() ? 2 : 12);
            publish(node, publications.get(publications.size() - 1 - random.nextInt(recent)));
        } else if (kind < 8) {
            publications.add(kind < 6 ? publication() : batchWithDuplicate());
            publish(node, publications.get(publications.size() - 1));
        } else if (kind < 9) {
            write(node, new QueueAction.Offer(TOPIC, some(() -> body(OfferOptions.NONE))));
        } else { // these can share an entry
            some(() -> body(OfferOptions.NONE))
                    .forEach(body -> track(
                            node.client().writeWithNext(new QueueAction.Offer(TOPIC, List.of(body)), timeoutNanos)));
        }
    }

    private Action batchWithDuplicate() {
        List<QueueAction.OfferWith> offers = new ArrayList<>(some(this::publication));
        offers.add(offers.get(random.nextInt(offers.size())));
        return new CompositeAction.OfferEach(offers);
    }

    /** Checks that the number that a publisher gets belongs to its publication. */
    private void publish(SimulatedNode node, Action action) {
        write(node, action).thenAccept(done -> {
            if (action instanceof QueueAction.OfferWith offer && done.result() instanceof Result.Offered offered) {
                checkNumber(offer, offered);
            } else if (action instanceof CompositeAction.OfferEach batch
                    && done.result() instanceof Result.OfferedEach each) {
                for (int i = 0; i < each.offers().size(); i++) {
                    checkNumber(batch.offers().get(i), each.offers().get(i));
                }
            }
        });
    }

    private void checkNumber(QueueAction.OfferWith offer, Result.Offered offered) {
        long value = Values.decode(Envelope.payload(offer.body()));
        Long published = monitor.model.published.get(offered.sequence());
        cluster.monitor()
                .require(
                        published != null && published == value,
                        "[Q36]",
                        () -> "the publisher of " + value + " got " + offered + ", which is publication " + published);
    }

    /**
     * A publication has an ordering key or a time to live, but not both. With both, it would matter in a grace period whether a
     * subscription drops elements for a run of publications together or singly, which the rules leave open.
     */
    QueueAction.OfferWith publication() {
        OfferOptions options = random.nextBoolean() ? withKey(anyOptions()) : withTtl(anyOptions());
        String region = List.of("", "eu", "us", "asia").get(random.nextInt(4));
        byte[] body = body(region.isEmpty() ? options : options.withHeader(REGION, region));
        return new QueueAction.OfferWith(
                TOPIC,
                body,
                new UUID(3, Values.decode(Envelope.payload(body))),
                options.delay().toNanos());
    }

    QueueAction.OfferWith offer(String queue) {
        OfferOptions keyed = random.nextInt(5) < 3 ? withKey(anyOptions()) : anyOptions();
        OfferOptions options = random.nextInt(3) == 0 ? withTtl(keyed) : keyed;
        return new QueueAction.OfferWith(
                queue, body(options), null, options.delay().toNanos());
    }

    private OfferOptions anyOptions() {
        OfferOptions options =
                random.nextInt(3) == 0 ? OfferOptions.NONE : OfferOptions.NONE.withPriority(random.nextInt(10));
        return random.nextInt(8) == 0 ? options.withDelay(Duration.ofMillis(1 + random.nextInt(800))) : options;
    }

    private OfferOptions withKey(OfferOptions options) {
        return options.withOrderingKey("group-" + random.nextInt(2));
    }

    private OfferOptions withTtl(OfferOptions options) {
        return options.withTimeToLive(
                options.delay().plusMillis(1 + random.nextInt(random.nextBoolean() ? 400 : 3_000)));
    }

    private byte[] body(OfferOptions options) {
        long value = recorder.newValue();
        byte[] body = Envelope.wrap(Values.encode(value, random.nextInt(10) == 0 ? 300 : random.nextInt(20)), options);
        monitor.model.contents.put(value, new ModelElement.Content(value, options, body.length));
        return body;
    }

    private <T> List<T> some(Supplier<T> item) {
        return Stream.generate(item).limit(1 + random.nextInt(4)).toList();
    }

    CompletableFuture<GridClient.WriteResult> write(SimulatedNode node, Action action) {
        return track(node.client().write(action, timeoutNanos));
    }

    <T> CompletableFuture<T> track(CompletableFuture<T> call) {
        pending.add(call);
        return call;
    }
}
