package io.ngrid.itests.processes;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Builds a Maven project as a user does: outside this build, with nothing of NGrid but the repository that the build has produced. */
final class UserProject {
    static final Path REPOSITORY =
            Path.of("../../../features/target/repository").toAbsolutePath().normalize();

    private UserProject() {}

    /** The main jar of an artifact in that repository. */
    static Path jar(String artifact) throws IOException {
        try (Stream<Path> versions = Files.list(REPOSITORY.resolve("io/ngrid/" + artifact))) {
            Path version = versions.findFirst().orElseThrow();
            return version.resolve(artifact + "-" + version.getFileName() + ".jar");
        }
    }

    /** Copies the project without its output and data, builds it, and fails on any warning. Returns the copy. */
    static Path build(Path source, Path directory, String... arguments) throws IOException {
        Path project = directory.resolve(source.getFileName().toString());
        try (Stream<Path> sources = Files.walk(source)) {
            for (Path file : sources.filter(path ->
                            !path.startsWith(source.resolve("target")) && !path.startsWith(source.resolve("ngrid")))
                    .filter(Files::isRegularFile)
                    .toList()) {
                Path copy = project.resolve(source.relativize(file));
                Files.createDirectories(copy.getParent());
                Files.copy(file, copy);
            }
        }
        List<String> command = new ArrayList<>(List.of(
                Path.of("../../../mvnw").toRealPath().toString(),
                "--batch-mode",
                "--strict-checksums",
                "-Dngrid.repository=" + REPOSITORY));
        command.addAll(isolation(directory));
        command.addAll(List.of(arguments));
        ProcessBuilder maven = new ProcessBuilder(command).directory(project.toFile());
        maven.environment().put("MAVEN_BASEDIR", project.toString()); // not this build's .mvn
        maven.environment().put("MAVEN_OPTS", QuickJvm.OPTIONS);
        assertThat(KarafNodes.run(maven)).contains("BUILD SUCCESS").doesNotContain("WARNING");
        return project;
    }

    /** Arguments with which Maven needs no network and does not modify the user's repository. */
    static List<String> isolation(Path directory) {
        return List.of(
                "--offline",
                "-Daether.offline.protocols=file",
                "-Dmaven.repo.local=" + directory.resolve("repository"),
                "-Dmaven.repo.local.tail=" + System.getProperty("org.ops4j.pax.url.mvn.localRepository"));
    }
}
