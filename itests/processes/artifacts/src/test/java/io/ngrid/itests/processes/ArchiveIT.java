package io.ngrid.itests.processes;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import java.util.zip.ZipInputStream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The files in the distribution's archive, and the SBOM of the KAR.
 *
 * <p>Each SBOM must match the jars and name every licence. That of the distribution must neither nest nor repeat a library, and must state
 * what embeds it. No replaced library may be present in two versions.
 */
class ArchiveIT {
    @TempDir
    static Path home;

    /** The components of the SBOM, by location. */
    private static final Map<String, JsonNode> COMPONENTS = new HashMap<>();

    private static JsonNode sbom;

    @BeforeAll
    static void unpack() throws IOException {
        KarafNodes.unpackDistribution(home);
        sbom = new ObjectMapper().readTree(home.resolve("sbom.cdx.json").toFile());
        for (JsonNode component : sbom.path("components")) {
            component.findValuesAsText("location").forEach(location -> COMPONENTS.put(location, component));
        }
    }

    /** Scanners such as Trivy ignore nested components. */
    @Test
    void sbomListsEachLibraryOnceAtItsTopLevel() {
        JsonNode components = sbom.path("components");
        assertThat(components).noneMatch(component -> component.has("components"));
        assertThat(components.findValuesAsText("purl")).doesNotHaveDuplicates();
        assertThat(sbom.findValuesAsText("bom-ref"))
                .hasSize(components.size() + 1)
                .doesNotHaveDuplicates();
        assertThat(components.findValuesAsText("name")).contains("netty-handler", "jetty-server", "log4j-core");
    }

    @Test
    void sbomStatesTheLicenceOfEachLibrary() {
        assertThat(sbom.path("components")).allSatisfy(ArchiveIT::assertLicensed);
        assertThat(licence("netty-handler")).isEqualTo("[{\"license\":{\"id\":\"Apache-2.0\"}}]");
        assertThat(licence("HdrHistogram")).isEqualTo("[{\"expression\":\"CC0-1.0 OR BSD-2-Clause\"}]");
    }

    private static void assertLicensed(JsonNode component) {
        assertThat(component.path("licenses")).as("%s", component.path("purl")).hasSize(1);
    }

    private static String licence(String name) {
        return COMPONENTS.values().stream()
                .filter(component -> component.path("name").asText().equals(name))
                .findFirst()
                .orElseThrow()
                .path("licenses")
                .toString();
    }

    @Test
    void theKarHasAnSbomOfItsJarsAndTheLibrariesWithinThem() throws IOException {
        Path published =
                Path.of(UserProject.jar("ngrid-features").toString().replaceFirst("\\.jar$", "-cyclonedx.json"));
        JsonNode kar = new ObjectMapper().readTree(published.toFile());
        JsonNode components = kar.path("components");

        assertThat(kar.at("/metadata/component/purl").asText())
                .matches("pkg:maven/io.ngrid/ngrid-features@.*\\?type=kar");
        assertThat(components).allSatisfy(ArchiveIT::assertLicensed);
        assertThat(components.findValuesAsText("name"))
                .contains("ngrid-node", "netty-handler", "kryo", "jackson-databind", "org.apache.felix.scr")
                .doesNotContain("jetty-server");
        try (ZipFile file = new ZipFile(System.getProperty("ngrid.kar"))) {
            assertThat(components.findValuesAsText("location"))
                    .filteredOn(location -> !location.contains("!/"))
                    .containsExactlyInAnyOrderElementsOf(file.stream()
                            .map(ZipEntry::getName)
                            .filter(name -> name.endsWith(".jar"))
                            .toList());
        }
    }

    /** Each location is in the distribution or in a jar, so every component is reachable from the distribution. */
    @Test
    void sbomDependenciesShowWhatEmbedsWhat() {
        String root = sbom.at("/metadata/component/bom-ref").asText();
        Set<List<String>> expected = new HashSet<>();
        COMPONENTS.forEach((location, component) -> {
            int end = location.lastIndexOf("!/");
            String host = end < 0
                    ? root
                    : COMPONENTS.get(location.substring(0, end)).path("bom-ref").asText();
            expected.add(List.of(host, component.path("bom-ref").asText()));
        });
        List<List<String>> edges = new ArrayList<>();
        for (JsonNode dependency : sbom.path("dependencies")) {
            dependency
                    .path("dependsOn")
                    .forEach(part -> edges.add(List.of(dependency.path("ref").asText(), part.asText())));
        }
        assertThat(edges).isNotEmpty().containsExactlyInAnyOrderElementsOf(expected);
        assertThat(sbom.findValuesAsText("ref")).containsExactlyInAnyOrderElementsOf(sbom.findValuesAsText("bom-ref"));
    }

    @Test
    @Tag("manual")
    void sbomDescribesExactlyTheJarsAndTheLibrariesWithinThem() throws Exception {
        Map<String, String> hashes = new HashMap<>();
        try (Stream<Path> files = Files.walk(home)) {
            for (Path jar :
                    files.filter(file -> file.toString().endsWith(".jar")).toList()) {
                inspect(home.relativize(jar).toString(), Files.readAllBytes(jar), hashes);
            }
        }
        Map<String, String> described = new HashMap<>();
        COMPONENTS.forEach((location, component) -> {
            if (location.endsWith(".jar")) {
                described.put(location, component.at("/hashes/0/content").asText());
            }
        });
        assertThat(described).isNotEmpty().isEqualTo(hashes);
    }

    private static void inspect(String location, byte[] jar, Map<String, String> hashes) throws Exception {
        hashes.put(
                location,
                HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(jar)));
        List<String> parts = COMPONENTS.keySet().stream()
                .filter(part -> part.startsWith(location + "!/"))
                .toList();
        boolean own = location.startsWith("system/io/ngrid/") && !location.contains("!");
        try (ZipInputStream zip = new ZipInputStream(new ByteArrayInputStream(jar))) {
            for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
                String name = entry.getName();
                String path = location + "!/" + name;
                if (name.endsWith(".jar")) {
                    inspect(path, zip.readAllBytes(), hashes);
                } else if (name.endsWith("/pom.properties")) {
                    Properties pom = new Properties();
                    pom.load(zip);
                    assertThat(COMPONENTS
                                    .getOrDefault(path, COMPONENTS.get(location))
                                    .path("purl")
                                    .asText())
                            .as(path)
                            .isEqualTo("pkg:maven/%s/%s@%s"
                                    .formatted(pom.get("groupId"), pom.get("artifactId"), pom.get("version")));
                } else if (name.equals("org/eclipse/jetty/version/build.properties")) {
                    Properties build = new Properties();
                    build.load(zip);
                    assertThat(versions("org.eclipse.jetty")).containsOnly(build.getProperty("version"));
                } else if (name.endsWith(".class")
                        && (own ? !name.startsWith("io/ngrid/") : name.startsWith("org/eclipse/jetty/"))) {
                    assertThat(parts).as("the library of " + path).anyMatch(path::startsWith);
                }
            }
        }
    }

    @Test
    void replacedLibrariesHaveOneVersion() {
        for (String group : List.of(
                "org.eclipse.jetty",
                "org.bouncycastle",
                "org.apache.sshd",
                "org.ops4j.pax.logging",
                "org.apache.logging.log4j")) {
            assertThat(versions(group)).as(group).hasSize(1);
        }
        assertThat(versions("org.eclipse.jetty")).noneMatch(version -> version.startsWith("9."));
    }

    private static List<String> versions(String group) {
        return COMPONENTS.values().stream()
                .filter(component -> component.path("group").asText().startsWith(group))
                .map(component -> component.path("version").asText())
                .distinct()
                .toList();
    }

    @Test
    void scriptsNameExistingJars() throws IOException {
        for (String script : List.of("client", "client.bat")) {
            String text = Files.readString(home.resolve("bin").resolve(script)).replace('\\', '/');
            assertThat(Pattern.compile("system/org/apache/sshd/\\S+\\.jar")
                            .matcher(text)
                            .results())
                    .as(script)
                    .isNotEmpty()
                    .allSatisfy(jar -> assertThat(home.resolve(jar.group())).exists());
        }
    }

    @Test
    void scriptsPrintTheirUsage() throws IOException {
        for (String name : List.of("run", "check", "rollout", "verify", "export", "restore", "tls-init")) {
            assertThat(KarafNodes.run(
                            new ProcessBuilder(home.resolve("bin/ngrid-" + name).toString(), "--help")))
                    .contains("usage: ngrid-" + name)
                    .hasLineCount(Files.readAllLines(home.resolve("bin/ngrid-" + name)).stream()
                            .skip(2)
                            .takeWhile(line -> line.startsWith("#"))
                            .toList()
                            .size());
        }
    }

    @Test
    void everyScriptThatStartsAJvmRefusesAnOlderJava(@TempDir Path jdk) throws Exception {
        Path java = Files.createDirectory(jdk.resolve("bin")).resolve("java");
        Files.writeString(java, "#!/bin/sh\necho 'openjdk full version \"21.0.7+6\"' >&2\n");
        assertThat(java.toFile().setExecutable(true)).isTrue();
        Set<String> others = Set.of("inc", "setenv", "contrib", "ngrid-env", "ngrid-java", "ngrid-rollout");
        try (Stream<Path> files = Files.list(home.resolve("bin"))) {
            assertThat(files.filter(file -> !file.getFileName().toString().contains("."))
                            .filter(file -> !others.contains(file.getFileName().toString())))
                    .hasSizeGreaterThanOrEqualTo(10)
                    .allSatisfy(script -> {
                        ProcessBuilder command = new ProcessBuilder(script.toString()).redirectErrorStream(true);
                        command.environment().put("JAVA_HOME", jdk.toString());
                        Process process = command.start();
                        assertThat(process.getInputStream())
                                .asString(UTF_8)
                                .contains(java + " is Java 21", "version 25 or later");
                        assertThat(process.waitFor()).as("%s", script).isNotZero();
                    });
        }
    }

    @Test
    void noLoginIsShipped() throws IOException {
        for (String file : List.of("etc/users.properties", "etc/keys.properties")) {
            Properties users = new Properties();
            users.load(new ByteArrayInputStream(Files.readAllBytes(home.resolve(file))));
            assertThat(users).as(file).containsOnlyKeys("_g_:admingroup");
        }
    }

    @Test
    void theImageGetsWhatTheDockerfileCopies() throws IOException {
        assertThat(Image.files(home)).map(file -> file.split("/", 2)[0]).hasSameElementsAs(Image.sources(home));
    }

    @Test
    void eachOfflineToolHasABatchFileWithTheSameHelp() throws IOException {
        String java = Path.of(System.getProperty("java.home"), "bin/java").toString();
        for (String tool : List.of("ngrid-verify", "ngrid-export", "ngrid-restore", "ngrid-tls-init")) {
            assertThat(home.resolve("bin/" + tool + ".bat"))
                    .content()
                    .contains("ngrid-launcher.jar\" " + tool + " %*\r\n");
            assertThat(KarafNodes.run(new ProcessBuilder(java, "-jar", home + "/bin/ngrid-launcher.jar", tool, "-h")))
                    .isEqualTo(KarafNodes.run(new ProcessBuilder(home + "/bin/" + tool, "-h")));
        }
    }

    @Test
    void moveBacklogFindsItsJar() throws IOException {
        assertThat(KarafNodes.run(new ProcessBuilder(
                        home.resolve("bin/ngrid-move-backlog").toString(), "--help")))
                .contains("usage: ngrid-move-backlog", "NGRID_PASSWORD");
    }

    @Test
    void licensesAndManualAreIncluded() {
        for (String file :
                List.of("LICENSE", "NOTICE", "THIRD-PARTY-NOTICES.txt", "README.md", "docs/operate/deployment.md")) {
            assertThat(home.resolve(file)).isNotEmptyFile();
        }
    }
}
