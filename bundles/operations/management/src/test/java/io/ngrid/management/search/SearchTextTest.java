package io.ngrid.management.search;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Locale;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SearchTextTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ord-7    | {"id":"ORD-7"}      | true
            ord-7    | ORD-                | false
            müller   | Herr MÜLLER         | true
            müller   | Herr Muller         | false
            MÜLLER   | "M\\u00fcller"      | true
            a/b      | "a\\/b"             | true
            😀       | "\\ud83d\\ude00"    | true
            ü        | "\\\\u00fc"         | false
            ü        | cut \\u00f          | false
            οδος     | ΟΔΟΣΗΜΑΝΣΗ          | true
            istanbul | İSTANBUL            | true
            0x4142   | xABx                | true
            0x4142   | xabx                | false
            """)
    void findsTextInContent(String text, String content, boolean found) {
        assertThat(new SearchText(text).isInContent(content.getBytes(UTF_8))).isEqualTo(found);
    }

    @Test
    void findsTextInJsonThatIsNestedInStrings() {
        String json =
                "{\"name\":\"M\\u00fcller\",\"path\":\"a\\/b\",\"says\":\"\\\"hi\\\" twice\",\"raw\":\"\\\\u00e9\"}";
        for (int depth = 1; depth <= 4; depth++) {
            json = "{\"dir\":\"c:\\\\\",\"body\":\""
                    + json.replace("\\", "\\\\").replace("\"", "\\\"") + "\"}";
            byte[] content = json.getBytes(UTF_8);
            assertThat(List.of("müller", "\"path\":\"a/b\"", "\"hi\" twice"))
                    .as(json)
                    .allMatch(text -> new SearchText(text).isInContent(content));
            assertThat(new SearchText("é").isInContent(content)).as(json).isFalse();
        }
    }

    @Test
    void findsTextAtEveryPosition() {
        SearchText text = new SearchText("ord-4711-x");
        for (int before = 0; before < 20; before++) {
            for (int after = 0; after < 20; after++) {
                byte[] content = ("o".repeat(before) + "ORD-4711-X" + "x".repeat(after)).getBytes(UTF_8);
                assertThat(text.isInContent(content)).isTrue();
                content[before + 9] |= (byte) 0x80;
                assertThat(text.isInContent(content)).isFalse();
                assertThat(text.isInKryo(content)).isTrue();
            }
        }
    }

    @Test
    void searchOfBytesAgreesWithThatOfStrings() {
        Random random = new Random(1);
        for (int i = 0; i < 20_000; i++) {
            String text = word(random, 1 + random.nextInt(3));
            String content = word(random, random.nextInt(20));
            assertThat(new SearchText(text).isInContent(content.getBytes(UTF_8)))
                    .as("%s in %s", text, content)
                    .isEqualTo(content.toLowerCase(Locale.ROOT).contains(text.toLowerCase(Locale.ROOT)));
        }
    }

    private static String word(Random random, int length) {
        String letters = "aAbBCéÉ)";
        StringBuilder word = new StringBuilder();
        random.ints(length, 0, letters.length()).forEach(index -> word.append(letters.charAt(index)));
        return word.toString();
    }
}
