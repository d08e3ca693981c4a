package io.ngrid.spring;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.SpringApplicationAotProcessor;

/** Runs the step of the goal {@code process-aot}, and then the application with the generated code. */
@Tag("hosts")
class AheadOfTimeTest {
    @TempDir
    Path directory;

    private String classPath() {
        return String.join(
                File.pathSeparator,
                directory.resolve("classes").toString(),
                System.getProperty("surefire.test.class.path", System.getProperty("java.class.path")));
    }

    /** Returns the output. */
    private String java(String... arguments) throws Exception {
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-cp",
                classPath()));
        command.addAll(List.of(arguments));
        command.addAll(List.of(
                "--ngrid.port=0",
                "--ngrid.data.directory=ngrid-data",
                "--ngrid.queue.new-orders.codec=string",
                "--ngrid.queue.returns.codec=string",
                "--ngrid.worker.shipping.queue=new-orders"));
        Path output = directory.resolve("output.txt");
        Process process = new ProcessBuilder(command)
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
        try {
            process.waitFor();
        } finally {
            process.destroyForcibly();
        }
        return Files.readString(output);
    }

    @Test
    void theGeneratedApplicationFollowsThePropertiesOfItsStart() throws Exception {
        String shop = AheadOfTimeShop.class.getName();
        assertThat(java(
                        SpringApplicationAotProcessor.class.getName(),
                        shop,
                        "sources",
                        "resources",
                        "classes",
                        "a",
                        "b"))
                .doesNotContain("Exception");
        assertThat(directory.resolve("ngrid-data")).doesNotExist();
        try (Stream<Path> files = Files.walk(directory.resolve("sources"))) {
            Stream<String> options = Stream.of(
                    "-proc:none",
                    "-cp",
                    classPath(),
                    "-d",
                    directory.resolve("classes").toString());
            Stream<String> sources = files.map(Path::toString).filter(name -> name.endsWith(".java"));
            assertThat(ToolProvider.getSystemJavaCompiler()
                            .run(
                                    null,
                                    null,
                                    null,
                                    Stream.concat(options, sources).toArray(String[]::new)))
                    .isZero();
        }

        String aot = "-Dspring.aot.enabled=true";
        assertThat(java(aot, shop, "--ngrid.queue.late.codec=string"))
                .contains("handled tea in GenericApplicationContext, late queue: true");
        assertThat(java(aot, shop, "--ngrid.enabled=false")).contains("ngrid.enabled must have the same value");
    }
}
