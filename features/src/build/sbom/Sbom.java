import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;

/**
 * Writes the CycloneDX bill of materials of the distribution or the KAR. It reads the jars, because Maven's dependency
 * graph has neither the bundles of Karaf's features nor the libraries within them. The components
 * are flat, because scanners such as Trivy ignore nested ones; the dependencies show which jar embeds which library.
 *
 * <p>Arguments: the kind of archive, its version, the directory of the tables, the unpacked archive, and the file to write.
 */
public final class Sbom {
    private enum Kind {
        DISTRIBUTION("ngrid-karaf", "tar.gz"),
        KAR("ngrid-features", "kar");

        final String artifact;
        final String type;

        Kind(String artifact, String type) {
            this.artifact = artifact;
            this.type = type;
        }
    }

    private record Artifact(String group, String name, String version, String classifier) {
        Artifact(String group, String name, String version) {
            this(group, name, version, "");
        }

        String purl() {
            return "pkg:maven/" + group + "/" + name + (version.isEmpty() ? "" : "@" + version)
                    + (classifier.isEmpty() ? "" : "?classifier=" + classifier);
        }
    }

    /** A line of the table. */
    private record Inlined(String jars, String prefix, Artifact artifact) {}

    /** What is known about one library, from all its copies. */
    private static final class Library {
        final Set<String> locations = new TreeSet<>();
        final Set<String> hashes = new TreeSet<>();
        final Set<String> embedded = new TreeSet<>();
    }

    private final Map<Artifact, Library> libraries = new TreeMap<>(Comparator.comparing(Artifact::purl));
    private final List<Inlined> table = new ArrayList<>();
    private final Set<Inlined> used = new HashSet<>();
    private final Map<String, String> licenses = new TreeMap<>();

    public static void main(String[] arguments) throws IOException, GeneralSecurityException {
        Sbom sbom = new Sbom();
        sbom.readTable(Path.of(arguments[2], "inlined.txt"));
        sbom.readLicenses(Path.of(arguments[2], "licenses.txt"));
        sbom.write(Kind.valueOf(arguments[0]), arguments[1], Path.of(arguments[3]), Path.of(arguments[4]));
    }

    private void readLicenses(Path file) throws IOException {
        for (String line : Files.readAllLines(file)) {
            if (!line.isEmpty() && !line.startsWith("#")) {
                String[] words = line.split(" +", 2);
                licenses.put(words[0], words[1]);
            }
        }
    }

    private void readTable(Path file) throws IOException {
        String jars = "";
        for (String line : Files.readAllLines(file)) {
            if (line.startsWith(" ")) {
                String[] words = line.strip().split("[ :]+");
                table.add(new Inlined(
                        jars, words[0], new Artifact(words[1], words[2], words.length > 3 ? words[3] : "")));
            } else if (!line.isEmpty() && !line.startsWith("#")) {
                jars = line.replace(".", "\\.").replace("*", ".*");
            }
        }
    }

    private void write(Kind kind, String version, Path home, Path output) throws IOException, GeneralSecurityException {
        Set<String> jars = new TreeSet<>();
        try (Stream<Path> files = Files.walk(home)) {
            for (Path file : files.filter(path -> path.toString().endsWith(".jar"))
                    .sorted()
                    .toList()) {
                String location = home.relativize(file).toString().replace('\\', '/');
                jars.add(jar(location, Files.readAllBytes(file), version).purl());
            }
        }
        table.removeAll(used);
        if (kind == Kind.DISTRIBUTION && !table.isEmpty()) {
            throw new IllegalStateException(
                    "no jar of the distribution matches these lines; update inlined.txt: " + table);
        }
        String root = "pkg:maven/io.ngrid/" + kind.artifact + "@" + version + "?type=" + kind.type;
        List<String> components = new ArrayList<>();
        List<String> dependencies = new ArrayList<>(List.of(dependency(root, jars)));
        libraries.forEach((artifact, library) -> {
            components.add(component(artifact, library));
            dependencies.add(dependency(artifact.purl(), library.embedded));
        });
        Files.writeString(output, """
                {
                  "bomFormat": "CycloneDX",
                  "specVersion": "1.6",
                  "version": 1,
                  "metadata": {
                    "component": {
                      "type": "application",
                      "bom-ref": "%2$s",
                      "group": "io.ngrid",
                      "name": "%5$s",
                      "version": "%1$s",
                      "purl": "%2$s",
                      "licenses": [{"license": {"id": "Apache-2.0"}}]
                    }
                  },
                  "components": [
                %3$s  ],
                  "dependencies": [
                %4$s  ]
                }
                """.formatted(version, root, lines(components), lines(dependencies), kind.artifact));
    }

    /** Records a jar and the libraries within it. */
    private Artifact jar(String location, byte[] bytes, String release) throws IOException, GeneralSecurityException {
        List<String> names = new ArrayList<>();
        Map<String, Artifact> described = new TreeMap<>();
        List<Artifact> parts = new ArrayList<>();
        try (ZipInputStream zip = new ZipInputStream(new ByteArrayInputStream(bytes))) {
            for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
                names.add(entry.getName());
                if (entry.getName().endsWith(".jar")) {
                    parts.add(jar(location + "!/" + entry.getName(), zip.readAllBytes(), release));
                } else if (entry.getName().matches("META-INF/maven/.*/pom\\.properties")) {
                    Properties pom = new Properties();
                    pom.load(zip);
                    described.put(
                            entry.getName(),
                            new Artifact(
                                    pom.getProperty("groupId"),
                                    pom.getProperty("artifactId"),
                                    pom.getProperty("version")));
                }
            }
        }
        String file = location.substring(location.lastIndexOf('/') + 1);
        for (Inlined line : table) {
            if (file.matches(line.jars()) && names.stream().anyMatch(name -> name.startsWith(line.prefix()))) {
                used.add(line);
                described.put(line.prefix(), line.artifact());
            }
        }
        Artifact self = identify(location, file, List.copyOf(described.values()), release);
        described.forEach((path, artifact) -> {
            if (!artifact.name().equals(self.name())) {
                library(artifact).locations.add(location + "!/" + path);
                parts.add(artifact);
            }
        });
        Library library = library(self);
        library.locations.add(location);
        library.hashes.add(
                HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(bytes)));
        parts.forEach(part -> library.embedded.add(part.purl()));
        return self;
    }

    private Library library(Artifact artifact) {
        return libraries.computeIfAbsent(artifact, unused -> new Library());
    }

    private static Artifact identify(String location, String file, List<Artifact> described, String release) {
        if (location.matches("(system|repository)/[^!]*")) {
            List<String> path = List.of(location.split("/"));
            int name = path.size() - 3;
            String group = String.join(".", path.subList(1, name));
            String rest = file.substring((path.get(name) + "-" + path.get(name + 1)).length());
            // Only NGrid has several jars of one artifact.
            String classifier = group.equals("io.ngrid") ? rest.replaceAll("^-|\\.jar$", "") : "";
            return new Artifact(group, path.get(name), path.get(name + 1), classifier);
        }
        if (List.of("ngrid-demo.jar", "ngrid-launcher.jar", "ngrid-karaf-bridge.jar").contains(file)) {
            return new Artifact("io.ngrid", file.replace(".jar", ""), release);
        }
        return described.stream()
                .filter(artifact -> file.equals(artifact.name() + ".jar")
                        || file.equals(artifact.name() + "-" + artifact.version() + ".jar"))
                .findFirst()
                .orElseThrow(
                        () -> new IllegalStateException(location + " has no Maven metadata; add it to inlined.txt"));
    }

    private String component(Artifact artifact, Library library) {
        String hashes = array(library.hashes, "{\"alg\": \"SHA-256\", \"content\": \"%s\"}");
        return """
                {
                  "type": "library",
                  "bom-ref": "%1$s",
                  "group": "%2$s",
                  "name": "%3$s",%4$s
                  "purl": "%1$s",%5$s
                  "licenses": [%7$s],
                  "evidence": {"occurrences": %6$s}
                }""".formatted(
                        artifact.purl(),
                        artifact.group(),
                        artifact.name(),
                        artifact.version().isEmpty() ? "" : "\n  \"version\": \"" + artifact.version() + "\",",
                        library.hashes.isEmpty() ? "" : "\n  \"hashes\": " + hashes + ",",
                        array(library.locations, "{\"location\": \"%s\"}"),
                        license(artifact));
    }

    /** Takes the most specific line of the table. */
    private String license(Artifact artifact) {
        String key = artifact.group() + ":" + artifact.name();
        while (!licenses.containsKey(key)) {
            int end = key.contains(":") ? key.indexOf(':') : key.lastIndexOf('.');
            if (end < 0) {
                throw new IllegalStateException(artifact.purl() + " has no licence; add it to licenses.txt");
            }
            key = key.substring(0, end);
        }
        String license = licenses.get(key);
        if (license.startsWith("\"")) {
            return "{\"license\": {\"name\": %s}}".formatted(license);
        }
        return (license.contains(" ") ? "{\"expression\": \"%s\"}" : "{\"license\": {\"id\": \"%s\"}}").formatted(license);
    }

    private static String dependency(String ref, Set<String> embedded) {
        return "{\"ref\": \"%s\", \"dependsOn\": %s}".formatted(ref, array(embedded, "\"%s\""));
    }

    private static String array(Set<String> values, String format) {
        return values.stream().map(format::formatted).collect(Collectors.joining(", ", "[", "]"));
    }

    private static String lines(List<String> values) {
        return String.join(",\n", values).indent(4);
    }
}
