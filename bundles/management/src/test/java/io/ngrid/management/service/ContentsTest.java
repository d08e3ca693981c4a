package io.ngrid.management.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ngrid.api.MapSettings;
import io.ngrid.spi.admin.Content;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ContentsTest {
    @Test
    void truncatesBetweenCharacters() {
        byte[] body = "ab\uD83D\uDE00c".getBytes(StandardCharsets.UTF_8);
        assertThat(Contents.show("string", body, Optional::empty, 3))
                .isEqualTo(new Content(Content.Format.TEXT, "ab", 7, true, ""));
    }

    @Test
    void showsBinaryDataAsHexadecimalWithTheReason() {
        Content content = Contents.show("bytes", new byte[] {-1, 0, 1}, Optional::empty, 6);
        assertThat(content)
                .isEqualTo(new Content(Content.Format.HEX, "0xff00", 3, true, "The bytes are not UTF-8 text."));
    }

    @Test
    void prefersFieldsForOtherCodecs() {
        assertThat(Contents.show("kryo", new byte[] {65}, () -> Optional.of("{}"), 10)
                        .format())
                .isEqualTo(Content.Format.JSON);
        assertThat(Contents.show("kryo", new byte[] {65}, Optional::empty, 10).text())
                .isEqualTo("0x41");
    }

    @Test
    void readsAndValidatesJson() {
        byte[] body = Contents.encode("queue q", "json", "{\"id\": 1}");
        assertThat(Contents.show("json", body, Optional::empty, 100))
                .isEqualTo(new Content(Content.Format.JSON, "{\"id\": 1}", 9, false, ""));
        assertThat(Contents.key(MapSettings.of("m", "json", "string"), "{ \"b\": 1.50, \"c\": null, \"a\": [] }"))
                .asString()
                .isEqualTo("{\"a\":[],\"b\":1.50}");
        for (String text : List.of("", "null", "secret", "{} {}")) {
            assertThatThrownBy(() -> Contents.encode("queue q", "json", text))
                    .isInstanceOf(IllegalArgumentException.class)
                    .hasMessageNotContaining("secret");
        }
    }

    @Test
    void writesTextOnlyWithTextCodecs() {
        assertThatThrownBy(() -> Contents.encode("queue q", "kryo", "x"))
                .hasMessageStartingWith("queue q has codec kryo; text can be written");
        MapSettings map = MapSettings.of("m", "kryo", "string");
        assertThat(Contents.key(map, "0x0142")).containsExactly(1, 0x42);
        assertThatThrownBy(() -> Contents.key(map, "name")).hasMessageContaining("hexadecimal digits");
    }
}
