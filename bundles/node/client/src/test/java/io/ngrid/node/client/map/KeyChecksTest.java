package io.ngrid.node.client.map;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ngrid.api.Codec;
import io.ngrid.api.CodecException;
import io.ngrid.api.Codecs;
import io.ngrid.api.DistributedMap;
import io.ngrid.api.MapSettings;
import io.ngrid.node.client.Application;
import io.ngrid.node.client.OneNodeGrid;
import io.ngrid.spi.finding.NodeCondition;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.Duration;
import java.time.LocalDate;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

class KeyChecksTest {
    static class Base {
        String value = "c-7";
    }

    static class RenamedBase {
        String value = "c-7";
    }

    static class Derived extends Base {}

    static class RenamedDerived extends RenamedBase {}

    record Narrow(String value) {}

    record Wide(String value, String region) {}

    static final class CachedHash {
        private final String code;
        private int hash;

        CachedHash(String code) {
            this.code = code;
        }

        @Override
        public boolean equals(Object other) {
            return other instanceof CachedHash that && code.equals(that.code);
        }

        @Override
        public int hashCode() {
            hash = hash == 0 ? code.hashCode() : hash;
            return hash;
        }
    }

    static final class TransientCache {
        private final String code;
        private transient String cached;

        TransientCache(String code) {
            this.code = code;
        }

        private String code() {
            cached = Objects.requireNonNullElse(cached, code);
            return cached;
        }

        @Override
        public boolean equals(Object other) {
            return other instanceof TransientCache that && code().equals(that.code());
        }

        @Override
        public int hashCode() {
            return code().hashCode();
        }
    }

    static final class EagerHash {
        private final String code;
        private final int hash;

        EagerHash(String code) {
            this.code = code;
            hash = code.hashCode();
        }

        @Override
        public boolean equals(Object other) {
            return other instanceof EagerHash that && code.equals(that.code);
        }

        @Override
        public int hashCode() {
            return hash;
        }
    }

    static final class LostHash {
        private final String code;
        private final transient int hash;

        LostHash(String code) {
            this.code = code;
            hash = code.hashCode();
        }

        @Override
        public boolean equals(Object other) {
            return other instanceof LostHash that && code.equals(that.code);
        }

        @Override
        public int hashCode() {
            return hash;
        }
    }

    static final class Rounded {
        private BigDecimal amount = BigDecimal.ZERO;

        Rounded(BigDecimal amount) {
            setAmount(amount);
        }

        void setAmount(BigDecimal amount) {
            this.amount = amount.setScale(2, RoundingMode.HALF_UP);
        }

        @Override
        public boolean equals(Object other) {
            return other instanceof Rounded that && amount.compareTo(that.amount) == 0;
        }

        @Override
        public int hashCode() {
            return amount.hashCode();
        }
    }

    static final class Caseless {
        private final int tenant;
        private final String code;

        Caseless(String code, int tenant) {
            this.code = code;
            this.tenant = tenant;
        }

        @Override
        public boolean equals(Object other) {
            return other instanceof Caseless that && tenant == that.tenant && code.equalsIgnoreCase(that.code);
        }

        @Override
        public int hashCode() {
            return tenant;
        }
    }

    static final class Labelled {
        private String label = "";

        void setLabel(String label) {
            this.label = label;
        }

        @Override
        public String toString() {
            return label;
        }

        @Override
        public boolean equals(Object other) {
            return other instanceof Labelled that && that.hashCode() == 1;
        }

        @Override
        public int hashCode() {
            return 1;
        }
    }

    static final class CachedParts {
        private final String code;
        private List<String> parts;

        CachedParts(String code) {
            this.code = code;
        }

        List<String> parts() {
            parts = Objects.requireNonNullElse(parts, List.of(code));
            return parts;
        }

        @Override
        public boolean equals(Object other) {
            return other instanceof CachedParts that && code.equals(that.code);
        }

        @Override
        public int hashCode() {
            return code.hashCode();
        }
    }

    record Customer(long id, String name) {
        @Override
        public boolean equals(Object other) {
            return other instanceof Customer that && id == that.id;
        }

        @Override
        public int hashCode() {
            return Long.hashCode(id);
        }
    }

    record Mail(String address) {
        @Override
        public boolean equals(Object other) {
            return other instanceof Mail that && address.equalsIgnoreCase(that.address);
        }

        @Override
        public int hashCode() {
            return address.length();
        }
    }

    record Normalized(String address) {
        Normalized {
            address = address.strip().toLowerCase(Locale.ROOT);
        }
    }

    record Price(BigDecimal amount) {
        @Override
        public boolean equals(Object other) {
            return other instanceof Price that && amount.compareTo(that.amount) == 0;
        }

        @Override
        public int hashCode() {
            return amount.intValue();
        }
    }

    record Outer(Object inner) {}

    record Order(Wide customer) {
        @Override
        public boolean equals(Object other) {
            return other instanceof Order that && customer.value().equals(that.customer.value());
        }

        @Override
        public int hashCode() {
            return customer.value().hashCode();
        }
    }

    enum Color {
        RED("red");

        private final String label;

        Color(String label) {
            this.label = label;
        }

        @Override
        public String toString() {
            return label;
        }
    }

    @AutoClose
    private final OneNodeGrid grid = new OneNodeGrid();

    static Stream<Arguments> changedClasses() {
        return Stream.of(
                Arguments.of(new Derived(), RenamedDerived.class),
                Arguments.of(new Base(), Derived.class),
                Arguments.of(new Wide("c-7", "eu"), Narrow.class));
    }

    @ParameterizedTest
    @MethodSource("changedClasses")
    void refusesAClassThatEncodesItsStoredKeysDifferently(Object stored, Class<?> current) {
        store(stored);
        DistributedMap<Object, String> map = map(current);
        Object key = map.keySet().iterator().next();

        assertRefused(map, key, "map m", current.getName(), "no longer encodes");

        assertThat(findings())
                .singleElement()
                .asString()
                .contains("map m", current.getName())
                .doesNotContain("c-7");
        assertThat(map.values()).containsExactly("value");
        assertThat(map(stored.getClass()).get(stored))
                .as("with the former class")
                .isEqualTo("value");
    }

    static Stream<Arguments> partialEquals() {
        CachedHash hashed = new CachedHash("tea");
        CachedParts split = new CachedParts("tea");
        assertThat(hashed.hashCode()).isEqualTo(split.parts().getFirst().hashCode());
        return Stream.of(
                Arguments.of(hashed, "ignores the field hash,"),
                Arguments.of(split, "ignores the field parts,"),
                Arguments.of(new CachedParts("tea"), "ignores the field parts,"),
                Arguments.of(new Caseless("tea", 1), "the letter case of the field code,"),
                Arguments.of(new Labelled(), "ignores the field label,"),
                Arguments.of(new LostHash("tea"), "another hash code"),
                Arguments.of(new CachedHash("tea"), "ignores the field hash,"),
                Arguments.of(new Customer(7, "Shop"), "ignores the field name,"),
                Arguments.of(new Customer(7, null), "ignores the field name,"),
                Arguments.of(new Mail("a@b"), "the letter case of the field address,"),
                Arguments.of(new Price(BigDecimal.TEN), "the scale of the field amount,"),
                Arguments.of(new Outer(new CachedHash("tea")), "CachedHash ignores the field hash,"),
                Arguments.of(new Outer(Set.of(new Customer(7, "Shop"))), "Customer ignores the field name,"),
                Arguments.of(List.of(new Customer(7, "Shop")), "the field name,"),
                Arguments.of(new Order(new Wide("c-7", "eu")), "Order ignores the field customer.region,"),
                Arguments.of(List.of("first", new Customer(7, "Shop")), "the field name,"),
                Arguments.of(new Outer(Optional.of(new CachedHash("tea"))), "the field hash,"),
                Arguments.of(new Outer(Map.of("a", new CachedHash("tea"))), "the field hash,"));
    }

    @ParameterizedTest
    @MethodSource("partialEquals")
    void refusesAnEqualsThatIgnoresAStoredPartBeforeItIsWritten(Object key, String cause) {
        DistributedMap<Object, String> map = map(
                CachedHash.class,
                Customer.class,
                Mail.class,
                Price.class,
                Outer.class,
                Order.class,
                Wide.class,
                CachedParts.class,
                Caseless.class,
                Labelled.class,
                LostHash.class);

        assertRefused(map, key, "map m", cause);

        assertThat(map).isEmpty();
    }

    @Test
    void anAcceptedKeyDoesNotVouchForOthersOfItsClass() {
        DistributedMap<Object, String> map = map(Outer.class, Customer.class, Mail.class);
        for (int i = 0; i < 100; i++) {
            map.put(new Outer("k" + i), "value");
        }
        map.put(new Mail("17"), "value");

        assertRefused(map, new Outer(new Customer(7, "Shop")), "Customer ignores the field name,");
        assertRefused(map, new Mail("a@b"), "the letter case");
        assertThat(map.get(new Outer("k1"))).isEqualTo("value");
    }

    @Test
    void acceptsKeysThatMatchTheirEntries() {
        DistributedMap<Object, String> map =
                map(Narrow.class, Derived.class, TransientCache.class, Normalized.class, Outer.class, Color.class);
        List<Object> keys = List.of(
                "text",
                new Narrow("c-7"),
                new Derived(),
                new TransientCache("tea"),
                new Normalized("A@b"),
                new Outer(List.of(Color.RED, new UUID(1, 2), LocalDate.EPOCH, Set.of(1, 2))));
        keys.forEach(key -> map.put(key, "value"));

        assertThat(keys).allMatch(map::containsKey);
        assertThat(map(Wide.class).get(new Wide("c-7", null)))
                .as("an added field, and classes that the codec lacks")
                .isEqualTo("value");
        assertThat(findings()).isEmpty();
    }

    @Test
    void acceptsFieldsThatTheClassDerivesOrNormalizes() {
        DistributedMap<Object, String> map = map(EagerHash.class, Rounded.class, Outer.class);
        List<Object> keys = List.of(
                new EagerHash("tea"), new EagerHash(""), new Rounded(BigDecimal.TEN), new Outer(new EagerHash("a")));
        keys.forEach(key -> map.put(key, "value"));

        assertThat(keys).allMatch(map::containsKey).allMatch(new HashMap<>(map)::containsKey);
    }

    @Test
    void entriesWithRefusedKeysCanBeReadChangedAndRemoved() {
        store(new Customer(7, "Shop"));
        store(new Customer(7, "Shop Ltd"));
        store(new Customer(8, "Bar"));
        DistributedMap<Object, String> map = map(Customer.class);
        assertRefused(map, new Customer(7, "Shop"), "the field name,");

        map.replaceAll((key, value) -> ((Customer) key).name());
        map.keySet().removeIf(key -> ((Customer) key).name().equals("Shop"));
        map.keySet().retainAll(Set.of(new Customer(7, "")));
        map.entrySet().iterator().next().setValue("kept");

        assertThat(map.values()).containsExactly("kept");
    }

    @Test
    void theFirstCallExaminesMoreKeysThanALaterStep() {
        storeNarrowKeys();
        store(new Wide("c-7", "eu"));

        assertRefused(map(Narrow.class), new Narrow("c-7"), "no longer encodes");
    }

    @Test
    void reachesEveryKeyInStepsAndRepeatsItsPasses() {
        storeNarrowKeys();
        DistributedMap<Object, String> map = map(Narrow.class);
        Narrow key = new Narrow("k1");
        assertThat(map.get(key)).isEqualTo("value");
        store(new Wide("c-7", "eu"));

        grid.skip(Duration.ofNanos(KeyChecks.PASS_PAUSE_NANOS));
        assertThat(map.get(key)).as("the key with more fields is the last").isEqualTo("value");
        grid.skip(Duration.ofNanos(KeyChecks.STEP_PAUSE_NANOS));

        assertRefused(map, key, "no longer encodes");
    }

    @Test
    void theRefusalEndsWithTheLastEntryThatDoesNotMatch() {
        store(new Wide("c-7", "eu"));
        store(new Wide("c-8", "eu"));
        DistributedMap<Object, String> map = map(Narrow.class);
        assertRefused(map, new Narrow("c-7"), "no longer encodes");
        map.keySet().removeIf(new Narrow("c-7")::equals);
        assertRefused(map, new Narrow("c-7"), "no longer encodes");

        map.keySet().removeIf(new Narrow("c-8")::equals);

        assertThat(map.putIfAbsent(new Narrow("c-7"), "value")).isNull();
        assertThat(findings()).isEmpty();
    }

    @Test
    void theFindingEndsWithTheFormerClassOrWithoutEntries() {
        store(new Wide("c-7", "eu"));
        assertRefused(map(Narrow.class), new Narrow("c-7"), "no longer encodes");
        assertThat(map(Wide.class).get(new Wide("c-7", "eu"))).isEqualTo("value");
        assertThat(findings()).isEmpty();

        assertRefused(map(Narrow.class), new Narrow("c-7"), "no longer encodes");
        assertThat(findings()).hasSize(1);
        bytes().clear();
        assertThat(findings()).isEmpty();
    }

    private static void assertRefused(DistributedMap<Object, String> map, Object key, String... message) {
        for (ThrowingCallable call : List.<ThrowingCallable>of(
                () -> map.putIfAbsent(key, "second"),
                () -> map.putAll(Map.of(key, "second")),
                () -> map.merge(key, "second", String::concat),
                () -> map.get(key),
                () -> map.getLocal(key),
                () -> map.remove(key),
                () -> map.keySet().remove(key),
                () -> map.putAsync(key, "second"),
                () -> map.putting(key, "second"))) {
            assertThatThrownBy(call).isInstanceOf(CodecException.class).hasMessageContainingAll(message);
        }
    }

    private static Codec<Object> kryo(Class<?>... classes) {
        return Codecs.kryo(KeyChecksTest.class.getClassLoader(), classes);
    }

    /** Writes a key without any check, as the first class of its codec. */
    private void store(Object key) {
        bytes().put(kryo(key.getClass()).forKeys().encode(key), "value");
    }

    private void storeNarrowKeys() {
        Codec<Object> keys = kryo(Narrow.class).forKeys();
        bytes().putAll(IntStream.range(0, KeyChecks.KEYS_PER_STEP)
                .boxed()
                .collect(Collectors.toMap(i -> keys.encode(new Narrow("k" + i)), i -> "value")));
    }

    private DistributedMap<byte[], String> bytes() {
        return open(Codecs.bytes());
    }

    /** Each codec declares its classes as renames, so that they stand for versions of the same classes. */
    private DistributedMap<Object, String> map(Class<?>... classes) {
        return open(Codecs.withClassNames(
                kryo(classes),
                IntStream.range(0, classes.length).mapToObj(i -> "Key" + i).toList()));
    }

    private <K> DistributedMap<K, String> open(Codec<K> keys) {
        return new ClusterMap<>(
                MapSettings.of("m", "kryo", "string"),
                keys,
                Codecs.string(),
                grid.client,
                grid.local(key -> null),
                grid.timeoutNanos,
                Application.UNTRACKED.audit());
    }

    private List<String> findings() {
        return grid.keyChecks.conditions().map(NodeCondition::summary).toList();
    }
}
