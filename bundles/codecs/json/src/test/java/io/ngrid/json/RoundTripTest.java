package io.ngrid.json;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.annotation.JsonAnyGetter;
import com.fasterxml.jackson.annotation.JsonAnySetter;
import com.fasterxml.jackson.annotation.JsonBackReference;
import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.annotation.JsonIdentityInfo;
import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonManagedReference;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonValue;
import com.fasterxml.jackson.annotation.ObjectIdGenerators;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.annotation.JsonDeserialize;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.ngrid.api.Codec;
import io.ngrid.api.CodecException;
import java.beans.ConstructorProperties;
import java.beans.PropertyChangeSupport;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.charset.Charset;
import java.nio.file.Path;
import java.sql.Timestamp;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.Currency;
import java.util.Date;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.PriorityQueue;
import java.util.Properties;
import java.util.Queue;
import java.util.Set;
import java.util.SortedSet;
import java.util.TimeZone;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.concurrent.locks.StampedLock;
import java.util.regex.Pattern;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import org.junit.jupiter.api.Test;

/** An accepted object is decoded with the same state. */
@SuppressWarnings({"unused", "ArrayRecordComponent", "JavaUtilDate", "EqualsHashCode"})
class RoundTripTest {
    private static final Codec<Plain> PLAIN = JsonCodecs.of(Plain.class);

    record Any(Object value) {}

    @SuppressWarnings("unchecked")
    private static <T> T copy(T object) {
        Codec<T> codec = JsonCodecs.of((Class<T>) object.getClass());
        return codec.decode(codec.encode(object));
    }

    private static void assertRejected(Object object, String... parts) {
        assertThatThrownBy(() -> copy(object))
                .isInstanceOf(CodecException.class)
                .hasMessageContainingAll(parts);
    }

    static final class Flag {
        private final boolean isOpen;

        @ConstructorProperties("isOpen")
        Flag(boolean isOpen) {
            this.isOpen = isOpen;
        }

        public boolean isOpen() {
            return isOpen;
        }
    }

    static final class RepairedFlag {
        @JsonProperty("isOpen")
        private final boolean isOpen;

        RepairedFlag(@JsonProperty("isOpen") boolean isOpen) {
            this.isOpen = isOpen;
        }

        public boolean isOpen() {
            return isOpen;
        }
    }

    static final class Prefixed {
        private int mCount;

        public int getCount() {
            return mCount;
        }
    }

    @Test
    void rejectsAFieldWhoseGetterHasAnotherName() {
        assertRejected(new Flag(true), "Flag", "at /isOpen", "@JsonProperty(\"isOpen\")");
        assertThat(copy(new Flag(false)).isOpen()).isFalse();
        assertThat(copy(new RepairedFlag(true)).isOpen()).isTrue();
        Prefixed prefixed = new Prefixed();
        prefixed.mCount = 1;
        assertRejected(prefixed, "at /mCount", "/count changes");
    }

    static class Basket {
        public List<String> items = new ArrayList<>();

        public List<String> getLines() {
            return items;
        }
    }

    static class RepairedBasket extends Basket {
        @JsonIgnore
        @Override
        public List<String> getLines() {
            return items;
        }
    }

    @Test
    void rejectsAListThatTwoPropertiesFill() {
        Basket basket = new Basket();
        basket.items.add("tea");
        assertRejected(basket, "at /items", "1 elements would be decoded as 2", "@JsonIgnore");
        Basket repaired = new RepairedBasket();
        repaired.items.add("tea");
        assertThat(copy(repaired).items).containsExactly("tea");
    }

    static class Shape {
        public int x;
    }

    static class Circle extends Shape {
        public int radius;
    }

    static class Labelled extends ArrayList<String> {
        private static final long serialVersionUID = 1L;

        public String label = "a";
    }

    record Drawing(Map<String, List<Shape>> layers, List<String> names) {}

    @Test
    void rejectsAValueThatWouldChangeItsClass() {
        assertRejected(
                new Drawing(Map.of("top", List.of(new Shape(), new Circle())), null),
                "at /layers/top/1",
                "Circle would be decoded as",
                "@JsonTypeInfo");
        assertRejected(new Drawing(null, new Labelled()), "at /names", "Labelled would be decoded as");
        for (Object value : List.of(
                UUID.randomUUID(),
                Instant.EPOCH,
                TimeUnit.DAYS,
                'c',
                new byte[1],
                Set.of(1),
                new Shape(),
                Double.NaN)) {
            assertRejected(new Any(value), "at /value", "declare the field or element with its own type");
        }
        assertRejected(new Any(Map.of(1, "a")), "at /value", "declare the key type");
    }

    @Test
    void untypedNumbersKeepTheirValue() {
        BigDecimal exact = new BigDecimal("0.123456789012345678901");
        BigDecimal huge = new BigDecimal("1E+400");
        assertThat(copy(new Any(List.of(exact, huge, 5L, 0.1f, new BigDecimal("1.50"), -0.0, BigInteger.TEN))))
                .isEqualTo(new Any(List.of(exact, huge, 5, 0.1, 1.5, -0.0, 10)));
    }

    record Stamped(
            Timestamp at,
            Date date,
            @JsonFormat(pattern = "uuuu-MM-dd HH:mm") LocalDateTime minute) {}

    @Test
    void rejectsTimesThatWouldLoseDigits() {
        Timestamp micros = Timestamp.valueOf("2026-01-01 10:00:00.123456");
        assertRejected(new Stamped(micros, null, null), "at /at", "java.time.Instant");
        assertRejected(new Stamped(null, micros, null), "at /date", "java.time.Instant");
        assertRejected(new Stamped(null, null, micros.toLocalDateTime()), "at /minute", "@JsonFormat");
        assertThatThrownBy(() -> JsonCodecs.of(Object.class).encode(Map.of("row", new Stamped(micros, null, null))))
                .hasMessageContaining("at /row/at");
        Stamped millis = new Stamped(new Timestamp(123), new Date(5), LocalDateTime.of(2026, 1, 1, 10, 0));
        assertThat(copy(millis)).isEqualTo(millis);
    }

    record Containers(Set<String> set, SortedSet<String> sorted, Queue<Integer> queue, Collection<String> any) {}

    record Sparse(
            Optional<String> note,
            @JsonInclude(JsonInclude.Include.NON_EMPTY) List<String> tags) {}

    @Test
    void containersKeepTheirOrderAndKind() {
        Set<String> ordered = new LinkedHashSet<>(List.of("z", "b", "m"));
        Containers copy = copy(
                new Containers(ordered, new TreeSet<>(ordered), new ArrayDeque<>(List.of(2, 1)), List.of("b", "a")));
        assertThat(copy.set()).containsExactly("z", "b", "m");
        assertThat(copy.queue()).containsExactly(2, 1);
        assertRejected(
                new Containers(null, new TreeSet<>(Comparator.reverseOrder()), null, null), "/sorted", "comparator");
        assertRejected(new Containers(null, null, new PriorityQueue<>(List.of(3, 2, 1)), null), "at /queue");
        assertRejected(new Containers(null, null, null, ordered), "at /any");
        assertRejected(new Sparse(null, null), "at /note", "Optional.empty()");
        assertRejected(new Sparse(Optional.empty(), List.of()), "at /tags", "@JsonInclude");
    }

    record Incremented(int number) {
        Incremented {
            number++;
        }
    }

    record Masked(String card) {
        @Override
        public String card() {
            return "****";
        }
    }

    @Test
    void rejectsARecordWhoseCodeChangesItsValue() {
        assertRejected(new Incremented(1), "at /number");
        assertRejected(new Masked("4711"), "at /card");
    }

    @Test
    void rejectsANumberThatIsTooLongToRead() {
        assertThat(copy(new Price(BigDecimal.TEN.pow(999))).amount().precision())
                .isEqualTo(1000);
        assertRejected(new Price(BigDecimal.TEN.pow(1000)), "cannot be decoded");
    }

    @Test
    void copiesADecimalWithAHugeExponent() {
        Price huge = new Price(BigDecimal.valueOf(10, -Integer.MAX_VALUE));
        assertThat(copy(huge)).isEqualTo(huge);
        Price readable = new Price(BigDecimal.valueOf(1, -2_000_000));
        assertThat(copy(readable)).isEqualTo(readable);
    }

    record Configured(Properties settings) {}

    @Test
    void rejectsPropertiesThatWouldLoseTheirDefaults() {
        Properties defaults = new Properties();
        defaults.setProperty("region", "eu");
        Properties settings = new Properties(defaults);
        assertRejected(new Configured(settings), "at /settings", "defaults");
        settings.setProperty("region", "us");
        assertThat(copy(new Configured(settings)).settings()).containsEntry("region", "us");
    }

    enum Level {
        LOW,
        HIGH {
            @Override
            public String toString() {
                return "LOW";
            }
        }
    }

    record Plain(
            String URL,
            long aB,
            double x_y,
            Double boxed,
            UUID id,
            Instant at,
            LocalDate day,
            LocalDateTime time,
            BigDecimal amount,
            Level level) {}

    record Price(BigDecimal amount) {}

    /** These are not decoded on write. */
    @Property(tries = 500)
    void restoresPlainRecords(@ForAll String text, @ForAll long bits, @ForAll int days, @ForAll Level level) {
        double number = Double.longBitsToDouble(bits);
        Plain plain = new Plain(
                text,
                bits,
                number,
                number * Double.MAX_VALUE,
                new UUID(bits, ~bits),
                Instant.ofEpochSecond(bits % Instant.MAX.getEpochSecond(), Math.floorMod(days, 1_000_000_000)),
                LocalDate.ofEpochDay(days * 170L),
                LocalDate.ofEpochDay(days).atStartOfDay().plusNanos(bits),
                BigDecimal.valueOf(bits, days / 4),
                level);
        assertThat(PlainRecord.of(Plain.class)).isNotNull();
        assertThat(PLAIN.decode(PLAIN.encode(plain))).isEqualTo(plain);
    }

    @JsonIgnoreProperties("listed")
    static class Excluding {
        public int kept = 1;
        public transient int cache;
        public int listed;

        @JsonIgnore
        public int ignored;

        @JsonProperty(access = JsonProperty.Access.WRITE_ONLY)
        public String password;

        @JsonDeserialize(using = Samples.Upper.class)
        public String converted;

        @JsonIgnoreProperties("x")
        public List<Shape> shapes = List.of(new Shape());

        private boolean isHidden;

        @JsonIgnore
        public boolean isHidden() {
            return isHidden;
        }
    }

    record Secret(int id, @JsonIgnore String token) {}

    @Test
    void excludedFieldsMayDiffer() {
        Excluding object = new Excluding();
        object.cache = object.listed = object.ignored = object.shapes.get(0).x = 7;
        object.password = object.converted = "a";
        object.isHidden = true;
        assertThat(copy(object).converted).isEqualTo("A");
        assertThat(copy(new Secret(1, "a"))).isEqualTo(new Secret(1, null));
    }

    static class Counted {
        private final ReentrantLock lock = new ReentrantLock();
        public Object amount = 5L;
        private int hash;

        public long getAge() {
            return System.nanoTime();
        }

        @Override
        public boolean equals(Object other) {
            return other instanceof Counted counted && amount.equals(counted.amount);
        }
    }

    static class Caching {
        public String text = "tea";
        private int hash;
        private String cachedUpper;
        private boolean paid;

        String upper() {
            if (cachedUpper == null) {
                cachedUpper = text.toUpperCase(Locale.ROOT);
            }
            return cachedUpper;
        }

        boolean pay() {
            paid = true;
            return paid;
        }

        @Override
        public boolean equals(Object other) {
            return other instanceof Caching caching && text.equals(caching.text);
        }

        @Override
        public int hashCode() {
            hash = hash == 0 ? text.hashCode() : hash;
            return hash;
        }
    }

    @Test
    void aFilledCacheIsNotALostField() {
        for (Codec<? super Caching> codec : List.<Codec<? super Caching>>of(
                JsonCodecs.of(Caching.class), JsonCodecs.of(Caching.class).forKeys(), JsonCodecs.of(Object.class))) {
            Caching used = new Caching();
            assertThat(used.hashCode()).isNotZero();
            assertThat(used.upper()).isEqualTo("TEA");
            assertThat(codec.encode(used)).isEqualTo(codec.encode(new Caching()));
            assertThat(used.pay()).isTrue();
            assertThatThrownBy(() -> codec.encode(used)).hasMessageContaining("/paid");
        }
    }

    static class Compared {
        public int id;
        private int revision;

        @Override
        public boolean equals(Object other) {
            return other instanceof Compared compared && id == compared.id && revision == compared.revision;
        }
    }

    static class PackagePrivate {
        public int id;
        int count;
    }

    static class Payment {
        public String account = "ann";
        private long cents;
        private int attempts = 3;

        long cents() {
            return cents;
        }
    }

    static final class WriteOnly {
        public final String account;
        private final long cents;

        WriteOnly(String account, long cents) {
            this.account = account;
            this.cents = cents;
        }
    }

    @Test
    void rejectsALostPrivateFieldOfAClassWithoutEquals() {
        Payment payment = new Payment();
        assertThat(copy(payment).account).isEqualTo("ann");
        payment.cents = 3600;
        assertRejected(payment, "at /cents", "@JsonProperty(\"cents\")", "transient");
        payment.cents = 0;
        payment.attempts = 0;
        assertRejected(payment, "at /attempts");
    }

    @Test
    void aCodecWithoutATypeRejectsALostFieldToo() {
        Codec<Object> untyped = JsonCodecs.of(Object.class);
        Payment payment = new Payment();
        Open open = new Open();
        open.put("a", "b");
        for (Object complete : List.of(payment, new WriteOnly("ann", 0), new Guarded(), open)) {
            assertThat(untyped.decode(untyped.encode(complete))).isInstanceOf(Map.class);
        }

        payment.cents = 3600;

        for (Object lossy : List.of(payment, Map.of("first", List.of(payment)), new WriteOnly("ann", 3600))) {
            assertThatThrownBy(() -> untyped.encode(lossy))
                    .isInstanceOf(CodecException.class)
                    .hasMessageContainingAll("/cents", "@JsonProperty");
        }
    }

    @Test
    void rejectsALostFieldWhetherOrNotEqualsDetectsIt() {
        Counted counted = new Counted();
        assertThat(copy(counted).amount).isEqualTo(5);
        counted.hash = 1;
        assertRejected(counted, "at /hash", "transient");
        Compared compared = new Compared();
        assertThat(copy(compared)).isEqualTo(compared);
        compared.revision = 1;
        assertRejected(compared, "at /revision", "equals detects");
        PackagePrivate visible = new PackagePrivate();
        visible.count = 1;
        assertRejected(visible, "at /count", "@JsonProperty");
    }

    record Headers(Map<String, String> values) {}

    @Test
    void rejectsAMapThatWouldStopIgnoringLetterCase() {
        Map<String, String> values = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        values.put("Accept", "text/plain");
        assertRejected(new Headers(values), "at /values", "letter case");
        assertRejected(new Headers(Collections.unmodifiableMap(values)), "at /values", "letter case");
        Map<String, String> bothCases = Collections.unmodifiableMap(Map.of("a", "1", "A", "2"));
        assertThat(copy(new Headers(bothCases)).values()).isEqualTo(bothCases);
        Map<String, String> reversed = new TreeMap<>(Comparator.reverseOrder());
        reversed.putAll(Map.of("a", "1", "b", "2"));
        assertThat(copy(new Headers(reversed)).values().keySet()).containsExactly("b", "a");
    }

    static class Guarded {
        public int id;
        protected final PropertyChangeSupport listeners = new PropertyChangeSupport(this);
        final Lock lock = new ReentrantLock();
        final ReentrantReadWriteLock readWriteLock = new ReentrantReadWriteLock();
        final StampedLock stampedLock = new StampedLock();
        private final Object monitor = new Object();
        private Executor executor;
    }

    @Test
    void acceptsLocksAndListenerListsIfTheCopyHasItsOwn() {
        Guarded guarded = new Guarded();
        guarded.id = 7;
        assertThat(copy(guarded).id).isEqualTo(7);
        guarded.executor = Runnable::run;
        assertRejected(guarded, "at /executor", "transient");
    }

    static class Parent {
        @JsonManagedReference
        public List<Child> children = new ArrayList<>();
    }

    static class Child {
        public int id;

        @JsonBackReference
        public Parent parent;
    }

    @JsonIdentityInfo(generator = ObjectIdGenerators.IntSequenceGenerator.class)
    static class Ring {
        public Ring left = this;
        public Ring right = this;
    }

    static class Open {
        private final Map<String, Object> extra = new HashMap<>();
        private List<String> tags;

        @JsonAnyGetter
        Map<String, Object> all() {
            return extra;
        }

        @JsonAnySetter
        void put(String name, Object value) {
            extra.put(name, value);
        }

        public List<String> getTags() {
            return Objects.requireNonNullElse(tags, List.of());
        }
    }

    static final class Sku {
        private final String text;

        @JsonCreator
        Sku(String text) {
            this.text = text;
        }

        @JsonValue
        String text() {
            return text;
        }
    }

    record Box<T>(T content) {}

    record Library(
            URI uri,
            Path path,
            Locale locale,
            Currency currency,
            Charset charset,
            TimeZone zone,
            Pattern pattern,
            StringBuilder text,
            AtomicInteger counter,
            AtomicReference<Shape> reference,
            OptionalInt maybe,
            ByteBuffer buffer,
            double[][] matrix,
            Shape[] array,
            Map.Entry<String, Shape> entry,
            EnumSet<TimeUnit> units,
            HashSet<Shape> shapes,
            Map<Sku, Box<Shape>> bySku,
            JsonNode tree,
            IllegalStateException failure) {}

    @Test
    void acceptsWhatJacksonRestores() {
        Parent parent = new Parent();
        parent.children.add(new Child());
        parent.children.get(0).parent = parent;
        Open open = new Open();
        open.put("a", 5L);
        HashSet<Shape> shapes = new HashSet<>();
        for (int i = 0; i < 20; i++) {
            Shape shape = new Shape();
            shape.x = i;
            shapes.add(shape);
        }
        Library library = new Library(
                URI.create("HTTP://a/b"),
                Path.of("a").toAbsolutePath(),
                Locale.GERMANY,
                Currency.getInstance("EUR"),
                UTF_8,
                TimeZone.getTimeZone("Europe/Paris"),
                Pattern.compile("a+"),
                new StringBuilder("a"),
                new AtomicInteger(1),
                new AtomicReference<>(new Shape()),
                OptionalInt.of(1),
                ByteBuffer.wrap(new byte[] {1}),
                new double[][] {{Double.NaN, -0.0}},
                new Shape[] {null, new Shape()},
                Map.entry("a", new Shape()),
                EnumSet.of(TimeUnit.DAYS),
                shapes,
                Map.of(new Sku("a"), new Box<>(new Shape()), new Sku("b"), new Box<>(null)),
                JsonNodeFactory.instance.objectNode().put("a", 5L),
                new IllegalStateException("failed"));

        assertThat(copy(parent).children).hasSize(1);
        assertThat(copy(new Ring()).left).isNotNull();
        assertThat(copy(open).all()).containsEntry("a", 5);
        assertThat(copy(library).shapes()).hasSize(20);
        open.put("b", UUID.randomUUID());
        assertRejected(open, "at /extra", "/all/b changes");
    }

    @Test
    void comparesUpToTheNestingLimit() {
        Object nested = 1;
        for (int i = 1; i < 1000; i++) {
            nested = List.of(nested);
        }
        assertThat(copy(new Any(nested)).value()).isInstanceOf(List.class);
    }
}
