package io.ngrid.power;

import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** The process of one node, from its launch to the next cut. */
final class NodeProcess {
    /** The last line of every process; the reader adds it. */
    static final String EXITED = "exited";

    private final Process process;

    /**
     * Launches the process. The kernel kills it when the calling thread ends, even if it is stopped then. It has its own session,
     * so that Ctrl-C does not look like a crash of the node.
     *
     * @param lines receives the standard output, on another thread
     */
    NodeProcess(List<String> command, Path log, Consumer<String> lines) throws IOException {
        List<String> guarded = new ArrayList<>(List.of("setpriv", "--pdeathsig", "KILL", "setsid"));
        guarded.addAll(command);
        process = new ProcessBuilder(guarded)
                .redirectError(ProcessBuilder.Redirect.appendTo(log.toFile()))
                .start();
        Thread reader = new Thread(() -> read(lines), "output-" + process.pid());
        reader.setDaemon(true);
        reader.start();
    }

    private void read(Consumer<String> lines) {
        try (BufferedReader output = process.inputReader(StandardCharsets.UTF_8)) {
            for (String line = output.readLine(); line != null; line = output.readLine()) {
                lines.accept(line);
            }
        } catch (IOException e) {
            lines.accept("failed ERROR cannot read the output: " + e);
        }
        lines.accept(EXITED);
    }

    long pid() {
        return process.pid();
    }

    void send(String command) throws IOException {
        process.getOutputStream().write((command + "\n").getBytes(StandardCharsets.UTF_8));
        process.getOutputStream().flush();
    }

    /** Makes the process exit normally. */
    void closeInput() throws IOException {
        process.getOutputStream().close();
    }

    /** Whether SIGSTOP has reached every thread. A thread in a system call, such as an fsync, completes it first. */
    boolean isStopped() {
        try (DirectoryStream<Path> threads = Files.newDirectoryStream(Path.of("/proc/" + pid() + "/task"))) {
            for (Path thread : threads) {
                String stat = Files.readString(thread.resolve("stat"), StandardCharsets.ISO_8859_1);
                if (stat.charAt(stat.lastIndexOf(')') + 2) != 'T') {
                    return false;
                }
            }
            return true;
        } catch (IOException e) { // a thread has exited since the listing
            return false;
        }
    }

    /** Kills through the handle, because {@link Process#destroyForcibly} would discard unread acknowledgements. */
    void kill() {
        process.toHandle().destroyForcibly();
        process.onExit().join();
    }
}
