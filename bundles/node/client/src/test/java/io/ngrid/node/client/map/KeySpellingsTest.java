package io.ngrid.node.client.map;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.api.MapSettings;
import io.ngrid.node.command.ByteKey;
import io.ngrid.node.state.map.MapState;
import io.ngrid.node.state.map.StoredValue;
import io.ngrid.spi.FeatureLevel;
import java.util.Collections;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The keys in this test have single quotes instead of double ones. */
class KeySpellingsTest {
    private static final String CURRENT = "{'x':'2.0E23'}";
    private static final String OLD = "{'x':'1.9999999999999998E23'}";
    private static final StoredValue VALUE = new StoredValue(new byte[0], 1, StoredValue.NO_DEADLINE);

    private MapState map = MapState.create(1, MapSettings.of("m", "json", "string"), FeatureLevel.KEYS);
    private long index = 1;

    /** The second text is that of OpenJDK 17.0.15. */
    @ParameterizedTest
    @CsvSource({
        "2.0E23, 1.9999999999999998E23",
        "1.0E23, 9.999999999999999E22",
        "2.82879384806159E17, 2.82879384806159008E17",
        "5.684341886080802E-14, 5.6843418860808015E-14",
        "9.9E-324, 1.0E-323",
        "1.6E-322, 1.58E-322",
        "2.1474836E9, 2.14748365E9",
        "1.0E11, 9.9999998E10",
        "3.355445E7, 3.3554448E7",
        "1.1754944E-38, 1.17549435E-38",
        "2.2E-44, 2.24E-44"
    })
    void includesTheTextOfJava17(String current, String old) {
        assertThat(KeySpellings.spellings(current)).startsWith(current).contains(old);
    }

    @ParameterizedTest
    @ValueSource(strings = {"0.0E0", "1.0E999", "1.0E-999"})
    void textOutsideTheRangeOfADoubleHasNoOtherSpelling(String text) {
        assertThat(KeySpellings.spellings(text)).containsExactly(text);
    }

    @ParameterizedTest
    @ValueSource(strings = {"2.0E23", "{'x':2.0E23}", "['\\\\',2.0E23,'']", "'0.001'", "'1E2F'", "'1E\\", ""})
    void mostKeysHaveOneSpelling(String key) {
        assertThat(KeySpellings.exist(key(key).bytes())).isFalse();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            '-2.0E23 g'                        | '-1.9999999999999998E23 g'
            ['Größe \\' 2.0E23',2.0E23,'1.0E7'] | ['Größe \\' 1.9999999999999998E23',2.0E23,'1.0E7']
            {'2.0E10':'a','2.0E23':{'b':[1,2]}} | {'1.9999999999999998E23':{'b':[1,2]},'2.0E10':'a'}
            """)
    void findsTheEntryOfJava17(String current, String old) {
        put(old);

        assertThat(KeySpellings.exist(key(current).bytes())).isTrue();
        assertThat(find(current)).isEqualTo(key(old));
    }

    /** The combinations of the spellings would be too many to try. */
    @Test
    void findsAKeyWithManyNumbers() {
        String current = "[" + String.join(",", Collections.nCopies(200, "'2.0E23'")) + "]";
        String old = current.replace("2.0E23", "1.9999999999999998E23");
        put(old);

        assertThat(find(current)).isEqualTo(key(old));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{'x':'2.0000000000000002E23'}",
                "{'x':'-1.9999999999999998E23'}",
                "{'x':'1.9999999999999998E23','y':1}",
                "{'y':'1.9999999999999998E23'}"
            })
    void anotherNumberOrPropertyIsAnotherKey(String stored) {
        put(stored);

        assertThat(find(CURRENT)).isEqualTo(key(CURRENT));
        assertThat(new KeySpellings(key(CURRENT).bytes()).include(key(stored))).isFalse();
    }

    @Test
    void theCodecDecidesWhetherTheDigitsAreANumber() {
        KeySpellings spellings = new KeySpellings(key(CURRENT).bytes());
        put(OLD);
        assertThat(spellings.findIn(map, stored -> false)).isEqualTo(key(CURRENT));

        remove(OLD);
        assertThat(spellings.findIn(map, stored -> false)).isEqualTo(key(CURRENT));
    }

    /** Otherwise a put that was encoded before the removal, and one that was encoded after it, would make two entries. */
    @Test
    void aRemovedKeyKeepsTheSpellingThatWasRemovedLast() {
        put(OLD);
        remove(OLD);
        assertThat(find(CURRENT)).isEqualTo(key(OLD));

        put(CURRENT);
        remove(CURRENT);
        assertThat(find(CURRENT)).isEqualTo(key(CURRENT));
    }

    private ByteKey find(String current) {
        return new KeySpellings(key(current).bytes()).findIn(map, stored -> true);
    }

    private void put(String key) {
        map = map.put(key(key), null, VALUE);
    }

    private void remove(String key) {
        map = map.remove(key(key), VALUE, ++index);
    }

    private static ByteKey key(String text) {
        return new ByteKey(text.replace('\'', '"').getBytes(UTF_8));
    }
}
