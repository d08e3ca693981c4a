package io.ngrid.spi.settings;

import java.util.Locale;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads overrides such as {@code IO_NGRID_NODE_PORT} and {@code -Dio.ngrid.node.port}. Karaf applies one only if the file has a line for its
 * key, and the shipped files have some keys only in comments.
 */
final class Overrides {
    /** The files in which keys are commented out although earlier releases set them. */
    private static final Pattern PIDS = Pattern.compile("io\\.ngrid\\.(node|amqp)");

    private static final Pattern VARIABLE = Pattern.compile("\\$[{\\[](env:|prop:)?([\\w.]+)[}\\]]");

    private Overrides() {}

    /** Returns an empty string if there is no override. A variable that has no value stays in place, so that the reader refuses it. */
    static String of(String pid, String key) {
        if (!PIDS.matcher(pid).matches()) {
            return "";
        }
        String property = pid + "." + key;
        String value = Objects.requireNonNullElse(
                System.getenv(property.replace('.', '_').toUpperCase(Locale.ROOT)), System.getProperty(property, ""));
        String items = value.trim().replaceFirst("^\\[(.*)]$", "$1");
        return VARIABLE.matcher(items).replaceAll(variable -> {
            String name = variable.group(2);
            String text = "env:".equals(variable.group(1)) ? System.getenv(name) : System.getProperty(name);
            return Matcher.quoteReplacement(Objects.requireNonNullElse(text, variable.group()));
        });
    }
}
