package io.ngrid.node.osgi;

import io.ngrid.api.ConfigurationException;
import io.ngrid.api.NGridConfig;
import io.ngrid.api.Printable;
import io.ngrid.spi.environment.KarafConfiguration;
import io.ngrid.spi.settings.ConfigFile;
import io.ngrid.spi.settings.KarafParser;
import io.ngrid.spi.settings.TypingMistakes;
import io.ngrid.spi.settings.Value;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * Prints one setting of the container's node for the scripts' launcher. Other keys are not validated: the offline tools must work
 * for a node that cannot start.
 */
public final class ScriptSetting {
    private ScriptSetting() {}

    /**
     * Prints the value with a prefix that distinguishes it from log output, or exits with status 2.
     *
     * @param arguments the key, then Karaf's JVM options, which are passed as arguments so that they start no agent and
     *     open no port in this process
     */
    public static void main(String[] arguments) {
        KarafConfiguration.setSystemProperties(arguments);
        try {
            System.out.println("ngrid.setting=" + value(arguments[0], Path.of(System.getProperty("karaf.etc"))));
        } catch (ConfigurationException e) {
            String advice = hasInstallation()
                    ? ""
                    : ". " + System.getProperty("karaf.home") + " is not a Karaf installation; set KARAF_HOME";
            System.err.println("Cannot determine " + arguments[0] + ": " + Printable.message(e.getMessage() + advice));
            System.exit(2);
        }
    }

    static String value(String key, Path etc) {
        Path path = etc.resolve(NodeComponent.PID + ".cfg");
        boolean missing = Files.notExists(path);
        Map<String, Object> values = missing ? Map.of("service.pid", NodeComponent.PID) : read(etc, path);
        ConfigFile file = new ConfigFile(values);
        return switch (key) {
            case "data.directory" ->
                TypingMistakes.tolerate(values, each -> NodeConfigParser.effectiveDirectory(new ConfigFile(each)))
                        .toAbsolutePath()
                        .toString();
            case "node.id" ->
                missing
                        ? ""
                        : file.read(
                                key,
                                Value.TEXT,
                                NGridConfig.builder().build().nodeId().value());
            default -> file.read(key, Value.TEXT, "");
        };
    }

    private static Map<String, Object> read(Path etc, Path file) {
        try {
            return hasInstallation() ? new KarafConfiguration(etc).read(NodeComponent.PID, file) : plainValues(file);
        } catch (IOException | ReflectiveOperationException | LinkageError | IllegalArgumentException e) {
            throw new ConfigurationException(
                    file + " cannot be read (" + Objects.requireNonNullElse(e.getCause(), e)
                            + "); pass the data directory and the node ID as arguments",
                    e);
        }
    }

    private static boolean hasInstallation() {
        return Files.isDirectory(Path.of(System.getProperty("karaf.home"), "lib", "boot"));
    }

    /** Without Karaf's plugins, only the instance's directories are known. Other variables stay in place, so their values are refused. */
    private static Map<String, Object> plainValues(Path file) throws IOException {
        Map<String, Object> values = KarafParser.unresolved(file);
        for (String directory : List.of("karaf.base", "karaf.data", "karaf.etc")) {
            values.replaceAll((key, value) ->
                    ConfigFile.text(value).replace("${" + directory + "}", System.getProperty(directory)));
        }
        values.put("felix.fileinstall.filename", file.toUri().toString());
        return values;
    }
}
