package io.ngrid.management.operations;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ngrid.api.ConfigurationException;
import io.ngrid.spi.settings.ConfigFile;
import io.ngrid.spi.settings.Settings;
import io.ngrid.spi.settings.SettingsTable;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Supplier;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The spellings and ranges that files and commands (shell, JMX and HTTP) accept. ! marks an error. */
class SettingSpellingsTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            codec          | acme.Money          | acme.Money          | acme.Money
            codec          | JSON                | json                | json
            codec          | a/b                 | !                   | !
            classes        | a.B,a.C$D , a.E[],  | a.B, a.C$D, a.E[]   | a.B, a.C$D, a.E[]
            classes        | a.B; a.C            | a.B, a.C            | a.B, a.C
            classes        | "a.B", 'a.C'        | a.B, a.C            | a.B, a.C
            classes        | a.B a.C             | !                   | a.B a.C
            classes        | a.B = a.C           | a.B = a.C           | !
            classes        | ``                  | ``                  | ``
            capacity       | 1                   | 1                   | 1
            capacity       | +7                  | 7                   | 7
            capacity       | 9223372036854775807 | none                | none
            capacity       | none                | none                | none
            capacity       | ``                  | none                | !
            capacity       | 0                   | !                   | !
            capacity.bytes | 1                   | 1                   | 1
            capacity.bytes | 2 KiB               | 2048                | 2048
            capacity.bytes | 99999999999tb       | 9223372036854775807 | 9223372036854775807
            capacity.bytes | none                | none                | none
            capacity.bytes | 0                   | !                   | !
            full.policy    | DROP_OLDEST         | drop-oldest         | drop-oldest
            full.policy    | none                | !                   | !
            element.ttl    | 1000ms              | 1s                  | 1s
            element.ttl    | 3660 days           | 3660d               | 3660d
            element.ttl    | none                | none                | none
            element.ttl    | 999ms               | !                   | !
            element.ttl    | 3661d               | !                   | !
            max.deliveries | 0                   | 0                   | 0
            max.deliveries | 1000000             | 1000000             | 1000000
            max.deliveries | 2147483647          | 2147483647          | 2147483647
            max.deliveries | 2147483648          | !                   | !
            max.deliveries | -1                  | !                   | !
            dead.letters   | none                | none                | none
            dead.letters   | ``                  | ``                  | ``
            dead.letters   | a*b                 | !                   | !
            dead.letters   | a/b                 | a_x2F_b             | a_x2F_b
            topic          | queue://a           | !                   | !
            expiry.policy  | Dead-Letter         | dead-letter         | dead-letter
            policy         | orders.>            | !                   | !
            dedup.window   | 1s                  | 1s                  | 1s
            dedup.window   | 366d                | 366d                | 366d
            dedup.window   | 999ms               | !                   | !
            dedup.window   | 367d                | !                   | !
            dedup.window   | none                | !                   | !
            order          | Strict              | strict              | strict
            order          | Fair                | fair                | fair
            order          | true                | !                   | !
            value.codec    | Kryo                | kryo                | kryo
            key.classes    | a.B; a.C            | a.B, a.C            | a.B, a.C
            ttl            | 1s                  | 1s                  | 1s
            ttl            | 366d                | 366d                | 366d
            ttl            | none                | none                | none
            ttl            | 999ms               | !                   | !
            ttl            | 367d                | !                   | !
            """)
    void readsOrRefuses(String key, String text, String inFile, String inCommand) {
        if (Settings.QUEUE.all().stream().anyMatch(setting -> setting.key().equals(key))) {
            check(Settings.QUEUE, "codec", key, text, inFile, inCommand);
        } else {
            check(Settings.MAP, "key.codec", key, text, inFile, inCommand);
        }
    }

    private static <S> void check(
            SettingsTable<S> table, String codec, String key, String text, String inFile, String inCommand) {
        Map<String, String> lines = new HashMap<>(Map.of("name", "x", codec, "kryo"));
        S current = table.read(new ConfigFile(lines));
        lines.put(key, text);

        check(key, inFile, () -> SettingsText.of(table, table.read(new ConfigFile(lines))));
        check(key, inCommand, () -> SettingsText.of(table, SettingsText.apply(table, Map.of(key, text), current)));
    }

    private static void check(String key, String expected, Supplier<Map<String, String>> reader) {
        if (expected.equals("!")) {
            assertThatThrownBy(reader::get).isInstanceOf(ConfigurationException.class);
        } else {
            assertThat(reader.get()).containsEntry(key, expected);
        }
    }
}
