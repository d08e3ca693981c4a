package io.ngrid.itests.processes;

import static io.ngrid.itests.processes.ShopContainer.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Restarts and upgrades a node inside one JVM, whose heap of 192 MiB has no room for many copies of its map. */
@Tag("upgrade")
@Timeout(value = 30, unit = TimeUnit.MINUTES)
class RetainedMemoryIT {
    private static final int MAP_MIB = 40;

    /** One class from each bundle that has threads or state. */
    private static final List<String> CLASSES = List.of(
            "io.ngrid.api.NGridNode",
            "io.ngrid.node.NodeParts",
            "io.ngrid.services.CurrentNode",
            "io.ngrid.management.jmx.NodeBeans",
            "io.ngrid.amqp.grid.Grid",
            "io.ngrid.transport.NettyTransportFactory",
            "io.ngrid.jms.JmsSettings");

    @RegisterExtension
    final KarafNodes karafs = new KarafNodes();

    private GuestContainer guest;
    private ShopContainer node;

    @Test
    void twoRestartsAndAnUpgrade() throws IOException {
        run(2, 1);
    }

    @Test
    void tenRestartsAndFiveUpgrades() throws IOException {
        run(10, 5);
    }

    private void run(int restarts, int upgrades) throws IOException {
        Kar release = Kar.built();
        guest = new GuestContainer(karafs, release);
        node = guest.node;
        node.run("ngrid:map-put default fill " + MAP_MIB);
        guest.awaitEvent("prices saw fill");
        long heap = liveMib();
        List<String> threads = node.threads();

        for (int i = 0; i < restarts; i++) {
            restart(i);
            assertFlat(heap, threads);
        }
        for (int i = 0; i < upgrades; i++) { // with the same API, the listeners outlive the node's bundle
            release = i % 2 == 0
                    ? NextKar.withSameApi(release, karafs.directory())
                    : NextKar.withNewApi(release, karafs.directory());
            guest.install(release);
            assertFlat(heap, threads);
        }
        eventually().untilAsserted(() -> {
            KarafNodes.emptyBoundedCaches(node.karaf(), karafs.directory());
            jcmd("GC.run");
            String hierarchy = jcmd("VM.class_hierarchy");
            assertThat(CLASSES)
                    .allSatisfy(name -> assertThat(Pattern.compile("--" + name + "/0x")
                                    .matcher(hierarchy)
                                    .results())
                            .as("copies of " + name)
                            .hasSize(1));
        });
    }

    private void restart(int number) throws IOException {
        long before = starts();
        KarafNodes.reconfigure(node.karaf(), "io.ngrid.node.cfg", Map.of("upgrade.settle", (number + 1) + "d"));
        eventually().until(() -> starts() > before);
        guest.awaitReady();
        guest.awaitWork();
    }

    private long starts() throws IOException {
        return Files.readString(node.file("data/log/karaf.log"))
                .lines()
                .filter(line -> line.contains("| started node="))
                .count();
    }

    /** The test does not empty any cache first, because nothing does so in production. */
    private void assertFlat(long heap, List<String> threads) {
        eventually().untilAsserted(() -> {
            assertThat(liveMib()).as("live heap in MiB").isLessThan(heap + MAP_MIB / 2);
            assertThat(node.threads()).as("threads, at first %s", threads).hasSizeLessThanOrEqualTo(threads.size() + 2);
        });
    }

    private long liveMib() throws IOException {
        String total = jcmd("GC.class_histogram").strip().replaceFirst("(?s).*\\s", "");
        return Long.parseLong(total) >> 20;
    }

    private String jcmd(String command) throws IOException {
        Path jcmd = KarafNodes.JDK.resolve("bin/jcmd");
        return KarafNodes.run(
                new ProcessBuilder(jcmd.toString(), "" + node.karaf().pid(), command));
    }
}
