package io.ngrid.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.PrintWriter;
import java.io.StringWriter;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class PrintableTest {
    @ParameterizedTest
    @CsvSource({
        "U+000A, \\n",
        "U+000D, \\r",
        "U+0009, \\t",
        "U+0000, \\u0000",
        "U+001B, \\u001b",
        "U+007F, \\u007f",
        "U+009B, \\u009b",
        "U+2028, \\u2028",
        "U+202E, \\u202e",
        "U+2066, \\u2066",
        "U+FEFF, \\ufeff",
        "U+DC00, \\udc00",
        "U+E0001, \\udb40\\udc01"
    })
    void escapesControlAndFormatCharacters(String character, String escaped) {
        String text = new String(Character.toChars(Integer.parseInt(character.substring(2), 16)));
        assertThat(Printable.of("a" + text + "b")).isEqualTo("a" + escaped + "b");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "plain",
                "C:\\new",
                "it's \"quoted\"",
                "Gr\u00fc\u00dfe",
                "\u0645\u0631",
                "\ud83d\udc69\u200d\ud83d\ude80"
            })
    void keepsPrintableText(String text) {
        assertThat(Printable.of(text)).isSameAs(text);
    }

    @Property(seed = "1", tries = 500)
    void escapingIsIdempotent(@ForAll String text) {
        String escaped = Printable.of(text);
        assertThat(Printable.of(escaped)).isEqualTo(escaped);
        assertThat(escaped.codePoints()).allMatch(Printable::isPlain);
    }

    @Test
    void truncatesAtCodePointBoundary() {
        String smileys = "x" + "\ud83d\ude00".repeat(5_000);
        assertThat(Printable.value(smileys)).hasSize(Printable.MAX_VALUE + 2).endsWith("\ud83d\ude00...");
        assertThat(Printable.message(smileys))
                .hasSize(Printable.MAX_MESSAGE + 2)
                .endsWith("\ud83d\ude00...");
        assertThat(Printable.of(smileys)).isEqualTo(smileys);
    }

    @Test
    void messagesAreSingleLineAndSurviveLongNames() {
        assertThat(new NGridException("a\nb")).hasMessage("a\\nb");
        assertThat(new CodecException("\u001b[2J", new IllegalStateException("c\nd")))
                .hasMessage("\\u001b[2J");
        assertThat(new NGridException(null).getMessage()).isNull();
        assertThatThrownBy(() -> Names.check("queue", "\u202e".repeat(100_000)))
                .hasMessageContaining("queue name '\\u202e")
                .hasMessageEndingWith("and no '..'");
    }

    /** Names are used unquoted in paths, JMX object names and log lines. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "a,b", "a=b", "a:b", "a*", "a?", "\"a\"", "a\nb", "a/b", "../a", "a b", "\u202ea", "\u00e4", "'a'"
            })
    void rejectsNamesThatWouldNeedQuoting(String name) {
        assertThatThrownBy(() -> QueueSettings.of(name, "bytes")).isInstanceOf(ConfigurationException.class);
        assertThatThrownBy(() -> MapSettings.of(name, "bytes", "bytes")).isInstanceOf(ConfigurationException.class);
        assertThatThrownBy(() -> new NodeId(name)).isInstanceOf(ConfigurationException.class);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", " ", "a b", "a\nb", "\u001b[31m", "a\u202eb", "a@b"})
    void hostMustBeOnePrintableWord(String host) {
        assertThatThrownBy(() -> new NodeInfo(new NodeId("node-1"), host, 1))
                .isInstanceOf(ConfigurationException.class);
        assertThatThrownBy(() -> new PeerAddress(null, host, 1)).isInstanceOf(ConfigurationException.class);
    }

    @Test
    void traceEscapesControlCharacters() {
        IllegalStateException printable = new IllegalStateException("all is well", new RuntimeException("here, too"));
        assertThat(Printable.trace(printable)).isSameAs(printable);

        IllegalStateException thrown =
                new IllegalStateException("plain", new RuntimeException("\u001b[31m\n[main] ERROR forged"));
        thrown.addSuppressed(new IllegalArgumentException("a\rb"));
        StringWriter trace = new StringWriter();
        Printable.trace(thrown).printStackTrace(new PrintWriter(trace));
        assertThat(trace.toString().lines())
                .contains("java.lang.IllegalStateException: plain")
                .contains("Caused by: java.lang.RuntimeException: \\u001b[31m\\n[main] ERROR forged")
                .contains("\tSuppressed: java.lang.IllegalArgumentException: a\\rb")
                .anyMatch(line -> line.startsWith("\tat io.ngrid.api.PrintableTest.traceEscapes"))
                .allMatch(line -> line.matches("(\t+(at|\\.\\.\\.|Suppressed:) |java\\.|Caused by: )\\P{Cntrl}*"));
    }

    @Test
    void handlesCyclicCauses() {
        Exception one = new Exception("one\n");
        Exception two = new Exception("two", one);
        one.initCause(two);
        StringWriter trace = new StringWriter();
        Printable.trace(one).printStackTrace(new PrintWriter(trace));
        assertThat(trace.toString()).startsWith("java.lang.Exception: one\\n");
    }
}
