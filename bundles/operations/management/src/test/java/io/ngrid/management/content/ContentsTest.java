package io.ngrid.management.content;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ngrid.api.AmqpMessage;
import io.ngrid.api.MapSettings;
import io.ngrid.spi.admin.Content;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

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
    void writesAndShowsTheTextOfAnAmqpMessage() {
        byte[] body = Contents.encode("queue q", "ngrid.amqp", "green tea");
        assertThat(AmqpMessage.codec().decode(body).body()).isEqualTo("green tea");
        assertThat(Contents.text("ngrid.amqp", body)).isEqualTo("green tea");
        assertThat(Contents.show("ngrid.amqp", body, Optional::empty, 5))
                .isEqualTo(new Content(Content.Format.TEXT, "green", body.length, true, ""));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "005377c10d04a1016154fda10162a00200ff | JSON | {\"a\":-3,\"b\":\"0x00ff\"} | ''",
                "005376c0060341a1017840 | JSON | [true,\"x\",null] | ''",
                "005375a0026869 | TEXT | hi | ''",
                "005375a001ff | HEX | 0xff | The body is not text.",
                "0053775407 | TEXT | 7 | ''",
                "00537045 | TEXT | '' | The message has no body.",
                "005377a109 | HEX | 0x005377a109 | The bytes are not an AMQP message.",
                "005373c02d07404040404040a3246170706c69636174696f6e2f782d6a6176612d73657269616c697a65642d6f626a656374005375a002aced"
                        + " | HEX | 0xaced | The body is a Java object, which is never deserialized."
            })
    void showsEveryKindOfAmqpBody(String hex, Content.Format format, String text, String note) {
        byte[] body = HexFormat.of().parseHex(hex);
        assertThat(Contents.show("ngrid.amqp", body, Optional::empty, 100))
                .isEqualTo(new Content(format, text, body.length, false, note));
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
