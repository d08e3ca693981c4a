package io.ngrid.architecture;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.eclipse.jdt.core.compiler.batch.BatchCompiler;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A new version of these bundles restarts applications, and Karaf keeps the old code of an unchanged version. So their versions must rise
 * when their classes, resources or libraries differ from those of the last release, and only then.
 */
class StableBundlesTest {
    private static final Path BUNDLES = Path.of("../../bundles");
    private static final Path RELEASED = BUNDLES.resolve("versions.txt");

    private record Bundle(String name, String version, String digest) {
        @Override
        public String toString() {
            return name + " " + version + " " + digest;
        }
    }

    @TempDir
    private Path directory;

    @Test
    void aLibraryHasANewVersionExactlyIfItHasChanged() throws Exception {
        for (Bundle library : libraries()) {
            Bundle released = released(library);

            assertThat(library.version().equals(released.version()))
                    .as("the version must change exactly if the digest does: %s, released as %s", library, released)
                    .isEqualTo(library.digest().equals(released.digest()));
        }
    }

    /** A bundle imports the current versions of the API and the runtime, so it would not resolve with the previous ones after a downgrade. */
    @Test
    void theOthersHaveTheNumberOfThisReleaseExactlyIfTheyOrTheirImportsHaveChanged() throws Exception {
        List<Bundle> bundles = others();
        String release = value(BUNDLES.resolve("../pom.xml"), "(?m)^  <version>");
        boolean apiHasChanged = hasChanged(bundles.get(0));
        boolean runtimeHasChanged = hasChanged(bundles.get(1));

        for (Bundle bundle : bundles) {
            boolean followsRuntime = runtimeHasChanged
                    && ArchitectureRules.VISIBLE.get(bundle.name()).contains("runtime");
            if (apiHasChanged || followsRuntime || hasChanged(bundle)) {
                assertThat(bundle.version())
                        .as(
                                "%s needs a new version; run .ci/set-version NEXT_RELEASE %s",
                                bundle, apiHasChanged ? "stable" : followsRuntime ? "runtime" : bundle.name())
                        .isEqualTo(release)
                        .isNotEqualTo(released(bundle).version());
            } else {
                assertThat(bundle).as("an unchanged bundle keeps its version").isEqualTo(released(bundle));
            }
        }
        if ("write".equals(System.getProperty("ngrid.versions"))) {
            recordAsReleased(bundles);
        }
    }

    private static boolean hasChanged(Bundle bundle) {
        return !bundle.digest().equals(released(bundle).digest());
    }

    private void recordAsReleased(List<Bundle> bundles) throws Exception {
        List<String> lines =
                new ArrayList<>(List.of(Files.readAllLines(RELEASED).get(0)));
        libraries().forEach(library -> lines.add(library.toString()));
        bundles.forEach(bundle -> lines.add(bundle.toString()));
        Files.write(RELEASED, lines);
    }

    private List<Bundle> libraries() throws Exception {
        return List.of(
                built("codecs/kryo", "codecs/kryo", "codecs/kryo/bnd.bnd"),
                built("libraries/opentelemetry", "libraries/opentelemetry", "libraries/opentelemetry/bnd.bnd"));
    }

    /** The API is first, and the runtime second. The bundle {@code jms} is derived from {@code jakarta-jms}, so only its instructions are added. */
    private List<Bundle> others() throws Exception {
        return List.of(
                built("api", "api", "api/bnd.bnd"),
                built("runtime", "runtime", "runtime/bnd.bnd"),
                built("services", "services", "services/bnd.bnd"),
                built("libraries/camel", "libraries/camel", "libraries/camel/bnd.bnd"),
                built("libraries/outbox", "libraries/outbox", "libraries/outbox/bnd.bnd"),
                built(
                        "messaging/jms",
                        "messaging/jakarta-jms",
                        "messaging/jakarta-jms/bnd.bnd",
                        "messaging/jms/bnd.bnd",
                        "messaging/jms/src/main/manifests/api.MF",
                        "messaging/jms/src/main/manifests/api11.MF"));
    }

    private Bundle built(String name, String module, String... instructions) throws Exception {
        assertThat(version(module)).isEqualTo(version(name));
        return new Bundle(Path.of(name).getFileName().toString(), version(name), digest(module, instructions));
    }

    private static String version(String module) throws IOException {
        return value(BUNDLES.resolve(module + "/pom.xml"), "(?s)</parent>.*?<version>");
    }

    private static Bundle released(Bundle bundle) {
        return Manual.read(RELEASED)
                .lines()
                .map(line -> line.split(" ", -1))
                .filter(words -> words[0].equals(bundle.name()))
                .map(words -> new Bundle(words[0], words[1], words[2]))
                .findAny()
                .orElse(new Bundle(bundle.name(), "unreleased", ""));
    }

    @Test
    void onlyCodeChangesTheClasses() throws IOException {
        String original = classesOf("class A { int f() { int x = 1; return x; } }");

        assertThat(classesOf("/** Doc. */\nclass A {\n  // why\n  int f() {\n int y = 1;\n return y; } }"))
                .isEqualTo(original);
        assertThat(classesOf("class A { int f() { int x = 2; return x; } }")).isNotEqualTo(original);
    }

    private String classesOf(String source) throws IOException {
        return compile(List.of(Files.writeString(directory.resolve("A.java"), source)));
    }

    private static String value(Path pom, String before) throws IOException {
        Matcher value = Pattern.compile(before + "(.*?)<").matcher(Files.readString(pom));
        assertThat(value.find()).as("%s in %s", before, pom).isTrue();
        return value.group(1);
    }

    /** The manifest is left out, because it has the version. The classes and the instructions determine the rest of it. */
    private String digest(String module, String... instructions) throws IOException, NoSuchAlgorithmException {
        Path built = BUNDLES.resolve(module + "/target/classes");
        StringBuilder content = new StringBuilder();
        Set<Path> sources = new TreeSet<>();
        for (Path file : files(built)) {
            String name = built.relativize(file).toString();
            Optional<Path> source = name.endsWith(".class") ? source(module, name) : Optional.empty();
            source.ifPresent(sources::add);
            if (source.isEmpty() && !name.equals("META-INF/MANIFEST.MF")) {
                content.append(name).append(read(file).replace("\r", ""));
            }
        }
        for (String file : instructions) {
            content.append(read(BUNDLES.resolve(file)).replaceAll("(?m)^#.*|\\s", ""));
        }
        if (module.endsWith("jms")) {
            content.append(value(BUNDLES.resolve("../pom.xml"), "<qpid-jms.javax.version>"))
                    .append(value(BUNDLES.resolve("../pom.xml"), "<pooled-jms.javax.version>"));
        }
        content.append(sources.isEmpty() ? "" : compile(sources));
        byte[] digest =
                MessageDigest.getInstance("SHA-256").digest(content.toString().getBytes(ISO_8859_1));
        return HexFormat.of().formatHex(digest, 0, 8);
    }

    /** Empty for a class that is copied from a library. */
    private static Optional<Path> source(String module, String name) {
        return Stream.of(module + "/src/main/java", "spi/src/main/copied", "messaging/jakarta-jms-client/src/main/java")
                .map(root -> BUNDLES.resolve(root + "/" + name.replaceFirst("(\\$.*)?\\.class$", ".java")))
                .filter(Files::exists)
                .findFirst();
    }

    /** The output of javac has line numbers, and differs between JDKs. So a fixed compiler translates the sources again. */
    private String compile(Collection<Path> sources) throws IOException {
        Path classes = Files.createTempDirectory(directory, "classes");
        List<String> arguments =
                new ArrayList<>(List.of("--release", "25", "-g:none", "-proc:none", "-nowarn", "-encoding", "UTF-8"));
        arguments.addAll(List.of("-d", classes.toString(), "-cp", System.getProperty("java.class.path")));
        sources.forEach(source -> arguments.add(source.toString()));
        StringWriter messages = new StringWriter();
        PrintWriter out = new PrintWriter(messages);
        assertThat(BatchCompiler.compile(arguments.toArray(String[]::new), out, out, null))
                .as(messages::toString)
                .isTrue();
        StringBuilder content = new StringBuilder();
        for (Path file : files(classes)) {
            content.append(read(file));
        }
        return content.toString();
    }

    /** Skips files that editors and file managers create. */
    private static List<Path> files(Path root) throws IOException {
        try (Stream<Path> files = Files.walk(root)) {
            return files.filter(file -> Files.isRegularFile(file)
                            && !file.getFileName().toString().startsWith("."))
                    .sorted()
                    .toList();
        }
    }

    private static String read(Path file) throws IOException {
        return Files.readString(file, ISO_8859_1);
    }
}
