package io.ngrid.itests.processes;

import static io.ngrid.itests.processes.UserProject.jar;
import static org.assertj.core.api.Assertions.assertThat;

import aQute.bnd.header.Parameters;
import io.ngrid.testkit.Ports;
import java.io.File;
import java.io.IOException;
import java.lang.module.ModuleFinder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.jar.Attributes;
import java.util.jar.JarFile;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The Maven repository that the build produces, and the bundles in it. */
class RepositoryIT {
    private static final Path GROUP = UserProject.REPOSITORY.resolve("io/ngrid");

    private static Path sibling(Path jar, String ending) {
        return Path.of(jar.toString().replaceFirst("\\.jar$", ending));
    }

    /** The artifacts that are installed in a container. */
    static List<String> bundles() throws IOException {
        try (Stream<Path> artifacts = Files.list(GROUP)) {
            return artifacts
                    .map(artifact -> artifact.getFileName().toString())
                    .filter(artifact -> !List.of(
                                    "ngrid",
                                    "ngrid-bom",
                                    "ngrid-client",
                                    "ngrid-features",
                                    "ngrid-jmx",
                                    "ngrid-testing")
                            .contains(artifact))
                    .filter(artifact -> !artifact.endsWith("jms-client") && !artifact.endsWith("-starter"))
                    .toList();
        }
    }

    @Test
    void containsAllArtifactsOfTheFeatures() throws IOException {
        try (JarFile kar = new JarFile(System.getProperty("ngrid.kar"))) {
            assertThat(kar.stream()
                            .map(entry -> entry.getName())
                            .filter(name ->
                                    name.startsWith("repository/io/ngrid/") && !name.contains("maven-metadata")))
                    .isNotEmpty()
                    .allSatisfy(name -> assertThat(UserProject.REPOSITORY.resolveSibling(name))
                            .exists());
        }
    }

    @Test
    void containsTheAlertRules() throws IOException {
        assertThat(sibling(jar("ngrid-metrics"), "-alerts.yaml")).content().contains("alert: NGridNoLeader");
    }

    @ParameterizedTest
    @MethodSource("bundles")
    void aBundleHasItsPomSourcesAndLicences(String artifact) throws IOException {
        Path jar = jar(artifact);
        assertThat(sibling(jar, ".pom")).content().doesNotContain("SNAPSHOT", "<parent>");
        assertThat(sibling(jar, "-sources.jar")).exists();
        String notices = Files.readString(UserProject.REPOSITORY.resolve("THIRD-PARTY-NOTICES.txt"));
        try (JarFile file = new JarFile(jar.toFile())) {
            assertThat(file.getEntry("META-INF/LICENSE")).isNotNull();
            file.stream()
                    .map(entry -> entry.getName())
                    .filter(name -> name.endsWith(".jar"))
                    .forEach(name -> assertThat(notices).contains(name.replaceAll("^lib/|\\.jar$", "")));
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "ngrid-api",
                "ngrid-node",
                "ngrid-spi",
                "ngrid-nqueue-storage",
                "ngrid-management",
                "ngrid-jmx",
                "ngrid-amqp",
                "ngrid-camel",
                "ngrid-client",
                "ngrid-outbox",
                "ngrid-spring-boot-starter",
                "ngrid-testing",
                "ngrid-tracing",
                "ngrid-jms-client",
                "ngrid-jakarta-jms-client"
            })
    @Tag("manual") // The default build generates no Javadoc.
    void anArtifactWithPublicClassesHasJavadoc(String artifact) throws IOException {
        assertThat(sibling(jar(artifact), "-javadoc.jar")).exists();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "ngrid-client",
                "ngrid-jms-client",
                "ngrid-jakarta-jms-client",
                "ngrid-jmx",
                "ngrid-spring-boot-starter"
            })
    void aLibraryIsPublishedCompletely(String artifact) throws IOException {
        aBundleHasItsPomSourcesAndLicences(artifact);
        assertThat(sibling(jar("ngrid-bom"), ".pom")).content().contains(">" + artifact + "<");
    }

    /** The other tests of this class then also hold for the repository that the README's first command builds, except for Javadoc jars. */
    @Test
    void theDemoBuildOmitsOnlyTheTests() throws IOException {
        String profile = Files.readString(Path.of("../../../pom.xml"))
                .replaceFirst("(?s).*<id>demo</id>(.*?)</profile>.*", "$1");

        assertThat(profile.replaceFirst("(?s).*</activation>", ""))
                .isEqualToIgnoringWhitespace("<properties><maven.test.skip>true</maven.test.skip></properties>"
                        + "<build><defaultGoal>package</defaultGoal></build>");
    }

    @Test
    void theReadmeNamesThisRepository() throws IOException {
        Path root = Path.of("../../..").toAbsolutePath().normalize();

        assertThat(root.resolve("README.md"))
                .content()
                .contains("`file:///path/to/ngrid/" + root.relativize(UserProject.REPOSITORY) + "`");
    }

    @ParameterizedTest
    @ValueSource(strings = {"ngrid-transport", "ngrid-amqp"})
    void nettyIsPrivate(String artifact) throws IOException {
        assertThat(sibling(jar(artifact), ".pom")).content().doesNotContain("netty");
        try (JarFile file = new JarFile(jar(artifact).toFile())) {
            assertThat(file.stream().map(entry -> entry.getName()))
                    .contains("META-INF/maven/io.netty/netty-handler/pom.properties")
                    .noneMatch(name -> name.matches("(io/netty/|lib/netty|META-INF/native-image/).*"));
        }
    }

    /** Programs for 1.9.0 require the names that Java derives from the files. Plain Java does not use ngrid-kryo. */
    @Test
    void eachJarDeclaresTheModuleNameOfItsArtifact() throws IOException {
        List<String> artifacts = new ArrayList<>(bundles());
        artifacts.remove("ngrid-kryo");
        artifacts.addAll(List.of(
                "ngrid", "ngrid-client", "ngrid-jmx", "ngrid-testing", "ngrid-jms-client", "ngrid-jakarta-jms-client"));
        for (String artifact : artifacts) {
            try (JarFile file = new JarFile(jar(artifact).toFile())) {
                assertThat(file.getManifest().getMainAttributes().getValue("Automatic-Module-Name"))
                        .isEqualTo(artifact.replace('-', '.'));
            }
            assertThat(ModuleFinder.of(jar(artifact)).findAll()).as(artifact).hasSize(1);
        }
    }

    @Test
    void theModulesOfTheNodeArePublishedAsOneArtifact() throws IOException {
        Path jar = jar("ngrid-node");
        assertThat(bundles()).noneMatch(artifact -> artifact.startsWith("ngrid-node-"));
        assertThat(sibling(jar, ".pom")).content().doesNotContain("ngrid-node-");
        try (JarFile classes = new JarFile(jar.toFile());
                JarFile sources = new JarFile(sibling(jar, "-sources.jar").toFile())) {
            for (String name : List.of("command/Action", "state/GridState", "client/GridClient", "NGridNodes")) {
                assertThat(classes.getEntry("io/ngrid/node/" + name + ".class"))
                        .as(name)
                        .isNotNull();
                assertThat(sources.getEntry("io/ngrid/node/" + name + ".java"))
                        .as(name)
                        .isNotNull();
            }
        }
    }

    /** Karaf's shell is built on these, so whatever refreshes them refreshes its commands anyway. */
    private static final Set<String> KARAF_SHELL = Set.of("org.jline.utils", "org.apache.felix.service.command");

    /**
     * A library that is imported or exported lets NGrid and other features refresh each other. An import of Karaf does not resolve in other
     * containers, and one of {@code java.*} may not resolve in an older Karaf.
     */
    @ParameterizedTest
    @MethodSource("bundles")
    void aBundleSharesNoLibraryButKryo(String artifact) throws IOException {
        try (JarFile file = new JarFile(jar(artifact).toFile())) {
            Attributes headers = file.getManifest().getMainAttributes();
            assertThat(new Parameters(headers.getValue("Import-Package")).keySet())
                    .allMatch(name -> name.matches(
                                    "(io\\.ngrid|jakarta\\.jms|javax|jdk|sun|org\\.w3c\\.dom|org\\.xml\\.sax|org\\.osgi|org\\.slf4j"
                                            + "|com\\.esotericsoftware\\.kryo)\\b.*")
                            || (artifact.equals("ngrid-camel") && name.startsWith("org.apache.camel"))
                            || (artifact.equals("ngrid-tracing") && name.startsWith("io.opentelemetry."))
                            || (artifact.equals("ngrid-shell")
                                    && (KARAF_SHELL.contains(name) || name.startsWith("org.apache.karaf.shell."))));
            new Parameters(headers.getValue("Export-Package"))
                    .forEach((name, attributes) -> assertThat(name.matches(
                                            "(io\\.ngrid|com\\.esotericsoftware\\.kryo)\\b.*")
                                    || (artifact.equals("ngrid-opentelemetry") && name.startsWith("io.opentelemetry."))
                                    || attributes.containsKey("mandatory:"))
                            .as("export of " + name)
                            .isTrue());
        }
    }

    @Test
    @Tag("manual")
    void aPlainJavaProjectBuildsWithoutWarningsAndRuns(@TempDir Path directory) throws IOException {
        Path project = UserProject.build(
                Path.of("src/test/resources/plain-project"),
                directory,
                "-Dngrid.version=" + jar("ngrid").getParent().getFileName(),
                "-Dmdep.outputFile=classpath.txt",
                "compile",
                "dependency:build-classpath");
        String classPath = Files.readString(project.resolve("classpath.txt"));
        assertThat(classPath).contains("vavr", "jackson-core", "objenesis").doesNotContain("ngrid-kryo", "netty-");

        assertThat(runJava(project, "target/classes" + File.pathSeparator + classPath, "com.example.plain.Main"))
                .endsWith("Order[item=one]\n");
    }

    @Test
    @Tag("manual")
    void theProgramOfThePlainJavaGuideRuns(@TempDir Path directory) throws IOException {
        List<TutorialBlock> blocks = TutorialBlock.parse(Path.of("../../../docs/java/plain-java.md"));
        Path source = directory.resolve("source/shop");
        String program = "src/main/java/com/acme/Shop.java";
        Files.createDirectories(source.resolve(program).getParent());
        Files.writeString(source.resolve(program), blocks.get(0).text().replace("7401", "" + Ports.free(1)[0]));
        Files.writeString(
                source.resolve("pom.xml"),
                blocks.get(1)
                        .text()
                        .replace("/path/to/ngrid/features/target/repository", UserProject.REPOSITORY.toString()));
        // The build is offline, so it needs the version of the plugin that the enclosing build has downloaded.
        Path project = UserProject.build(
                source, directory, "org.apache.maven.plugins:maven-dependency-plugin:3.11.0:copy-dependencies");

        assertThat(runJava(project, "target/dependency/*", program)).contains("shipping order-1\n");
    }

    private static String runJava(Path project, String classPath, String main) throws IOException {
        String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        return KarafNodes.run(new ProcessBuilder(java, "-cp", classPath, main).directory(project.toFile()));
    }
}
