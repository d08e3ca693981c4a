package io.ngrid.storage.file;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.ngrid.testkit.MemoryDisk;
import java.io.FileInputStream;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/**
 * {@link MemoryDisk} stands in for {@link NioDisk} in most tests, so the same operations must give the same results on both.
 * More seeds: {@code -Dngrid.disk.seeds=2000}.
 */
@EnabledOnOs(OS.LINUX)
class DiskContractTest {
    private static final int SEEDS = Integer.getInteger("ngrid.disk.seeds", 30);
    private static final int SMALL_DISK = 64 << 10;

    private enum Limit {
        NONE,
        SPACE,
        DESCRIPTORS
    }

    @TempDir
    Path directory;

    @Test
    void disksAgreeWithoutLimits() throws IOException {
        assertThat(compare(directory, Limit.NONE))
                .contains("rename done", "rename IOException", "open NoSuchFileException")
                .contains("delete DirectoryNotEmptyException");
    }

    @Test
    @Tag("slow")
    void disksAgreeWhenFull() throws Exception {
        String mount = "mount -t tmpfs -o size=" + SMALL_DISK + " tmpfs \"$0\"";
        assumeTrue(
                run(List.of("sh", "-c", "unshare -r -m sh -c '" + mount + "' \"$0\"", data())) == 0,
                "needs unshare -r -m, to mount a tmpfs");
        assumeTrue(run(List.of("sh", "-c", "test \"$(getconf PAGESIZE)\" = 4096")) == 0, "needs pages of 4 KiB");

        assertThat(inChild(List.of("unshare", "-r", "-m"), mount, Limit.SPACE)).contains("write SPACE");
    }

    @Test
    @Tag("slow")
    void disksAgreeWithoutDescriptors() throws Exception {
        assertThat(inChild(List.of(), "ulimit -n 512", Limit.DESCRIPTORS))
                .contains("create PROCESS_FILES", "list PROCESS_FILES", "forceDirectory PROCESS_FILES");
    }

    /** Entry point of the child process: compares the disks under the given limit and prints the outcomes. */
    public static void main(String[] arguments) throws IOException {
        System.out.println(compare(Path.of(arguments[0]), Limit.valueOf(arguments[1])));
    }

    /** Returns every observed pair of operation and result, so that tests can check their coverage. */
    private static Set<String> compare(Path root, Limit limit) throws IOException {
        Set<String> outcomes = new TreeSet<>();
        for (int seed = 0; seed < SEEDS; seed++) {
            MemoryDisk memory = new MemoryDisk(seed);
            boolean small = limit == Limit.SPACE;
            if (small) {
                memory.allocateBlocks();
                memory.capacity(SMALL_DISK);
            }
            boolean starved = limit == Limit.DESCRIPTORS;
            if (starved && seed == 0) { // loading a class takes a descriptor too
                new DiskOperations(new NioDisk(root), seed, null, false).run();
            }
            List<String> simulated = new DiskOperations(memory, seed, starved ? limitOf(memory) : null, small).run();
            List<String> real =
                    new DiskOperations(new NioDisk(root), seed, starved ? limitOfProcess() : null, small).run();
            for (int i = 0; i < Math.max(real.size(), simulated.size()); i++) {
                String line = real.get(i);
                if (!line.equals(simulated.get(i))) {
                    throw new AssertionError("seed " + seed + ": NioDisk: " + line + "; MemoryDisk: " + simulated.get(i)
                            + "; after\n" + String.join("\n", real.subList(0, i)));
                }
                outcomes.add(line.replaceAll("[ :].* ", " ").replaceAll("-?[0-9]+$", ""));
            }
        }
        return outcomes;
    }

    private static DiskOperations.Descriptors limitOf(MemoryDisk disk) {
        return new DiskOperations.Descriptors() {
            @Override
            public void exhaust() {
                disk.descriptors(disk.openDescriptors());
            }

            @Override
            public void release() {
                disk.descriptors(Integer.MAX_VALUE);
            }
        };
    }

    private static DiskOperations.Descriptors limitOfProcess() {
        List<FileInputStream> held = new ArrayList<>();
        return new DiskOperations.Descriptors() {
            @Override
            public void exhaust() {
                try {
                    while (true) {
                        held.add(new FileInputStream("/dev/null"));
                    }
                } catch (FileNotFoundException e) {
                    // The limit is reached.
                }
            }

            @Override
            public void release() throws IOException {
                for (FileInputStream file : held) {
                    file.close();
                }
                held.clear();
            }
        };
    }

    private String inChild(List<String> launcher, String setup, Limit limit) throws Exception {
        List<String> command = new ArrayList<>(launcher);
        command.addAll(List.of("sh", "-c", setup + " && exec \"$@\"", data()));
        command.addAll(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:-UseContainerSupport", // otherwise JVM threads open cgroup files at any time
                "-XX:-UsePerfData",
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "-Xmx128m",
                "-Dngrid.disk.seeds=" + SEEDS,
                "-cp",
                System.getProperty("java.class.path"),
                DiskContractTest.class.getName(),
                data(),
                limit.name()));
        int exitCode = run(command);
        String output = Files.readString(directory.resolve("output"), UTF_8);
        assertThat(exitCode).as(output).isZero();
        return output;
    }

    private String data() throws IOException {
        return Files.createDirectories(directory.resolve("data")).toString();
    }

    private int run(List<String> command) throws Exception {
        Process process = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(directory.resolve("output").toFile())
                .start();
        try {
            assertThat(process.waitFor(280, TimeUnit.SECONDS))
                    .as("%s exits", command)
                    .isTrue();
            return process.exitValue();
        } finally {
            process.destroyForcibly();
        }
    }
}
