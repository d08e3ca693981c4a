package io.ngrid.node.client.map;

import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.api.Codec;
import io.ngrid.api.Codecs;
import io.ngrid.api.DistributedMap;
import io.ngrid.api.MapSettings;
import io.ngrid.node.client.Application;
import io.ngrid.node.client.OneNodeGrid;
import io.ngrid.spi.finding.NodeCondition;
import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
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

    private long now;
    private final KeyChecks checks = new KeyChecks("node-1", grid.client::state, () -> now);

    @BeforeEach
    void raiseLevel() {
        grid.raiseLevel();
    }

    static Stream<Arguments> changedClasses() {
        return Stream.of(
                Arguments.of(new Derived(), RenamedDerived.class),
                Arguments.of(new Base(), Derived.class),
                Arguments.of(new Wide("c-7", "eu"), Narrow.class));
    }

    @ParameterizedTest
    @MethodSource("changedClasses")
    void reportsAClassThatEncodesItsStoredKeysDifferently(Object stored, Class<?> current) {
        store(kryo(stored.getClass()), stored);

        assertThat(use(kryo(current)))
                .singleElement()
                .asString()
                .contains("map m", current.getName(), "no longer encodes")
                .doesNotContain("c-7");
    }

    static Stream<Arguments> partialEquals() {
        return Stream.of(
                Arguments.of(new CachedHash("tea"), "ignores the field hash,"),
                Arguments.of(new Customer(7, "Shop"), "ignores the field name,"),
                Arguments.of(new Customer(7, null), "ignores the field name,"),
                Arguments.of(new Mail("a@b"), "the letter case of the field address,"),
                Arguments.of(new Price(BigDecimal.TEN), "the scale of the field amount,"),
                Arguments.of(new Outer(new CachedHash("tea")), "the field inner.hash,"),
                Arguments.of(new Outer(Set.of(new Customer(7, "Shop"))), "the field inner.name,"),
                Arguments.of(List.of(new Customer(7, "Shop")), "the field name,"));
    }

    @ParameterizedTest
    @MethodSource("partialEquals")
    void reportsAnEqualsThatIgnoresAStoredPart(Object key, String cause) {
        Codec<Object> codec = kryo(CachedHash.class, Customer.class, Mail.class, Price.class, Outer.class);
        store(codec, key);

        assertThat(use(codec)).singleElement().asString().contains(cause);
    }

    @Test
    void acceptsKeysThatMatchTheirEntries() {
        Codec<Object> codec =
                kryo(Narrow.class, Derived.class, TransientCache.class, Normalized.class, Outer.class, Color.class);
        Stream.of(
                        "text",
                        new Narrow("c-7"),
                        new Derived(),
                        new TransientCache("tea"),
                        new Normalized("A@b"),
                        new Outer(List.of(Color.RED, new UUID(1, 2), LocalDate.EPOCH, Set.of(1, 2))))
                .forEach(key -> store(codec, key));

        assertThat(use(codec)).isEmpty();
        assertThat(use(kryo(Wide.class)))
                .as("an added field, and classes that the codec lacks")
                .isEmpty();
    }

    @Test
    void reachesEveryKeyInStepsAndRepeatsItsPasses() {
        Codec<Object> narrow = kryo(Narrow.class);
        for (int i = 0; i < KeyChecks.KEYS_PER_STEP; i++) {
            store(narrow, new Narrow("k" + i));
        }
        assertThat(use(narrow)).isEmpty();
        store(kryo(Wide.class), new Wide("c-7", "eu"));
        assertThat(use(narrow)).isEmpty();

        now += KeyChecks.PASS_PAUSE_NANOS;
        assertThat(use(narrow)).as("the key with more fields is the last").isEmpty();
        now += KeyChecks.STEP_PAUSE_NANOS;
        assertThat(use(narrow)).hasSize(1);
    }

    @Test
    void theProblemEndsWithTheFormerClassOrWithoutEntries() {
        store(kryo(Wide.class), new Wide("c-7", "eu"));
        assertThat(use(kryo(Narrow.class))).hasSize(1);
        assertThat(use(kryo(Wide.class))).isEmpty();

        assertThat(use(kryo(Narrow.class))).hasSize(1);
        bytes().clear();
        assertThat(checks.conditions()).isEmpty();
    }

    private static Codec<Object> kryo(Class<?>... classes) {
        return Codecs.kryo(KeyChecksTest.class.getClassLoader(), classes);
    }

    private void store(Codec<Object> codec, Object key) {
        bytes().put(codec.forKeys().encode(key), "value");
    }

    private DistributedMap<byte[], String> bytes() {
        return new ClusterMap<>(
                MapSettings.of("m", "bytes", "string"),
                Codecs.bytes(),
                Codecs.string(),
                grid.client,
                grid.local(key -> null),
                grid.timeoutNanos,
                Application.UNTRACKED.audit());
    }

    private List<String> use(Codec<Object> codec) {
        checks.of("m", codec).accept(codec.forKeys());
        return checks.conditions().map(NodeCondition::summary).toList();
    }
}
