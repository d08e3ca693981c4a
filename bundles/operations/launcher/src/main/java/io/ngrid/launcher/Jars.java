package io.ngrid.launcher;

import java.io.File;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.jar.JarFile;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Finds the jars of a container by their directory in a Maven repository, such as {@code io/ngrid/ngrid-api}.
 *
 * <p>The installed version comes first, because a KAR holds a newer one during an upgrade and after a return. Before the first start,
 * the newest version in a repository applies.
 */
final class Jars {
    private static final Pattern NUMBER = Pattern.compile("[0-9]{1,18}");

    private final Container container;
    private final Map<String, Path> installed = new HashMap<>();

    Jars(Container container) {
        this.container = container;
        Path cache = container.data().resolve("cache");
        Stream<Path> felix = descendants(cache, "bundle[0-9]+", "version.*", "bundle\\.jar");
        Stream<Path> equinox = descendants(cache.resolve("org.eclipse.osgi"), "[0-9]+", "[0-9]+", "bundleFile");
        // Replaced bundles and revisions remain until a refresh, with lower numbers. After a change of the framework,
        // both caches exist.
        Stream.of(felix, equinox)
                .map(jars -> jars.sorted(Comparator.comparing(Jars::sortKey)).toList())
                .max(Comparator.comparingLong(Jars::lastModified))
                .orElseThrow()
                .forEach(jar -> symbolicName(jar).ifPresent(name -> installed.put(name, jar)));
    }

    List<String> required(String... artifacts) throws FileNotFoundException {
        List<String> jars = new ArrayList<>();
        for (String artifact : artifacts) {
            jars.add(find(artifact)
                    .orElseThrow(() -> new FileNotFoundException(artifact + " was not found in " + container.home()
                            + " or " + container.data()
                            + ": install the feature ngrid there, or set KARAF_DATA as for Karaf")));
        }
        return jars;
    }

    /** The jars of NGrid's API, its SPI, these further bundles, and its runtime, which a container lacks after a downgrade to 1.12.0. */
    List<String> ngrid(String... names) throws FileNotFoundException {
        List<String> jars = required(Stream.concat(Stream.of("api", "spi"), Stream.of(names))
                .map(name -> "io/ngrid/ngrid-" + name)
                .toArray(String[]::new));
        return Stream.concat(jars.stream(), optional("io/ngrid/ngrid-runtime")).toList();
    }

    /** Kryo is NGrid's bundle, or the original ones if another feature brought them. */
    List<String> kryo() {
        return optional(
                        "io/ngrid/ngrid-kryo",
                        "com/esotericsoftware/kryo",
                        "com/esotericsoftware/reflectasm",
                        "com/esotericsoftware/minlog",
                        "org/objenesis/objenesis")
                .toList();
    }

    /** Karaf's configuration parser and plugins, with their dependencies. */
    List<String> karaf() {
        Stream<String> bundles = optional(
                "org/apache/felix/org.apache.felix.fileinstall",
                "org/apache/felix/org.apache.felix.configadmin",
                "org/apache/felix/org.apache.felix.configadmin.plugin.interpolation",
                "org/apache/felix/org.apache.felix.converter",
                "org/apache/karaf/config/org.apache.karaf.config.core",
                "org/osgi/org.osgi.util.function",
                "org/ops4j/pax/logging/pax-logging-api");
        return Stream.concat(
                        bundles,
                        descendants(container.home().resolve("lib/boot"), ".*\\.jar")
                                .map(Path::toString))
                .toList();
    }

    private Stream<String> optional(String... artifacts) {
        return Stream.of(artifacts).flatMap(artifact -> find(artifact).stream());
    }

    private Optional<String> find(String artifact) {
        return inCache(artifact).or(() -> inRepository(artifact)).map(Path::toString);
    }

    /** Equinox stores locations in a private format, so this tries the usual ways to derive a symbolic name from Maven's names. */
    private Optional<Path> inCache(String artifact) {
        String name = artifact.substring(artifact.lastIndexOf('/') + 1);
        String withoutRepetition = artifact.replaceFirst("/([^/]+)/\\1$", "/$1").replace("/ngrid/ngrid-", "/ngrid/");
        return Optional.ofNullable(installed.getOrDefault(name, installed.get(withoutRepetition.replace('/', '.'))));
    }

    private Optional<Path> inRepository(String artifact) {
        return Stream.concat(
                        Stream.of(
                                container.home().resolve("system"),
                                container.base().resolve("system")),
                        descendants(container.data().resolve("kar"), ".*"))
                .flatMap(repository ->
                        descendants(repository.resolve(artifact), ".*", ".*(?<!-sources|-javadoc|-tests)\\.jar"))
                .max(Comparator.comparing(jar -> sortKey(jar.getFileName())));
    }

    private static Optional<String> symbolicName(Path jar) {
        try (JarFile file = new JarFile(jar.toFile(), false)) {
            return Optional.ofNullable(file.getManifest())
                    .map(manifest -> manifest.getMainAttributes().getValue("Bundle-SymbolicName"))
                    .map(header -> header.split(";", 2)[0].strip());
        } catch (IOException e) {
            return Optional.empty(); // The tools must work after a crash that has left some bundle incomplete.
        }
    }

    /** The paths whose names match one pattern on each level. */
    private static Stream<Path> descendants(Path root, String... patterns) {
        Stream<File> level = Stream.of(root.toFile());
        for (String pattern : patterns) {
            level = level.flatMap(directory ->
                            Stream.ofNullable(directory.listFiles()).flatMap(Stream::of))
                    .filter(file -> file.getName().matches(pattern));
        }
        return level.map(File::toPath);
    }

    private static long lastModified(List<Path> files) {
        return files.stream()
                .mapToLong(file -> file.toFile().lastModified())
                .max()
                .orElse(-1);
    }

    /** Pads the numbers, so that 1.10 follows 1.9. */
    private static String sortKey(Path path) {
        return NUMBER.matcher(path.toString())
                .replaceAll(number -> "0".repeat(18 - number.group().length()) + "$0");
    }
}
