package io.ngrid.json;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.annotation.JsonTypeName;
import io.ngrid.api.Codec;
import io.ngrid.api.CodecException;
import io.ngrid.api.Codecs;
import java.math.BigInteger;
import java.time.DayOfWeek;
import java.time.LocalDate;
import java.util.List;
import java.util.OptionalInt;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Reading yields the values that the JSON contains, and no others. */
@SuppressWarnings("ArrayRecordComponent")
class ReadingTest {
    @JsonTypeInfo(use = JsonTypeInfo.Id.NAME)
    @JsonTypeName("values")
    record Values(
            int count,
            Integer boxed,
            long big,
            short small,
            byte tiny,
            BigInteger huge,
            float ratio,
            double rate,
            boolean flag,
            char letter,
            int[] counts,
            long[] bigs,
            List<Integer> list,
            OptionalInt maybe,
            AtomicInteger atomic,
            Object any,
            Number number,
            LocalDate day,
            @JsonFormat(shape = JsonFormat.Shape.NUMBER_INT) LocalDate epochDay,
            DayOfWeek named,
            @JsonFormat(shape = JsonFormat.Shape.NUMBER) DayOfWeek indexed) {}

    private static final Codec<Values> VALUES = JsonCodecs.of(Values.class);

    /** Jackson buffers the members before the type name, and reads them with another parser. */
    private static List<byte[]> documents(String name, String value) {
        String member = "\"" + name + "\":" + value;
        return List.of(
                ("{\"@type\":\"values\"," + member + "}").getBytes(UTF_8),
                ("{" + member + ",\"@type\":\"values\"}").getBytes(UTF_8));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            count  | 2.9
            count  | 3e9
            count  | null
            count  | ""
            boxed  | 2.9
            big    | 1e-1
            big    | 1e19
            big    | 1e999999999
            small  | 2.5
            small  | 40000.0
            tiny   | 200
            huge   | 2.9
            ratio  | 1e39
            rate   | 1e400
            rate   | 1e-400
            flag   | 2
            flag   | null
            letter | 65
            counts | [1,2.9]
            counts | [null]
            list   | [2.9]
            maybe  | 2.9
            atomic | 2.9
            day    | "2026-01-01T23:00:00"
            day    | 20260101
            named  | 1
            named  | "1"
            """)
    void rejectsAValueThatTheTypeCannotHold(String name, String value) {
        for (byte[] json : documents(name, value)) {
            assertThatThrownBy(() -> VALUES.decode(json))
                    .isInstanceOf(CodecException.class)
                    .hasMessageContaining("at /" + name);
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            count    | 2.0                    | 2
            count    | 2e1                    | 20
            count    | "2"                    | 2
            boxed    | null                   | null
            big      | 9007199254740993.0     | 9007199254740993
            bigs     | [9007199254740993.0]   | [9007199254740993]
            tiny     | -128.0                 | -128
            huge     | 1e20                   | 100000000000000000000
            rate     | -0.0                   | -0.0
            rate     | "NaN"                  | "NaN"
            ratio    | 0.1                    | 0.1
            flag     | 1                      | true
            any      | [0.1234567890123456789] | [0.1234567890123456789]
            number   | 0.1234567890123456789  | 0.1234567890123456789
            day      | "2026-01-01T00:00:00Z" | "2026-01-01"
            epochDay | 1                      | 1
            indexed  | 1                      | 1
            """)
    void readsAValueThatTheTypeHolds(String name, String value, String written) {
        for (byte[] json : documents(name, value)) {
            Values values = VALUES.decode(json);
            assertThat(VALUES.encode(values))
                    .asString()
                    .containsAnyOf("\"" + name + "\":" + written + ",", "\"" + name + "\":" + written + "}");
        }
    }

    @JsonTypeInfo(use = JsonTypeInfo.Id.NAME)
    interface Event {}

    record Debited(long cents) implements Event {}

    record Charged(long cents) implements Event {}

    @JsonTypeName("ReadingTest$Debited")
    record Impostor(long cents) implements Event {}

    record Events(List<Event> all) {}

    @JsonTypeInfo(use = JsonTypeInfo.Id.SIMPLE_NAME)
    interface Simple {}

    record Opened(int id) implements Simple {}

    interface Other {
        record Opened(int id) implements Simple {}
    }

    @JsonTypeInfo(use = JsonTypeInfo.Id.NAME)
    @JsonSubTypes({
        @JsonSubTypes.Type(value = Left.class, name = "side"),
        @JsonSubTypes.Type(value = Right.class, name = "side")
    })
    interface Side {}

    record Left(int id) implements Side {}

    record Right(int id) implements Side {}

    @Test
    void rejectsAmbiguousTypeNames() {
        assertThatThrownBy(() -> JsonCodecs.of(Events.class, Debited.class, Impostor.class))
                .isInstanceOf(CodecException.class)
                .hasMessageContainingAll("Debited", "Impostor", "@JsonTypeName");
        assertThatThrownBy(() -> JsonCodecs.of(Simple.class, Opened.class, Other.Opened.class))
                .hasMessageContaining("the type name Opened stands for both");
        assertThatThrownBy(() -> JsonCodecs.of(Side.class)).hasMessageContaining("the type name side stands for both");
    }

    @Test
    void aRenamedSubtypeKeepsItsTypeName() {
        Codec<Events> before = JsonCodecs.of(Events.class, Debited.class);
        Codec<Events> undeclared = JsonCodecs.of(Events.class, Charged.class);
        Events debited = new Events(List.of(new Debited(5)));
        Events charged = new Events(List.of(new Charged(5)));
        for (String former : List.of(Debited.class.getName(), Debited.class.getCanonicalName())) {
            Codec<Events> after = Codecs.withClassNames(undeclared, List.of(Events.class.getName(), former));

            assertThat(after.decode(before.encode(debited))).isEqualTo(charged);
            assertThat(after.decode(undeclared.encode(charged))).isEqualTo(charged);
            assertThat(after.encode(charged)).isEqualTo(before.encode(debited));
            assertThat(after.forKeys().encode(charged))
                    .isEqualTo(before.forKeys().encode(debited));
        }
        Codec<Simple> simple = Codecs.withClassNames(
                JsonCodecs.of(Simple.class, Opened.class), List.of(Simple.class.getName(), "com.acme.Events$Began"));
        assertThat(simple.encode(new Opened(1))).asString().isEqualTo("{\"@type\":\"Began\",\"id\":1}");
    }

    @Test
    void aSubtypeThatStandsForTheElementTypeKeepsItsTypeName() {
        Codec<Debited> codec = Codecs.withClassNames(JsonCodecs.of(Debited.class), List.of(Event.class.getName()));
        assertThat(JsonCodecs.of(Event.class, Debited.class).decode(codec.encode(new Debited(5))))
                .isEqualTo(new Debited(5));
    }
}
