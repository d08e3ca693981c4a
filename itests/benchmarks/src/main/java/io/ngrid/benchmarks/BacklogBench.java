package io.ngrid.benchmarks;

import io.ngrid.benchmarks.Contender.Guarantee;
import io.ngrid.benchmarks.stores.Contenders;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Measures the memory use and startup time of a store with a large backlog, each in a separate JVM. */
final class BacklogBench {
    private static final List<String> JVM =
            List.of("-Xmx3g", "-Xms16m", "-XX:+UseSerialGC", "-XX:MinHeapFreeRatio=5", "-XX:MaxHeapFreeRatio=10");

    /**
     * The result. Memory means anonymous memory; mapped and cached files do not count.
     *
     * @param waiting number of elements in the backlog
     * @param extraMemory additional bytes compared with an empty store
     * @param restarted number of elements at the restart
     * @param startMillis time from opening the store until the first element is read
     * @param memoryAfterStart bytes in use at that point
     */
    record Result(long waiting, long extraMemory, long restarted, long startMillis, long memoryAfterStart) {}

    private final Contender contender;
    private final int size;
    private final Duration limit;
    private final Workspace workspace;

    BacklogBench(Contender contender, int size, Duration limit, Workspace workspace) {
        this.contender = contender;
        this.size = size;
        this.limit = limit;
        this.workspace = workspace;
    }

    Result measure(long waiting, long restarted) throws IOException, InterruptedException {
        Path empty = workspace.newDirectory();
        Path full = workspace.newDirectory();
        Path restartDirectory = workspace.newDirectory();
        try {
            long base = fill(empty, 100).getOrDefault("memory", 0L);
            Map<String, Long> filled = fill(full, waiting);
            Workspace.delete(full);
            long stored = fill(restartDirectory, restarted).getOrDefault("elements", 0L);
            Map<String, Long> started = runChild("open", restartDirectory, stored);
            return new Result(
                    filled.getOrDefault("elements", 0L),
                    filled.getOrDefault("memory", 0L) - base,
                    stored,
                    started.getOrDefault("millis", -1L),
                    started.getOrDefault("memory", -1L));
        } finally {
            Workspace.delete(empty);
            Workspace.delete(full);
            Workspace.delete(restartDirectory);
        }
    }

    private Map<String, Long> fill(Path directory, long elements) throws IOException, InterruptedException {
        return runChild("fill", directory, elements);
    }

    private Map<String, Long> runChild(String mode, Path directory, long elements)
            throws IOException, InterruptedException {
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
                .filter(argument -> argument.startsWith("--add-") || argument.startsWith("-D"))
                .forEach(command::add);
        command.addAll(JVM);
        command.addAll(List.of("-cp", System.getProperty("java.class.path"), BacklogBench.class.getName(), mode));
        command.addAll(List.of(contender.name(), directory.toString(), String.valueOf(elements)));
        command.addAll(List.of(String.valueOf(size), String.valueOf(limit.toMillis())));
        Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        if (process.waitFor() != 0) {
            throw new IllegalStateException(contender + ": the " + mode + " process failed: " + output);
        }
        Map<String, Long> values = new HashMap<>();
        output.lines().filter(line -> line.startsWith("figure ")).forEach(line -> {
            String[] words = line.split(" ", -1);
            values.put(words[1], Long.parseLong(words[2]));
        });
        return values;
    }

    /**
     * The child process, which either fills a store and halts, or opens it.
     *
     * @param arguments {@code fill} or {@code open}, contender, directory, number of elements, element size, time limit
     *     in milliseconds
     * @throws Exception if the store fails
     */
    public static void main(String[] arguments) throws Exception {
        Contender contender = Contenders.named(arguments[1]);
        Path directory = Path.of(arguments[2]);
        long elements = Long.parseLong(arguments[3]);
        int size = Integer.parseInt(arguments[4]);
        if (arguments[0].equals("fill")) {
            fill(contender, directory, elements, size, Long.parseLong(arguments[5]));
        } else {
            open(contender, directory, elements, size);
        }
    }

    private static void fill(Contender contender, Path directory, long elements, int size, long limitMillis)
            throws Exception {
        Store store = contender.opener().open(directory);
        Bodies bodies = new Bodies(size);
        long until = System.nanoTime() + limitMillis * 1_000_000;
        long done = 0;
        while (done < elements && System.nanoTime() < until) {
            store.appendAll(bodies.create(0, done, 100));
            done += 100;
        }
        report("elements", done);
        report("memory", memory());
        if (contender.guarantee() == Guarantee.PROCESS) {
            store.close();
        }
        System.out.flush();
        Runtime.getRuntime().halt(0); // simulates a kill
    }

    private static void open(Contender contender, Path directory, long elements, int size) throws Exception {
        long start = System.nanoTime();
        Store store = contender.opener().open(directory);
        Bodies.Verifier check = new Bodies.Verifier(size);
        long[] first = new long[1];
        store.scan(body -> {
            if (first[0] == 0) {
                first[0] = System.nanoTime();
                report("memory", memory());
            }
            check.accept(body);
        });
        check.expect(elements);
        report("millis", (first[0] - start) / 1_000_000);
        System.out.flush();
        Runtime.getRuntime().halt(0);
    }

    private static void report(String figure, long value) {
        System.out.println("figure " + figure + " " + value);
    }

    @SuppressWarnings("SystemGc")
    private static long memory() {
        for (int i = 0; i < 3; i++) {
            System.gc();
        }
        try {
            return Files.readAllLines(Path.of("/proc/self/status")).stream()
                    .filter(line -> line.startsWith("RssAnon:"))
                    .mapToLong(line -> Long.parseLong(line.replaceAll("[^0-9]", "")) * 1024)
                    .findAny()
                    .orElse(0);
        } catch (IOException e) {
            Runtime runtime = Runtime.getRuntime();
            return runtime.totalMemory() - runtime.freeMemory();
        }
    }
}
