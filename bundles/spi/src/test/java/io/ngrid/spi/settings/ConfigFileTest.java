package io.ngrid.spi.settings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.ngrid.api.ConfigurationException;
import io.ngrid.api.NodeId;
import io.ngrid.api.PeerAddress;
import io.ngrid.api.Printable;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.FutureTask;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ConfigFileTest {
    private static final String UNSET_VARIABLE = "${env:UNSET} has no value";
    private static final Value<String> TEXT = Value.text("a text");
    private static final Value<List<String>> LIST = Value.list("items", ",;\\s");

    @TempDir
    Path etc;

    private static ConfigFile with(String key, Object value) {
        return new ConfigFile(Map.of("service.pid", "some.pid", key, value));
    }

    /** Writes a file, and simulates the value that the container delivers for one key. */
    private ConfigFile file(String written, String key, String delivered) throws IOException {
        return file(written, StandardCharsets.UTF_8, Map.of(key, delivered));
    }

    private ConfigFile file(String written, Charset charset, Map<String, String> delivered) throws IOException {
        Path file = Files.writeString(etc.resolve("the file.cfg"), written, charset);
        Map<String, String> properties = new HashMap<>(delivered);
        properties.put("felix.fileinstall.filename", file.toUri().toString());
        return new ConfigFile(properties);
    }

    /** A pattern that scans the rest of the run from each space would need hours. */
    @Test
    void aLongRunOfSpacesIsReadInOnePass() {
        String text = "1" + " ".repeat(3_000_000) + "x";

        assertThat(with("k", text).read("k", TEXT)).hasSameSizeAs(text);
        assertThatThrownBy(() -> with("k", text).read("k", Value.rate(1))).isInstanceOf(ConfigurationException.class);
        assertThat(with("k", "a, ,\n b\t;c").read("k", LIST)).containsExactly("a", "b", "c");
    }

    @Test
    void freeTextLosesOnlyHalfOfItsBackslashes() throws IOException {
        assertThat(file("k = C:\\\\\\\\temp\\\\{x}", "k", "C:\\temp{x}").readAsTyped("k", TEXT))
                .isEqualTo("C:\\\\temp\\{x}");
        assertThat(file("k = C:\\\\\\\\temp", "k", "newer").readAsTyped("k", TEXT))
                .isEqualTo("newer");
        assertThatThrownBy(() -> file("k = ${dir}\\\\\\\\temp", "k", "C:\\temp").readAsTyped("k", TEXT))
                .hasMessageContaining("both a variable and backslashes");
    }

    @Test
    void onlyFieldsMayHaveTabs() {
        assertThat(with("k", "25 6\t*").readFields("k", TEXT)).isEqualTo("25 6 *");
        assertThatThrownBy(() -> with("k", "25 6\t*").read("k", TEXT)).hasMessageContaining("unprintable");
    }

    @ParameterizedTest
    @CsvSource({
        "100ms, 100",
        "100 MS, 100",
        "5 milliseconds, 5",
        "10s, 10000",
        "10sec, 10000",
        "10 Seconds, 10000",
        "5m, 300000",
        "5 min, 300000",
        "1 hour, 3600000",
        "2h, 7200000",
        "7d, 604800000",
        "1 day, 86400000",
        "0, 0"
    })
    void parsesDurations(String written, long millis) {
        assertThat(with("time", written).read("time", Value.DURATION)).isEqualTo(Duration.ofMillis(millis));
    }

    @ParameterizedTest
    @ValueSource(strings = {"10", "1.5h", "-1s", "10 sek", "s", "PT1S", "1h 30m", "1000000000000d"})
    void rejectsInvalidDurations(String written) {
        assertThatThrownBy(() -> with("time", written).read("time", Value.DURATION))
                .isInstanceOf(ConfigurationException.class)
                .hasMessage("some.pid: time = " + written
                        + " is not allowed; allowed: a whole number with the unit ms, s, m, h or d, as in 100ms");
    }

    @ParameterizedTest
    @CsvSource({
        "1000, 1000",
        "1000 bytes, 1000",
        "64k, 65536",
        "64M, 67108864",
        "64MB, 67108864",
        "64 mib, 67108864",
        "1 GB, 1073741824",
        "1t, 1099511627776"
    })
    void parsesSizes(String written, long bytes) {
        assertThat(with("size", written).read("size", Value.size(0, 1L << 40))).isEqualTo(bytes);
        assertThat(with("rate", written + "/s").read("rate", Value.rate(0))).isEqualTo(bytes);
    }

    @ParameterizedTest
    @ValueSource(strings = {"2T", "99999999999999999T", "1.5G", "64MM", "64Mbit", "64 potatoes", "1,000", "-1"})
    void rejectsInvalidSizes(String written) {
        assertThatThrownBy(() -> with("size", written).read("size", Value.size(1, 1L << 40)))
                .hasMessage(
                        "some.pid: size = " + written + " is not allowed; allowed: a whole number of bytes from 1 to"
                                + " 1099511627776, or one with a unit, as in 64MB");
    }

    @Test
    void keysAreCaseInsensitive() {
        ConfigFile file = with("Heartbeat", "50ms");

        assertThat(file.read("heartbeat", TEXT)).isEqualTo("50ms");
        file.refuseOtherKeys();
    }

    @ParameterizedTest
    @CsvSource({"Path, Path", "path, Path", "Path, path"})
    void rejectsUnsetVariableRegardlessOfKeyCase(String written, String delivered) throws IOException {
        ConfigFile file = file(written + " = ${env:UNSET}/ngrid", delivered, "/ngrid");

        assertThatThrownBy(() -> file.read("path", TEXT)).hasMessageContaining(UNSET_VARIABLE);
    }

    @Test
    void rejectsKeysThatDifferOnlyInCase() {
        ConfigFile file = new ConfigFile(Map.of("service.pid", "some.pid", "Path", "a", "path", "b"));

        assertThatThrownBy(() -> file.read("path", TEXT))
                .hasMessage("some.pid: path is set more than once, in different letter case; keep one line");
    }

    @Test
    void parsesKeywordsAndQuotes() {
        assertThat(with("word", "Drop_Oldest").read("word", Value.oneOf("reject", "drop-oldest")))
                .isEqualTo("drop-oldest");
        assertThat(with("flag", "'FALSE'").read("flag", Value.FLAG)).isFalse();
        assertThat(with("text", "\"a b\"").read("text", TEXT)).isEqualTo("a b");
        assertThat(with("text", "''").read("text", TEXT)).isNull();
        assertThat(with("text", "it's").read("text", TEXT)).isEqualTo("it's");
    }

    @Test
    void acceptsTypedValues() {
        assertThat(with("n", 7).read("n", Value.number(0, 9))).isEqualTo(7);
        assertThat(with("n", 7L).read("n", Value.number(0, 9))).isEqualTo(7);
        assertThat(with("flag", true).read("flag", Value.FLAG)).isTrue();
        for (Object list :
                Arrays.asList("a, b;c  'd',", new String[] {"a", "b", "c", "d"}, List.of("a", "b", "c", "d"))) {
            assertThat(with("list", list).read("list", LIST)).containsExactly("a", "b", "c", "d");
        }
    }

    @Test
    void skipsByteOrderMark() throws IOException {
        assertThat(file("\n", StandardCharsets.UTF_8, Map.of("\u00EF\u00BB\u00BFtext", "a"))
                        .read("text", TEXT))
                .isEqualTo("a");
        ConfigFile comment = file("\n", StandardCharsets.UTF_8, Map.of("\u00EF\u00BB\u00BF#", "The node."));
        comment.refuseOtherKeys();
    }

    @Test
    void reportsUtf16() {
        assertThatThrownBy(() -> with("\u00FF\u00FEt\0e\0x\0t\0", "\0=\0").read("text", TEXT))
                .hasMessage("some.pid is encoded in UTF-16; save it in UTF-8");
    }

    @Test
    void decodesUtf8AndLatin1() throws IOException {
        assertThat(file("text = /m\u00FCller", "text", "/m\u00C3\u00BCller").read("text", TEXT))
                .isEqualTo("/m\u00FCller");
        assertThat(file("text = /m\u00FCller", StandardCharsets.ISO_8859_1, Map.of("text", "/m\u00FCller"))
                        .read("text", TEXT))
                .isEqualTo("/m\u00FCller");
    }

    @ParameterizedTest
    @CsvSource({
        "D:\\data, D:data",
        "D:\\new, 'D:\new'",
        "\\\\server\\share, \\servershare",
        "${karaf.base}\\data, /opt/karafdata",
    })
    void detectsLostBackslash(String written, String delivered) throws IOException {
        ConfigFile file = file("text = " + written + "\n", "text", delivered);
        assertThatThrownBy(() -> file.read("text", TEXT))
                .isInstanceOf(ConfigurationException.class)
                .hasMessage(file.source() + ": text = " + written
                        + " is not allowed: Karaf strips single backslashes from .cfg files; write / or \\\\ instead");
    }

    @ParameterizedTest
    @CsvSource({
        "${tpyo}, '', ${tpyo}",
        "${env:UNSET}/data, /data, ${env:UNSET}",
        "${karaf.base}/${tpyo}, /opt/, ${tpyo}",
        "${env:${tpyo}}, '', ${tpyo}",
        "$[env:UNSET], $[env:UNSET], $[env:UNSET]",
    })
    void detectsUndefinedVariable(String written, String delivered, String variable) throws IOException {
        ConfigFile file = file("text = " + written + "\n", "text", delivered);
        assertThatThrownBy(() -> file.read("text", TEXT))
                .isInstanceOf(ConfigurationException.class)
                .hasMessage(file.source() + ": text = " + written + " is not allowed: " + variable
                        + " has no value here; set it, or correct its name");
    }

    @ParameterizedTest
    @CsvSource({
        "'', ''",
        "D:\\\\data, D:\\data",
        "D\\:/data, D:/data",
        "${a}${b}/c, ab/c",
        "${unset:-}, ''",
        "${unset:-x}, x",
        "${karaf.base}/ngrid, /opt/karaf/ngrid",
        "m\\u00fcller, m\u00FCller",
        "D:\\data, from elsewhere",
    })
    void acceptsIntactValues(String written, String delivered) throws IOException {
        assertThat(file("text = " + written + "\n", "text", delivered).read("text", TEXT, ""))
                .isEqualTo(delivered);
    }

    @Test
    void waitsForAFileThatIsBeingRewritten() throws Exception {
        Path path = Files.createFile(etc.resolve("truncated.cfg"));
        FutureTask<ConfigFile> file = new FutureTask<>(() -> new ConfigFile(
                Map.of("text", "", "felix.fileinstall.filename", path.toUri().toString())));
        Thread reader = new Thread(file);
        reader.start();
        await().pollInterval(Duration.ofMillis(1))
                .until(() -> file.isDone() || reader.getState() == Thread.State.TIMED_WAITING);

        Files.writeString(path, "text = ${env:UNSET}\n");

        assertThatThrownBy(() -> file.get().read("text", TEXT)).hasMessageContaining(UNSET_VARIABLE);
    }

    @Test
    void rejectsUnknownKey() {
        ConfigFile file = with("nmae", "x");
        assertThat(file.read("name", TEXT, "none")).isEqualTo("none");
        assertThatThrownBy(file::refuseOtherKeys)
                .hasMessage("some.pid: nmae = x is not allowed; allowed: the keys name");
    }

    /** Any text yields either a value or a one-line error that names the file and key. */
    @Property(seed = "1", tries = 2_000)
    void parsesOrRejectsAnyText(@ForAll String text) {
        List<Value<?>> kinds = List.of(
                Value.DURATION,
                Value.FLAG,
                TEXT,
                LIST,
                Value.number(0, 9),
                Value.size(0, 9),
                Value.wordOr("unlimited", 0L, Value.rate(9)),
                Value.text("a peer").map(PeerAddress::parse),
                Value.text("a node").map(NodeId::new));
        for (Value<?> kind : kinds) {
            for (Object value : List.of(text, "9" + text, List.of(text, text))) {
                try {
                    with("key", value).read("key", kind);
                } catch (ConfigurationException e) {
                    assertThat(e.getMessage())
                            .startsWith("some.pid: key = ")
                            .satisfies(
                                    message -> assertThat(message.codePoints()).allMatch(Printable::isPlain));
                }
            }
        }
    }

    @Test
    void longValueDoesNotHideAllowedValues() {
        assertThatThrownBy(() -> with("time", "x".repeat(1 << 20)).read("time", Value.DURATION))
                .hasMessageEndingWith("as in 100ms")
                .hasMessageStartingWith("some.pid: time = xxx");
    }
}
