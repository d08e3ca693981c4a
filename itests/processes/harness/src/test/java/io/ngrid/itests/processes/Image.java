package io.ngrid.itests.processes;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Applies the distribution's {@code .dockerignore} and {@code COPY} instructions, because the tests have no Docker. */
final class Image {
    /** The line of a pod's health report that {@code ngrid-rollout} waits for. */
    static final String HEALTHY = "OK   quorum 3 of 3 voters heard, 1 more may fail";

    private Image() {}

    /** The files that a build in this directory would put into the image, relative to it. */
    static List<String> files(Path home) throws IOException {
        List<String> rules = Files.readAllLines(home.resolve(".dockerignore")).stream()
                .filter(line -> !line.isBlank() && !line.startsWith("#"))
                .toList();
        List<String> sources = sources(home);
        try (Stream<Path> files = Files.walk(home)) {
            return files.filter(Files::isRegularFile)
                    .map(home::relativize)
                    .filter(file -> sources.stream().anyMatch(file::startsWith) && !isIgnored(file, rules))
                    .map(Path::toString)
                    .toList();
        }
    }

    /** What the Dockerfile copies. */
    static List<String> sources(Path home) throws IOException {
        return Files.readAllLines(home.resolve("deployment/Dockerfile")).stream()
                .filter(line -> line.startsWith("COPY ") && !line.startsWith("COPY --from="))
                .flatMap(line -> Stream.of(
                        line.substring("COPY ".length(), line.lastIndexOf(' ')).split(" ")))
                .toList();
    }

    /** Runs the Dockerfile's stage for {@code etc} on a copy of the users in a directory, and returns the image's file. */
    static Path users(Path home, Path directory) throws IOException {
        Path users = Files.copy(home.resolve("etc/users.properties"), directory.resolve("users.properties"));
        String[] stages =
                Files.readString(home.resolve("deployment/Dockerfile")).split("\nFROM ", -1);
        assertThat(stages[stages.length - 1])
                .contains("COPY --from=configuration ")
                .doesNotContain("COPY etc");
        String stage = stages[stages.length - 2];
        String command = stage.substring(stage.indexOf("\nRUN ") + "\nRUN ".length());
        assertThat(KarafNodes.run(new ProcessBuilder("sh", "-c", command.replace("/opt/ngrid/etc", "."))
                        .directory(directory.toFile())))
                .isEmpty();
        return users;
    }

    /** The last rule that matches the file or one of its parents decides. */
    private static boolean isIgnored(Path file, List<String> rules) {
        boolean ignored = false;
        for (String rule : rules) {
            if (IntStream.rangeClosed(1, file.getNameCount())
                    .mapToObj(length -> file.subpath(0, length))
                    .anyMatch(file.getFileSystem().getPathMatcher("glob:" + rule.replaceFirst("^!", ""))::matches)) {
                ignored = !rule.startsWith("!");
            }
        }
        return ignored;
    }
}
