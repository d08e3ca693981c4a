package io.ngrid.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.api.ConfigurationException;
import io.ngrid.api.NGridConfig;
import io.ngrid.api.QueueSettings;
import io.ngrid.spi.settings.ConfigFile;
import io.ngrid.spi.settings.Settings;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.Reader;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.felix.fileinstall.shaded.util.properties.InterpolationHelper.BundleContextSubstitutionCallback;
import org.apache.felix.fileinstall.shaded.util.properties.TypedProperties;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;
import org.osgi.framework.BundleContext;

/** Reads configuration files in the spellings that users write, with the File Install classes that Karaf uses. */
class EtcFilesTest {
    /** Base content that keeps each file valid and prevents File Install from treating it as a typed file. */
    private static final Map<String, String> BASE_CONTENT = Map.of(
            "node", "# A node\noperation.timeout = 10s\n",
            "queue", "name = x\ncodec = kryo\ntopic = t\n",
            "topic", "name = x\ncodec = kryo\n",
            "map", "name = x\nkey.codec = kryo\nvalue.codec = kryo\n");

    @TempDir
    Path etc;

    private record Row(String kind, String line, String outcome) {
        String key() {
            return line.split(" ", 2)[0];
        }
    }

    private static List<Row> rows() throws IOException {
        try (InputStream table = EtcFilesTest.class.getResourceAsStream("spellings.txt")) {
            String text = new String(Objects.requireNonNull(table).readAllBytes(), StandardCharsets.UTF_8);
            return text.lines()
                    .filter(line -> !line.isEmpty() && !line.startsWith("#"))
                    .map(line -> line.split(" *\\| ", 3))
                    .map(cells -> new Row(cells[0], cells[1], cells[2]))
                    .toList();
        }
    }

    @TestFactory
    List<DynamicTest> spellings() throws IOException {
        List<DynamicTest> tests = new ArrayList<>();
        for (Row row : rows()) {
            tests.add(DynamicTest.dynamicTest(row.kind() + ": " + row.line(), () -> {
                String outcome = outcome(
                        row.kind(), row.key(), BASE_CONTENT.get(row.kind()) + row.line(), StandardCharsets.UTF_8);
                if (row.outcome().startsWith("! ")) {
                    assertThat(outcome)
                            .startsWith(etc.toString())
                            .contains(row.outcome().substring(2));
                } else {
                    assertThat(outcome).isEqualTo(row.outcome());
                }
            }));
        }
        return tests;
    }

    @Test
    void everyKeyHasARow() throws Exception {
        for (String kind : BASE_CONTENT.keySet()) {
            String error =
                    outcome(kind, "no.such.key", BASE_CONTENT.get(kind) + "no.such.key = x", StandardCharsets.UTF_8);
            TreeSet<String> keys = new TreeSet<>(List.of(error.split("allowed: the keys ", 2)[1].split(", ")));
            rows().stream().filter(row -> row.kind().equals(kind)).map(Row::key).forEach(keys::remove);
            assertThat(keys)
                    .as("keys of a " + kind + " without a row in spellings.txt")
                    .isEmpty();
        }
    }

    @Test
    void handlesWindowsEncodings() throws Exception {
        assertThat(outcome("node", "port", "\uFEFF# A node\r\nport = 7500\r\n", StandardCharsets.UTF_8))
                .isEqualTo("7500");
        assertThat(outcome("node", "port", "\uFEFFport = 7500\r\n", StandardCharsets.UTF_8))
                .isEqualTo("7500");
        assertThat(outcome("node", "port", "port = 7500\r\n", StandardCharsets.UTF_16))
                .endsWith("node.cfg is encoded in UTF-16; save it in UTF-8");
        assertThat(outcome("node", "data.directory", "data.directory = /m\u00FCller", StandardCharsets.ISO_8859_1))
                .isEqualTo("/m\u00FCller");
    }

    /** Returns the parsed value or the error message. */
    private String outcome(String kind, String key, String text, Charset charset) throws Exception {
        Path file = Files.writeString(etc.resolve(kind + ".cfg"), text, charset);
        try {
            Object settings = parse(kind, new ConfigFile(delivered(file)));
            if (settings instanceof NGridConfig config && config.options().containsKey(key)) {
                return config.options().get(key);
            }
            Object owner = key.startsWith("tls.") ? ((NGridConfig) settings).tls() : settings;
            String name = camelCase(key.replaceFirst("^tls\\.", ""));
            return String.valueOf(component(owner, name.equals("order") ? "strict" : name));
        } catch (ConfigurationException e) {
            return e.getMessage();
        } catch (InvocationTargetException e) {
            assertThat(e.getCause()).isInstanceOf(ConfigurationException.class);
            return e.getCause().getMessage();
        }
    }

    private static Object parse(String kind, ConfigFile file) throws ReflectiveOperationException {
        if (!kind.equals("node")) {
            return Map.of("queue", Settings.QUEUE, "topic", Settings.TOPIC, "map", Settings.MAP)
                    .get(kind)
                    .read(file);
        }
        Method parse = Class.forName("io.ngrid.node.osgi.NodeSettings").getDeclaredMethod("parse", ConfigFile.class);
        parse.setAccessible(true);
        return parse.invoke(null, file);
    }

    /** Reads a record component of the settings or of their delivery settings. */
    private static Object component(Object settings, String name) throws ReflectiveOperationException {
        boolean own = Arrays.stream(settings.getClass().getRecordComponents())
                .anyMatch(component -> component.getName().equals(name));
        Object owner = own || !(settings instanceof QueueSettings queue) ? settings : queue.deliveries();
        return owner.getClass().getMethod(name).invoke(owner);
    }

    /** The properties that File Install passes to Configuration Admin. */
    private static Map<String, Object> delivered(Path file) throws IOException {
        BundleContext context = (BundleContext) Proxy.newProxyInstance(
                EtcFilesTest.class.getClassLoader(),
                new Class<?>[] {BundleContext.class},
                (proxy, method, args) -> "karaf.base".equals(args[0]) ? "/opt/karaf" : null);
        BundleContextSubstitutionCallback variables = new BundleContextSubstitutionCallback(context);
        TypedProperties properties = new TypedProperties((name, key, variable) -> variables.getValue(variable));
        try (Reader text = new InputStreamReader(Files.newInputStream(file), StandardCharsets.ISO_8859_1)) {
            properties.load(text);
        }
        Map<String, Object> delivered = new HashMap<>(properties);
        delivered.put("felix.fileinstall.filename", file.toUri().toString());
        return delivered;
    }

    private static String camelCase(String key) {
        Matcher dot = Pattern.compile("\\.([a-z])").matcher(key);
        return dot.replaceAll(match -> match.group(1).toUpperCase(Locale.ROOT));
    }
}
