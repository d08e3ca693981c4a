package io.ngrid.itests.karaf;

import static org.awaitility.Awaitility.await;
import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertThrows;
import static org.junit.Assert.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import org.apache.karaf.itests.KarafTestSupport;
import org.apache.karaf.jaas.boot.principal.RolePrincipal;
import org.junit.Test;
import org.junit.runner.RunWith;
import org.ops4j.pax.exam.Configuration;
import org.ops4j.pax.exam.Option;
import org.ops4j.pax.exam.junit.PaxExam;
import org.ops4j.pax.exam.spi.reactors.ExamReactorStrategy;
import org.ops4j.pax.exam.spi.reactors.PerSuite;

/** Runs the ngrid commands over SSH. */
@RunWith(PaxExam.class)
@ExamReactorStrategy(PerSuite.class)
public class ShellCase extends KarafTestSupport {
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

    /** Returns the cells of the row that starts with the given word. */
    private List<String> row(String command, String first) throws Exception {
        List<String> lines = shell().succeed(command);
        List<String> found = lines.stream()
                .filter(line -> line.matches("\\Q" + first + "\\E( .*|\t.*)?"))
                .toList();
        assertEquals(lines.toString(), 1, found.size());
        return Arrays.stream(found.get(0).split("\\t|\\s\\|\\s|\\s\\|$", -1))
                .map(String::trim)
                .toList();
    }

    @Test
    public void statusShowsTheNode() throws Exception {
        assertEquals("Property | Value", shell().succeed("ngrid:status").get(0));
        assertTrue(row("ngrid:status", "Node").get(1).matches("node-1 at 127\\.0\\.0\\.1:\\d+"));
        assertEquals(List.of("Writes", "accepted"), row("ngrid:status --no-format", "Writes"));
        assertEquals(List.of("Leader", "node-1"), row("ngrid:status --no-format", "Leader"));
    }

    @Test
    public void outputGoesThroughPipes() throws Exception {
        List<String> maps = shell().succeed("ngrid:map-list | grep Map");
        assertEquals(maps.toString(), 1, maps.size());

        Path directory = Files.createTempDirectory(Path.of(System.getProperty("karaf.data")), "certificates");
        List<String> count = shell().succeed("ngrid:tls-init " + directory + " | wc -l");
        assertTrue(count.toString(), String.join(" ", count).strip().matches("[1-9]\\d*"));
    }

    @Test
    public void nodeListShowsTheNodes() throws Exception {
        List<String> node = row("ngrid:node-list --no-format", "node-1");
        assertEquals(
                List.of("node-1 (here)", "LEADER", "true", "true"),
                List.of(node.get(0), node.get(2), node.get(3), node.get(4)));
        assertTrue(shell().succeed("ngrid:node-list").get(0).startsWith("Node "));
    }

    @Test
    public void offersBrowsesAndPollsText() throws Exception {
        assertEquals(List.of("offered"), shell().succeed("ngrid:queue-offer default 'first one'"));
        assertEquals(List.of("offered"), shell().succeed("ngrid:queue-offer default second"));

        await().atMost(Containers.TIMEOUT)
                .until(() -> row("ngrid:queue-list --no-format", "default").get(2), "2"::equals);
        assertEquals(List.of("0", "first one"), row("ngrid:queue-browse --no-format default", "0"));
        assertEquals(List.of("1", "second"), row("ngrid:queue-browse --offset 1 --max 1 default", "1"));
        assertEquals(List.of("first one"), shell().succeed("ngrid:queue-poll default"));
        assertEquals(List.of("second"), shell().succeed("ngrid:queue-poll default"));
        assertEquals(List.of("empty"), shell().succeed("ngrid:queue-poll default"));
    }

    @Test
    public void putsAndGetsValue() throws Exception {
        assertEquals(List.of("absent"), shell().succeed("ngrid:map-get default shell"));
        assertEquals(List.of("absent"), shell().succeed("ngrid:map-put default shell one"));
        assertEquals(List.of("one"), shell().succeed("ngrid:map-put default shell two"));
        assertEquals(List.of("two"), shell().succeed("ngrid:map-get default shell"));
    }

    @Test
    public void aNodeVerifiesItsFiles() throws Exception {
        assertTrue(shell().succeed("ngrid:log-verify").get(0).startsWith("File "));
        List<String> vote = row("ngrid:log-verify --no-format", "group-0/vote");
        assertEquals(List.of("group-0/vote", "epoch and vote", "2", "8192", "OK"), vote.subList(0, 5));
        List<String> lines = shell().succeed("ngrid:log-verify --no-format");
        assertTrue(lines.get(lines.size() - 1).startsWith("verify: OK files="));
    }

    @Test
    public void singleNodeKeepsLeadership() throws Exception {
        assertEquals(List.of("node-1 leads now, after 0 ms"), shell().succeed("ngrid:leader-transfer node-1"));
        assertError("ngrid:leader-transfer", "node-1 continues to lead: no other voter is connected");
        assertError("ngrid:leader-transfer node-9", "node-9 is not a voter of this cluster; voters: node-1");
    }

    @Test
    public void H05_unknownNameErrorListsValidNames() throws Exception {
        assertError("ngrid:queue-offer nosuch x", "there is no queue named 'nosuch' here; there are: default");
        assertError("ngrid:queue-poll nosuch", "there is no queue named 'nosuch' here; there are: default");
        assertError("ngrid:queue-browse nosuch", "there is no queue named 'nosuch' here; there are: default");
        assertError("ngrid:map-get nosuch k", "there is no map named 'nosuch' here; there are: default");
        assertError("ngrid:map-put nosuch k v", "there is no map named 'nosuch' here; there are: default");
    }

    @Test
    public void invalidArgumentErrorNamesArgument() throws Exception {
        assertError("ngrid:queue-offer default", "argument text is required");
        assertError("ngrid:queue-poll default extra", "too many arguments specified");
        assertError(
                "ngrid:queue-browse --max many default",
                "unable to convert option --max with value 'many' to type int");
        assertError("ngrid:queue-browse --max 0 default", "max = 0 is not allowed: 1 to 10000");
        assertError("ngrid:queue-browse --offset -5 default", "offset = -5 is not allowed: 0 or more");
    }

    private void assertError(String command, String message) throws Exception {
        assertContains(message, shell().fail(command));
    }

    @Test
    public void membershipCommandsOnSingleNode() throws Exception {
        assertError("ngrid:node-promote node-1", "node-1 is a voter already");
        assertError("ngrid:node-promote node-2", "node-2 is not connected");
        assertError("ngrid:node-remove --force node-1", "node-1 is the only voter");
        assertError("ngrid:force-recover", "the cluster has a leader, node-1: recovery is not needed");
        assertError("ngrid:quorum-set 2", "majority, or 1 to 1");
        for (String quorum : List.of("1", "majority")) {
            assertEquals(
                    List.of("each write is on 1 disk now before it is acknowledged; voters: node-1"),
                    shell().succeed("ngrid:quorum-set " + quorum));
        }
    }

    @Test
    public void viewerHasReadOnlyAccess() {
        RolePrincipal viewer = new RolePrincipal("viewer");

        await("the queue that comes with the feature")
                .atMost(Containers.TIMEOUT)
                .until(() -> executeCommand("ngrid:queue-list", viewer).contains("default"));
        assertThrows(RuntimeException.class, () -> executeCommand("ngrid:queue-offer default x", viewer));
        assertThrows(RuntimeException.class, () -> executeCommand("ngrid:map-put default k v", viewer));
        assertThrows(RuntimeException.class, () -> executeCommand("ngrid:leader-transfer", viewer));
    }

    /** A user who can edit the configuration could disable TLS. */
    @Test
    public void onlyAdminEditsConfigurationAndCreatesCertificates() throws Exception {
        RolePrincipal manager = new RolePrincipal("manager");
        for (String command : List.of(
                "config:property-set -p io.ngrid.node insecure true",
                "config:property-delete -p io.ngrid.node tls.certificate",
                "config:edit io.ngrid.node",
                "config:install file:none io.ngrid.node.cfg",
                "ngrid:tls-init none")) {
            RuntimeException refused = assertThrows(RuntimeException.class, () -> executeCommand(command, manager));
            assertTrue(command + ": " + refused, isAuthorizationFailure(refused));
            String name = command.split(" ", 2)[0];
            assertTrue(
                    name, String.join("\n", shell().succeed(name + " --help")).contains(name.split(":")[1]));
        }
    }

    /** Karaf hides a command if the user may not run any form of it. */
    private static boolean isAuthorizationFailure(Throwable refused) {
        for (Throwable cause = refused; cause != null; cause = cause.getCause()) {
            if (cause instanceof SecurityException
                    || String.valueOf(cause.getMessage()).contains("redentials")
                    || String.valueOf(cause.getMessage()).contains("Command not found")) {
                return true;
            }
        }
        return false;
    }
}
