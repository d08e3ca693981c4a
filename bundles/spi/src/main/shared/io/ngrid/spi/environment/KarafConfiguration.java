package io.ngrid.spi.environment;

import io.ngrid.spi.settings.KarafParser;
import java.io.File;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Dictionary;
import java.util.HashMap;
import java.util.Hashtable;
import java.util.Map;

/**
 * Reads a configuration file outside Karaf, with the same result that Configuration Admin would deliver inside it.
 *
 * <p>It runs the configuration plugins of the installed Karaf, so that placeholders and overrides are
 * not reimplemented. They are called by reflection because the bundle must not import them; the scripts' launcher puts
 * them on the class path.
 */
public final class KarafConfiguration {
    private static final ClassLoader LOADER = ClassLoader.getSystemClassLoader();
    private static final String INTERPOLATION = "org.apache.felix.configadmin.plugin.interpolation";

    private final Map<String, String> framework = new HashMap<>();

    /** Loads the framework properties. Like Karaf's launcher, this also sets the system properties of the JVM. */
    public KarafConfiguration(Path etc) throws ReflectiveOperationException {
        Class<?> loader = LOADER.loadClass("org.apache.karaf.util.config.PropertiesLoader");
        loader.getMethod("loadSystemProperties", File.class)
                .invoke(null, etc.resolve("system.properties").toFile());
        Map<?, ?> configured = (Map<?, ?>) loader.getMethod("loadConfigProperties", File.class)
                .invoke(null, etc.resolve("config.properties").toFile());
        System.getProperties().forEach((key, value) -> framework.put(key.toString(), value.toString()));
        configured.forEach((key, value) -> framework.put(key.toString(), value.toString()));
    }

    /** Applies the {@code -D} options among Karaf's JVM options. */
    public static void setSystemProperties(String[] options) {
        for (String option : options) {
            if (option.matches("-D[^=].*")) {
                String[] property = option.substring(2).split("=", 2);
                System.setProperty(property[0], property.length == 2 ? property[1] : "");
            }
        }
    }

    /** Returns the properties that the owner of the PID would receive for a file. */
    @SuppressWarnings("JdkObsolete") // the plugins take a Dictionary
    public Map<String, Object> read(String pid, Path file) throws IOException, ReflectiveOperationException {
        Charset encoding = Charset.forName(
                framework.getOrDefault("felix.fileinstall.configEncoding", KarafParser.ENCODING.name()));
        Hashtable<String, Object> properties = new Hashtable<>(KarafParser.resolved(file, encoding, framework::get));
        properties.put("service.pid", pid);
        properties.put("felix.fileinstall.filename", file.toUri().toString());
        override(properties); // first, because an override may contain a placeholder
        interpolate(pid, properties);
        return properties;
    }

    /** Resolves placeholders such as {@code $[env:X]} and {@code $[secret:X]}. */
    private void interpolate(String pid, Dictionary<String, Object> properties) throws ReflectiveOperationException {
        File[] secrets = Arrays.stream(framework
                        .getOrDefault(INTERPOLATION + ".secretsdir", "")
                        .split(","))
                .map(String::strip)
                .filter(directory -> !directory.isEmpty())
                .map(File::new)
                .toArray(File[]::new);
        Class<?> type = LOADER.loadClass(INTERPOLATION + ".StandaloneInterpolator");
        Object plugin = type.getConstructor(Map.class, String.class, File[].class)
                .newInstance(framework, framework.get(INTERPOLATION + ".file.encoding"), secrets);
        type.getMethod("interpolate", String.class, Dictionary.class).invoke(plugin, pid, properties);
    }

    /** Applies overrides such as {@code IO_NGRID_NODE_PORT} and {@code -Dio.ngrid.node.port}. */
    private static void override(Dictionary<String, Object> properties) throws ReflectiveOperationException {
        Class<?> type = LOADER.loadClass("org.apache.karaf.config.core.impl.KarafConfigurationPlugin");
        type.getMethod("modifyConfiguration", LOADER.loadClass("org.osgi.framework.ServiceReference"), Dictionary.class)
                .invoke(type.getConstructor().newInstance(), null, properties);
    }
}
