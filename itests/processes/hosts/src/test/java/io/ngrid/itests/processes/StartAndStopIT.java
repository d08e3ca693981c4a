package io.ngrid.itests.processes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ngrid.api.Codecs;
import io.ngrid.api.DistributedQueue;
import io.ngrid.api.NGridConfig;
import io.ngrid.api.NGridNode;
import io.ngrid.demo.KarafInstance;
import io.ngrid.itests.processes.ready.Parcel;
import io.ngrid.node.NGridNodes;
import io.ngrid.testkit.Ports;
import io.ngrid.testkit.WorkerBundle;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.function.Executable;

/** Applications start before the quorum exists, and stop while their workers are busy. One voter is a Karaf, the other runs in this JVM. */
@Tag("hosts")
class StartAndStopIT {
    private static final Duration LONG = Duration.ofMinutes(3);
    private static final int CAPACITY = 10;
    private static final String REFRESH = "bundle:update io.ngrid.api; bundle:refresh";

    private static final String BLUEPRINT = """
            <blueprint xmlns="http://www.osgi.org/xmlns/blueprint/v1.0.0">
              <reference id="ready" interface="io.ngrid.api.ClusterReady"/>
              <reference id="parcels" interface="io.ngrid.api.DistributedQueue" filter="(ngrid.queue=parcels)"/>
              <reference id="seen" interface="io.ngrid.api.DistributedMap" filter="(ngrid.map=seen)"/>
              <bean class="%1$s.BlueprintSender" init-method="send">
                <argument ref="parcels"/>
              </bean>
              <service interface="io.ngrid.api.QueueListener">
                <service-properties>
                  <entry key="ngrid.queue" value="parcels"/>
                  <entry key="ngrid.concurrency" value="4"/>
                </service-properties>
                <bean class="%1$s.BlueprintWorker" init-method="listen">
                  <property name="seen" ref="seen"/>
                </bean>
              </service>
            </blueprint>
            """.formatted(Parcel.class.getPackageName());

    @RegisterExtension
    final KarafNodes karafs = new KarafNodes();

    private final int[] ports = Ports.free(2);
    private final String[] peers = {"127.0.0.1:" + ports[0], "127.0.0.1:" + ports[1]};
    private KarafInstance karaf;
    private NGridNode other;
    private Path journal;
    private Path worker;

    @AfterEach
    void closeOther() {
        if (other != null) {
            other.close();
        }
    }

    @Test
    void onFelix() throws Throwable {
        startWithoutQuorum("felix");
        assertApplicationsStartWithTheQuorum();

        assertThat(bundleId(WorkerBundle.NAME)).isLessThan(bundleId("io.ngrid.api"));
        assertDrains("system:shutdown, worker installed first", () -> {
            shell("system:shutdown -f");
            startAgain();
        });
        assertDrains("refresh", () -> shell(REFRESH));
        assertDrains("feature:uninstall", () -> {
            shell("feature:uninstall ngrid");
            shell("feature:install ngrid; bundle:start " + WorkerBundle.NAME);
        });

        shell("bundle:uninstall " + WorkerBundle.NAME + "; bundle:install -s " + worker.toUri());
        assertThat(bundleId(WorkerBundle.NAME)).isGreaterThan(bundleId("io.ngrid.transport"));
        assertDrains("SIGTERM, worker installed last", () -> {
            karaf.askToStop();
            startAgain();
        });
    }

    @Test
    void onEquinox() throws Throwable {
        startWithoutQuorum("equinox");
        assertThat(shell("bundle:list -s -t 0")).contains("org.eclipse.osgi");
        assertApplicationsStartWithTheQuorum();
        assertDrains("refresh", () -> shell(REFRESH));

        // The examples require ClusterReady, so the feature resolves only if a bundle declares that capability.
        assertThat(shell("feature:install ngrid-examples; bundle:list -s")).contains("io.ngrid.example-producer");
    }

    private void startWithoutQuorum(String framework) throws IOException {
        karaf = karafs.stock("node-1");
        karaf.edit("custom.properties", Map.of("karaf.framework", framework));
        karaf.edit("io.ngrid.node.cfg", Map.of("port", "" + ports[0], "peers", String.join(",", peers)));
        for (String queue : WorkerBundle.QUEUES) {
            karaf.edit(
                    "io.ngrid.queue-" + queue + ".cfg",
                    Map.of("name", queue, "codec", "string", "capacity", "" + CAPACITY));
        }
        karaf.edit(
                "io.ngrid.queue-parcels.cfg",
                Map.of("name", "parcels", "codec", "kryo", "classes", Parcel.class.getName()));
        karaf.edit("io.ngrid.map-seen.cfg", Map.of("name", "seen", "key.codec", "string", "value.codec", "string"));
        karaf.bootFeature("aries-blueprint");
        karaf.start();

        journal = karafs.directory().resolve("journal");
        worker = Files.write(karafs.directory().resolve("worker.jar"), WorkerBundle.jar(journal));
        Path parcels = new TestBundle("parcels")
                .packageOf(Parcel.class)
                .header("Bundle-SymbolicName", "parcels;blueprint.timeout:=86400000")
                .resource("OSGI-INF/blueprint/parcels.xml", BLUEPRINT)
                .writeTo(karafs.directory());
        KarafNodes.awaitBoot(karaf);
        shell("bundle:install " + worker.toUri());
        shell("kar:install file:" + System.getProperty("ngrid.kar") + "; feature:install ngrid");
        shell("bundle:start " + WorkerBundle.NAME + "; bundle:install -s " + parcels.toUri());
    }

    private void assertApplicationsStartWithTheQuorum() {
        awaitShell("ngrid:status", "FORMING");
        awaitShell("service:list io.ngrid.api.DistributedQueue", "parcels");
        awaitShell("bundle:diag parcels", "(objectClass=io.ngrid.api.ClusterReady)");
        assertThat(shell("service:list io.ngrid.api.ClusterReady")).doesNotContain("service.id");

        other = NGridNodes.start(NGridConfig.builder()
                .nodeId("node-2")
                .port(ports[1])
                .peers(peers)
                .dataDirectory(karafs.directory().resolve("node-2"))
                .operationTimeout(LONG)
                .build());
        await("the Karaf has created its queues and maps")
                .atMost(LONG)
                .until(() -> other.queues().stream()
                                .map(queue -> queue.name())
                                .toList()
                                .containsAll(WorkerBundle.QUEUES)
                        && other.maps().stream().anyMatch(map -> map.name().equals("seen")));
        Map<String, String> seen = other.map("seen", Codecs.string(), Codecs.string());
        await().atMost(LONG)
                .untilAsserted(() -> assertThat(seen)
                        .containsEntry("declarative", "own loader")
                        .containsEntry("blueprint", "own loader")
                        .containsEntry("map listener", "own loader"));
    }

    private void assertDrains(String step, Executable stopAndStart) throws Throwable {
        List<DistributedQueue<String>> queues = WorkerBundle.QUEUES.stream()
                .map(name -> other.queue(name, Codecs.string()))
                .toList();
        Files.writeString(journal, "");
        queues.forEach(queue -> queue.add("slow"));
        awaitJournal(step, WorkerBundle.BUSY);

        stopAndStart.execute();

        awaitJournal(step, WorkerBundle.DRAINED);
        await(step + ": nothing is in flight")
                .atMost(LONG)
                .until(() -> queues.stream().allMatch(queue -> queue.remainingCapacity() == CAPACITY));
        awaitJournal(step, WorkerBundle.DRAINED);
    }

    private void awaitJournal(String step, List<String> lines) {
        await(step)
                .atMost(LONG)
                .untilAsserted(
                        () -> assertThat(Files.readAllLines(journal)).containsExactlyInAnyOrderElementsOf(lines));
    }

    private void startAgain() throws IOException {
        await("the JVM has ended").atMost(LONG).until(() -> !karaf.isAlive());
        karaf.start();
    }

    private long bundleId(String symbolicName) {
        String id = await().atMost(LONG)
                .until(() -> shell("bundle:id " + symbolicName).strip(), output -> output.matches("\\d+"));
        return Long.parseLong(id);
    }

    private void awaitShell(String command, String expected) {
        await().atMost(LONG).untilAsserted(() -> assertThat(shell(command)).contains(expected));
    }

    private String shell(String command) {
        return KarafNodes.shell(karaf, command);
    }
}
