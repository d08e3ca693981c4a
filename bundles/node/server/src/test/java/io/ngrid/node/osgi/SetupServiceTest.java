package io.ngrid.node.osgi;

import static io.ngrid.spi.admin.NodeSetup.ExistingData.KEEP;
import static io.ngrid.spi.admin.NodeSetup.ExistingData.MOVE_ASIDE;
import static io.ngrid.spi.admin.NodeSetup.ExistingData.REFUSE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.ngrid.api.Codecs;
import io.ngrid.api.DistributedQueue;
import io.ngrid.api.NGridConfig;
import io.ngrid.api.NGridNode;
import io.ngrid.api.PeerAddress;
import io.ngrid.node.NGridNodes;
import io.ngrid.spi.admin.NodeAdmin;
import io.ngrid.spi.admin.NodeSetup.ExistingData;
import io.ngrid.spi.tls.SetupFile;
import io.ngrid.spi.view.Actor;
import io.ngrid.testkit.Ports;
import io.ngrid.transport.tls.CertificateAuthority;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Applies the files of ngrid-tls-init to real nodes. HostsIT does so in Karaf. */
@Tag("slow")
class SetupServiceTest {
    private static final String REVERTED = "has its previous settings";
    private static final String INCOMPLETE = "is not a complete setup file";
    private static final Actor ADMIN = new Actor("alice", Actor.Channel.SHELL);
    private static final int[] PORTS = Ports.free(3);

    @TempDir
    static Path files;

    @TempDir
    Path directory;

    private final List<TestContainer> containers = new ArrayList<>();

    @BeforeAll
    static void generate() throws IOException {
        CertificateAuthority authority = new CertificateAuthority();
        authority.generate(
                files,
                IntStream.range(0, 3)
                        .mapToObj(i -> "node-" + (i + 1) + "@127.0.0.1:" + PORTS[i])
                        .toList());
        Path renewed = Files.createDirectories(files.resolve("renewed/authority"));
        for (String name : List.of("key.pem", "certificate.pem")) {
            Files.copy(files.resolve("authority").resolve(name), renewed.resolve(name));
        }
        authority.generate(files.resolve("renewed"), List.of("node-2@127.0.0.1", "node-3@127.0.0.3"));
        authority.generate(files.resolve("foreign"), List.of("node-2@127.0.0.1"));
    }

    @AfterEach
    void stop() {
        containers.forEach(TestContainer::close);
    }

    private static Path file(String node) {
        return files.resolve(node + SetupFile.SUFFIX);
    }

    private static DistributedQueue<String> queue(TestContainer karaf) {
        return karaf.node().queue("q", Codecs.string());
    }

    /** Starts a single node-1 that holds an element. */
    private TestContainer used() throws IOException {
        TestContainer karaf = new TestContainer(directory.resolve("karaf-" + containers.size()));
        containers.add(karaf);
        karaf.configure();
        queue(karaf).offer("old");
        await().until(() ->
                Files.readString(karaf.base.resolve(RememberedIdentity.NAME)).contains("cluster.id"));
        return karaf;
    }

    /** Karaf delivers the edited file afterwards, which must not restart the node again. */
    private static String apply(TestContainer karaf, Path file, ExistingData data) throws IOException {
        List<String> lines = karaf.setup.apply(file, data, ADMIN);
        NGridNode started = karaf.node();
        karaf.configure();
        assertThat(karaf.node()).isNotNull().isSameAs(started);
        assertThat(karaf.refusals).isEmpty();
        return String.join("\n", lines);
    }

    private static void assertRefused(TestContainer karaf, Path file, ExistingData data, String... texts)
            throws IOException {
        NGridNode node = karaf.node();
        String configuration = Files.readString(karaf.file);

        assertThatThrownBy(() -> karaf.setup.apply(file, data, ADMIN))
                .isInstanceOf(IllegalStateException.class)
                .hasMessageStartingWith("nothing was changed: ")
                .hasMessageContainingAll(texts);

        assertThat(karaf.node()).isSameAs(node);
        assertThat(karaf.file).hasContent(configuration);
    }

    private static List<Path> asides(TestContainer karaf) throws IOException {
        try (Stream<Path> all = Files.list(karaf.data)) {
            return all.filter(path -> path.getFileName().toString().startsWith("before-setup-"))
                    .toList();
        }
    }

    private void form(ExistingData onTheFirst) throws IOException {
        List<TestContainer> nodes = List.of(used(), used(), used());
        apply(nodes.get(2), file("node-3"), MOVE_ASIDE);
        apply(nodes.get(1), file("node-2"), MOVE_ASIDE);
        apply(nodes.get(0), file("node-1"), onTheFirst);
        for (TestContainer karaf : nodes) {
            await().until(() -> ((NodeAdmin) karaf.node()).status().voters().size() == 3);
        }
    }

    private static String permissions(Path file) throws IOException {
        return PosixFilePermissions.toString(Files.getPosixFilePermissions(file));
    }

    @Test
    void threeUsedNodesFormAClusterAndKeepTheirPreviousDataAside() throws IOException {
        form(MOVE_ASIDE);

        queue(containers.get(0)).offer("new");
        TestContainer third = containers.get(2);
        assertThat(queue(third).poll()).isEqualTo("new");
        assertThat(third.file).content().startsWith("# The node.").contains("tls.key = ${karaf.etc}/tls/key.pem");
        assertThat(permissions(third.base.resolve("etc/tls/key.pem"))).isEqualTo("rw-------");
        assertThat(((NodeAdmin) third.node()).events())
                .anyMatch(event ->
                        event.action().equals("tls-apply") && event.user().equals("alice"));
        assertThat(asides(third)).hasSize(1);
        NGridConfig previous = NGridConfig.builder()
                .port(0)
                .dataDirectory(asides(third).get(0))
                .build();
        try (NGridNode node = NGridNodes.start(previous)) {
            assertThat(node.queue("q", Codecs.string()).poll()).isEqualTo("old");
        }
    }

    @Test
    void membersKeepTheirDataAndTakeOnlyCertificatesThatTheOthersAccept() throws IOException {
        form(KEEP);
        TestContainer second = containers.get(1);
        NGridNode running = second.node();
        String configuration = Files.readString(second.file);
        Path certificate = second.base.resolve("etc/tls/certificate.pem");

        assertThat(second.setup.conflictingData(file("node-2"))).isEmpty();
        apply(second, file("node-2"), MOVE_ASIDE);
        assertThat(apply(second, file("renewed/node-2"), MOVE_ASIDE)).contains("without a restart");
        assertRefused(second, file("node-3"), MOVE_ASIDE, "is for node-3", "node-2.setup");
        assertRefused(second, file("foreign/node-2"), MOVE_ASIDE, "is not in tls.trusted");
        assertRefused(containers.get(2), file("renewed/node-3"), MOVE_ASIDE, "know this one as 127.0.0.1");

        assertThat(second.node()).isSameAs(running);
        assertThat(second.file).hasContent(configuration);
        assertThat(certificate).hasSameTextualContentAs(files.resolve("renewed/node-2/certificate.pem"));

        second.stopNode();
        Files.delete(certificate);
        second.configure();
        assertThat(second.node()).isNull();
        apply(second, file("renewed/node-2"), MOVE_ASIDE);
        assertThat(queue(second).poll()).isEqualTo("old");
        assertThat(asides(second)).hasSize(1);
        assertThat(asides(containers.get(0))).isEmpty();
    }

    @Test
    void aNodeWithPeersButWithoutTlsMustFirstAllowBoth() throws IOException {
        TestContainer karaf = used();
        karaf.configure("peers = 127.0.0.1:" + PORTS[1]);
        assertRefused(karaf, file("node-1"), MOVE_ASIDE, "insecure = true");

        karaf.configure("insecure = true");
        assertThat(apply(karaf, file("node-1"), MOVE_ASIDE)).contains("has restarted");
        assertThat(karaf.file).content().contains("insecure = true", "tls.trusted");
        assertThat(queue(karaf).poll()).isEqualTo("old");
    }

    @Test
    void dataMovesOnlyOnceAndOnlyAfterAConfirmation() throws IOException {
        TestContainer karaf = used();
        assertThat(karaf.setup.conflictingData(file("node-1"))).get().asString().contains(karaf.data + " holds");
        assertRefused(karaf, file("node-1"), REFUSE, "holds the data of node-1");
        assertRefused(karaf, file("node-2"), KEEP, "which node-2 cannot keep");
        assertThat(asides(karaf)).isEmpty();
        assertThat(karaf.base.resolve("etc/tls")).doesNotExist();

        assertThat(apply(karaf, file("node-2"), MOVE_ASIDE))
                .contains(asides(karaf).get(0).toString());
        NGridNode waiting = karaf.node();
        apply(karaf, file("node-2"), MOVE_ASIDE);

        assertThat(karaf.node()).isSameAs(waiting);
        assertThat(asides(karaf)).hasSize(1);
    }

    @Test
    void startsANodeWhoseConfigurationWasRefused() throws IOException {
        TestContainer karaf = used();
        karaf.stopNode();
        karaf.configure("node.id = node-2", "peers = 127.0.0.1:" + PORTS[0]);
        assertThat(karaf.node()).isNull();

        apply(karaf, file("node-2"), MOVE_ASIDE);

        assertThat(karaf.node().id().value()).isEqualTo("node-2");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void completesAMoveThatACrashHasInterrupted(boolean identityRemoved) throws IOException {
        TestContainer karaf = used();
        karaf.stopNode();
        Path aside = Files.createDirectory(karaf.data.resolve("before-setup-1"));
        Files.copy(karaf.data.resolve("identity"), aside.resolve("identity"));
        Files.move(karaf.data.resolve("group-0"), aside.resolve("group-0"));
        if (identityRemoved) {
            Files.delete(karaf.data.resolve("identity"));
        }
        karaf.configure();

        apply(karaf, file("node-2"), MOVE_ASIDE);

        assertThat(karaf.node().id().value()).isEqualTo("node-2");
        assertThat(aside.resolve("group-0")).isNotEmptyDirectory();
    }

    @Test
    void aNodeThatCannotStartGetsItsDataAndSettingsBack() throws Exception {
        TestContainer karaf = used();
        String configuration = Files.readString(karaf.file);
        SetupFile setup = SetupFile.read(file("node-2"));
        Path alone = withPeers(setup, List.of(setup.self()));

        try (ServerSocket occupied = new ServerSocket(PORTS[1], 1, InetAddress.getLoopbackAddress())) {
            for (Path file : List.of(file("node-2"), alone)) {
                assertThatThrownBy(() -> karaf.setup.apply(file, MOVE_ASIDE, ADMIN))
                        .hasMessageContainingAll("" + occupied.getLocalPort(), REVERTED);
            }
        }

        assertThat(queue(karaf).poll()).isEqualTo("old");
        assertThat(karaf.file).hasContent(configuration);
        assertThat(asides(karaf)).isEmpty();
        assertThat(karaf.base.resolve("etc/tls")).isEmptyDirectory();
        assertThat(karaf.base.resolve("etc")).isDirectoryNotContaining("glob:**.new");
        apply(karaf, alone, MOVE_ASIDE);
        assertThat(queue(karaf).offer("new")).isTrue();
    }

    @Test
    void aCertificateThatCannotBeWrittenLeavesTheNodeRunning() throws IOException {
        TestContainer karaf = used();
        Files.createDirectories(karaf.base.resolve("etc/tls/trusted.pem"));
        Path key = Files.writeString(karaf.base.resolve("etc/tls/key.pem"), "previous");

        assertThatThrownBy(() -> karaf.setup.apply(file("node-2"), MOVE_ASIDE, ADMIN))
                .hasMessageContainingAll("trusted.pem", REVERTED);

        assertThat(key).hasContent("previous");
        assertThat(queue(karaf).poll()).isEqualTo("old");
    }

    private Path withPeers(SetupFile setup, List<PeerAddress> peers) throws Exception {
        SetupFile changed = new SetupFile(setup.self(), peers, setup.key(), setup.certificate(), setup.authority());
        return Files.writeString(directory.resolve("changed.setup"), changed.text());
    }

    @Test
    void refusesWhatCannotWork() throws Exception {
        TestContainer karaf = used();
        SetupFile setup = SetupFile.read(file("node-2"));
        PeerAddress twin = PeerAddress.parse("node-1@127.0.0.1:" + PORTS[1]);
        assertRefused(karaf, withPeers(setup, List.of(twin, setup.self())), MOVE_ASIDE, "the same address");
        assertRefused(karaf, files.resolve("node-2/key.pem"), MOVE_ASIDE, "is not a complete setup file");
        assertRefused(karaf, directory.resolve("absent"), MOVE_ASIDE, "there is no such file");

        karaf.stopNode();
        Files.move(karaf.data, directory.resolve("unmounted"));
        karaf.configure();
        assertRefused(karaf, file("node-1"), KEEP, "Mount its volume");
        assertThat(karaf.data).doesNotExist();

        Files.createFile(karaf.base.resolve("ngrid-run.lock"));
        assertRefused(karaf, file("node-2"), MOVE_ASIDE, "NGRID_ variables");
    }

    @Test
    void aFileIsPrivateLacksTheKeyOfTheAuthorityAndIsRefusedIfCutOff() throws IOException {
        String text = Files.readString(file("node-1"));
        assertThat(permissions(file("node-1"))).isEqualTo("rw-------");
        assertThat(text)
                .containsOnlyOnce("BEGIN PRIVATE KEY")
                .contains(Files.readString(files.resolve("node-1/key.pem")))
                .doesNotContain(Files.readString(files.resolve("authority/key.pem")));

        Path copy = directory.resolve("copy");
        for (int length = 0; length < text.length() - 1; length += 7) {
            Files.writeString(copy, text.substring(0, length));
            assertThatThrownBy(() -> SetupFile.read(copy)).hasMessageContaining(INCOMPLETE);
        }
        assertThat(SetupFile.read(Files.writeString(copy, text.replace("\n", "\r\n"))))
                .isEqualTo(SetupFile.read(file("node-1")));
    }

    @Test
    void aFileSurvivesMailProgramsAndTerminals() throws IOException {
        SetupFile original = SetupFile.read(file("node-2"));
        String current = Files.readString(file("node-2"));
        Path copy = directory.resolve("copy");
        for (String text : List.of(current, withoutChecksum(current))) {
            List<String> copies = new ArrayList<>(List.of(
                    "\uFEFF" + text,
                    text.replace(' ', '\u00A0'),
                    text.replace("\n", " "),
                    text.replace("\n", "  \r\n\r\n"),
                    text.indent(4),
                    text.replace(" ", "\n"),
                    "Here it is:\n" + text.replaceAll("(?m)^", "> > ") + "-- \nAlice\n"));
            for (int width = 32; width <= 80; width++) {
                copies.add(text.replaceAll("(.{" + width + "})", "$1\n"));
                copies.add(text.replaceAll("(?m)^(?=.{" + width + "})(.{1," + width + "} )", "$1\n"));
            }
            for (String changed : copies) {
                assertThat(SetupFile.read(Files.writeString(copy, changed))).isEqualTo(original);
            }
            assertThatThrownBy(() -> SetupFile.read(Files.writeString(copy, text, StandardCharsets.UTF_16)))
                    .hasMessageContainingAll(copy.toString(), "UTF-8");
        }
    }

    @Test
    void aFileWhosePeersAreIncompleteIsRefused() throws IOException {
        String text = Files.readString(file("node-2"));
        String peers = SetupFile.read(file("node-2")).peerList();
        String first = peers.substring(0, peers.indexOf(','));
        List<String> copies = new ArrayList<>(List.of(
                withoutChecksum(text).replace(peers, first),
                withoutChecksum(text).replace(peers, peers + ", "),
                withoutChecksum(text) + "peers = " + first,
                text.replace("=", "=3D")));
        for (int length = 0; length < peers.length(); length++) {
            copies.add(text.replace(peers, peers.substring(0, length)));
        }
        for (String changed : copies) {
            Path copy = Files.writeString(directory.resolve("copy"), changed);
            assertThatThrownBy(() -> SetupFile.read(copy)).hasMessageContaining(INCOMPLETE);
        }
    }

    /** The format up to release 1.10.0. */
    private static String withoutChecksum(String text) {
        return text.replaceFirst("checksum = .*\n", "");
    }
}
