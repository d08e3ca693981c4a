package io.ngrid.itests.karaf;

import static org.awaitility.Awaitility.await;
import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertTrue;

import io.ngrid.api.NGridNode;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.karaf.itests.KarafTestSupport;
import org.junit.After;
import org.junit.Before;
import org.junit.Test;
import org.junit.runner.RunWith;
import org.ops4j.pax.exam.Configuration;
import org.ops4j.pax.exam.Option;
import org.ops4j.pax.exam.junit.PaxExam;
import org.ops4j.pax.exam.spi.reactors.ExamReactorStrategy;
import org.ops4j.pax.exam.spi.reactors.PerSuite;
import org.osgi.framework.Bundle;

/** An invalid node configuration gives one clear error, and the node starts as soon as it is corrected. */
@RunWith(PaxExam.class)
@ExamReactorStrategy(PerSuite.class)
public class ConfigurationCase extends KarafTestSupport {
    private NodeFile file;

    {
        retry = new Retry(false); // do not retry a failed test
    }

    @Override
    @Configuration
    public Option[] config() {
        return Containers.assembly(super.config());
    }

    private Ssh shell() throws Exception {
        return new Ssh(getSshPort());
    }

    @Before
    public void open() throws Exception {
        file = new NodeFile(configurationAdmin);
        awaitWrites();
    }

    @After
    public void restoreConfiguration() throws Exception {
        file.close();
        findBundleByName("io.ngrid.node").start();
        awaitWrites();
    }

    private void awaitWrites() {
        await("a node that accepts writes")
                .atMost(Containers.TIMEOUT)
                .untilAsserted(() -> assertContains("accepted", status("Writes")));
    }

    /** Returns a line of {@code ngrid:status}, or an empty string if there is no such line or no node. */
    private String status(String property) throws Exception {
        return bundleContext.getServiceReference(NGridNode.class) == null
                ? ""
                : shell().succeed("ngrid:status").stream()
                        .filter(line -> line.startsWith(property))
                        .findFirst()
                        .orElse("");
    }

    @Test
    public void rejectsUnknownKey() throws Exception {
        assertRefused(
                Map.of("hearbeat", "50ms"),
                "hearbeat = 50ms is not allowed; allowed: the keys cluster, node.id, host, port, peers, ");
    }

    @Test
    public void rejectsInvalidNumber() throws Exception {
        assertRefused(Map.of("port", "74oo"), "port = 74oo is not allowed; allowed: a whole number from 0 to 65535");
    }

    @Test
    public void rejectsPeerWithoutPort() throws Exception {
        assertRefused(
                Map.of("peers", "10.0.0.8"),
                "peers = 10.0.0.8 is not allowed; allowed: host:port or id@host:port, separated by commas"
                        + " (peer '10.0.0.8' has no port");
    }

    @Test
    public void reportsPortInUse() throws Exception {
        try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            String port = "" + taken.getLocalPort();
            assertRefused(
                    Map.of("port", port),
                    "node-1 cannot listen on 127.0.0.1:" + port
                            + ": Address already in use; stop whatever uses that port, or set another host and port");
        }
    }

    @Test
    public void rejectsDataDirectoryOfAnotherNode() throws Exception {
        shell().succeed("ngrid:map-put default configuration kept");

        assertRefused(
                Map.of("node.id", "node-2"),
                "node.id = node-2 is not allowed: data.directory ",
                "belongs to node node-1",
                "restore the old node.id");

        assertEquals(List.of("kept"), shell().succeed("ngrid:map-get default configuration"));
    }

    @Test
    public void reportsDirectoryThatCannotBeCreated() throws Exception {
        // below a regular file, so even root cannot create it
        Path below = Files.createTempFile(Path.of(System.getProperty("karaf.base")), "ngrid", "file")
                .resolve("data");
        assertRefused(
                Map.of("data.directory", below.toString()),
                "data.directory = " + below + " cannot be used: ",
                "choose another one");
    }

    /** Neither node can know which one is misconfigured, so both report the conflict. */
    @Test
    public void reportsDuplicateNodeId() throws Exception {
        Map<String, String> two = OtherNode.settings();
        try (OtherNode other = new OtherNode(bundleContext, "node-1")) {
            LogTail log = new LogTail();
            file.edit(two);

            await("status").atMost(Containers.TIMEOUT).until(() -> reportsDuplicateId(status("Reason")));
            assertTrue(log.entries("WARN").stream().anyMatch(ConfigurationCase::reportsDuplicateId));
            assertEquals(List.of(), log.errors());

            file.edit(with(two, "node.id", "node-2"));
            await("status")
                    .atMost(Containers.TIMEOUT)
                    .until(() -> status("Voters").contains("node-1, node-2"));
            awaitWrites();
            // A listener writes this file. If it did so after NodeFile had deleted it, the node would refuse to leave.
            await("the remembered peers")
                    .atMost(Containers.TIMEOUT)
                    .until(() -> Files.readString(NodeFile.IDENTITY).contains("peers="));
        }
    }

    /** Either node may detect the conflict, and it names itself first. */
    private static boolean reportsDuplicateId(String text) {
        String fragment = "two nodes are called node-1: one at %s, the other at %s; give one of them another node.id";
        return text.contains(fragment.formatted(OtherNode.CONTAINER_ADDRESS, OtherNode.ADDRESS))
                || text.contains(fragment.formatted(OtherNode.ADDRESS, OtherNode.CONTAINER_ADDRESS));
    }

    private static Map<String, String> with(Map<String, String> settings, String key, String value) {
        Map<String, String> more = new HashMap<>(settings);
        more.put(key, value);
        return more;
    }

    /** Starts the node with invalid settings. */
    private void assertRefused(Map<String, String> invalid, String... fragments) throws Exception {
        Bundle node = findBundleByName("io.ngrid.node");
        node.stop();
        file.edit(invalid);
        LogTail log = new LogTail();
        node.start();

        await("an error").atMost(Containers.TIMEOUT).until(() -> !log.errors().isEmpty());
        List<String> errors = log.errors();
        assertEquals(errors.toString(), 1, errors.size());
        assertClear(errors.get(0), fragments);
        assertClear(shell().fail("ngrid:status"), fragments);

        file.restore();
        awaitWrites();
    }

    private void assertClear(String error, String... fragments) {
        assertContains(NodeFile.FILE + ": ", error);
        for (String fragment : fragments) {
            assertContains(fragment, error);
        }
    }

    @Test
    public void invalidUpdateDoesNotStopRunningNode() throws Exception {
        NGridNode before = getOsgiService(NGridNode.class);
        LogTail log = new LogTail();
        file.edit(Map.of("heartbeat", "fast"));

        await().atMost(Containers.TIMEOUT).until(() -> !log.errors().isEmpty());
        assertEquals(1, log.errors().size());
        assertClear(
                log.errors().get(0),
                "heartbeat = fast is not allowed; allowed: a whole number with the unit",
                "the node keeps its current settings");
        assertEquals(before, getOsgiService(NGridNode.class));
    }
}
