package io.ngrid.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.testkit.Ports;
import io.ngrid.testkit.Timeouts;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A node, its locks, singletons and workers recover after the application has exhausted a real heap [D5]. */
@Tag("slow")
class FullHeapTest {
    @TempDir
    Path directory;

    @Test
    void D5_everythingRecoversAfterHeapWasFull() throws Exception {
        run(FullHeapProgram.class, "-Xmx64m");
    }

    @Test
    void D5_busyWorkersCompleteEachElementExactlyOnce() throws Exception {
        run(BusyWorkersProgram.class, "-Xmx64m");
    }

    @Test
    void S3_aQueueThatIsLargerThanTheHeapLosesNothing() throws Exception {
        run(LargeBatchProgram.class, "-Xmx128m");
    }

    @Test
    void Q16_theDefaultLimitOfMapsFitsASmallHeap() throws Exception {
        run(GrowingMapProgram.class, "-Xmx128m");
    }

    private void run(Class<?> program, String heap) throws Exception {
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                heap,
                "-cp",
                System.getProperty("surefire.test.class.path", System.getProperty("java.class.path")),
                program.getName(),
                directory.toString()));
        Arrays.stream(Ports.free(1)).mapToObj(Integer::toString).forEach(command::add);
        Path output = directory.resolve("output.txt");
        Process child = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
        try {
            boolean ended = child.waitFor(Timeouts.HANG.toSeconds(), TimeUnit.SECONDS);

            assertThat(ended && child.exitValue() == 0)
                    .as("%s", Files.readString(output))
                    .isTrue();
        } finally {
            child.destroyForcibly().waitFor();
        }
    }
}
