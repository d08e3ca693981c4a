package io.ngrid.itests.processes;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * The unpacked distribution without write permission, and its processes, which see only the variables that the test passes.
 * Permissions do not bind root, so a test that runs as root starts them with a user ID that has no account and no home.
 */
final class ReadOnlyInstallation implements BeforeEachCallback, AfterEachCallback {
    private static final String USER = "54321";

    private final List<Run> runs = new ArrayList<>();
    private Path directory = Path.of("");

    /** A started process, and the file with its standard output and standard error. */
    record Run(Process process, Path log) {
        String output() throws IOException {
            return new String(Files.readAllBytes(log), StandardCharsets.UTF_8);
        }

        /** Waits for the exit, asserts its status and returns the output. */
        String exits(int status) throws IOException, InterruptedException {
            assertThat(process.waitFor()).as(output()).isEqualTo(status);
            return output();
        }
    }

    private static boolean isRoot() throws IOException {
        return Files.getAttribute(Path.of("/proc/self"), "unix:uid").equals(0);
    }

    @Override
    public void beforeEach(ExtensionContext context) throws IOException {
        // The other user may have no access to the checkout, which contains java.io.tmpdir.
        Path parent = Path.of(isRoot() ? "/tmp" : System.getProperty("java.io.tmpdir"));
        directory = Files.createTempDirectory(parent, "read-only-").toRealPath();
        Files.createDirectory(home());
        KarafNodes.unpackDistribution(home());
        system("chmod", "755", directory.toString());
        protect();
    }

    @Override
    public void afterEach(ExtensionContext context) throws IOException {
        for (Run run : runs) {
            run.process().destroyForcibly().onExit().join();
        }
        system("chmod", "-R", "u+w", directory.toString());
        if (context.getExecutionException().isPresent()) {
            for (Run run : runs) {
                Cleanup.printTail(run.log());
            }
            System.err.println("---- all files are in " + directory);
        } else {
            Cleanup.delete(directory);
        }
        Cleanup.assertNoProcess(directory);
    }

    Path directory() {
        return directory;
    }

    Path home() {
        return directory.resolve("opt");
    }

    /** Lets the test change the installation, until {@link #protect}. */
    void unprotect() throws IOException {
        system("chmod", "-R", "u+w", home().toString());
    }

    void protect() throws IOException {
        system("chmod", "-R", "a=rX", home().toString());
    }

    /** Creates a directory if necessary, and lets the processes write to it, but not to what it contains. */
    Path writable(Path path) throws IOException {
        Files.createDirectories(path);
        system("chmod", "u+w", path.toString());
        if (isRoot()) {
            system("chown", USER, path.toString());
        }
        return path;
    }

    /** Gives files the owner and the mode of a Kubernetes secret with {@code fsGroup}, as far as this user can. */
    void shareWithGroup(Path path) throws IOException {
        if (isRoot()) {
            system("chown", "-R", "0:" + USER, path.toString());
        }
        system("chmod", "-R", "u=rwX,g=rX,o=", path.toString());
    }

    /** Starts a script of bin without standard input. */
    Run start(Map<String, String> variables, String script, String... arguments) throws IOException {
        List<String> command = new ArrayList<>();
        if (isRoot()) {
            command.addAll(List.of("setpriv", "--reuid=" + USER, "--regid=" + USER, "--clear-groups"));
        }
        command.add(home().resolve("bin").resolve(script).toString());
        command.addAll(List.of(arguments));
        Path log = directory.resolve(runs.size() + "-" + script + ".log");
        ProcessBuilder builder = new ProcessBuilder(command)
                .directory(directory.toFile())
                .redirectInput(new File("/dev/null"))
                .redirectErrorStream(true)
                .redirectOutput(log.toFile());
        builder.environment().keySet().retainAll(List.of("PATH", "JAVA_HOME"));
        builder.environment().putAll(variables);
        Run run = new Run(builder.start(), log);
        runs.add(run);
        return run;
    }

    private static void system(String... command) throws IOException {
        assertThat(KarafNodes.run(new ProcessBuilder(command))).isEmpty();
    }
}
