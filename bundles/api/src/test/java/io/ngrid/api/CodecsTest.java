package io.ngrid.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.Month;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Currency;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import org.junit.jupiter.api.Test;

class CodecsTest {
    private static final ClassLoader LOADER = CodecsTest.class.getClassLoader();

    enum Color {
        RED,
        GREEN {
            @Override
            public String toString() {
                return "leaf";
            }
        }
    }

    record Line(String article, int count) {}

    record Order(long id, List<Line> lines, Color color) {}

    record Unregistered(String name) {}

    static final class Node {
        @SuppressWarnings("unused")
        Object next;

        private Node() {}
    }

    static final class NoDefaultConstructor {
        final String text;

        NoDefaultConstructor(String text) {
            this.text = text;
        }
    }

    static final class Healthy {
        @SuppressWarnings("unused")
        int number;
    }

    @SuppressWarnings("unused")
    static final class Broken {
        static final Object MISSING = Objects.requireNonNull(Broken.class.getResource("missing"), "no such file");

        int number;
    }

    @Test
    void bytesCodecCopiesInBothDirections() {
        byte[] original = {1, 2, 3};
        byte[] stored = Codecs.bytes().encode(original);
        byte[] read = Codecs.bytes().decode(stored);
        original[0] = 9;
        assertThat(stored).containsExactly(1, 2, 3);
        stored[0] = 8;
        assertThat(read).containsExactly(1, 2, 3);
    }

    @Property(seed = "1")
    void stringsRoundTripOrAreRejected(@ForAll String text) {
        try {
            assertThat(Codecs.string().decode(Codecs.string().encode(text))).isEqualTo(text);
        } catch (CodecException e) {
            assertThat(text.codePoints().anyMatch(c -> c >= 0xD800 && c <= 0xDFFF))
                    .isTrue();
        }
    }

    @Test
    void stringCodecIsStrictUtf8() {
        assertThat(Codecs.string().encode("aé€𝄞")).isEqualTo(HexFormat.of().parseHex("61c3a9e282acf09d849e"));
        assertThatThrownBy(() -> Codecs.string().decode(new byte[] {(byte) 0xC3}))
                .isInstanceOf(CodecException.class);
        assertThatThrownBy(() -> Codecs.string().encode("\uD834")).isInstanceOf(CodecException.class);
    }

    @Test
    void recordsCollectionsAndEnumsRoundTrip() {
        Codec<Order> codec = Codecs.kryo(LOADER, Order.class, Line.class, Color.class);
        Order order = new Order(7, List.of(new Line("bolt", 3), new Line("nut", 4)), Color.GREEN);
        Order decoded = codec.decode(codec.encode(order));
        assertThat(decoded).isEqualTo(order).isNotSameAs(order);
        assertThat(codec.encode(decoded)).isEqualTo(codec.encode(order));
    }

    @Test
    void preregisteredJdkTypesRoundTrip() {
        Codec<Object> codec = Codecs.kryo(LOADER);
        List<Object> values = List.of(
                "text",
                1,
                2L,
                3.5,
                new ArrayList<>(List.of(1, "a")),
                List.of(1, 2, 3),
                List.of(1),
                Set.of("x"),
                Map.of("k", 1L),
                Optional.of("o"),
                new UUID(1, 2),
                new java.math.BigDecimal("1.50"),
                new java.math.BigInteger("12345678901234567890"),
                Instant.ofEpochSecond(5, 6),
                Duration.ofMillis(7),
                LocalDate.of(2024, 2, 29),
                Instant.EPOCH.atOffset(ZoneOffset.ofHours(2)),
                Month.MAY,
                Currency.getInstance("EUR"),
                Locale.GERMANY,
                URI.create("http://example.org/a"));
        for (Object value : values) {
            assertThat(codec.decode(codec.encode(value))).isEqualTo(value);
        }
        assertThat((int[]) codec.decode(codec.encode(new int[] {1, -1}))).containsExactly(1, -1);
        assertThat((Object[]) codec.decode(codec.encode(new Object[] {"a", 1}))).containsExactly("a", 1);
    }

    @Test
    void classIdsAreStable() {
        Codec<Object> codec = Codecs.kryo(LOADER, Line.class, Color.class);
        // class ID 100 + 2, "bolt", zigzag 3; class ID 101 + 2, constant name; the last and the first JDK class ID
        assertThat(codec.encode(new Line("bolt", 3), 0)).asHexString().isEqualTo("66626F6CF406");
        assertThat(codec.encode(Color.GREEN, 0)).asHexString().isEqualTo("6747524545CE");
        assertThat(codec.encode(URI.create("a:b"), 0)[0]).isEqualTo((byte) (62 + 2));
        assertThat(codec.encode(new byte[0], 0)[0]).isEqualTo((byte) (10 + 2));
    }

    @Test
    void reportsUnregisteredClassOnEncodeAndDecode() {
        Codec<Object> narrow = Codecs.kryo(LOADER, Line.class);
        assertThatThrownBy(() -> narrow.encode(new Unregistered("x")))
                .isInstanceOf(CodecException.class)
                .hasMessageContaining(Unregistered.class.getName());
        assertThatThrownBy(() -> narrow.encode(new ArrayList<>(List.of(new Unregistered("x")))))
                .isInstanceOf(CodecException.class)
                .hasMessageContaining(Unregistered.class.getName());
        Codec<Object> wide = Codecs.kryo(LOADER, Line.class, Unregistered.class);
        byte[] bytes = wide.encode(new Unregistered("x"));
        assertThatThrownBy(() -> narrow.decode(bytes))
                .isInstanceOf(CodecException.class)
                .hasMessageContaining("class number 101");
        assertThatThrownBy(() -> Codecs.kryo(LOADER).decode(bytes)).isInstanceOf(CodecException.class);
    }

    @Test
    void classesCanBeAppended() {
        byte[] old = Codecs.kryo(LOADER, Line.class).encode(new Line("bolt", 3));
        assertThat(Codecs.kryo(LOADER, Line.class, Unregistered.class).decode(old))
                .isEqualTo(new Line("bolt", 3));
    }

    @Test
    void corruptBytesCauseCodecException() {
        Codec<Object> codec = Codecs.kryo(LOADER, Line.class);
        byte[] good = codec.encode(new Line("bolt", 3));
        byte[] longer = java.util.Arrays.copyOf(good, good.length + 1);
        assertThatThrownBy(() -> codec.decode(longer)).isInstanceOf(CodecException.class);
        assertThatThrownBy(() -> codec.decode(new byte[0])).isInstanceOf(CodecException.class);
        assertThatThrownBy(() -> codec.decode(new byte[] {0})).isInstanceOf(CodecException.class);
        assertThatThrownBy(() -> codec.decode(java.util.Arrays.copyOf(good, 3))).isInstanceOf(CodecException.class);
        assertThat(codec.decode(good)).isEqualTo(new Line("bolt", 3));
    }

    @Test
    void classInitializationFailureCausesCodecException() {
        byte[] bytes = Codecs.kryo(LOADER, Healthy.class).encode(new Healthy());
        Codec<Object> broken = Codecs.kryo(LOADER, Broken.class);
        for (int i = 0; i < 2; i++) { // ExceptionInInitializerError, and then NoClassDefFoundError
            assertThatThrownBy(() -> broken.decode(bytes))
                    .isInstanceOf(CodecException.class)
                    .hasMessageContaining("cannot be decoded")
                    .hasCauseInstanceOf(LinkageError.class);
        }
    }

    @Test
    void rejectsCyclesAndRemainsUsable() {
        Codec<Node> codec = Codecs.kryo(LOADER, Node.class);
        Node node = new Node();
        node.next = node;
        assertThatThrownBy(() -> codec.encode(node))
                .isInstanceOf(CodecException.class)
                .hasMessageContaining("cycle");
        node.next = "end";
        assertThat(codec.decode(codec.encode(node)).next).isEqualTo("end");
    }

    @Test
    void classesWithoutNoArgumentConstructorAreAllowed() {
        Codec<NoDefaultConstructor> codec = Codecs.kryo(LOADER, NoDefaultConstructor.class);
        assertThat(codec.decode(codec.encode(new NoDefaultConstructor("x"))).text)
                .isEqualTo("x");
    }

    @Test
    void rejectsDuplicateClass() {
        assertThatThrownBy(() -> Codecs.kryo(LOADER, Line.class, Line.class))
                .isInstanceOf(ConfigurationException.class)
                .hasMessageContaining(Line.class.getName());
    }

    @Test
    void bytesDependOnTheValueOnly() {
        Codec<Object> codec = Codecs.kryo(LOADER, Line.class);
        Line shared = new Line("bolt", 1);
        assertThat(codec.encode(List.of(shared, shared)))
                .isEqualTo(codec.encode(List.of(new Line("bolt", 1), new Line(new String("bolt"), 1))));
    }

    @Test
    void codecIsThreadSafe() throws Exception {
        Codec<Order> codec = Codecs.kryo(LOADER, Order.class, Line.class, Color.class);
        ExecutorService threads = Executors.newFixedThreadPool(8);
        try {
            List<Callable<Boolean>> tasks = new ArrayList<>();
            for (int t = 0; t < 8; t++) {
                int id = t;
                tasks.add(() -> {
                    for (int i = 0; i < 2_000; i++) {
                        Order order = new Order(id * 10_000L + i, List.of(new Line("a" + i, i)), Color.RED);
                        if (!codec.decode(codec.encode(order)).equals(order)) {
                            return false;
                        }
                    }
                    return true;
                });
            }
            for (Future<Boolean> result : threads.invokeAll(tasks)) {
                assertThat(result.get()).isTrue();
            }
        } finally {
            threads.shutdownNow();
        }
    }

    /** Simulates two versions of one class, which works because only the list position is stored, not the name. */
    @Test
    void decodesOtherVersionsOfClass() throws Exception {
        Codec<Object> older = versions("io.ngrid.api.CodecsTest$CustomerV1");
        Codec<Object> newer = versions("io.ngrid.api.CodecsTest$CustomerV2");
        byte[] old = older.encode(customer("io.ngrid.api.CodecsTest$CustomerV1"));
        assertThat(newer.decode(old)).hasToString("Ann, vip=none, city=Rome");
        byte[] current = newer.encode(customer("io.ngrid.api.CodecsTest$CustomerV2"));
        assertThat(older.decode(current)).hasToString("Ann 0, city=Rome");
    }

    @Test
    void neverUsesContextClassLoader() {
        Thread thread = Thread.currentThread();
        ClassLoader before = thread.getContextClassLoader();
        thread.setContextClassLoader(new ClassLoader(null) {
            @Override
            protected Class<?> findClass(String name) {
                throw new AssertionError("asked for " + name);
            }
        });
        try {
            Codec<Order> codec = Codecs.kryo(LOADER, Order.class, Line.class, Color.class);
            Order order = new Order(7, List.of(new Line("bolt", 3)), Color.RED);
            assertThat(codec.decode(codec.encode(order))).isEqualTo(order);
        } finally {
            thread.setContextClassLoader(before);
        }
    }

    private static Codec<Object> versions(String name) throws ReflectiveOperationException {
        Class<?> type = Class.forName(name);
        return Codecs.kryo(type.getClassLoader(), type);
    }

    private static Object customer(String name) throws ReflectiveOperationException {
        var constructor = Class.forName(name).getDeclaredConstructor();
        constructor.setAccessible(true);
        Object customer = constructor.newInstance();
        Class.forName(name).getDeclaredMethod("fill").invoke(customer);
        return customer;
    }

    @SuppressWarnings("unused")
    static final class CustomerV1 {
        private int age;
        private String city;
        private String name;

        void fill() {
            name = "Ann";
            age = 41;
            city = "Rome";
        }

        @Override
        public String toString() {
            return name + " " + age + ", city=" + city;
        }
    }

    /** Drops the age field and adds vip. */
    @SuppressWarnings("unused")
    static final class CustomerV2 {
        private String city;
        private String name;
        private String vip = "none";

        void fill() {
            name = "Ann";
            city = "Rome";
            vip = "gold";
        }

        @Override
        public String toString() {
            return name + ", vip=" + vip + ", city=" + city;
        }
    }

    /** A wrapping codec is unaware of levels. */
    @Test
    void levelPropagatesToWrappedCodec() {
        Codec<Object> kryo = Codecs.kryo(LOADER, Line.class);
        Codec<Object> wrapper = new Codec<>() {
            @Override
            public String name() {
                return "wrapper";
            }

            @Override
            public byte[] encode(Object object) {
                return kryo.encode(object);
            }

            @Override
            public Object decode(byte[] bytes) {
                return kryo.decode(bytes);
            }
        };
        Line line = new Line("bolt", 3);
        assertThat(wrapper.encode(line, 0)).isEqualTo(kryo.encode(line, 0)).isNotEqualTo(kryo.encode(line, 1));
        assertThat(wrapper.encode(line, 1)).isEqualTo(kryo.encode(line, 1));
        assertThat(kryo.encode(line)).as("the default is the latest level").isEqualTo(kryo.encode(line, 1));
    }

    @Property
    void longsAreTheirDecimalStrings(@ForAll long number) {
        byte[] digits = Codecs.string().encode(Long.toString(number));
        assertThat(Codecs.longs().encode(number)).isEqualTo(digits);
        assertThat(Codecs.longs().decode(digits)).isEqualTo(number);
    }

    @Test
    void longsHaveOneSpelling() {
        for (String text : List.of("", "007", "+7", "-0", " 7", "1.5", "٧", "9223372036854775808")) {
            assertThatThrownBy(() -> Codecs.longs().decode(Codecs.string().encode(text)))
                    .as(text)
                    .isInstanceOf(CodecException.class);
        }
    }
}
