package io.ngrid.power;

import io.ngrid.testkit.Ports;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;

/** The nodes, their images and their common power supply. */
final class Cluster implements AutoCloseable {
    private record Machine(String id, int port, Image image, Path log) {}

    private final List<Machine> machines = new ArrayList<>();
    private final Map<String, NodeProcess> running = new LinkedHashMap<>();
    private final Options options;
    private final Events events;
    private final NodeJvm jvm;

    Cluster(Options options, Workspace workspace, Events events) throws IOException, InterruptedException {
        this.options = options;
        this.events = events;
        for (int port : Ports.free(options.nodes())) {
            String id = "n" + (machines.size() + 1);
            machines.add(new Machine(id, port, workspace.newImage(id), workspace.evidence(id + ".log")));
        }
        this.jvm = new NodeJvm(workspace);
    }

    List<String> nodes() {
        return machines.stream().map(Machine::id).toList();
    }

    /** Launches all processes. Each waits for the command to start its node. */
    void powerOn(String heading) throws IOException {
        events.note(heading);
        String peers =
                machines.stream().map(machine -> "127.0.0.1:" + machine.port).collect(Collectors.joining(","));
        for (Machine machine : machines) {
            Files.writeString(machine.log, "# " + heading + "\n", StandardOpenOption.CREATE, StandardOpenOption.APPEND);
            Path data = machine.image.mountPoint().resolve("ngrid");
            List<String> command = jvm.command(machine.id, machine.port, peers, data, options.durability());
            running.put(machine.id, new NodeProcess(command, machine.log, events.of(machine.id)));
        }
    }

    /** Sends a command without waiting for its reply. */
    void send(String node, String command) throws IOException {
        events.forget(node, firstWord(command));
        Objects.requireNonNull(running.get(node)).send(command);
    }

    /** Sends a command to several nodes, which execute it concurrently, and returns the words of their replies. */
    Map<String, List<String>> ask(List<String> nodes, String command) throws IOException, InterruptedException {
        for (String node : nodes) {
            send(node, command);
        }
        String word = firstWord(command);
        Map<String, List<String>> answers = new LinkedHashMap<>();
        for (String node : nodes) {
            events.await(node + " to answer '" + command + "'", () -> events.answer(node, word) != null);
            answers.put(node, Objects.requireNonNull(events.answer(node, word)));
        }
        return answers;
    }

    List<String> ask(String node, String command) throws IOException, InterruptedException {
        return Objects.requireNonNull(ask(List.of(node), command).get(node));
    }

    /** Cuts the power of all nodes simultaneously, so that no survivor can supply what another node has lost. */
    void cutPower(Writeback writeback, RandomGenerator random) throws IOException, InterruptedException {
        List<Object> stop = new ArrayList<>(List.of("kill", "-STOP"));
        running.values().forEach(process -> stop.add(process.pid()));
        Commands.run(stop.toArray());
        events.await("all threads to stop", () -> running.values().stream().allMatch(NodeProcess::isStopped));
        // Capture first: the exit of a process closes its files, and ext4 flushes some files on close.
        for (Machine machine : machines) {
            writeback.capture(machine.image, random);
        }
        killAll();
        events.drain(nodes());
        for (Machine machine : machines) {
            machine.image.restore();
        }
    }

    private void killAll() {
        running.values().forEach(NodeProcess::kill);
        running.clear();
    }

    private static String firstWord(String command) {
        return command.split(" ", 2)[0];
    }

    @Override
    public void close() {
        killAll();
    }
}
