package io.ngrid.management.installer;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.HashSet;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * Adds the rules of new operations to the access lists in {@code etc}.
 *
 * @param previous the lists that the previous release shipped, by file name
 */
record AccessRules(Path etc, Map<String, String> previous) {
    /** Applies to an operation of an MBean that the MBean's own list does not name. */
    private static final String JMX_DEFAULTS = "jmx.acl.io.ngrid.cfg";

    /**
     * Appends the rules that the previous release lacked, except where a rule of the operator applies. A file or rule that the operator has
     * deleted stays deleted.
     *
     * @param shipped the content of the list in the new release
     * @return the operations that have got a rule
     */
    Set<String> add(String name, String shipped, String version) throws IOException {
        Path file = etc.resolve(name);
        if (!Files.exists(file) || !previous.containsKey(name)) {
            return Set.of();
        }
        Set<String> existing = new HashSet<>(installed(name).keySet());
        if (name.startsWith("jmx.")) {
            Map<String, String> changed = installed(JMX_DEFAULTS);
            changed.entrySet().removeAll(original(JMX_DEFAULTS).entrySet());
            existing.addAll(changed.keySet());
        }
        Map<String, String> rules = parse(shipped);
        rules.keySet().removeAll(original(name).keySet());
        rules.keySet().removeIf(operation -> existing.stream().anyMatch(key -> appliesTo(key, operation)));
        if (!rules.isEmpty()) {
            // The blank line ends a last line that has no line break, or that ends with a backslash.
            StringBuilder text = new StringBuilder("\n\n# New in NGrid " + version + ".\n");
            rules.forEach((operation, role) -> text.append(operation + " = " + role + "\n"));
            Files.writeString(file, text, StandardOpenOption.APPEND);
        }
        return rules.keySet();
    }

    /** A key can have wildcards, a signature and arguments. */
    private static boolean appliesTo(String key, String operation) {
        return operation.matches(Pattern.quote(key.replaceFirst("[(\\[].*", "")).replace("*", "\\E.*\\Q"));
    }

    private Map<String, String> installed(String name) throws IOException {
        Path file = etc.resolve(name);
        return parse(Files.exists(file) ? Files.readString(file, ISO_8859_1) : "");
    }

    private Map<String, String> original(String name) throws IOException {
        return parse(previous.getOrDefault(name, ""));
    }

    static Map<String, String> parse(String text) throws IOException {
        Properties properties = new Properties();
        properties.load(new StringReader(text));
        Map<String, String> entries = new TreeMap<>();
        properties
                .stringPropertyNames()
                .forEach(key -> entries.put(key, properties.getProperty(key).strip()));
        return entries;
    }
}
