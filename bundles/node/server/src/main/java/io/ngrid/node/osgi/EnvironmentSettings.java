package io.ngrid.node.osgi;

import io.ngrid.api.ConfigurationException;
import io.ngrid.api.Printable;
import io.ngrid.spi.settings.ConfigFile;
import io.ngrid.spi.settings.SettingException;
import io.ngrid.spi.settings.Settings;
import io.ngrid.spi.settings.SettingsTable;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Writes the {@code NGRID_} variables to the configuration files for {@code bin/ngrid-run}, and validates the result.
 *
 * <p>Karaf's own overrides, such as {@code IO_NGRID_NODE_PORT}, cannot declare a queue and ignore a mistyped name.
 */
public final class EnvironmentSettings {
    private static final String PREFIX = "NGRID_";
    private static final String NODE_FILE = NodeComponent.PID + ".cfg";
    private static final Pattern DECLARATION = Pattern.compile(PREFIX + "(QUEUE|TOPIC|MAP)_([A-Z0-9]+)_([A-Z_]+)");
    private static final int EX_CONFIG = 78;

    private final Path etc;
    private final List<Setting> written = new ArrayList<>();
    final List<String> errors = new ArrayList<>();

    private record Setting(String variable, Path file, String key) {}

    EnvironmentSettings(Path etc) {
        this.etc = etc;
    }

    /**
     * Applies the environment of this process, or prints the errors and exits with status 78.
     *
     * @param arguments {@code --check} to validate the values too, then Karaf's JVM options
     * @throws IOException if a file cannot be read or written
     * @throws ReflectiveOperationException if the class path lacks Karaf's parser
     */
    public static void main(String[] arguments) throws IOException, ReflectiveOperationException {
        KarafConfiguration.setSystemProperties(arguments);
        EnvironmentSettings settings = new EnvironmentSettings(Path.of(System.getProperty("karaf.etc")));
        for (Map.Entry<String, String> variable : new TreeMap<>(System.getenv()).entrySet()) {
            if (variable.getKey().startsWith(PREFIX)) {
                settings.apply(variable.getKey(), variable.getValue());
            }
        }
        if (List.of(arguments).contains("--check")) {
            settings.check();
        }
        settings.errors.forEach(error -> System.err.println("ngrid-run: " + Printable.message(error)));
        System.exit(settings.errors.isEmpty() ? 0 : EX_CONFIG);
    }

    void apply(String variable, String value) throws IOException {
        Matcher declaration = DECLARATION.matcher(variable);
        if (declaration.matches()) {
            String file = "io.ngrid." + key(declaration.group(1)) + "-" + key(declaration.group(2)) + ".cfg";
            write(new Setting(variable, etc.resolve(file), key(declaration.group(3))), value);
        } else if (isNodeVariable(variable)) {
            write(new Setting(variable, etc.resolve(NODE_FILE), key(variable.substring(PREFIX.length()))), value);
        } else {
            // Omit the value: it may be a password under a mistyped name.
            errors.add(variable + " is not a known variable; correct its name or unset it (see docs/deployment.md)");
        }
    }

    private static boolean isNodeVariable(String variable) {
        return Arrays.stream(NodeKeys.class.getDeclaredMethods())
                .anyMatch(key -> variable.equals(PREFIX + key.getName().toUpperCase(Locale.ROOT)));
    }

    private static String key(String name) {
        return name.toLowerCase(Locale.ROOT).replace('_', '.');
    }

    /**
     * Appends, because the last line for a key takes precedence. Line breaks become spaces, so that a list can span
     * lines.
     */
    private void write(Setting setting, String value) throws IOException {
        String text = value.strip().replace("\\", "\\\\").replaceAll("\\R", " ");
        Files.writeString(
                setting.file(),
                "\n# " + setting.variable() + "\n" + setting.key() + " = " + text + "\n",
                StandardOpenOption.CREATE,
                StandardOpenOption.APPEND);
        written.add(setting);
    }

    private void check() throws IOException, ReflectiveOperationException {
        KarafConfiguration karaf = new KarafConfiguration(etc);
        Path node = etc.resolve(NODE_FILE);
        check(node, karaf.read(NodeComponent.PID, node), NodeSettings::parse);
        for (SettingsTable<?> table : List.of(Settings.QUEUE, Settings.TOPIC, Settings.MAP)) {
            try (DirectoryStream<Path> files = Files.newDirectoryStream(etc, "io.ngrid." + table.kind() + "-*.cfg")) {
                for (Path file : files) {
                    String pid = file.getFileName().toString().replaceFirst("-(.*)\\.cfg$", "~$1");
                    check(file, karaf.read(pid, file), table::read);
                }
            }
        }
    }

    /** Validates a file, and names the variables that cause its error. */
    void check(Path file, Map<String, ?> content, Consumer<ConfigFile> parser) {
        ConfigurationException error = error(content, parser);
        if (error == null) {
            return;
        }
        List<Setting> ofFile =
                written.stream().filter(setting -> setting.file().equals(file)).toList();
        String key = error instanceof SettingException invalid ? invalid.key() : null;
        // Without a key, as for values that contradict each other, a variable is a cause if removing it helps.
        List<Setting> causes = ofFile.stream()
                .filter(setting -> key != null
                        ? setting.key().equalsIgnoreCase(key)
                        : error(without(content, setting.key()), parser) == null)
                .toList();
        String variables = (causes.isEmpty() ? ofFile : causes)
                .stream().map(Setting::variable).collect(Collectors.joining(", "));
        if (causes.isEmpty() && !ofFile.isEmpty() && Objects.equals(key, "name")) {
            variables = DECLARATION.matcher(ofFile.get(0).variable()).replaceFirst(PREFIX + "$1_$2_NAME");
        }
        errors.add(error.getMessage() + (variables.isEmpty() ? "" : "; check " + variables));
    }

    private static @Nullable ConfigurationException error(Map<String, ?> content, Consumer<ConfigFile> parser) {
        try {
            parser.accept(new ConfigFile(content));
            return null;
        } catch (ConfigurationException e) {
            return e;
        }
    }

    private static Map<String, ?> without(Map<String, ?> content, String key) {
        Map<String, ?> rest = new HashMap<>(content);
        rest.remove(key);
        return rest;
    }
}
