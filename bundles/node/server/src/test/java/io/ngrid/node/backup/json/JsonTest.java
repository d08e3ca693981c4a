package io.ngrid.node.backup.json;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ngrid.api.NodeId;
import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class JsonTest {
    private final Random random = new Random(11);

    private String text() {
        StringBuilder text = new StringBuilder();
        for (int left = random.nextInt(12); left > 0; left--) {
            int kind = random.nextInt(4);
            text.appendCodePoint(
                    kind == 0
                            ? random.nextInt(0x20)
                            : kind == 1 ? "\"\\/{}[],:u".charAt(random.nextInt(10)) : random.nextInt(0x11_0000));
        }
        return text.toString();
    }

    private Object value(int depth) {
        int kind = random.nextInt(depth > 0 ? 7 : 5);
        if (kind == 5) {
            List<Object> list = new ArrayList<>();
            for (int left = random.nextInt(4); left > 0; left--) {
                list.add(value(depth - 1));
            }
            return list;
        }
        return switch (kind) {
            case 0, 1 -> text();
            case 2 -> random.nextLong() >> random.nextInt(64) >> 4;
            case 3 -> random.nextBoolean();
            case 4 -> random.nextDouble();
            default -> object(depth - 1);
        };
    }

    private Map<String, Object> object(int depth) {
        Map<String, Object> object = new LinkedHashMap<>();
        for (int left = random.nextInt(5); left > 0; left--) {
            object.put(text(), value(depth));
        }
        return object;
    }

    @Test
    void roundTrips() {
        for (int i = 0; i < 5_000; i++) {
            Map<String, Object> object = object(3);
            String written = ObjectRenderer.of(object, Integer.MAX_VALUE);
            assertThat(written).doesNotContain("\n", "\r", "\u2028", "\u0000");
            assertThat(JsonReader.object(" " + written + "\r\n")).isEqualTo(object);
        }
    }

    @Test
    void recognizesEveryCutInsideTheObject() {
        assertThatThrownBy(() -> JsonReader.object("{\"a\":1")).hasMessageStartingWith("invalid JSON at character 7:");
        String text = "{\"a\\ud800\": [-1.5e+3, true, {\"b\": \"\\u00e9\\n\"}], \"c\" : 12 }";
        for (int end = 1; end < text.length(); end++) {
            String start = text.substring(0, end);
            assertThatThrownBy(() -> JsonReader.object(start), start)
                    .as(start)
                    .isInstanceOf(JsonReader.UnexpectedEndException.class);
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "x",
                "{}x",
                "{} {",
                "{\"a\":1,}",
                "{\"a\":1]",
                "{\"a\":tru}",
                "{\"a\":-}",
                "{\"a\":1.}",
                "{\"a\":01}",
                "{\"a\":}",
                "{\"a\"}",
                "{\"a\":[1}",
                "{\"a\":1,\"a\":2}"
            })
    void doesNotTakeOtherErrorsForACut(String text) {
        assertThatThrownBy(() -> JsonReader.object(text)).isExactlyInstanceOf(IllegalArgumentException.class);
    }

    /** A mutated text is either rejected or parsed into an object that round-trips. */
    @Test
    @Tag("slow")
    void throwsOnlyIllegalArgumentForMutatedInput() {
        int rejected = 0;
        for (int i = 0; i < 50_000; i++) {
            StringBuilder written = new StringBuilder(String.valueOf(ObjectRenderer.of(object(2), Integer.MAX_VALUE)));
            int at = random.nextInt(written.length());
            switch (random.nextInt(3)) {
                case 0 -> written.deleteCharAt(at);
                case 1 -> written.insert(at, "\"\\{}[],:0123-+.eEtfnu \t\u0001".charAt(random.nextInt(24)));
                default -> written.setLength(at);
            }
            try {
                Map<String, ?> read = JsonReader.object(written.toString());
                assertThat(JsonReader.object(String.valueOf(ObjectRenderer.of(read, Integer.MAX_VALUE))))
                        .isEqualTo(read);
            } catch (IllegalArgumentException e) {
                rejected++;
                assertThat(e).hasMessageStartingWith("invalid JSON");
            }
        }
        assertThat(rejected).isGreaterThan(20_000);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "[]",
                "1",
                "{",
                "{}}",
                "{} {}",
                "{,}",
                "{\"a\"}",
                "{\"a\":}",
                "{\"a\":1,}",
                "{a:1}",
                "{'a':1}",
                "{\"a\":01}",
                "{\"a\":1.}",
                "{\"a\":.5}",
                "{\"a\":+1}",
                "{\"a\":1e}",
                "{\"a\":NaN}",
                "{\"a\":1e999}",
                "{\"a\":True}",
                "{\"a\":[1,]}",
                "{\"a\":[1 2]}",
                "{\"a\":\"\t\"}",
                "{\"a\":\"\\x\"}",
                "{\"a\":\"\\u12g4\"}",
                "{\"a\":\"\\u 123\"}",
                "{\"a\":\"",
                "{\"a\":1,\"a\":2}",
                "{\"a\":1}//",
                "\uFEFF{}"
            })
    void rejectsInvalidObjects(String text) {
        assertThatThrownBy(() -> JsonReader.object(text)).isInstanceOf(IllegalArgumentException.class);
    }

    /** An export may be viewed on a terminal. */
    @Test
    void escapesUnprintableCharacters() {
        String unprintable = "\"a\\\u001b[31m\n\u202eb\ud83d\ude00\udc00";
        String line = ObjectRenderer.of(Map.of("k", unprintable));
        assertThat(line).isEqualTo("{\"k\":\"\\\"a\\\\\\u001b[31m\\n\\u202eb\ud83d\ude00\\udc00\"}");
        assertThat(JsonReader.object(line)).containsEntry("k", unprintable);
    }

    @Test
    void limitsNestingDepth() {
        String deepest = "[".repeat(JsonReader.MAX_DEPTH - 1) + "]".repeat(JsonReader.MAX_DEPTH - 1);
        assertThat(JsonReader.object("{\"a\":" + deepest + "}")).hasSize(1);
        assertThatThrownBy(() -> JsonReader.object("{\"a\":[" + deepest + "]}"))
                .hasMessageContaining("nesting depth (10001) exceeds the maximum allowed (10000");
    }

    /** Exports have always used these escapes, which differ from Jackson's defaults. */
    @Test
    void keepsTheEscapesOfTheExportFormat() {
        assertThat(ObjectRenderer.of("\b\f\t\u007f/\u00e9\udb40\udc01"))
                .isEqualTo("\"\\u0008\\u000c\\t\\u007f/\u00e9\\udb40\\udc01\"");
    }

    @Test
    void readsLoneSurrogatesInNames() {
        Map<String, Object> object = Map.of("\udc00", 1L, "\ud800", 2L, "\\ud800", 3L);
        assertThat(JsonReader.object(ObjectRenderer.of(object))).isEqualTo(object);
    }

    @Test
    void omitsJacksonsApiFromMessages() {
        assertThatThrownBy(() -> JsonReader.object("{\"a\":1"))
                .hasMessageEndingWith("expected close marker for Object");
        assertThatThrownBy(() -> JsonReader.object("{\"a\":NaN}")).hasMessageEndingWith("Non-standard token 'NaN'");
    }

    @Test
    void readsValuesBeyondJacksonsDefaultLimits() {
        Map<String, Object> object = Map.of("n".repeat(60_000), "v".repeat(21_000_000));
        assertThat(JsonReader.object(ObjectRenderer.of(object)).equals(object)).isTrue();
        assertThat(JsonReader.object("{\"a\":0." + "5".repeat(2_000) + "}")).containsKey("a");
    }

    private static class Base {
        private final int id = 1;
    }

    private static final class Thing extends Base {
        private final String id = "own";
        private final transient int hidden = 7;
        static final int SHARED = 8;
        private final Optional<LocalDate> day = Optional.of(LocalDate.of(2024, 2, 29));
        private final Map<Object, Object> pairs = new TreeMap<>(Map.of(3, new int[] {1, 2}));
        private final Object nothing = null;
    }

    private record Numbers(double none, BigDecimal large, byte[] bytes, NodeId node) {}

    @Test
    void rendersFieldsOfObjects() {
        assertThat(ObjectRenderer.of(new Thing(), 1_000))
                .isEqualTo(
                        "{\"id\":\"own\",\"day\":\"2024-02-29\",\"pairs\":[{\"key\":3,\"value\":[1,2]}],\"nothing\":null,"
                                + "\"Base.id\":1}");
        Numbers numbers = new Numbers(Double.NaN, new BigDecimal("1E+400"), new byte[] {0, -1}, new NodeId("node-1"));
        assertThat(ObjectRenderer.of(numbers, 1_000))
                .startsWith("{\"none\":\"NaN\",\"large\":1E+400,\"bytes\":\"AP8=\",\"node\":{\"");
        assertThat(ObjectRenderer.of(Arrays.asList(new Object[1_000]), 1_000)).isNull();
        Object deep = "";
        for (int i = 0; i < 200_000; i++) {
            deep = Optional.of(deep);
        }
        assertThat(ObjectRenderer.of(deep, 1_000)).as("too deep for any thread").isNull();
    }
}
