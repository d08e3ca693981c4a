package io.ngrid.amqp.osgi;

import io.ngrid.spi.environment.KarafConfiguration;
import io.ngrid.spi.environment.VariableFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Writes the {@code NGRID_AMQP_} variables to the configuration file for {@code bin/ngrid-run}, and validates it. */
public final class AmqpVariables {
    private static final String PREFIX = "NGRID_AMQP_";
    private static final Pattern DOTTED_ROLE = Pattern.compile("role\\.(.+\\..+)\\.([a-z]+)");

    private AmqpVariables() {}

    /**
     * Applies the environment of this process, or prints the error and exits with status 78.
     *
     * @param arguments {@code --check} to validate the values too, then Karaf's JVM options
     * @throws IOException if the file cannot be read or written
     * @throws ReflectiveOperationException if the class path lacks Karaf's parser
     */
    public static void main(String[] arguments) throws IOException, ReflectiveOperationException {
        KarafConfiguration.setSystemProperties(arguments);
        Path etc = Path.of(System.getProperty("karaf.etc"));
        Path file = etc.resolve(AmqpFile.NAME);
        VariableFiles files = write(System.getenv(), file);
        if (List.of(arguments).contains("--check")) {
            files.check(file, new KarafConfiguration(etc).read(AmqpFile.PID, file), AmqpFile::parse);
        }
        System.exit(files.report());
    }

    static VariableFiles write(Map<String, String> environment, Path file) throws IOException {
        VariableFiles files = new VariableFiles();
        for (Map.Entry<String, String> variable : new TreeMap<>(environment).entrySet()) {
            if (variable.getKey().startsWith(PREFIX)) {
                for (String key : keys(variable.getKey().substring(PREFIX.length()))) {
                    files.write(variable.getKey(), file, key, variable.getValue());
                }
            }
        }
        return files;
    }

    /** A variable cannot distinguish the role order_service from order.service, so it configures both. */
    private static List<String> keys(String name) {
        String key = VariableFiles.key(name);
        Matcher role = DOTTED_ROLE.matcher(key);
        return role.matches()
                ? List.of(key, "role." + role.group(1).replace('.', '_') + "." + role.group(2))
                : List.of(key);
    }
}
