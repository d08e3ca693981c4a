package io.ngrid.services;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.ngrid.api.Codec;
import io.ngrid.api.CodecException;
import io.ngrid.api.CodecFactory;
import io.ngrid.api.Codecs;
import io.ngrid.api.ConsumerSettings;
import io.ngrid.api.Delivery;
import io.ngrid.api.DeliveryListener;
import io.ngrid.api.DeliverySettings;
import io.ngrid.api.DistributedMap;
import io.ngrid.api.DistributedQueue;
import io.ngrid.api.MapSettings;
import io.ngrid.api.MapSubscription;
import io.ngrid.api.NotExecutedException;
import io.ngrid.api.QueueConsumer;
import io.ngrid.api.QueueSettings;
import io.ngrid.api.ValueUpdate;
import io.ngrid.testkit.Timeouts;
import java.lang.ref.WeakReference;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** No element is lost, skipped or dead-lettered while the service of a codec comes and goes. */
class ServiceCodecTest {
    private static final QueueSettings SETTINGS =
            QueueSettings.of("orders", "text").with(DeliverySettings.UNSET.withMaxDeliveries(1));

    @TempDir
    Path directory;

    private SingleNodeFixture grid;
    private CodecRegistry codecs;
    private DistributedQueue<String> orders;

    /** Prefixes what it decodes, to show which service did. */
    private record Text(String prefix, Runnable onDecode) implements Codec<String> {
        Text(String prefix) {
            this(prefix, () -> {});
        }

        @Override
        public String name() {
            return "text";
        }

        @Override
        public Codec<String> forClassNames(List<String> names) {
            return prefix.isEmpty() ? new Text(names.toString()) : this;
        }

        @Override
        public byte[] encode(String text) {
            return Codecs.string().encode(text);
        }

        @Override
        public String decode(byte[] bytes) {
            onDecode.run();
            return prefix + Codecs.string().decode(bytes);
        }

        @Override
        public ValueUpdate<String> decodeForUpdate(byte[] bytes) {
            String stored = decode(bytes);
            return ValueUpdate.of(stored, (text, _) -> encode(text + " after " + stored));
        }
    }

    @BeforeEach
    void start() {
        grid = new SingleNodeFixture(directory);
        codecs = grid.codecs();
        orders = grid.service(ObjectKind.QUEUE, "orders", SETTINGS);
    }

    @AfterEach
    void stop() {
        grid.close();
    }

    private void register(long id, int ranking, CodecFactory factory) {
        codecs.put(id, new CodecRegistry.Provider("text", ranking, "service " + id, factory));
    }

    private void register(long id, Codec<String> codec) {
        register(id, 0, classes -> codec);
    }

    /** Registers a codec whose bundle stops during the first decoding, and returns when that has happened. */
    private CompletableFuture<Boolean> registerStopping() {
        CompletableFuture<Boolean> stopped = new CompletableFuture<>();
        register(1, new Text("old ", () -> {
            codecs.remove(1);
            stopped.complete(true);
            throw new NoClassDefFoundError("the bundle wiring is no longer valid");
        }));
        return stopped;
    }

    private void offerElsewhere(String element) {
        grid.node().queue(SETTINGS, new Text("")).add(element);
    }

    /** Starts a call, and returns once it waits in the method with the given name. */
    private static <T> FutureTask<T> blockedIn(String method, Callable<T> call) {
        FutureTask<T> task = new FutureTask<>(call);
        Thread thread = new Thread(task);
        thread.start();
        await().atMost(Timeouts.HANG)
                .until(() -> task.isDone()
                        || Stream.of(thread.getStackTrace())
                                .anyMatch(frame -> frame.getMethodName().equals(method)));
        return task;
    }

    @Test
    void anUpdateReachesTheServiceAndItsSuccessor() {
        register(1, new Text("old "));
        ValueUpdate<Object> update = ServiceCodec.of(codecs, "text", List.of(), List.of(), false)
                .decodeForUpdate(Codecs.string().encode("a"));
        assertThat(update.encode("b", 1)).asString().isEqualTo("b after old a");

        codecs.remove(1);
        register(2, new Text("new "));

        assertThat(update.encode("b", 1)).asString().isEqualTo("b after new a");
    }

    @Test
    void callsFailWithoutEffectWhileTheCodecIsMissing() {
        offerElsewhere("a");

        assertThatThrownBy(() -> orders.poll(Duration.ofMillis(1)))
                .isInstanceOf(NotExecutedException.class)
                .hasMessageContainingAll("codec text is not available", "ngrid.codec=text");
        assertThatThrownBy(orders.pollAsync()::join).hasCauseInstanceOf(NotExecutedException.class);
        assertThat(orders.size()).isEqualTo(1);
    }

    @Test
    void callWaitsForTheCodec() throws Exception {
        FutureTask<Boolean> offer = blockedIn("awaitCodecs", () -> orders.offer("a"));
        register(1, new Text(""));

        assertThat(offer.get()).isTrue();
        assertThat(orders.poll()).isEqualTo("a");
    }

    @Test
    void deliveryIsSettledWithoutTheCodec() throws Exception {
        register(1, new Text(""));
        orders.add("a");
        Delivery<String> delivery =
                orders.receive(Timeouts.HANG, Delivery.MAX_LEASE).orElseThrow();
        codecs.remove(1);

        delivery.ack();

        assertThat(grid.node().queue(SETTINGS, new Text("")).admin().get(delivery.sequence()))
                .isEmpty();
    }

    @Test
    void workerLosesNoAttemptWhenTheCodecStops() throws Exception {
        CompletableFuture<Boolean> stopped = registerStopping();
        BlockingQueue<String> seen = new LinkedBlockingQueue<>();
        DeliveryListener<String> listener = delivery -> seen.add(delivery.element() + delivery.attempt());
        try (QueueConsumer unused = QueueConsumer.start(orders, ConsumerSettings.DEFAULT, listener)) {
            offerElsewhere("a");
            stopped.get();
            register(2, new Text("new "));

            assertThat(seen.take()).isEqualTo("new a1");
        }
        assertThat(orders.deadLetters(0, 1)).isEmpty();
    }

    @Test
    void blockedReceiveReturnsItsElementToTheQueue() throws Exception {
        register(1, new Text("old "));
        FutureTask<?> receive = blockedIn("writeWaiting", () -> orders.receive(Timeouts.HANG, Delivery.MAX_LEASE));
        codecs.remove(1);
        offerElsewhere("a");

        assertThatThrownBy(receive::get).hasCauseInstanceOf(NotExecutedException.class);
        register(2, new Text("new "));
        assertThat(orders.receive(Timeouts.HANG, Delivery.MAX_LEASE)
                        .orElseThrow()
                        .attempt())
                .isEqualTo(1);
    }

    @Test
    void blockedPollFinishesWithTheCodecThatItBeganWith() throws Exception {
        register(1, 0, classes -> new Text("old "));
        FutureTask<String> take = blockedIn("writeWaiting", orders::take);
        codecs.remove(1);
        System.gc();
        offerElsewhere("a");

        assertThat(take.get()).isEqualTo("old a");
    }

    @Test
    void pollWaitsForTheNextCodecIfItsOwnHasStopped() throws Exception {
        var _ = registerStopping();
        offerElsewhere("a");
        FutureTask<String> poll = blockedIn("recover", orders::poll);
        register(2, new Text("new "));

        assertThat(poll.get()).isEqualTo("new a");
        assertThat(orders.deadLetters(0, 1)).isEmpty();
    }

    @Test
    void mapListenerSkipsNothing() throws Exception {
        CompletableFuture<Boolean> stopped = registerStopping();
        DistributedMap<String, String> map = grid.service(ObjectKind.MAP, "m", MapSettings.of("m", "string", "text"));
        BlockingQueue<String> seen = new LinkedBlockingQueue<>();
        try (MapSubscription unused = map.addListener((key, value, index) -> seen.add(value))) {
            map.put("key", "a");
            stopped.get();
            register(2, new Text("new "));

            assertThat(seen.take()).isEqualTo("new a");
        }
    }

    @Test
    void elementThatThePresentCodecRejectsIsADeadLetter() {
        AtomicBoolean first = new AtomicBoolean(true);
        register(1, new Text("", () -> {
            if (first.getAndSet(false)) {
                throw new CodecException("malformed");
            }
        }));
        orders.add("a");

        assertThatThrownBy(orders::poll).isInstanceOf(CodecException.class).hasMessageContaining("malformed");
        assertThat(orders.deadLetters(0, 1)).hasSize(1);
    }

    @Test
    void highestRankingWinsAndATieIsRefused() {
        register(1, new Text("one "));
        orders.add("a");
        register(2, new Text("two "));
        assertThatThrownBy(() -> orders.poll(Duration.ZERO))
                .isInstanceOf(NotExecutedException.class)
                .hasMessageContaining("service 1 and service 2");

        register(2, 1, classes -> new Text("two "));
        assertThat(orders.peek()).isEqualTo("two a");
        codecs.remove(2);
        assertThat(orders.peek()).isEqualTo("one a");
    }

    @Test
    void faultyFactoryFailsTheCallBeforeItRemovesAnything() {
        offerElsewhere("a");
        register(1, 0, classes -> Codecs.string());
        assertThatThrownBy(orders::poll)
                .isInstanceOf(CodecException.class)
                .hasMessageContainingAll("service 1", "is named string");
        register(1, 0, classes -> null);
        assertThatThrownBy(orders::poll).isInstanceOf(CodecException.class).hasMessageContaining("returned null");
        assertThat(orders.size()).isEqualTo(1);
    }

    @Test
    void factoryGetsTheListedClasses() {
        register(1, 0, classes -> new Text(classes.toString()));
        DistributedQueue<String> typed = grid.service(
                ObjectKind.QUEUE,
                "typed",
                QueueSettings.of("typed", "text").withClasses(List.of("com.acme.Name = java.lang.String")));
        typed.add("");

        assertThat(typed.poll()).isEqualTo("[class java.lang.String]");
    }

    @Test
    void unregisteredCodecIsReleasedAlthoughItsUsersRemain() {
        BlockingQueue<WeakReference<Text>> created = new LinkedBlockingQueue<>();
        register(1, 0, classes -> {
            Text codec = new Text("");
            created.add(new WeakReference<>(codec));
            return codec;
        });
        DistributedMap<String, String> map = grid.service(ObjectKind.MAP, "m", MapSettings.of("m", "text", "text"));
        try (MapSubscription unused = map.addListener((key, value, index) -> {})) {
            map.put("key", "a");
            orders.add("a");
            codecs.remove(1);

            await().atMost(Timeouts.HANG).untilAsserted(() -> {
                System.gc();
                assertThat(created).isNotEmpty().allMatch(codec -> codec.get() == null);
            });
        }
    }

    @Test
    void codecReceivesTheFormerNamesOfRenamedClasses() {
        register(1, new Text(""));
        List<String> renamed = List.of("com.acme.Word = java.lang.String");
        DistributedQueue<String> words = grid.service(
                ObjectKind.QUEUE, "words", QueueSettings.of("words", "text").withClasses(renamed));
        words.add("a");
        assertThat(words.poll()).isEqualTo("[com.acme.Word]a");
    }
}
