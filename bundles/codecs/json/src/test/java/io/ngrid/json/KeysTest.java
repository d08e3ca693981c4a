package io.ngrid.json;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.annotation.JsonAlias;
import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import io.ngrid.api.Codec;
import io.ngrid.api.CodecException;
import java.math.BigDecimal;
import java.net.URI;
import java.time.DayOfWeek;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** Unequal keys never share their bytes, and equal ones never differ in them. */
@SuppressWarnings({"unused", "ArrayRecordComponent", "EqualsHashCode"})
class KeysTest {
    @SuppressWarnings("unchecked")
    private static <T> String text(T key) {
        return new String(JsonCodecs.of((Class<T>) key.getClass()).forKeys().encode(key), UTF_8);
    }

    private static void assertRejected(Object key, String... parts) {
        assertThatThrownBy(() -> text(key))
                .isInstanceOf(CodecException.class)
                .hasMessageStartingWith("a key of class")
                .hasMessageContainingAll(parts);
    }

    record Any(Object value) {}

    record Scoped(int id, @JsonIgnore String tenant) {}

    static class Hidden {
        public int id;
        private int tenant = 1;
    }

    @Test
    void rejectsAKeyThatWouldShareItsBytesWithAnUnequalOne() {
        assertThat(text(new Any(1))).isEqualTo("{\"value\":1}");
        assertRejected(new Any(1L), "at /value", "java.lang.Long would be decoded as java.lang.Integer");
        assertThat(text(new Scoped(1, null))).isEqualTo("{\"id\":1}");
        assertRejected(new Scoped(1, "a"), "at /tenant", "equals detects");
        Hidden hidden = new Hidden();
        hidden.tenant = 2;
        assertRejected(hidden, "at /tenant");
        Codec<Object> untyped = JsonCodecs.of(Object.class).forKeys();
        assertThat(untyped.encode(Map.of("a", 1))).asString().isEqualTo("{\"a\":1}");
        assertThatThrownBy(() -> untyped.encode(UUID.randomUUID())).hasMessageContaining("decoded as java.lang.String");
    }

    record ById(int id, String name, int revision) {
        @Override
        public boolean equals(Object other) {
            return other instanceof ById key && id == key.id && Objects.equals(name, key.name);
        }
    }

    record Caseless(String name) {
        @Override
        public boolean equals(Object other) {
            return other instanceof Caseless key && name.equalsIgnoreCase(key.name);
        }
    }

    record Amount(BigDecimal value) {
        @Override
        public boolean equals(Object other) {
            return other instanceof Amount key && value.compareTo(key.value) == 0;
        }
    }

    record Pair(List<String> ends) {
        @Override
        public boolean equals(Object other) {
            return other instanceof Pair key && Set.copyOf(ends).equals(Set.copyOf(key.ends));
        }
    }

    record Nested(String region, List<Caseless> names) {}

    record Link(URI target) {}

    @Test
    void rejectsAKeyThatEqualsOneWithOtherBytes() {
        assertRejected(new ById(1, "é\n😀", 0), "at /revision", "equals ignores the value", "@JsonIgnore");
        assertRejected(new Caseless("a"), "at /name", "case");
        assertRejected(new Nested("eu", List.of(new Caseless("A"))), "at /names/name", "case");
        assertRejected(new Amount(BigDecimal.TEN), "at /value", "scale");
        assertRejected(new Pair(List.of("a", "b")), "at /ends", "order");
        assertRejected(new Link(URI.create("http://Example.org")), "at /target", "lower case");
        assertThat(text(new Link(URI.create("http://example.org/A")))).contains("example.org/A");
    }

    record Aliased(int id, @JsonAlias("code") String sku) {}

    record Kept(@JsonProperty("code") String sku) {}

    @JsonTypeInfo(use = JsonTypeInfo.Id.NAME)
    @JsonSubTypes(
            @JsonSubTypes.Type(
                    value = Twice.class,
                    names = {"new", "old"}))
    interface Named {}

    record Twice(int id) implements Named {}

    @Test
    void rejectsAliasesButStillReadsThem() {
        assertRejected(new Aliased(1, "tea"), "at /sku", "@JsonAlias", "@JsonProperty");
        assertRejected(new Samples.Sized(Samples.Size.SMALL), "at /size", "@JsonAlias");
        assertRejected(new Twice(1), "several type names");
        assertThat(JsonCodecs.of(Aliased.class).forKeys().decode("{\"code\":\"tea\"}".getBytes(UTF_8)))
                .isEqualTo(new Aliased(0, "tea"));
        assertThat(text(new Kept("tea"))).isEqualTo("{\"code\":\"tea\"}");
    }

    static class Bean {
        public String name = "a\tb";
        public LocalDate day = LocalDate.of(2026, 1, 31);
        public List<Double> rates = List.of(1e7, 0.0, 5e-4);
        public boolean open;
        private transient int hash = 1;

        @Override
        public boolean equals(Object other) {
            return other instanceof Bean key
                    && name.equals(key.name)
                    && day.equals(key.day)
                    && rates.equals(key.rates)
                    && open == key.open;
        }
    }

    record Digest(byte[] bytes) {}

    @Test
    void keepsTheBytesOfKeysThatRoundTrip() {
        Bean bean = new Bean();
        bean.hash = 2;
        assertThat(text(bean))
                .isEqualTo(
                        "{\"day\":\"2026-01-31\",\"name\":\"a\\u0009b\",\"open\":false,\"rates\":[1.0E7,0.0,5.0E-4]}");
        assertThat(text(new Digest(new byte[] {1}))).isEqualTo("{\"bytes\":\"AQ==\"}");
        assertThat(text(new Hidden())).isEqualTo("{\"id\":0}");
    }

    record Tagged(int[] tag, int revision) {
        @Override
        @SuppressWarnings("ArrayEquals")
        public boolean equals(Object other) {
            return other instanceof Tagged key && Objects.equals(tag, key.tag);
        }
    }

    @Test
    void aKeyThatEqualsNoCopyDoesNotVouchForItsClass() {
        Codec<Tagged> keys = JsonCodecs.of(Tagged.class).forKeys();
        assertThat(keys.encode(new Tagged(new int[0], 1))).isNotEmpty();
        assertThatThrownBy(() -> keys.encode(new Tagged(null, 1))).hasMessageContaining("at /revision");
    }

    static class Scheduled {
        public int id;
        public DayOfWeek day = DayOfWeek.MONDAY;

        @Override
        public boolean equals(Object other) {
            return other instanceof Scheduled key && id == key.id;
        }
    }

    @Test
    void onlyTheDefaultOfAnIgnoredPropertyIsAccepted() {
        Codec<Scheduled> keys = JsonCodecs.of(Scheduled.class).forKeys();
        Scheduled key = new Scheduled();
        assertThat(keys.encode(key)).asString().isEqualTo("{\"day\":\"MONDAY\",\"id\":0}");
        key.day = DayOfWeek.FRIDAY;
        assertThatThrownBy(() -> keys.encode(key)).hasMessageContaining("at /day");
    }
}
