package io.ngrid.itests.processes;

import static java.io.File.pathSeparator;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The applications in itests/frameworks, whose frameworks choose the versions of shared libraries. Each opens a directory that the last
 * release has written, must encode keys and values as that release does, and uses the JMS factory of a test node.
 */
@Tag("hosts")
class FrameworksIT {
    private static final Path PROJECTS =
            Path.of("../../frameworks").toAbsolutePath().normalize();

    @TempDir
    static Path released;

    private static List<String> releasedBytes;

    @TempDir
    Path directory;

    @BeforeAll
    static void storeWithTheLastRelease() throws IOException {
        String classPath = PROJECTS.resolve("vertx/target/shop.jar") + pathSeparator + Release.LAST.classPath();
        String output = java(released, "-cp", classPath, "com.example.Shop");
        releasedBytes = bytes(output);
        assertThat(releasedBytes).as(output).hasSize(12);
    }

    @ParameterizedTest
    @CsvSource({"spring-boot-3, 4.1", "spring-boot-4, 4.2"})
    void anExecutableJarOfSpringBootRuns(String project, String netty) throws IOException {
        String jar = PROJECTS.resolve(project + "/target/shop.jar").toString();

        assertThat(passes("-jar", jar)).contains("Netty " + netty + ".");
    }

    @ParameterizedTest
    @ValueSource(strings = {"quarkus", "vertx"})
    void aClassPathWithAnOlderNettyRuns(String project) throws IOException {
        assertThat(passes("-cp", classPath(project), "com.example.VertxShop")).contains("Netty 4.1.");
    }

    @Test
    void theJsonCodecRefusesAnOldJackson() throws IOException {
        String classPath = PROJECTS.resolve("vertx/target/old-jackson/*") + pathSeparator + classPath("vertx");

        assertThat(java(directory, "-cp", classPath, "com.example.Shop"))
                .contains("CodecException", "2.17 or later, but found jackson-core 2.16.1", "jackson-bom");
    }

    /** Without a BOM, Maven can take jackson-core from Vert.x, and the other modules from NGrid. */
    @Test
    void theJsonCodecWritesTheSameBytesWithAnOlderJacksonCore() throws IOException {
        String core = Stream.of(classPath("vertx").split(pathSeparator))
                .filter(jar -> jar.contains("jackson-core-"))
                .findFirst()
                .orElseThrow();
        String shop = PROJECTS.resolve("vertx/target/shop.jar").toString();
        String classPath = String.join(pathSeparator, core, shop, Release.CURRENT.classPath());

        assertThat(bytes(java(directory, "-cp", classPath, "com.example.Shop"))).isEqualTo(releasedBytes);
    }

    private static String classPath(String project) throws IOException {
        Path target = PROJECTS.resolve(project + "/target");
        return target.resolve("shop.jar") + pathSeparator + Files.readString(target.resolve("classpath"));
    }

    @Test
    void aModularApplicationRunsWithoutNetty() throws IOException {
        Path project = UserProject.build(
                Path.of("src/test/resources/modular-project"),
                directory,
                "-Dngrid.version=" + UserProject.jar("ngrid").getParent().getFileName(),
                "-Dshop.sources=" + PROJECTS.resolve("src/shop"),
                "-Dmdep.outputFile=libraries.txt",
                "compile",
                "dependency:build-classpath");
        String libraries = Files.readString(project.resolve("libraries.txt"));
        assertThat(libraries).doesNotContain("netty-");

        passes(
                "--module-path",
                project.resolve("target/classes") + pathSeparator + libraries,
                "--add-modules",
                "ALL-MODULE-PATH,java.sql",
                "--module",
                "com.example/com.example.Checks");
    }

    /** Runs an application on a copy of the released directory, and returns its output. */
    private String passes(String... arguments) throws IOException {
        try (Stream<Path> files = Files.walk(released.resolve("data"))) {
            for (Path file : files.toList()) {
                Files.copy(file, directory.resolve(released.relativize(file)));
            }
        }
        String output = java(directory, arguments);
        assertThat(output).contains("The checks have passed");
        assertThat(bytes(output)).isEqualTo(releasedBytes);
        return output;
    }

    private static List<String> bytes(String output) {
        return output.lines().filter(line -> line.startsWith("bytes of ")).toList();
    }

    private static String java(Path directory, String... arguments) throws IOException {
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(List.of(QuickJvm.OPTIONS.strip().split(" +")));
        command.addAll(List.of(arguments));
        return KarafNodes.run(new ProcessBuilder(command).directory(directory.toFile()));
    }
}
