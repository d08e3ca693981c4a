package io.ngrid.launcher;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The settings of a container's node, which provide the defaults of the tools. */
record NodeFile(Container container, Jars jars) {
    private static final String PREFIX = "ngrid.setting=";

    /** Only on Windows do quotes keep an option with spaces together. */
    private static final Pattern OPTION = Pattern.compile(File.separatorChar == '\\' ? "(\"[^\"]*\"|\\S)+" : "\\S+");

    /** Returns a setting as the node reads it. If the result is empty, the reason has been printed. */
    Optional<String> setting(String key) throws IOException, InterruptedException {
        return container.hasInstallation() ? parsed(key) : literal(key);
    }

    /** Karaf's parser needs a process with the working directory and the option order of {@code bin/karaf}. */
    private Optional<String> parsed(String key) throws IOException, InterruptedException {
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
            return unknown(key, container.base() + " is not a directory; correct KARAF_BASE");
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

    /** Without the installation there is no parser. Plain values and the instance's directories still work. */
    private Optional<String> literal(String key) {
        Properties file = new Properties();
        if (Files.exists(container.nodeFile())) {
            try (InputStream in = Files.newInputStream(container.nodeFile())) {
                file.load(in);
            } catch (IOException | IllegalArgumentException e) {
                return unknown(
                        key, container.nodeFile() + " cannot be read (" + e + "); pass the value as an argument");
            }
        }
        String value = file.getProperty(key, "")
                .strip()
                .replaceFirst("^([\"'])(.*)\\1$", "$2")
                .replace("${karaf.base}", container.base().toString())
                .replace("${karaf.data}", container.data().toString())
                .replace("${karaf.etc}", container.etc().toString());
        if (value.contains("$")) {
            return unknown(key, container.home() + " is not a Karaf installation; set KARAF_HOME");
        }
        if (key.equals("node.id") && value.isEmpty() && Files.exists(container.nodeFile())) {
            return Optional.of("node-1"); // the shipped file has the default only in a comment
        }
        return Optional.of(key.equals("data.directory") ? dataDirectory(value).toString() : value);
    }

    /** Like the node, this finds data in the current and in the former default directory, whichever of them is configured. */
    private Path dataDirectory(String value) {
        List<Path> defaults =
                List.of(container.base().resolve("ngrid"), container.data().resolve("ngrid"));
        Path configured = value.isEmpty() ? defaults.get(0) : container.base().resolve(value);
        if (!defaults.contains(configured)) {
            return configured;
        }
        return Stream.concat(Stream.of(configured), defaults.stream())
                .filter(path -> Files.exists(path.resolve("identity")) || Files.exists(path.resolve("group-0")))
                .findFirst()
                .orElse(configured);
    }

    private static Optional<String> unknown(String key, String reason) {
        System.err.println("Cannot determine " + key + ": " + reason);
        return Optional.empty();
    }
}
