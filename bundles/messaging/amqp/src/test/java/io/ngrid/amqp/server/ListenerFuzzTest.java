package io.ngrid.amqp.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.testkit.Timeouts;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** For a longer run, set {@code ngrid.fuzz.seed} and {@code ngrid.fuzz.cases}. */
@Tag("jms")
class ListenerFuzzTest {
    @Test
    void mutatedConversationsEndInClearRefusalsAndTheNodeStillServes(@TempDir Path directory) throws Exception {
        int cases = Integer.getInteger("ngrid.fuzz.cases", 600);
        Path output = directory.resolve("output.txt");
        Process child = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-ea",
                        "-Dorg.slf4j.simpleLogger.defaultLogLevel=warn",
                        "-Xmx96m",
                        "-XX:MaxDirectMemorySize=64m",
                        "-XX:+ExitOnOutOfMemoryError",
                        "-XX:TieredStopAtLevel=1",
                        "-cp",
                        System.getProperty("surefire.test.class.path", System.getProperty("java.class.path")),
                        ListenerFuzzer.class.getName(),
                        directory.toString(),
                        Long.getLong("ngrid.fuzz.seed", 1).toString(),
                        Integer.toString(cases))
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
        try {
            boolean ended = child.waitFor(Timeouts.HANG.toSeconds() + cases / 2, TimeUnit.SECONDS);
            String text = new String(Files.readAllBytes(output), StandardCharsets.UTF_8);
            System.out.println(text);
            assertThat(ended && child.exitValue() == 0)
                    .as(text.substring(Math.max(0, text.length() - 20_000)))
                    .isTrue();
        } finally {
            child.destroyForcibly().waitFor();
        }
    }
}
