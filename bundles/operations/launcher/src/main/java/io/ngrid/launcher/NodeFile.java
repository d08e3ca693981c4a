package io.ngrid.launcher;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The settings of a container's node, which provide the defaults of the tools. */
record NodeFile(Container container, Jars jars) {
    private static final String PREFIX = "ngrid.setting=";

    /** Only on Windows do quotes keep an option with spaces together. */
    private static final Pattern OPTION = Pattern.compile(File.separatorChar == '\\' ? "(\"[^\"]*\"|\\S)+" : "\\S+");

    /**
     * Returns a setting as the node reads it. If the result is empty, the reason has been printed. Karaf's parser needs a process with the
     * working directory and the option order of {@code bin/karaf}.
     */
    Optional<String> setting(String key) throws IOException, InterruptedException {
        List<String> classPath = new ArrayList<>(jars.ngrid("node"));
        classPath.addAll(jars.karaf());
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx64m",
                "-XX:TieredStopAtLevel=1",
                "-Dsun.stdout.encoding=UTF-8",
                "-Dstdout.encoding=UTF-8",
                "-cp",
                String.join(File.pathSeparator, classPath),
                "io.ngrid.node.osgi.ScriptSetting",
                key));
        command.addAll(options("JAVA_OPTS", "EXTRA_JAVA_OPTS"));
        command.addAll(List.of(
                "-Dkaraf.instances=" + container.home().resolve("instances"),
                "-Dkaraf.home=" + container.home(),
                "-Dkaraf.base=" + container.base(),
                "-Dkaraf.data=" + container.data(),
                "-Dkaraf.etc=" + container.etc(),
                "-Dkaraf.log=" + container.log(),
                "-Djava.io.tmpdir=" + container.data().resolve("tmp")));
        command.addAll(options("KARAF_SYSTEM_OPTS", "KARAF_OPTS"));
        if (!Files.isDirectory(container.base())) {
            System.err.println(
                    "Cannot determine " + key + ": " + container.base() + " is not a directory; correct KARAF_BASE");
            return Optional.empty();
        }
        Process process = new ProcessBuilder(command)
                .directory(container.base().toFile())
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        String output = new String(process.getInputStream().readAllBytes(), UTF_8);
        process.waitFor();
        return output.lines()
                .filter(line -> line.startsWith(PREFIX))
                .map(line -> line.substring(PREFIX.length()))
                .findFirst();
    }

    private static List<String> options(String... variables) {
        return Stream.of(variables)
                .flatMap(name ->
                        OPTION.matcher(System.getenv().getOrDefault(name, "")).results())
                .map(option -> File.separatorChar == '\\' ? option.group().replace("\"", "") : option.group())
                .toList();
    }
}
