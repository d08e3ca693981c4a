package io.ngrid.model;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** Runs TLC, each time in a separate process and a temporary directory. */
final class Tlc {
    private static final String ROOT_PROPERTY = "ngrid.root";

    private final Path specification;
    private final Path jar;
    private final int heapMegabytes;

    /**
     * Locates the specification and TLC.
     *
     * @param heapMegabytes heap size of each process
     * @throws IllegalStateException if either is missing
     */
    Tlc(int heapMegabytes) {
        this.specification = root().resolve("docs/internals/spec");
        this.jar = jar();
        this.heapMegabytes = heapMegabytes;
    }

    /** The project root: the working directory or one of its ancestors. */
    private static Path root() {
        String given = System.getProperty(ROOT_PROPERTY);
        Path start = Path.of(given == null ? "" : given).toAbsolutePath();
        for (Path path = start; path != null; path = path.getParent()) {
            if (Files.exists(path.resolve("docs/internals/spec/NGrid.tla"))) {
                return path;
            }
        }
        throw new IllegalStateException("docs/internals/spec/NGrid.tla not found in " + start
                + " or its parents; set the project root with -D" + ROOT_PROPERTY);
    }

    private static Path jar() {
        try {
            Class<?> main = Class.forName("tlc2.TLC", false, Tlc.class.getClassLoader());
            return Path.of(
                    main.getProtectionDomain().getCodeSource().getLocation().toURI());
        } catch (ReflectiveOperationException | java.net.URISyntaxException e) {
            throw new IllegalStateException("TLC (de.hhu.stups:tlatools) is not on the class path", e);
        }
    }

    /** The invariants listed in {@code NGrid.cfg}. */
    List<String> invariants() {
        try (Stream<String> lines = Files.lines(specification.resolve("NGrid.cfg"))) {
            return lines.filter(line -> line.startsWith("INVARIANT ")).toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The output and exit code of a run. The exit code is -1 after a timeout. */
    record Output(int exitCode, List<String> lines, long nanos) {}

    /**
     * Runs TLC on a module.
     *
     * @param module the text of a module named Run
     * @param configuration the text of its cfg file
     * @param arguments additional TLC arguments
     */
    Output run(String module, String configuration, List<String> arguments, long limitSeconds)
            throws IOException, InterruptedException {
        Path directory = Files.createTempDirectory("tlc");
        try {
            copySpecification(directory);
            Files.writeString(directory.resolve("Run.tla"), module);
            Files.writeString(directory.resolve("Run.cfg"), configuration);
            return start(directory, arguments, limitSeconds);
        } finally {
            delete(directory);
        }
    }

    private void copySpecification(Path directory) throws IOException {
        try (Stream<Path> files = Files.list(specification)) {
            for (Path file : files.filter(f -> f.toString().endsWith(".tla")).toList()) {
                Files.copy(file, directory.resolve(file.getFileName()));
            }
        }
    }

    private Output start(Path directory, List<String> arguments, long limitSeconds)
            throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:+UseSerialGC",
                "-Xmx" + heapMegabytes + "m",
                "-Djava.io.tmpdir=" + directory,
                "-cp",
                jar.toString(),
                "tlc2.TLC",
                "-workers",
                "1",
                "-metadir",
                directory.resolve("states").toString()));
        if (limitSeconds <= 900) {
            command.add(1, "-XX:TieredStopAtLevel=1"); // short runs end before the optimizing compiler pays off
        }
        command.addAll(arguments);
        command.add("Run.tla");
        Path printed = directory.resolve("printed");
        long begin = System.nanoTime();
        Process process = new ProcessBuilder(command)
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(printed.toFile())
                .start();
        Thread killer = new Thread(process::destroyForcibly);
        Runtime.getRuntime().addShutdownHook(killer);
        try {
            int code = process.waitFor(limitSeconds, TimeUnit.SECONDS) ? process.exitValue() : -1;
            long nanos = System.nanoTime() - begin;
            process.destroyForcibly().waitFor();
            return new Output(code, Files.readAllLines(printed), nanos);
        } finally {
            process.destroyForcibly();
            removeHook(killer);
        }
    }

    private static void removeHook(Thread hook) {
        try {
            Runtime.getRuntime().removeShutdownHook(hook);
        } catch (IllegalStateException e) {
            // The JVM is already shutting down.
        }
    }

    private static void delete(Path directory) throws IOException {
        try (Stream<Path> files = Files.walk(directory)) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.deleteIfExists(file);
            }
        }
    }
}
