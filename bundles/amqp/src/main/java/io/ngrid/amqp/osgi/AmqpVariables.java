package io.ngrid.amqp.osgi;

import io.ngrid.amqp.AmqpConfig;
import io.ngrid.api.ConfigurationException;
import io.ngrid.api.Printable;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Locale;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.TreeMap;

/** Writes the {@code NGRID_AMQP_} variables to the configuration file for {@code bin/ngrid-run}, and validates it. */
public final class AmqpVariables {
    private static final String PREFIX = "NGRID_AMQP_";
    private static final int EX_CONFIG = 78;

    private AmqpVariables() {}

    /**
     * Applies the environment of this process, or prints the error and exits with status 78.
     *
     * @param arguments the file, then {@code --check} to validate it too
     * @throws IOException if the file cannot be read or written
     */
    public static void main(String[] arguments) throws IOException {
        Path file = Path.of(arguments[0]);
        StringBuilder lines = new StringBuilder();
        new TreeMap<>(System.getenv()).forEach((variable, value) -> {
            if (variable.startsWith(PREFIX)) {
                String key = variable.substring(PREFIX.length()).toLowerCase(Locale.ROOT);
                String text = value.strip().replace("\\", "\\\\").replaceAll("\\R", " ");
                lines.append("\n# " + variable + "\n" + key.replace('_', '.') + " = " + text + "\n");
            }
        });
        // The last line for a key applies.
        Files.writeString(file, lines, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
        try {
            if (arguments.length > 1) {
                check(file);
            }
        } catch (ConfigurationException e) {
            System.err.println("ngrid-run: " + AmqpFile.NAME + ": " + Printable.message(e.getMessage()) + "; check the "
                    + PREFIX + " variables");
            System.exit(EX_CONFIG);
        }
    }

    private static void check(Path file) throws IOException {
        Properties content = new Properties();
        try (InputStream in = Files.newInputStream(file)) {
            content.load(in);
        }
        Map<String, String> settings = new TreeMap<>();
        content.stringPropertyNames().forEach(key -> settings.put(key, content.getProperty(key)));
        // Only Karaf can resolve a reference such as ${karaf.etc}.
        boolean complete = !settings.values().removeIf(value -> value.contains("${"));
        settings.remove(AmqpFile.REALM);
        AmqpConfig.Builder builder = AmqpConfig.builder().authenticator((user, password) -> Set.of());
        builder.settings(settings);
        if (complete) {
            var unused = builder.build();
        }
    }
}
