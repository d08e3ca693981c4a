package io.ngrid.node.client;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.ngrid.api.Codec;
import io.ngrid.api.Codecs;
import io.ngrid.api.ConfigurationException;
import io.ngrid.api.FullPolicy;
import io.ngrid.api.MapSettings;
import io.ngrid.api.NotExecutedException;
import io.ngrid.api.QueueSettings;
import io.ngrid.node.client.map.ClusterMap;
import io.ngrid.node.client.queue.ClusterQueue;
import io.ngrid.node.command.CatalogAction;
import io.ngrid.node.rpc.Request;
import io.ngrid.spi.FeatureLevel;
import io.ngrid.testlog.LogCapture;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The class list of a codec is recorded with its queue or map, and later handles are checked against it. */
class ClassListsTest {
    record Debit(long cents) {}

    record Credit(long cents) {}

    record Charge(long cents) {}

    record Refund(long cents) {}

    private static final QueueSettings QUEUE = QueueSettings.of("q", "kryo");
    private static final MapSettings MAP = MapSettings.of("m", "kryo", "kryo");
    private static final Codec<Object> RIGHT = kryo(Debit.class, Credit.class);
    private static final Codec<Object> SWAPPED = kryo(Credit.class, Debit.class);
    private static final List<String> NAMES = names(Debit.class, Credit.class);
    private static final Debit DEBIT = new Debit(500);

    private final OneNodeGrid grid = new OneNodeGrid();
    private final CatalogClient definitions = new CatalogClient(grid.client, grid.timeoutNanos);

    @AutoClose
    private final LogCapture log = LogCapture.start();

    @AfterEach
    void close() {
        grid.close();
    }

    private static Codec<Object> kryo(Class<?>... classes) {
        return Codecs.kryo(ClassListsTest.class.getClassLoader(), classes);
    }

    private static List<String> names(Class<?>... classes) {
        return Stream.of(classes).map(Class::getName).toList();
    }

    private <E> ClusterQueue<E> queue(Codec<E> codec) {
        return queue(QUEUE, codec);
    }

    private <E> ClusterQueue<E> queue(QueueSettings settings, Codec<E> codec) {
        return new ClusterQueue<>(
                settings, codec, grid.client, grid.timeoutNanos, (worker, listener) -> {}, Application.UNTRACKED);
    }

    private <T> ClusterMap<T, T> map(Codec<T> keys, Codec<T> values) {
        ClusterMap.Local local = grid.local(key -> RIGHT.encode(DEBIT));
        return new ClusterMap<>(
                MAP, keys, values, grid.client, local, grid.timeoutNanos, Application.UNTRACKED.audit());
    }

    private QueueSettings recordedQueue() {
        return grid.state().queues().get("q").get().settings();
    }

    private MapSettings recordedMap() {
        return grid.state().maps().get("m").get().settings();
    }

    private List<String> warnings() {
        return log.linesWith(ClassListResolver.class.getSimpleName() + " - ");
    }

    private static void assertRejected(ThrowingCallable call) {
        assertThatThrownBy(call).isInstanceOf(ConfigurationException.class).hasMessageContaining("at position");
    }

    static IntStream levels() {
        return IntStream.rangeClosed(FeatureLevel.OLDEST_SERVED, FeatureLevel.LATEST);
    }

    @ParameterizedTest
    @MethodSource("levels")
    void rejectsAnotherClassOrderAtEveryLevel(int level) {
        grid.startAt(level);
        ClusterQueue<Object> openedEarlier = queue(SWAPPED);
        queue(RIGHT).offer(DEBIT);
        map(RIGHT, RIGHT).put(DEBIT, DEBIT);

        assertRejected(openedEarlier::poll);
        assertRejected(() -> openedEarlier.offer(DEBIT));
        assertRejected(() -> openedEarlier.offering(DEBIT));
        assertRejected(queue(kryo(Credit.class))::poll);
        assertRejected(queue(kryo(Charge.class, Refund.class, Debit.class))::poll);
        for (ClusterMap<Object, Object> wrong : List.of(map(SWAPPED, RIGHT), map(RIGHT, SWAPPED))) {
            assertRejected(() -> wrong.get(DEBIT));
            assertRejected(() -> wrong.getLocal(DEBIT));
            assertRejected(() -> wrong.putting(DEBIT, DEBIT));
            assertRejected(() -> wrong.addListener((key, value, index) -> {}));
        }
        assertThat(queue(Codecs.bytes()).poll()).isEqualTo(RIGHT.encode(DEBIT, level));
        assertThat(recordedQueue().classes()).isEqualTo(NAMES);
        assertThat(recordedMap()).isEqualTo(new MapSettings("m", "kryo", NAMES, "kryo", NAMES));
        assertThat(warnings()).isEmpty();
    }

    @Test
    void codecContradictingItsSettingsCreatesNothing() {
        assertRejected(queue(QUEUE.withClasses(NAMES), SWAPPED)::size);
        assertThat(grid.state().queues()).isEmpty();
    }

    @Test
    void checksSecondConcurrentCreatorAgainstFirst() {
        grid.silence(true);
        CompletableFuture<Boolean> first = queue(RIGHT).offerAsync(DEBIT);
        CompletableFuture<Boolean> swapped = queue(SWAPPED).offerAsync(DEBIT);
        CompletableFuture<Boolean> other = queue(kryo(Charge.class)).offerAsync(new Charge(500));
        CompletableFuture<Boolean> prefix = queue(kryo(Debit.class)).offerAsync(DEBIT);
        grid.silence(false);

        assertThat(first.join()).isTrue();
        assertThat(prefix.join()).isTrue();
        assertThatThrownBy(other::join).hasCauseInstanceOf(ConfigurationException.class);
        assertThatThrownBy(swapped::join).hasCauseInstanceOf(ConfigurationException.class);
        assertThat(queue(RIGHT).toArray()).containsExactly(DEBIT, DEBIT);
    }

    @Test
    void objectDefinedWithoutListAdoptsListOfFirstCodec() {
        QueueSettings bounded = new QueueSettings("q", "kryo", List.of(), 10, FullPolicy.REJECT);
        definitions.define(new CatalogAction.DefineQueue(bounded, false));
        definitions.define(new CatalogAction.DefineMap(MAP, false));

        queue(RIGHT).offering(DEBIT);
        map(RIGHT, SWAPPED).putting(DEBIT, DEBIT);

        assertThat(recordedQueue()).isEqualTo(bounded.withClasses(NAMES));
        assertThat(recordedMap().keyClasses()).isEqualTo(NAMES);
        assertThat(recordedMap().valueClasses()).isEqualTo(names(Credit.class, Debit.class));
        assertRejected(queue(SWAPPED)::poll);
        assertRejected(queue(QueueSettings.of("q.dlq", "kryo"), SWAPPED)::poll);
    }

    @Test
    void openHandleRecordsItsListInARecreatedQueue() {
        ClusterQueue<Object> queue = queue(RIGHT);
        queue.offer(DEBIT);
        definitions.deleteQueue("q", true);
        assertThatThrownBy(queue::poll).isInstanceOf(ConfigurationException.class);
        definitions.define(new CatalogAction.DefineQueue(QUEUE, false));

        queue.offer(DEBIT);

        assertThat(recordedQueue().classes()).isEqualTo(NAMES);
    }

    @Test
    void appendsAndRenamesKeepWorking() {
        queue(kryo(Debit.class)).offer(DEBIT);
        assertThat(queue(RIGHT).peek()).isEqualTo(DEBIT);
        assertThat(queue(kryo(Debit.class)).peek()).isEqualTo(DEBIT);
        Codec<Object> renamed = Codecs.withClassNames(
                kryo(Charge.class, Credit.class, Refund.class), names(Debit.class, Credit.class, Refund.class));

        assertThat(queue(QUEUE.withClasses(NAMES), renamed).peek()).isEqualTo(new Charge(500));
        assertThat(queue(renamed).peek()).isEqualTo(new Charge(500));

        assertThat(warnings()).isEmpty();
        assertThat(recordedQueue().classes()).isEqualTo(names(Debit.class, Credit.class, Refund.class));
    }

    @ParameterizedTest
    @MethodSource("levels")
    void rejectsAnotherClassAtARecordedPosition(int level) {
        grid.startAt(level);
        Codec<Object> other = kryo(Charge.class, Credit.class);
        ClusterQueue<Object> openedEarlier = queue(other);
        queue(RIGHT).offer(DEBIT);
        map(RIGHT, RIGHT).put(DEBIT, DEBIT);

        assertThatThrownBy(openedEarlier::poll)
                .isInstanceOf(ConfigurationException.class)
                .hasMessageContainingAll("queue q", "$Charge at position 1", "$Debit", "Codecs.withClassNames");
        assertRejected(() -> queue(other).offer(new Charge(1)));
        assertRejected(queue(QUEUE.withClasses(NAMES), other)::poll);
        assertRejected(() -> map(RIGHT, other).get(DEBIT));
        assertRejected(() -> map(RIGHT, other).getLocal(DEBIT));
        assertRejected(() -> map(other, RIGHT).keySet().iterator().next());
        assertThat(queue(RIGHT).toArray()).containsExactly(DEBIT);
    }

    @Test
    void newClassMayTakeTheNameOfARenamedOneIfTheCodecDeclaresIt() {
        queue(kryo(Debit.class)).offer(DEBIT);
        Codec<Object> codec = kryo(Charge.class, Debit.class);
        assertRejected(queue(codec)::peek);

        Codec<Object> declared = Codecs.withClassNames(codec, List.of(Debit.class.getName(), "Debit2"));

        assertThat(queue(declared).peek()).isEqualTo(new Charge(500));
        assertThat(warnings()).isEmpty();
        assertThatThrownBy(() -> Codecs.withClassNames(codec, List.of("One")))
                .isInstanceOf(ConfigurationException.class);
    }

    @Test
    void rejectsTheSecondOfTwoDifferentAppends() {
        queue(kryo(Debit.class)).offer(DEBIT);
        queue(RIGHT).offer(new Credit(500));
        Codec<Object> other = kryo(Debit.class, Refund.class);

        assertThatThrownBy(queue(QUEUE.withClasses(other.registeredClassNames()), other)::peek)
                .isInstanceOf(ConfigurationException.class);
        assertRejected(queue(other)::poll);

        assertThat(queue(kryo(Debit.class, Credit.class, Refund.class)).toArray())
                .containsExactly(DEBIT, new Credit(500));
    }

    @Test
    void nestedClassMayBeSpelledWithADot() {
        QueueSettings dotted = QUEUE.withClasses(List.of(Debit.class.getCanonicalName()));
        queue(kryo(Debit.class, Credit[].class)).offer(DEBIT);

        definitions.define(new CatalogAction.DefineQueue(dotted, false));

        assertThat(queue(dotted, kryo(Debit.class)).peek()).isEqualTo(DEBIT);
        assertThat(recordedQueue().classes()).containsExactly(NAMES.get(0), NAMES.get(1) + "[]");
    }

    @Test
    void arrayMayBeRecordedWithItsBinaryName() {
        List<String> binary = List.of(Debit.class.getName(), Credit[].class.getName(), int[][].class.getName());
        Codec<Object> codec = kryo(Debit.class, Credit[].class, int[][].class);
        queue(QUEUE.withClasses(binary), codec).offer(DEBIT);

        assertThatThrownBy(queue(kryo(Debit.class, Credit[].class, long[][].class))::peek)
                .hasMessageContaining("would be read as another class");
        assertThat(queue(codec).peek()).isEqualTo(DEBIT);
        assertThat(queue(QUEUE.withClasses(binary), codec).poll()).isEqualTo(DEBIT);
        assertThat(recordedQueue().classes()).isEqualTo(binary);
    }

    @Test
    void queueWithDataAndNoListWarnsUntilOneIsSet() {
        queue(Codecs.bytes()).offer(RIGHT.encode(DEBIT));
        assertThat(queue(RIGHT).peek()).isEqualTo(DEBIT);
        assertThat(queue(RIGHT).peek()).isEqualTo(DEBIT);
        queue(QueueSettings.of("q.dlq", "kryo"), RIGHT).peek();
        assertThat(warnings())
                .singleElement()
                .asString()
                .contains("ngrid:queue-set --classes '" + String.join(",", NAMES) + "' q");
        ClusterQueue<Object> wrong = queue(SWAPPED);
        wrong.peek();
        assertThat(recordedQueue().classes()).isEmpty();

        definitions.define(new CatalogAction.DefineQueue(QUEUE.withClasses(NAMES), true));

        log.clear();
        assertRejected(wrong::poll);
        assertThat(queue(kryo(Debit.class)).poll()).isEqualTo(DEBIT);
        assertThat(warnings()).isEmpty();
    }

    @Test
    void mapWithDataAndNoListWarnsUntilOneIsSet() {
        map(Codecs.bytes(), Codecs.bytes()).put(RIGHT.forKeys().encode(DEBIT), RIGHT.encode(DEBIT));
        ClusterMap<Object, Object> wrong = map(RIGHT, SWAPPED);
        wrong.get(DEBIT);
        assertThat(String.join("\n", warnings())).contains("map-set --key-classes", "map-set --value-classes");
        assertThat(recordedMap()).isEqualTo(MAP);

        definitions.define(new CatalogAction.DefineMap(new MapSettings("m", "kryo", NAMES, "kryo", NAMES), true));

        assertRejected(() -> wrong.get(DEBIT));
        assertThat(map(RIGHT, RIGHT).get(DEBIT)).isEqualTo(DEBIT);
    }

    @Test
    void changeWithoutClassesKeepsTheList() {
        queue(RIGHT).offer(DEBIT);
        map(RIGHT, RIGHT).put(DEBIT, DEBIT);
        QueueSettings bounded = new QueueSettings("q", "kryo", List.of(), 10, FullPolicy.REJECT);

        definitions.define(new CatalogAction.DefineQueue(bounded, true));
        definitions.define(new CatalogAction.DefineMap(MAP.withTtl(Duration.ofHours(1)), true));

        assertThat(recordedQueue()).isEqualTo(bounded.withClasses(NAMES));
        assertThat(recordedMap()).isEqualTo(new MapSettings("m", "kryo", NAMES, "kryo", NAMES, Duration.ofHours(1)));
    }

    @Test
    void laggingNodeWaitsForTheListUntilTheTimeout() {
        queue(RIGHT).offer(DEBIT);
        grid.fakeLocalQueue(QueueSettings.of("other", "string"));
        assertThatThrownBy(new ClusterQueue<>(
                        QUEUE, SWAPPED, grid.client, 50_000_000, (worker, listener) -> {}, Application.UNTRACKED)::poll)
                .isInstanceOf(NotExecutedException.class);
        long reads = grid.count(Request.Read.class);
        CompletableFuture<Boolean> offer = queue(SWAPPED).offerAsync(DEBIT);
        await().until(() -> grid.count(Request.Read.class) > reads + 1);

        grid.advanceLogTime(Duration.ofMillis(1));

        assertThatThrownBy(offer::join).hasCauseInstanceOf(ConfigurationException.class);
    }

    /** Reports its classes as the json codec does. */
    private record Json(List<String> registeredClassNames) implements Codec<String> {
        Json(String... names) {
            this(List.of(names));
        }

        @Override
        public String name() {
            return "json";
        }

        @Override
        public byte[] encode(String text) {
            return text.getBytes(UTF_8);
        }

        @Override
        public String decode(byte[] bytes) {
            return new String(bytes, UTF_8);
        }
    }

    @Test
    void rejectsAJsonCodecForAnotherTypeThanTheSettingsName() {
        QueueSettings plain = QueueSettings.of("q", "json");
        QueueSettings typed = plain.withClasses(List.of("shop.Order", "shop.Order$Rush"));
        Json invoices = new Json("shop.Invoice");
        assertThatThrownBy(queue(typed, invoices)::poll).isInstanceOf(ConfigurationException.class);
        queue(typed, new Json("shop.Order")).offer("{}");

        for (ThrowingCallable call : List.<ThrowingCallable>of(
                queue(plain, invoices)::poll, () -> queue(plain, invoices).offer("{}"))) {
            assertThatThrownBy(call)
                    .isInstanceOf(ConfigurationException.class)
                    .hasMessageContainingAll("shop.Invoice", "classes names shop.Order", "withClassNames");
        }
        for (Codec<String> codec : List.of(
                new Json("billing.Order", "billing.Other"),
                new Json("shop.Order$Rush"),
                new Json("java.lang.Object"),
                new Json("java.util.Map"),
                Codecs.withClassNames(invoices, List.of("shop.Order")))) {
            assertThat(queue(plain, codec).peek()).isEqualTo("{}");
        }
        assertThat(recordedQueue().classes()).isEqualTo(typed.classes());
    }

    @Test
    void rejectsTheRenameSyntaxOfFilesInSettings() {
        QueueSettings renamed = QueueSettings.of("q", "json").withClasses(List.of("shop.Order = shop.Purchase"));
        assertThatThrownBy(() -> queue(renamed, new Json("shop.Purchase")).offer("{}"))
                .isInstanceOf(ConfigurationException.class)
                .hasMessageContainingAll("shop.Order = shop.Purchase", "withClassNames");
    }

    @Test
    void doesNotRecordTheClassesOfAJsonCodec() {
        QueueSettings plain = QueueSettings.of("q", "json");
        queue(plain, new Json("shop.Order")).offer("{}");
        ClusterQueue<String> invoices = queue(plain, new Json("shop.Invoice"));
        assertThat(invoices.peek()).isEqualTo("{}");
        assertThat(recordedQueue().classes()).isEmpty();
        assertThat(warnings()).isEmpty();

        queue(plain.withClasses(List.of("shop.Order")), new Json("shop.Order")).peek();
        assertThatThrownBy(invoices::peek).isInstanceOf(ConfigurationException.class);
    }
}
