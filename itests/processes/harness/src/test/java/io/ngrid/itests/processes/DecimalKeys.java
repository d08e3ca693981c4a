package io.ngrid.itests.processes;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.annotation.JsonValue;
import com.fasterxml.jackson.databind.annotation.JsonSerialize;
import com.fasterxml.jackson.databind.ser.std.ToStringSerializer;
import io.ngrid.api.Codecs;
import io.ngrid.api.DistributedMap;
import io.ngrid.api.NGridNode;
import io.ngrid.json.JsonCodecs;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.IntStream;

/**
 * A map whose {@code json} keys contain a {@code double} or a {@code float}. The value of each entry is the position of its key.
 *
 * @param <K> the type of the keys
 */
record DecimalKeys<K>(String name, Class<K> type, List<K> keys) {
    /** Java 17 prints all but the last two with other digits than Java 25. */
    private static final List<Pair> NUMBERS = List.of(
            new Pair(2e23, 1.1e10f),
            new Pair(-1e23, -1e11f),
            new Pair(8.41e21, 0x1p31f),
            new Pair(2.82879384806159e17, 33_554_448f),
            new Pair(0x1p-44, Float.MIN_NORMAL),
            new Pair(2 * Double.MIN_VALUE, 16 * Float.MIN_VALUE),
            new Pair(1e7, 1e7f),
            new Pair(0.1, 0.1f));

    static final List<DecimalKeys<?>> ALL = List.of(
            of("double", Double.class, Pair::wide),
            of("float", Float.class, Pair::narrow),
            of("fields", Pair.class, pair -> pair),
            of("double-text", DoubleText.class, pair -> new DoubleText("eu", pair.wide)),
            of("float-text", FloatText.class, pair -> new FloatText(pair.narrow)),
            of("list-text", ListText.class, pair -> new ListText(List.of(pair.wide, 2e23, 1.5, pair.wide))),
            of("serializer", Serialized.class, pair -> new Serialized(pair.wide, pair.narrow)),
            of("whole-text", Weight.class, pair -> new Weight(pair.wide)),
            // The members are sorted by name, so Java 17 puts 2e23 before 2e10, and Java 25 after it.
            of(
                    "names",
                    Names.class,
                    pair -> new Names(Map.of(pair.wide, "a", 2e10, "b"), Map.of(pair.narrow, "c", 2e10f, "d"))),
            new DecimalKeys<>(
                    "string", String.class, List.of("1.9999999999999998E23", "2.0E23", "9.999999999999999E22")));

    record Pair(double wide, float narrow) {}

    record DoubleText(
            String region,
            @JsonFormat(shape = JsonFormat.Shape.STRING) double value) {}

    record FloatText(
            @JsonFormat(shape = JsonFormat.Shape.STRING) Float value) {}

    record ListText(
            @JsonFormat(shape = JsonFormat.Shape.STRING) List<Double> values) {}

    record Serialized(
            @JsonSerialize(using = ToStringSerializer.class) double wide,
            @JsonSerialize(using = ToStringSerializer.class) float narrow) {}

    record Names(Map<Double, String> wide, Map<Float, String> narrow) {}

    record Weight(double grams) {
        @JsonCreator
        static Weight parse(String text) {
            return new Weight(Double.parseDouble(text.replace(" g", "")));
        }

        @JsonValue
        String text() {
            return grams + " g";
        }
    }

    private static <K> DecimalKeys<K> of(String name, Class<K> type, Function<Pair, K> key) {
        return new DecimalKeys<>(name, type, NUMBERS.stream().map(key).toList());
    }

    DistributedMap<K, String> open(NGridNode node) {
        return node.map(name, JsonCodecs.of(type), Codecs.string());
    }

    void write(NGridNode node) {
        DistributedMap<K, String> map = open(node);
        IntStream.range(0, keys.size()).forEach(position -> map.put(keys.get(position), String.valueOf(position)));
    }

    @Override
    public String toString() {
        return name;
    }
}
