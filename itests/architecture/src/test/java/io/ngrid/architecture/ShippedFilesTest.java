package io.ngrid.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.amqp.AmqpConfig;
import io.ngrid.amqp.Authenticator;
import io.ngrid.amqp.Permission;
import io.ngrid.amqp.settings.AmqpOption;
import io.ngrid.amqp.settings.AmqpSettings;
import io.ngrid.spi.settings.ConfigFile;
import java.io.IOException;
import java.io.StringReader;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The feature installs every shipped file, and the files of the AMQP server and of JMS select the defaults. */
class ShippedFilesTest {
    private static final Pattern ROW = Pattern.compile("^\\| `([a-zA-Z.]+)` \\| (?:`([^`]*)` )?\\|");
    private static final Pattern SET = Pattern.compile("^([a-zA-Z.]+) *=(.*)$");

    /** A stock Karaf gets only the first script, and Karaf's own scripts run the second, so they cannot share the pattern. */
    @Test
    void bothScriptsRemoveTheSameAgentOptions() {
        String pattern = Manual.matches(
                        Pattern.compile("ngrid_unwanted='(.+)'"),
                        Manual.read("karaf-assembly/src/build/tool-options.sh"))
                .get(0)
                .group(1);

        assertThat(Manual.read("features/src/main/bin/ngrid-env")).contains("(" + pattern + ")");
    }

    @Test
    void amqpFileSelectsTheDefaults() throws Exception {
        Map<String, String> amqp = file("io.ngrid.amqp.cfg");
        assertThat(amqp.remove("realm")).isEqualTo("karaf");
        Authenticator nobody = (user, password) -> Set.of();
        AmqpConfig shipped =
                AmqpConfig.builder().authenticator(nobody).settings(amqp).build();
        AmqpConfig defaults = AmqpConfig.builder().authenticator(nobody).build();
        List<String> keys = new ArrayList<>();
        for (Field field : AmqpSettings.class.getFields()) {
            if (field.get(null) instanceof AmqpOption<?> option) {
                assertThat(shipped.get(option)).as(option.key()).isEqualTo(defaults.get(option));
                keys.add(option.key());
            }
        }
        for (String role : List.of("admin", "manager")) {
            assertThat(Permission.values())
                    .allSatisfy(permission -> assertThat(shipped.patterns(role, permission))
                            .isEqualTo(defaults.patterns(role, permission)));
        }
        assertThat(amqp.keySet().stream().filter(key -> !key.startsWith("role.")))
                .as("one key for each option")
                .containsExactlyInAnyOrderElementsOf(keys);
    }

    /** Only the lines of the file grant permissions, and an upgrade keeps the file. So it grants none that a later release has added. */
    @Test
    void theAmqpFileOfEveryReleaseGrantsThePermissionsOfAdminAndManager() throws Exception {
        Class<?> amqpFile = Class.forName("io.ngrid.amqp.osgi.AmqpFile");
        Method parse = amqpFile.getDeclaredMethod("parse", Map.class);
        Method config = amqpFile.getDeclaredMethod("config");
        parse.setAccessible(true);
        config.setAccessible(true);
        AmqpConfig defaults = AmqpConfig.builder().port(AmqpConfig.OFF).build();
        List<Path> files = Manual.files(".*/(kar|etc)/.*-amqp\\.cfg|features/src/main/etc/io\\.ngrid\\.amqp\\.cfg");
        assertThat(files).hasSizeGreaterThan(5);

        for (Path file : files) {
            Properties lines = new Properties();
            lines.load(new StringReader(Manual.read(file)));
            AmqpConfig parsed = (AmqpConfig) config.invoke(parse.invoke(null, lines));
            Set<Permission> known = Manual.name(file).matches("features/.*") || lines.containsKey("role.admin.lock")
                    ? Set.of(Permission.values())
                    : Set.of(Permission.SEND, Permission.CONSUME, Permission.CREATE);
            for (String role : List.of("admin", "manager")) {
                assertThat(Permission.values())
                        .as("%s in %s", role, file)
                        .allSatisfy(permission -> assertThat(parsed.patterns(role, permission))
                                .isEqualTo(
                                        known.contains(permission) ? defaults.patterns(role, permission) : List.of()));
            }
        }
    }

    /** This file and its table are written by hand, because most keys of JMS belong to Qpid. */
    @Test
    void jmsFileSelectsTheDocumentedDefaults() throws Exception {
        Map<String, String> jms = file("io.ngrid.jms.cfg");
        assertThat(page("JMS")).isEqualTo(jms);
        Method parse = Class.forName("io.ngrid.jms.JmsSettings").getDeclaredMethod("parse", ConfigFile.class);
        parse.setAccessible(true);
        assertThat(parse.invoke(null, new ConfigFile(jms))).isEqualTo(parse.invoke(null, new ConfigFile(Map.of())));
    }

    /** Karaf's etc can be relocated, and an access list installed elsewhere would have no effect. */
    @Test
    void featureInstallsFilesWhereKarafReadsThem() throws IOException {
        String feature = Files.readString(Manual.ROOT.resolve("features/src/main/feature/feature.xml"));
        Matcher names = Pattern.compile("finalname=\"([^\"]*)\"").matcher(feature);
        List<String> files =
                names.results().map(name -> name.group(1)).distinct().toList();

        try (Stream<Path> etc = Files.list(Manual.ROOT.resolve("features/src/main/etc"));
                Stream<Path> bin = Stream.concat(
                        Files.list(Manual.ROOT.resolve("features/src/main/bin")),
                        Stream.of(Path.of("ngrid-launcher.jar")))) {
            assertThat(files)
                    .containsExactlyInAnyOrderElementsOf(Stream.concat(
                                    etc.map(file -> "${karaf.etc}/" + file.getFileName()),
                                    bin.map(file -> "${ngrid.scripts:-${karaf.base}/bin}/" + file.getFileName()))
                            .toList());
        }
    }

    /** Reads the keys and defaults from the first two columns of a section's tables. */
    private static Map<String, String> page(String section) throws IOException {
        String page = Files.readString(Manual.ROOT.resolve("docs/reference/configuration.md"));
        String text = page.split("\n## " + section + "\n", 2)[1].split("\n## ", 2)[0];
        Map<String, String> settings = new TreeMap<>();
        for (String line : text.lines().toList()) {
            Matcher row = ROW.matcher(line);
            if (row.find()) {
                settings.put(row.group(1), row.group(2) == null ? "" : row.group(2));
            }
        }
        return settings;
    }

    private static Map<String, String> file(String name) throws IOException {
        Map<String, String> settings = new TreeMap<>();
        for (String line : withAllKeys(name).lines().toList()) {
            Matcher setting = SET.matcher(line);
            if (setting.matches()) {
                settings.put(setting.group(1), setting.group(2).trim());
            }
        }
        return settings;
    }

    /** The text of a shipped file in which no key is commented out. Such a key is the last line of its paragraph. */
    static String withAllKeys(String name) {
        return Manual.read(GeneratedFiles.ETC + name).replaceAll("(?m)^# ([a-z.]+ =.*\n)(?=\n|\\z)", "$1");
    }
}
