package io.ngrid.management.content;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.ngrid.api.Codec;
import io.ngrid.api.MapSettings;
import io.ngrid.json.JsonCodecs;
import java.math.BigDecimal;
import java.util.List;
import java.util.Set;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.Chars;
import org.junit.jupiter.api.Test;

/** An operator's keys have the bytes that the codec gives an application's. */
class JsonKeysTest {
    private static final MapSettings MAP = MapSettings.of("prices", "json", "string");

    record Key(String name, double rate, List<BigDecimal> amounts, String absent) {}

    private static final Codec<Key> CODEC = JsonCodecs.of(Key.class).forKeys();

    @Property(tries = 300)
    void usesTheFormOfTheCodec(
            @ForAll @Chars({'a', '"', '\\', '/', '\t', '\u001f', '\u007f', 'é', '\uD83D', '\uDE00'}) String name,
            @ForAll byte digits,
            @ForAll byte exponent)
            throws Exception {
        Key key = new Key(
                name, digits * Math.pow(10, exponent / 16), List.of(BigDecimal.valueOf(digits, exponent / 8)), null);
        byte[] stored = CODEC.encode(key);

        assertThat(Contents.key(MAP, Contents.text("json", stored))).isEqualTo(stored);
        byte[] typed = new ObjectMapper().writerWithDefaultPrettyPrinter().writeValueAsBytes(key);
        assertThat(Contents.key(MAP, new String(typed, UTF_8))).isEqualTo(stored);
    }

    @Test
    void prefersTheFormInWhichAKeyExists() {
        Set<String> stored = Set.of("[\"a\\tb\"]", "[\"a\\u0009b\"]", "{\"a\":null,\"b\":1}", "{\"b\":1}");
        for (String listed : stored) {
            assertThat(find(listed, stored)).isEqualTo(listed);
        }
        assertThat(find("{\"b\": 1, \"a\": null}", stored)).isEqualTo("{\"a\":null,\"b\":1}");
        assertThat(find("{\"b\": 2, \"a\": null}", stored)).isEqualTo("{\"b\":2}");
        assertThat(find("[\"c\\td\"]", stored)).isEqualTo("[\"c\\u0009d\"]");
    }

    private static String find(String text, Set<String> stored) {
        return new String(Contents.key(MAP, text, key -> stored.contains(new String(key, UTF_8))), UTF_8);
    }
}
