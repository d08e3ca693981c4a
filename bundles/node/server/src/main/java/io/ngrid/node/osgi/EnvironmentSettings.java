package io.ngrid.node.osgi;

import static io.ngrid.spi.environment.VariableFiles.key;

import io.ngrid.node.settings.NodeSettings;
import io.ngrid.spi.environment.KarafConfiguration;
import io.ngrid.spi.environment.VariableFiles;
import io.ngrid.spi.settings.ConfigFile;
import io.ngrid.spi.settings.MergedDeclarations;
import io.ngrid.spi.settings.SettingException;
import io.ngrid.spi.settings.Settings;
import io.ngrid.spi.settings.SettingsTable;
import io.ngrid.spi.settings.TypingMistakes;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Writes the {@code NGRID_} variables to the configuration files for {@code bin/ngrid-run}, and validates the result.
 *
 * <p>Karaf's own overrides, such as {@code IO_NGRID_NODE_PORT}, cannot declare a queue and ignore a mistyped name.
 */
public final class EnvironmentSettings {
    private static final String PREFIX = "NGRID_";
    private static final String NODE_FILE = NodeComponent.PID + ".cfg";
    private static final Pattern DECLARATION = Pattern.compile(PREFIX + "(QUEUE|TOPIC|MAP)_([A-Z0-9]+)_([A-Z_]+)");

    private final Path etc;
    final VariableFiles files = new VariableFiles();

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
        settings.preserveSchedules();
        if (List.of(arguments).contains("--check")) {
            settings.check();
        }
        System.exit(settings.files.report());
    }

    void apply(String variable, String value) throws IOException {
        Matcher declaration = DECLARATION.matcher(variable);
        if (declaration.matches()) {
            String file = "io.ngrid." + key(declaration.group(1)) + "-" + key(declaration.group(2)) + ".cfg";
            files.write(variable, etc.resolve(file), key(declaration.group(3)), value);
        } else if (isNodeVariable(variable)) {
            files.write(variable, etc.resolve(NODE_FILE), key(variable.substring(PREFIX.length())), value);
        } else {
            files.refuse(variable);
        }
    }

    private static boolean isNodeVariable(String variable) {
        return NodeSettings.keys()
                .anyMatch(key ->
                        variable.equals(PREFIX + key.name().replace('.', '_').toUpperCase(Locale.ROOT)));
    }

    /** Karaf overwrites a file that repeats a key before NGrid's bundles start. */
    void preserveSchedules() throws IOException {
        try (DirectoryStream<Path> schedules = Files.newDirectoryStream(etc, "io.ngrid.schedule*.cfg")) {
            for (Path file : schedules) {
                MergedDeclarations.preserve(file);
            }
        }
    }

    private void check() throws IOException, ReflectiveOperationException {
        KarafConfiguration karaf = new KarafConfiguration(etc);
        Path node = etc.resolve(NODE_FILE);
        files.check(
                node, karaf.read(NodeComponent.PID, node), content -> NodeConfigParser.parse(new ConfigFile(content)));
        for (SettingsTable<?> table : List.of(Settings.QUEUE, Settings.TOPIC, Settings.MAP)) {
            try (DirectoryStream<Path> declared =
                    Files.newDirectoryStream(etc, "io.ngrid." + table.kind() + "-*.cfg")) {
                for (Path file : declared) {
                    String pid = file.getFileName().toString().replaceFirst("-(.*)\\.cfg$", "~$1");
                    files.check(file, karaf.read(pid, file), content -> checkObject(table, content));
                }
            }
        }
    }

    /** A typing mistake must not stop the node. The object keeps its stored settings, and the node reports the file. */
    private static void checkObject(SettingsTable<?> table, Map<String, ?> content) {
        try {
            var _ = table.read(new ConfigFile(content));
        } catch (SettingException e) {
            if (!TypingMistakes.isCauseOf(e)) {
                throw e;
            }
        }
    }
}
