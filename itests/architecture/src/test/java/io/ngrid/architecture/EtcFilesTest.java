package io.ngrid.architecture;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.ngrid.amqp.AmqpConfig;
import io.ngrid.amqp.Permission;
import io.ngrid.amqp.settings.AmqpOption;
import io.ngrid.amqp.settings.AmqpSettings;
import io.ngrid.api.ConfigurationException;
import io.ngrid.api.NGridConfig;
import io.ngrid.api.QueueSettings;
import io.ngrid.node.settings.NodeSettings;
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
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.felix.fileinstall.shaded.util.properties.InterpolationHelper.BundleContextSubstitutionCallback;
import org.apache.felix.fileinstall.shaded.util.properties.TypedProperties;
import org.apache.qpid.jms.JmsConnectionFactory;
import org.apache.qpid.jms.util.PropertyUtil;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.osgi.framework.BundleContext;

/** Reads configuration files in the spellings that users write, with the File Install classes that Karaf uses. */
class EtcFilesTest {
    /** Base content that keeps each file valid and prevents File Install from treating it as a typed file. */
    private static final Map<String, String> BASE_CONTENT = Map.of(
            "node", "# A node\noperation.timeout = 10s\n",
            "queue", "name = x\ncodec = kryo\ntopic = t\n",
            "topic", "name = x\ncodec = kryo\n",
            "map", "name = x\nkey.codec = kryo\nvalue.codec = kryo\n",
            "amqp", "# A server\nlease = 30s\n",
            "jms", "# The factories\npool.idle.max = 8\n");

    private static final Pattern SETTING = Pattern.compile("(?m)^([a-z][^ =\n]*) *= *(.*)$");

    @TempDir
    Path etc;

    private record Row(String kind, String line, String outcome) {
        String key() {
            String key = line.split(" ", 2)[0];
            return key.startsWith("role.") ? key : key.toLowerCase(Locale.ROOT);
        }
    }

    private static List<Row> rows() throws IOException {
        try (InputStream table = EtcFilesTest.class.getResourceAsStream("spellings.txt")) {
            String text = new String(Objects.requireNonNull(table).readAllBytes(), StandardCharsets.UTF_8);
            return text.lines()
                    .filter(line -> !line.isEmpty() && !line.startsWith("#"))
                    .map(line -> line.split(" *\\| ", 3))
                    .flatMap(cells -> Arrays.stream(cells[0].split(" ", -1))
                            .map(kind -> new Row(
                                    kind, cells[1].replace("<TAB>", "\t").replace("<LF>", "\n"), cells[2])))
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
        for (String kind : List.of("node", "queue", "topic", "map")) {
            String error =
                    outcome(kind, "no.such.key", BASE_CONTENT.get(kind) + "no.such.key = x", StandardCharsets.UTF_8);
            TreeSet<String> keys = new TreeSet<>(List.of(error.split("allowed: the keys ", 2)[1].split(", ")));
            rows().stream().filter(row -> row.kind().equals(kind)).map(Row::key).forEach(keys::remove);
            NodeSettings.optionKeys().forEach(keys::remove); // these have no setter that could be the wrong one
            assertThat(keys)
                    .as("keys of a " + kind + " without a row in spellings.txt")
                    .isEmpty();
        }
    }

    /** Each row has the encoding, the text with a bar for each line break, and the end of the value or of the error. */
    @ParameterizedTest
    @CsvSource({
        "UTF-8, '\uFEFF# A node\r|data.directory = /srv\r|', /srv",
        "UTF-8, '\uFEFFdata.directory = /srv\r|', /srv",
        "UTF-8, '\uFEFFdata.directory = ${env:NGRID_UNSET}/srv\r|', 'has no value here; set it, or correct its name'",
        "UTF-8, 'data.directory = /m\u00FCller \t|', /m\u00FCller",
        "ISO-8859-1, data.directory = /m\u00FCller, /m\u00FCller",
        "UTF-16, 'data.directory = /srv\r|', node.cfg is encoded in UTF-16; save it in UTF-8",
        "UTF-8, 'data.directory = /srv\rport = 7500\r', /srv",
        "UTF-8, 'data.directory = \"/srv\"|', /srv",
        "UTF-8, '# D:\\users|data.directory = /srv/\\\r|    ngrid\r|', /srv/ngrid",
        "UTF-8, 'data.directory = /srv\\data|', write / or \\\\ instead",
        "UTF-8, 'data.directory = /srv/\\|  ${env:NGRID_UNSET}|', 'has no value here; set it, or correct its name'",
        // Karaf's parser differs from that of the JDK in these.
        "UTF-8, 'data.directory = /srv/\\|# old|  ${env:NGRID_UNSET}|', 'has no value here; set it, or correct its name'",
        "UTF-8, 'data.directory = /srv\\data\\||port = 7500|', write / or \\\\ instead",
        "UTF-8, 'data.directory = /srv\\usr|', write / or \\\\ instead"
    })
    void readsAFileAsEditorsSaveIt(Charset charset, String text, String expected) throws Exception {
        assertThat(outcome("node", "data.directory", text.replace('|', '\n'), charset))
                .endsWith(expected);
    }

    /** Each shipped file with values for its optional keys, so that those are saved in every way too. */
    private static Map<String, String> shippedFiles() throws IOException {
        Path current = Manual.ROOT.resolve("features/src/main/etc");
        Path old = Manual.ROOT.resolve("itests/releases/level-10-8116bad9/etc");
        Map<String, String> optional = Map.of(
                "node", "data.directory = /srv/m\u00FCller\ntls.protocols = TLSv1.3\n",
                "amqp", "role.b\u00FCro.send = auftr\u00E4ge, voil\u00E0\n",
                "jms", "jms.queuePrefix = b\u00FCro.\n");
        Map<String, String> files = new TreeMap<>();
        for (String name : List.of("node", "queue-default", "map-default", "amqp", "jms")) {
            String more = optional.getOrDefault(name, "");
            String file = "io.ngrid." + name + ".cfg";
            files.put(
                    name,
                    (name.endsWith("-default")
                                    ? Files.readString(current.resolve(file))
                                    : ShippedFilesTest.withAllKeys(file))
                            + more);
            files.put(name + "-1.5.0", Files.readString(old.resolve("ngrid-features-1.5.0-" + name + ".cfg")) + more);
        }
        return files;
    }

    @TestFactory
    @Tag("manual")
    List<DynamicTest> shippedFilesMeanTheSameHoweverTheyAreSaved() throws IOException {
        Map<String, UnaryOperator<String>> ways = Map.of(
                "byte order mark", text -> "\uFEFF" + text,
                "byte order mark before a key", text -> "\uFEFF" + text.replaceAll("(?m)^(#.*)?\n", ""),
                "CRLF", text -> text.replace("\n", "\r\n"),
                "double quotes", text -> SETTING.matcher(text).replaceAll("$1 = \"$2\""),
                "single quotes", text -> SETTING.matcher(text).replaceAll("$1 = '$2'"),
                "tabs and colons", text -> SETTING.matcher(text).replaceAll("\t$1\t:\t$2\t"),
                "repeated lines", text -> text + text,
                "capitals",
                        text -> Pattern.compile("(?m)^(?!role\\.)[a-zA-Z.]+|\\b(true|false|send)\\b")
                                .matcher(text)
                                .replaceAll(word -> word.group().toUpperCase(Locale.ROOT)));
        List<DynamicTest> tests = new ArrayList<>();
        shippedFiles().forEach((name, text) -> {
            String kind = name.split("-", 2)[0];
            ways.forEach((way, save) -> tests.add(DynamicTest.dynamicTest(
                    name + ": " + way,
                    () -> assertThat(read(kind, save.apply(text), StandardCharsets.UTF_8))
                            .usingRecursiveComparison()
                            .isEqualTo(read(kind, text, StandardCharsets.UTF_8)))));
            tests.add(DynamicTest.dynamicTest(
                    name + ": Latin-1",
                    () -> assertThat(read(kind, text, StandardCharsets.ISO_8859_1))
                            .usingRecursiveComparison()
                            .isEqualTo(read(kind, text, StandardCharsets.UTF_8))));
            tests.add(DynamicTest.dynamicTest(
                    name + ": UTF-16",
                    () -> assertThatThrownBy(() -> read(kind, text, StandardCharsets.UTF_16))
                            .hasMessageContaining("UTF-16")));
        });
        return tests;
    }

    @TestFactory
    List<DynamicTest> noKeyAcceptsATrailingCommentOrAnUnsetVariable() throws IOException {
        List<DynamicTest> tests = new ArrayList<>();
        shippedFiles().forEach((name, text) -> {
            for (String mistake : List.of(" # mine", "${env:NGRID_UNSET}")) {
                tests.add(DynamicTest.dynamicTest(
                        name + ": " + mistake,
                        () -> SoftAssertions.assertSoftly(softly -> SETTING.matcher(text)
                                .results()
                                .forEach(line -> softly.assertThatThrownBy(
                                                () -> read(
                                                        name.split("-", 2)[0],
                                                        text + line.group() + mistake,
                                                        StandardCharsets.UTF_8),
                                                "%s",
                                                line.group())
                                        .hasMessageContainingAll(line.group(1), mistake.strip())))));
            }
        });
        return tests;
    }

    @ParameterizedTest
    @ValueSource(strings = {"node", "amqp"})
    void theLinesOfTheManualWorkAtTheTopOfAShippedFile(String kind) throws IOException {
        String name = "io.ngrid." + kind + ".cfg";
        List<String> known = keys(ShippedFilesTest.withAllKeys(name));
        List<String> added = Manual.files("docs/(?!internals).*\\.md").stream()
                .flatMap(page -> Manual.matches(Pattern.compile("(?s)```\\w*\n(.*?)```"), Manual.read(page)).stream())
                .map(block -> block.group(1).stripIndent().replaceAll("(?m)^ *(#.*\n)?", ""))
                .filter(block -> block.lines().allMatch(line -> line.isEmpty() || line.matches("[a-z.]+ +=.*")))
                .map(EtcFilesTest::keys)
                .filter(known::containsAll)
                .flatMap(List::stream)
                .toList();

        assertThat(added).contains(kind.equals("node") ? "backup.zone" : "text.as.data");
        assertThat(keys(Manual.read(GeneratedFiles.ETC + name)))
                .as("the keys that SettingsGenerator does not comment out")
                .doesNotContainAnyElementsOf(added);
    }

    private static List<String> keys(String text) {
        return SETTING.matcher(text).results().map(line -> line.group(1)).toList();
    }

    @ParameterizedTest
    @ValueSource(strings = {"node", "amqp", "jms"})
    void errorsNameANoBreakSpace(String kind) {
        String text = ShippedFilesTest.withAllKeys("io.ngrid." + kind + ".cfg");
        SoftAssertions.assertSoftly(softly -> SETTING.matcher(text).results().forEach(line -> {
            for (String mistake :
                    List.of(line.group(1) + "\u00A0= " + line.group(2), line.group(1) + " =\u00A0" + line.group(2))) {
                // FileChecks reports the paths and patterns that accept it.
                Throwable error = catchThrowable(() -> read(kind, text + mistake, StandardCharsets.UTF_8));
                if (error != null) {
                    softly.assertThat(error.getMessage()).as(mistake).contains("NO-BREAK SPACE");
                }
            }
        }));
    }

    private Object read(String kind, String text, Charset charset) throws Exception {
        Path file = Files.writeString(etc.resolve(kind + ".cfg"), text, charset);
        try {
            return parse(kind, delivered(file));
        } catch (InvocationTargetException e) {
            throw (Exception) e.getCause();
        }
    }

    /** Returns the parsed value or the error message. */
    private String outcome(String kind, String key, String text, Charset charset) throws Exception {
        try {
            Object settings = read(kind, text, charset);
            if (settings instanceof AmqpConfig config) {
                return String.valueOf(amqpValue(config, key));
            }
            if (kind.equals("jms")) {
                return String.valueOf(jmsValue(settings, key));
            }
            if (settings instanceof NGridConfig config && config.options().containsKey(key)) {
                return config.options().get(key);
            }
            if (settings instanceof QueueSettings queue
                    && queue.deliveries().options().containsKey(key)) {
                return queue.deliveries().options().get(key);
            }
            Object owner = key.startsWith("tls.") ? ((NGridConfig) settings).tls() : settings;
            String name = camelCase(key.replaceFirst("^tls\\.", ""));
            return String.valueOf(component(
                    owner,
                    Map.of("order", "strict", "expiryPolicy", "deadLetterExpired")
                            .getOrDefault(name, name)));
        } catch (ConfigurationException e) {
            return e.getMessage();
        }
    }

    private static Object amqpValue(AmqpConfig config, String key) throws ReflectiveOperationException {
        Matcher role = Pattern.compile("role\\.(.+)\\.send").matcher(key);
        if (role.matches()) {
            return config.patterns(role.group(1), Permission.SEND);
        }
        if (key.equals("realm")) {
            return call(config.authenticator(), key);
        }
        String constant = key.toUpperCase(Locale.ROOT).replace('.', '_');
        Object value =
                config.get((AmqpOption<?>) AmqpSettings.class.getField(constant).get(null));
        return value instanceof Optional<?> optional ? optional.orElse(null) : value;
    }

    /** An option is read from a factory, which shows the effect of their order. */
    private static Object jmsValue(Object settings, String key) throws ReflectiveOperationException {
        if (!key.startsWith("jms.")) {
            Object value = call(settings, key.replace("jakarta.", ""));
            return value instanceof Set<?> roles ? new TreeSet<>(roles) : value;
        }
        JmsConnectionFactory factory = new JmsConnectionFactory();
        ((Map<?, ?>) call(settings, "options"))
                .forEach((option, value) -> assertThat(PropertyUtil.setProperty(factory, (String) option, value))
                        .isTrue());
        Object value = Class.forName("io.ngrid.jms.provider.SingleUseFactory")
                .getConstructors()[0]
                .newInstance(null, call(settings, "options"));
        for (String property : key.substring("jms.".length()).split("\\.", -1)) {
            value = Arrays.stream(value.getClass().getMethods())
                    .filter(getter ->
                            getter.getParameterCount() == 0 && getter.getName().matches("(?i)(get|is)" + property))
                    .findFirst()
                    .orElseThrow()
                    .invoke(value);
        }
        return value;
    }

    private static Object parse(String kind, Map<String, Object> properties) throws ReflectiveOperationException {
        ConfigFile file = new ConfigFile(properties);
        return switch (kind) {
            case "node" -> parse("io.ngrid.node.osgi.NodeConfigParser", ConfigFile.class, file);
            case "jms" -> parse("io.ngrid.jms.JmsSettings", ConfigFile.class, file);
            case "amqp" -> call(parse("io.ngrid.amqp.osgi.AmqpFile", Map.class, properties), "config");
            default ->
                Map.of("queue", Settings.QUEUE, "topic", Settings.TOPIC, "map", Settings.MAP)
                        .get(kind)
                        .read(file);
        };
    }

    private static Object parse(String reader, Class<?> type, Object content) throws ReflectiveOperationException {
        Method parse = Class.forName(reader).getDeclaredMethod("parse", type);
        parse.setAccessible(true);
        return parse.invoke(null, content);
    }

    private static Object call(Object owner, String name) throws ReflectiveOperationException {
        Method accessor = owner.getClass().getDeclaredMethod(name);
        accessor.setAccessible(true);
        return accessor.invoke(owner);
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
