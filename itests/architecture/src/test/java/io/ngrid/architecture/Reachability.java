package io.ngrid.architecture;

import com.tngtech.archunit.core.domain.JavaClass;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/**
 * Follows the references between classes. It reads the names in the class files, because ArchUnit misses casts, inlined constants and the
 * types of local variables. A nested class counts as a part of its top-level class.
 */
final class Reachability {
    private static final Pattern CLASS_NAME = Pattern.compile("io/ngrid/[\\w/]+");

    private Reachability() {}

    /** The names of the top-level classes that the roots use, directly or not, including the roots. */
    static Set<String> from(Predicate<JavaClass> isRoot, Collection<JavaClass> classes) {
        Map<String, Set<String>> references = new HashMap<>();
        Deque<String> pending = new ArrayDeque<>();
        for (JavaClass type : classes) {
            String topLevel = type.getName().replaceFirst("\\$.*", "");
            Set<String> used = references.computeIfAbsent(topLevel, name -> new HashSet<>());
            CLASS_NAME
                    .matcher(content(type))
                    .results()
                    .forEach(name -> used.add(name.group().replace('/', '.')));
            if (isRoot.test(type)) {
                pending.add(topLevel);
            }
        }
        Set<String> reached = new HashSet<>();
        while (!pending.isEmpty()) {
            String name = pending.remove();
            if (reached.add(name)) {
                pending.addAll(references.getOrDefault(name, Set.of()));
            }
        }
        return reached;
    }

    private static String content(JavaClass type) {
        try (InputStream bytes = type.getSource().orElseThrow().getUri().toURL().openStream()) {
            return new String(bytes.readAllBytes(), StandardCharsets.ISO_8859_1);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
