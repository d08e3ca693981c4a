package io.ngrid.json;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.annotation.JsonTypeName;
import io.ngrid.api.Codec;
import io.ngrid.api.CodecException;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.OffsetDateTime;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.Chars;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class JsonCodecsTest {
    record Order(String customer, long amount) {}

    record NewOrder(String note, String customer, Optional<String> coupon) {}

    record Times(
            Instant instant,
            LocalDate day,
            OffsetDateTime offset,
            ZonedDateTime zoned,
            Duration duration,
            BigDecimal price) {}

    record Holder(Object value) {}

    record Task(Runnable action) {}

    record Step(int number) implements Runnable {
        @Override
        public void run() {}
    }

    @JsonTypeInfo(use = JsonTypeInfo.Id.NAME)
    sealed interface Event {}

    @JsonTypeName("paid")
    record Paid(long amount) implements Event {}

    public static class Base {
        public int first;
    }

    public static class Derived extends Base {
        public int second;
    }

    public static class Defaulted {
        public String region = "eu";
    }

    private static <T> String text(Codec<T> codec, T object) {
        return new String(codec.encode(object), UTF_8);
    }

    private static void assertRejected(Runnable call, String... parts) {
        assertThatThrownBy(call::run).isInstanceOf(CodecException.class).hasMessageContainingAll(parts);
    }

    @Test
    void storesPlainUtf8() {
        assertThat(text(JsonCodecs.of(Order.class), new Order("Zoë 😀", 3)))
                .isEqualTo("{\"customer\":\"Zoë 😀\",\"amount\":3}");
    }

    @Test
    void keepsTimesAndDecimalsExactly() {
        ZonedDateTime zoned = ZonedDateTime.parse("2025-07-01T10:00:00.000000001+02:00[Europe/Berlin]");
        Times times = new Times(
                zoned.toInstant(),
                zoned.toLocalDate(),
                zoned.toOffsetDateTime(),
                zoned,
                Duration.ofMinutes(90),
                new BigDecimal("1.10"));
        Codec<Times> codec = JsonCodecs.of(Times.class);

        assertThat(text(codec, times)).isEqualTo("""
                {"instant":"2025-07-01T08:00:00.000000001Z","day":"2025-07-01",\
                "offset":"2025-07-01T10:00:00.000000001+02:00",\
                "zoned":"2025-07-01T10:00:00.000000001+02:00[Europe/Berlin]","duration":"PT1H30M","price":1.10}""");
        assertThat(codec.decode(codec.encode(times))).isEqualTo(times);
    }

    @Property(tries = 300)
    void keepsAnyString(@ForAll @Chars({'a', '"', '\\', '\n', '\0', 'é', '\uD83D', '\uDE00'}) String value) {
        Order order = new Order(value, 1);
        Codec<Order> codec = JsonCodecs.of(Order.class);
        assertThat(codec.decode(codec.encode(order))).isEqualTo(order);
        assertThat(codec.decode(codec.forKeys().encode(order))).isEqualTo(order);
    }

    @Test
    void propertiesMayBeAddedAndRemoved() {
        Codec<Order> old = JsonCodecs.of(Order.class);
        Codec<NewOrder> current = JsonCodecs.of(NewOrder.class);

        assertThat(current.decode(old.encode(new Order("ann", 3))))
                .isEqualTo(new NewOrder(null, "ann", Optional.empty()));
        assertThat(old.decode(current.encode(new NewOrder("x", "ann", Optional.of("y")))))
                .isEqualTo(new Order("ann", 0));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "null", "{", "{} {}", "[]", "{\"amount\":\"many\"}", "\0{\0}"})
    void rejectsInvalidInput(String json) {
        assertRejected(() -> JsonCodecs.of(Order.class).decode(json.getBytes(UTF_8)), "cannot be decoded as", "Order");
    }

    @Test
    void limitsNesting() {
        Codec<Object> codec = JsonCodecs.of(Object.class);
        assertThat(codec.decode(("[".repeat(1000) + "]".repeat(1000)).getBytes(UTF_8)))
                .isInstanceOf(List.class);
        assertRejected(() -> codec.decode(("[".repeat(1001) + "]".repeat(1001)).getBytes(UTF_8)), "nesting depth");
    }

    @Test
    void subtypesAreSelectedOnlyByLogicalName() {
        Codec<Event> codec = JsonCodecs.of(Event.class, Paid.class);
        assertThat(text(codec, new Paid(5))).isEqualTo("{\"@type\":\"paid\",\"amount\":5}");
        assertThat(codec.decode(codec.encode(new Paid(5)))).isEqualTo(new Paid(5));
        assertRejected(() -> codec.decode(("{\"@type\":\"" + Paid.class.getName() + "\"}").getBytes(UTF_8)), "type id");
    }

    @Test
    void rejectsObjectsThatCouldNotBeDecoded() {
        assertRejected(() -> JsonCodecs.of(Task.class).encode(new Task(new Step(1))), "cannot be decoded", "/action");
        assertRejected(() -> JsonCodecs.of(Event.class).encode(new Paid(1)), "cannot be decoded", "paid");
        assertRejected(() -> JsonCodecs.of(Base.class).encode(new Derived()), "would be decoded as", "@JsonTypeInfo");
        assertRejected(() -> JsonCodecs.of(Holder.class).encode(new Holder(String.class)), "must not name a class");
        List<Object> cycle = new ArrayList<>();
        cycle.add(cycle);
        assertRejected(() -> JsonCodecs.of(Holder.class).encode(new Holder(cycle)), "cannot be encoded");
    }

    @Test
    @SuppressWarnings("unchecked")
    void serviceWithoutClassesDecodesToMaps() {
        Codec<Object> codec = (Codec<Object>) new JsonCodecFactory().create(List.of());
        assertThat(codec.decode(codec.encode(new Order("ann", 3)))).isEqualTo(Map.of("customer", "ann", "amount", 3));
    }

    @Test
    void equalKeysHaveEqualBytes() {
        Codec<Holder> keys = JsonCodecs.of(Holder.class).forKeys().forKeys();
        Map<String, Object> reversed = new LinkedHashMap<>();
        reversed.put("b", List.of(2.0E-3, "\n"));
        reversed.put("a", null);

        assertThat(text(keys, new Holder(reversed))).isEqualTo("{\"value\":{\"a\":null,\"b\":[0.002,\"\\u000a\"]}}");
        assertThat(text(JsonCodecs.of(Order.class).forKeys(), new Order("ann", 3)))
                .isEqualTo("{\"amount\":3,\"customer\":\"ann\"}");
        assertThat(text(JsonCodecs.of(NewOrder.class).forKeys(), new NewOrder(null, "ann", Optional.empty())))
                .isEqualTo("{\"customer\":\"ann\"}");
    }

    @Test
    void rejectsKeysWithoutAStableForm() {
        assertRejected(
                () -> JsonCodecs.of(Holder.class).forKeys().encode(new Holder(Set.of("a", "b"))), "use a sorted List");
        assertRejected(
                () -> JsonCodecs.of(Holder.class).forKeys().encode(new Holder(Map.of(1, "a", "1", "b"))), "twice");
        Defaulted key = new Defaulted();
        key.region = null;
        assertRejected(() -> JsonCodecs.of(Defaulted.class).forKeys().encode(key), "at /region");
    }
}
