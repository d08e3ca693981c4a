package io.ngrid.spi.settings;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The files that are next to a delivered one. Without its cache, Karaf delivers them one by one, so a copy can arrive before its original. */
final class UndeliveredFiles {
    private final Set<Path> delivered = new HashSet<>();

    /** The names still have their variables. */
    private final Map<Path, String> names = new HashMap<>();

    /** Records a delivery, and looks for further files of a factory PID unless an earlier search has found this one. */
    void delivered(Path file, String factoryPid) {
        if (delivered.add(file) && names.remove(file) == null) {
            Pattern kind = Pattern.compile(Pattern.quote(factoryPid) + "([-~].*)?\\.cfg");
            String[] siblings = file.resolveSibling("")
                    .toFile()
                    .list((_, name) -> kind.matcher(name).matches());
            for (String sibling : Objects.requireNonNullElse(siblings, new String[0])) {
                Path other = file.resolveSibling(sibling);
                if (!delivered.contains(other)) {
                    names.computeIfAbsent(other, UndeliveredFiles::name);
                }
            }
        }
    }

    private static String name(Path file) {
        return ConfigFile.unresolved(file).map(UndeliveredFiles::name).orElse("");
    }

    private static String name(ConfigFile file) {
        return Escapes.ofInput(Value.unquoted(ConfigFile.repaired(file.delivered("name"))));
    }

    /** Returns a file that can have the same name as a delivered one, or null. */
    @Nullable
    Path mayDeclare(ConfigFile file) {
        String name = names.isEmpty() ? "" : name(file);
        for (Map.Entry<Path, String> other : names.entrySet()) {
            String text = other.getValue();
            if ((text.equals(name) || (text.contains("$") && RawConfigFile.yields(text, name)))
                    && Files.exists(other.getKey())) {
                return other.getKey();
            }
        }
        return null;
    }
}
