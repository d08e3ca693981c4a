package io.ngrid.itests.processes;

import static org.awaitility.Awaitility.await;

import java.io.BufferedReader;
import java.io.File;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** A {@link PlainNode} process. It uses the JDK that runs the tests. */
final class PlainProcess {
    /** The last state that a node reported; {@code leader} is "-" if it knows no leader. */
    record State(String name, String leader, long epoch) {
        static final State NONE = new State("", "-", 0);

        boolean isLeader() {
            return name.equals("LEADER");
        }

        boolean isFollower() {
            return name.equals("FOLLOWER");
        }
    }

    private final String id;
    private final Process process;
    private final List<String> output = new ArrayList<>();

    /** The JVM options must include the class path of the release. */
    PlainProcess(
            String id,
            int port,
            String peers,
            Path directory,
            Release release,
            List<String> launcher,
            List<String> jvmOptions)
            throws IOException {
        this.id = id;
        List<String> command = new ArrayList<>(launcher);
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(jvmOptions);
        command.addAll(List.of(
                "-Dorg.slf4j.simpleLogger.defaultLogLevel=info",
                "-Dorg.slf4j.simpleLogger.showDateTime=true",
                "-Dorg.slf4j.simpleLogger.dateTimeFormat=HH:mm:ss.SSS",
                "-Dplain.release=" + release,
                PlainNode.class.getName(),
                id,
                String.valueOf(port),
                peers,
                directory.resolve(id).toString()));
        process = new ProcessBuilder(command)
                .redirectError(ProcessBuilder.Redirect.appendTo(new File(directory.toFile(), id + ".log")))
                .start();
        Thread reader = new Thread(this::read, "output-" + id);
        reader.setDaemon(true);
        reader.start();
    }

    private void read() {
        try (BufferedReader lines =
                new BufferedReader(new InputStreamReader(process.getInputStream(), StandardCharsets.UTF_8))) {
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                synchronized (output) {
                    output.add(line);
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    String id() {
        return id;
    }

    long pid() {
        return process.pid();
    }

    boolean isAlive() {
        return process.isAlive();
    }

    /** Returns the last line with this prefix, or an empty string. */
    String last(String prefix) {
        synchronized (output) {
            for (int i = output.size() - 1; i >= 0; i--) {
                if (output.get(i).startsWith(prefix)) {
                    return output.get(i);
                }
            }
            return "";
        }
    }

    /** Returns the lines with this prefix, without it. */
    List<String> all(String prefix) {
        synchronized (output) {
            return output.stream()
                    .filter(line -> line.startsWith(prefix))
                    .map(line -> line.substring(prefix.length()))
                    .toList();
        }
    }

    State state() {
        String[] words = last("state ").split(" ", 5);
        return words.length < 4 ? State.NONE : new State(words[1], words[2], Long.parseLong(words[3]));
    }

    /** Whether the node reports that it is receiving a snapshot. */
    boolean isReceiving() {
        return query("storage").contains("receiving");
    }

    long count(String prefix) {
        synchronized (output) {
            return output.stream().filter(line -> line.startsWith(prefix)).count();
        }
    }

    /** Sends a command without waiting for a response. */
    void send(String line) {
        try {
            process.getOutputStream().write((line + "\n").getBytes(StandardCharsets.UTF_8));
            process.getOutputStream().flush();
        } catch (IOException e) {
            throw new UncheckedIOException(id + " does not read its input", e);
        }
    }

    int level() {
        return Integer.parseInt(query("level"));
    }

    /** Sends a command, waits for a line that starts with the same word, and returns the rest of that line. */
    String query(String command) {
        String word = command.split(" ", 2)[0];
        long before = count(word + " ");
        send(command);
        await().atMost(PlainCluster.LONG)
                .pollInterval(Duration.ofMillis(20))
                .failFast(id + " ended during: " + command, () -> !isAlive())
                .until(() -> count(word + " ") > before);
        return last(word + " ").substring(word.length() + 1);
    }

    /**
     * Requests an administrative change from this node, which should be the leader. Returns "changed ..." or "refused
     * ...".
     */
    String change(String change) {
        long before = count("changed ") + count("refused ");
        send(change);
        await().atMost(PlainCluster.LONG)
                .pollInterval(Duration.ofMillis(20))
                .until(() -> count("changed ") + count("refused ") > before);
        synchronized (output) {
            return output.stream()
                    .filter(line -> line.startsWith("changed ") || line.startsWith("refused "))
                    .reduce((first, second) -> second)
                    .orElseThrow();
        }
    }

    /** Dumps the node's {@link ClusterDump} to a file and returns its lines. */
    List<String> content(Path file) throws IOException {
        query("content " + file);
        return Files.readAllLines(file);
    }

    /** Probes the fixtures of a release, which consumes them. Writes the lines to a file and returns them. */
    List<String> probe(Release release, Path file) throws IOException {
        query("probe " + release.level() + " " + file);
        return Files.readAllLines(file);
    }

    /** Closes standard input, which closes the node and ends the process. */
    void stop() throws IOException {
        process.getOutputStream().close();
        awaitExit();
    }

    /** Sends SIGKILL without waiting for the process to end. */
    void signalKill() {
        process.toHandle().destroyForcibly();
    }

    /** Sends SIGKILL, which also ends a suspended process. */
    void kill() {
        process.destroyForcibly();
        awaitExit();
    }

    private void awaitExit() {
        try {
            if (!process.waitFor(PlainCluster.LONG.toSeconds(), TimeUnit.SECONDS)) {
                process.destroyForcibly();
                throw new AssertionError(id + " did not end within " + PlainCluster.LONG);
            }
        } catch (InterruptedException e) {
            process.destroyForcibly();
            throw new IllegalStateException(e);
        }
    }
}
