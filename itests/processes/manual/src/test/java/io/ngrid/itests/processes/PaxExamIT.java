package io.ngrid.itests.processes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ngrid.testkit.Timeouts;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** What docs/java/pax-exam.md promises about the template's Karaf. {@link ManualTutorialsIT} runs the commands of that page. */
@Tag("manual")
class PaxExamIT {
    /** Its failure is expected. */
    private static final String BUILD =
            "! \"$NGRID/mvnw\" verify -Pkaraf -Dtest=none -Dsurefire.failIfNoSpecifiedTests=false"
                    + " -Dngrid.repository=\"$NGRID/features/target/repository\" ";

    /** 127.0.0.1, its mapping to IPv6, and ::1, as Linux prints them. */
    private static final List<String> LOOPBACK =
            List.of("0100007F", "0000000000000000FFFF00000100007F", "00000000000000000000000001000000");

    /** Runs in Karaf. It records the addresses on which Karaf and the test's JVM listen, and then kills that JVM. */
    private static final String PROBE = """
            package com.example.karaf;

            import java.nio.file.*;
            import java.util.*;
            import org.ops4j.pax.exam.*;

            @org.junit.runner.RunWith(org.ops4j.pax.exam.junit.PaxExam.class)
            public class ProbeIT {
                @javax.inject.Inject
                @org.ops4j.pax.exam.util.Filter(timeout = 120_000)
                private io.ngrid.api.ClusterReady ready;

                @Configuration
                public Option[] karaf() throws Exception {
                    return TestKaraf.options();
                }

                @org.junit.Test
                public void probe() throws Exception {
                    ProcessHandle test = ProcessHandle.current().parent().orElseThrow();
                    Set<String> files = new HashSet<>();
                    for (long pid : List.of(test.pid(), ProcessHandle.current().pid())) {
                        for (java.io.File descriptor : new java.io.File("/proc/" + pid + "/fd").listFiles()) {
                            try {
                                files.add(Files.readSymbolicLink(descriptor.toPath()).toString());
                            } catch (NoSuchFileException closedMeanwhile) {
                                continue;
                            }
                        }
                    }
                    List<String> addresses = new ArrayList<>();
                    for (Path table : List.of(Path.of("/proc/net/tcp"), Path.of("/proc/net/tcp6"))) {
                        for (String row : Files.exists(table) ? Files.readAllLines(table) : List.<String>of()) {
                            String[] cells = row.strip().split(" +");
                            if (cells[3].equals("0A") && files.contains("socket:[" + cells[9] + "]")) {
                                addresses.add(cells[1]);
                            }
                        }
                    }
                    Files.write(Path.of(System.getenv("HOME"), "addresses"), addresses);
                    test.destroyForcibly();
                    new java.util.concurrent.CountDownLatch(1).await();
                }
            }
            """;

    private TutorialTerminal terminal;

    @BeforeEach
    void copyTemplate(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path files) throws Exception {
        terminal = new TutorialTerminal(files.toRealPath());
        terminal.run("NGRID=$PWD\ncp -R bundles/examples/template/{pom.xml,src} ~\ncd\n");
    }

    @AfterEach
    void killLeftovers() {
        terminal.close();
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void karafAvoidsTheDefaultPortsListensOnLoopbackAndEndsWithAKilledTest() throws Exception {
        Path home = terminal.home();
        Files.writeString(home.resolve("src/test/java/com/example/karaf/ProbeIT.java"), PROBE);

        terminal.run(BUILD + "-Dit.test=ProbeIT\n");

        assertThat(Files.readAllLines(home.resolve("addresses")))
                .as("at least the RMI registry, Pax Exam's remote context and the node")
                .hasSizeGreaterThanOrEqualTo(3)
                .allSatisfy(address -> {
                    String[] parts = address.split(":");
                    assertThat(parts[0]).isIn(LOOPBACK);
                    assertThat(Integer.parseInt(parts[1], 16)).isNotIn(7400, 8101, 1099, 44444, 8181);
                });
        try (var identities =
                Files.find(home.resolve("target/exam"), 3, (file, attributes) -> file.endsWith("ngrid.identity"))) {
            assertThat(identities)
                    .singleElement()
                    .satisfies(file -> assertThat(file.resolveSibling("ngrid")).isNotEmptyDirectory());
        }
        assertThat(home.resolve("target/exam/karaf.log"))
                .content()
                .contains("io.ngrid")
                .doesNotContain("| ERROR |");
        await().atMost(Timeouts.HANG).untilAsserted(() -> Cleanup.assertNoProcess(home));
    }

    @Test
    void aFileThatTheFeatureOmitsFailsWithItsName() throws Exception {
        Files.writeString(terminal.home().resolve("src/main/etc/io.ngrid.map-prices.cfg"), "name = prices\n");

        assertThat(terminal.run(BUILD + "\n"))
                .contains("BUILD FAILURE", "feature.xml has no <configfile> for io.ngrid.map-prices.cfg");
    }
}
