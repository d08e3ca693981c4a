package io.ngrid.architecture;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs {@code .ci/set-version} on a copy of the files that it edits. */
@Tag("upgrade")
class SetVersionTest {
    private static final String SCRIPT = ".ci/set-version";
    private static final List<Path> FILES =
            Manual.files("(?!.*/src/)(.*/)?pom\\.xml|README\\.md|docs/(?!internals/).+\\.md"
                    + "|bundles/api/bnd\\.bnd|bundles/[\\w/]+/src/main/java/io/ngrid/\\w+/package-info\\.java");
    private static final String CURRENT = Manual.matches(
                    Pattern.compile("(?m)^  <version>(.*)</version>"), Manual.read("pom.xml"))
            .get(0)
            .group(1);

    @TempDir
    Path copy;

    @BeforeEach
    void copyFiles() throws IOException {
        for (Path file : FILES) {
            Files.createDirectories(copyOf(file).getParent());
            Files.copy(file, copyOf(file));
        }
        Files.createDirectory(copy.resolve(".ci"));
        Files.copy(Manual.ROOT.resolve(SCRIPT), copy.resolve(SCRIPT));
    }

    @Test
    void changesEveryParentAndArtifactNameButNoStatementAboutTheRelease() throws Exception {
        assertThat(run("91.2.3", 0)).endsWith("The version is now 91.2.3. It was " + CURRENT + ".\n");

        String old = Pattern.quote(CURRENT);
        for (Path file : FILES) {
            assertThat(copyOf(file))
                    .content()
                    .doesNotContainPattern("(?s)<parent>(?:(?!</parent>).)*" + old)
                    .doesNotContainPattern("ngrid-bom</artifactId>\\s*<version>" + old)
                    .doesNotContainPattern("ngrid[a-z-]*[-/]" + old);
        }
        assertThat(copy.resolve("pom.xml")).content().contains("\n  <version>91.2.3</version>");
        assertThat(copy.resolve("docs/java/plain-java.md")).content().contains("<version>91.2.3</version>");
        assertThat(copy.resolve("docs/java/nqueue.md")).content().contains("<version>91.2.3</version>");
        assertThat(copy.resolve("docs/operate/upgrade-notes.md")).content().contains("from 1.12.0");
        assertThat(copy.resolve("docs/tutorials/cluster.md")).content().contains("ngrid-karaf-91.2.3.tar.gz");
        assertThat(copy.resolve("bundles/examples/template/pom.xml")).content().contains("<ngrid.version>91.2.3<");
    }

    @Test
    void changesNothingElse() throws Exception {
        run("91.2.3", 0);
        run(CURRENT, 0);

        FILES.forEach(file -> assertThat(copyOf(file)).hasSameBinaryContentAs(file));
    }

    @Test
    void keepsAnApiVersionThatEqualsTheRelease() throws Exception {
        String api = Manual.matches(
                        Pattern.compile("ngrid-api</artifactId>\\s*<version>(.*)</version>"),
                        Manual.read("bundles/libraries/bom/pom.xml"))
                .get(0)
                .group(1);
        run(api, 0);
        run(CURRENT, 0);
        FILES.forEach(file -> assertThat(copyOf(file)).hasSameBinaryContentAs(file));
    }

    @Test
    void raisesTheStableBundlesWithTheApiAndKeepsItsPreviousVersion() throws Exception {
        String previous = Manual.matches(
                        Pattern.compile("(?m)^Export-Package: ([^,\\s]+)"), Manual.read("bundles/api/bnd.bnd"))
                .get(0)
                .group(1);
        run("91.2.0 api", 0);
        run("91.2.0 api", 0);

        for (String module : List.of(
                "api",
                "runtime",
                "services",
                "messaging/jms",
                "messaging/jakarta-jms",
                "libraries/camel",
                "libraries/outbox")) {
            assertThat(copy.resolve("bundles/" + module + "/pom.xml")).content().contains("\n  <version>91.2.0<");
        }
        assertThat(copy.resolve("pom.xml"))
                .content()
                .contains(
                        "api.version>91.2.0<",
                        "runtime.version>91.2.0<",
                        "services.version>91.2.0<",
                        "jms.version>91.2.0<",
                        "camel.version>91.2.0<",
                        "outbox.version>91.2.0<");
        assertThat(copy.resolve("bundles/libraries/bom/pom.xml"))
                .content()
                .containsIgnoringWhitespaces(
                        "ngrid-api</artifactId><version>91.2.0<", "ngrid-camel</artifactId><version>91.2.0<");
        assertThat(copy.resolve("bundles/api/bnd.bnd"))
                .content()
                .containsOnlyOnce("91.2.0")
                .contains("Export-Package: io.ngrid.api;version=91.2.0, " + previous + "\n");
        assertThat(packageInfo("api")).content().contains("@Version(\"91.2.0\")");
        assertThat(packageInfo("operations/management")).content().doesNotContain("91.2.0");
    }

    @Test
    void raisesTheImportersOfTheRuntimeButNotTheApi() throws Exception {
        run("91.2.0 runtime", 0);

        assertThat(Manual.matches(
                        Pattern.compile("<ngrid\\.(\\w+)\\.version>91\\.2\\.0<"),
                        Files.readString(copy.resolve("pom.xml"))))
                .map(match -> match.group(1))
                .containsExactlyInAnyOrder("runtime", "services", "jms", "outbox");
        assertThat(copy.resolve("bundles/runtime/pom.xml")).content().contains("\n  <version>91.2.0<");
        assertThat(copy.resolve("bundles/api/pom.xml")).content().doesNotContain("\n  <version>91.2.0<");
    }

    @Test
    void raisesOnlyTheNamedPackage() throws Exception {
        run("91.2.0 stable management", 0);

        assertThat(packageInfo("operations/management")).content().contains("@Version(\"91.2.0\")");
        assertThat(packageInfo("api")).content().doesNotContain("91.2.0");
    }

    @Test
    void rejectsSnapshots() throws Exception {
        assertThat(run("91.2.3-SNAPSHOT", 2)).contains("usage");
        assertThat(copy.resolve("pom.xml")).hasSameBinaryContentAs(Manual.ROOT.resolve("pom.xml"));
    }

    private Path packageInfo(String name) {
        return copy.resolve(
                "bundles/" + name + "/src/main/java/io/ngrid/" + Path.of(name).getFileName() + "/package-info.java");
    }

    private Path copyOf(Path file) {
        return copy.resolve(Manual.name(file));
    }

    private String run(String arguments, int expectedStatus) throws IOException, InterruptedException {
        List<String> command =
                new ArrayList<>(List.of("bash", copy.resolve(SCRIPT).toString()));
        command.addAll(List.of(arguments.split(" ", -1)));
        Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
        String output = new String(process.getInputStream().readAllBytes(), UTF_8);
        assertThat(process.waitFor()).as(output).isEqualTo(expectedStatus);
        return output;
    }
}
