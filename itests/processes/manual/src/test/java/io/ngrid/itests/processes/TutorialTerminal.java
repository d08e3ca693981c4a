package io.ngrid.itests.processes;

import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.testkit.Ports;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The terminal of a tutorial's reader. It starts in the clone, and has a separate home directory and free ports. */
final class TutorialTerminal implements AutoCloseable {
    /** The pages use the ports 7401 to 7443: the third digit selects the service, and the last the node. */
    private static final Pattern PORT = Pattern.compile("\\b74([0-4])([1-3]|\\$n)\\b");

    /** Only ends commands that hang. One block boots three containers while other tests run. */
    private static final Duration TIMEOUT = Duration.ofMinutes(5);

    private final int[] ports = Ports.free(15);
    private final Path files;
    private final Path home;
    private Path directory = Path.of("../../..").toAbsolutePath().normalize();
    private String ngrid = "";
    private String javaHome = System.getProperty("java.home");

    TutorialTerminal(Path files) throws IOException {
        this.files = files;
        home = Files.createDirectory(files.resolve("home"));
        // Maven would otherwise find this build's .mvn in a parent directory.
        Files.createDirectory(files.resolve(".mvn"));
        // JDK_JAVA_OPTIONS would add a line to the output that the page shows.
        Path java = Files.createDirectory(files.resolve("bin")).resolve("java");
        Files.writeString(java, "#!/bin/sh\nexec \"$JAVA_HOME/bin/java\" " + QuickJvm.OPTIONS + " \"$@\"\n");
        assertThat(java.toFile().setExecutable(true)).isTrue();
    }

    Path home() {
        return home;
    }

    Path directory() {
        return directory;
    }

    /** Runs commands that must succeed, and returns their output. The working directory, {@code NGRID} and {@code JAVA_HOME} carry over. */
    String run(String commands) throws IOException, InterruptedException {
        Path output = files.resolve("output");
        Path state = files.resolve("state");
        String script = withFreePorts(commands) + "printf '%s\\n' \"$PWD\" \"$NGRID\" \"$JAVA_HOME\" > \"$1\"";
        ProcessBuilder shell = new ProcessBuilder("bash", "-e", "-c", script, "bash", state.toString())
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(output.toFile());
        configure(shell.environment());
        Process process = shell.start();
        boolean ended;
        try {
            ended = process.waitFor(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
        } finally {
            List<ProcessHandle> children = process.descendants().toList();
            process.destroyForcibly();
            children.forEach(ProcessHandle::destroyForcibly);
        }
        String text = Files.readString(output).replaceAll("\\e\\[[0-9;]*m|\r", "");
        System.out.println(commands + text);
        assertThat(ended).as("the end of%n%s%s", commands, text).isTrue();
        assertThat(process.exitValue())
                .as("the status of%n%s%s", commands, text)
                .isZero();
        List<String> saved = Files.readAllLines(state);
        directory = Path.of(saved.get(0));
        ngrid = saved.get(1);
        javaHome = saved.get(2);
        return text;
    }

    private void configure(Map<String, String> environment) {
        environment.putIfAbsent("MAVEN_USER_HOME", environment.get("HOME") + "/.m2");
        environment.put("HOME", home.toString());
        environment.put("NGRID", ngrid);
        environment.put("JAVA_HOME", javaHome);
        environment.put("PATH", files + "/bin:" + javaHome + "/bin:" + environment.get("PATH"));
        environment.put("EXTRA_JAVA_OPTS", QuickJvm.OPTIONS + " -Xmx256m");
        environment.put("MAVEN_OPTS", QuickJvm.OPTIONS);
        environment.put("MAVEN_ARGS", String.join(" ", UserProject.isolation(files)));
    }

    private String withFreePorts(String commands) {
        return PORT.matcher(commands).replaceAll(port -> {
            int first = 3 * Integer.parseInt(port.group(1));
            String node = port.group(2);
            return Matcher.quoteReplacement("$((%s == 1 ? %s : %s == 2 ? %s : %s))"
                    .formatted(node, ports[first], node, ports[first + 1], ports[first + 2]));
        });
    }

    /** Kills the containers that a failed tutorial has left in the background. */
    @Override
    public void close() {
        ProcessHandle.allProcesses()
                .filter(process -> process.info().commandLine().orElse("").contains(home + "/"))
                .forEach(ProcessHandle::destroyForcibly);
    }
}
