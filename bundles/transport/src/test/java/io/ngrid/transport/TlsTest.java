package io.ngrid.transport;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ngrid.api.NodeId;
import io.ngrid.api.Tls;
import io.ngrid.api.TlsVerify;
import io.ngrid.spi.message.ClientRequest;
import io.ngrid.spi.message.SnapshotChunk;
import io.ngrid.spi.transport.Refusal;
import io.ngrid.spi.transport.Transport;
import io.ngrid.testkit.Timeouts;
import io.ngrid.transport.tls.Certificates;
import io.ngrid.transport.wire.Refused;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Accepted and rejected connections with real certificates. */
@Tag("hosts")
class TlsTest {
    private static final Duration TIMEOUT = Timeouts.HANG;

    private final List<TestTransport> endpoints = new ArrayList<>();

    private TestTransport start(TestTransport.Builder builder) throws IOException {
        TestTransport endpoint = builder.start();
        endpoints.add(endpoint);
        return endpoint;
    }

    @AfterEach
    void closeAll() {
        endpoints.forEach(TestTransport::close);
    }

    private static Tls own(String node) {
        return Certificates.tls(Certificates.HOME, node);
    }

    private static boolean usesTls(TestTransport a, TestTransport b) {
        PeerState peer = a.transport.peer(b.id);
        return peer != null
                && !peer.connections().isEmpty()
                && peer.connections().stream().allMatch(connection -> connection.peerCertificates() != null);
    }

    private static void awaitConnected(TestTransport a, TestTransport b) {
        await().atMost(TIMEOUT).until(() -> a.isConnectedTo(b) && b.isConnectedTo(a));
    }

    @Test
    void connectsWithCertificatesFromSameAuthority() throws Exception {
        TestTransport a = start(TestTransport.named("node-1").tls(own("node-1")));
        TestTransport b = start(TestTransport.named("node-2").tls(own("node-2")).peer(a.port()));
        awaitConnected(a, b);
        assertThat(usesTls(a, b) && usesTls(b, a)).isTrue();

        byte[] large = new byte[3 << 20];
        large[large.length - 1] = 7;
        assertThat(a.send(b, new ClientRequest(large))).isTrue();
        await().atMost(TIMEOUT).until(() -> b.received.size() == 1);
        assertThat(((ClientRequest) b.received.get(0)).body()).isEqualTo(large);
        assertThat(a.refused).isEmpty();
        assertThat(b.refused).isEmpty();
    }

    @Test
    void snapshotConnectionUsesTls() throws Exception {
        TestTransport a = start(TestTransport.named("node-1").tls(own("node-1")));
        TestTransport b = start(TestTransport.named("node-2").tls(own("node-2")).peer(a.port()));
        awaitConnected(a, b);
        assertThat(a.send(b, SnapshotConnectionTest.chunk(1))).isTrue();
        await().atMost(TIMEOUT).until(() -> b.received.stream().anyMatch(SnapshotChunk.class::isInstance));
        assertThat(a.transport.connections()).isEqualTo(2);
        assertThat(usesTls(a, b) && usesTls(b, a)).isTrue();
    }

    /** Asserts that both ends report the cause, and that neither reveals anything about its cluster. */
    private void assertRejected(Tls client, Tls server, String serverError, String clientError) throws Exception {
        TestTransport a = start(TestTransport.named("node-1").tls(server));
        TestTransport b = start(TestTransport.named("node-2").tls(client).peer(a.port()));
        await().atMost(TIMEOUT).until(() -> !a.refused.isEmpty() && !b.refused.isEmpty());
        for (TestTransport endpoint : List.of(a, b)) {
            assertThat(endpoint.refused).allSatisfy(refusal -> {
                assertThat(refusal.kind()).isEqualTo(Refusal.Kind.TLS);
                assertThat(refusal.voters()).isEmpty();
                assertThat(refusal.cluster()).isNull();
            });
            assertThat(endpoint.connected).isEmpty();
            assertThat(endpoint.resolved).isEmpty();
            assertThat(endpoint.transport.peers()).isEmpty();
        }
        assertThat(a.refused.get(0).message()).contains(serverError);
        assertThat(b.refused.get(0).message()).contains(clientError);
    }

    @Test
    void rejectsClientWithExpiredCertificate() throws Exception {
        assertRejected(own("expired"), own("node-1"), "CN=expired has expired", "CN=expired, which has expired");
    }

    @Test
    void rejectsServerWithExpiredCertificate() throws Exception {
        assertRejected(own("node-2"), own("expired"), "CN=expired, which has expired", "CN=expired has expired");
    }

    @Test
    void rejectsClientFromUntrustedAuthority() throws Exception {
        Tls foreign = Certificates.tls(Certificates.FOREIGN, "node-2");
        Tls trusting = new Tls(
                foreign.certificate(),
                foreign.key(),
                own("node-2").trusted(),
                null,
                TlsVerify.ADDRESS,
                List.of(),
                List.of());
        assertRejected(
                trusting,
                own("node-1"),
                "no authority in tls.trusted vouches for it",
                "must be in tls.trusted on that node");
    }

    @Test
    void rejectsServerFromUntrustedAuthority() throws Exception {
        assertRejected(
                own("node-2"),
                Certificates.tls(Certificates.FOREIGN, "node-2"),
                "must be in tls.trusted on that node",
                "no authority in tls.trusted vouches for it");
    }

    @Test
    void rejectsServerWithCertificateForAnotherAddress() throws Exception {
        String message = "CN=elsewhere is for 192.0.2.1, db.example, and not for 127.0.0.1";
        assertRejected(own("node-2"), own("elsewhere"), message, message);
    }

    @Test
    void rejectsClientWithCertificateForAnotherAddress() throws Exception {
        String message = "CN=elsewhere is for 192.0.2.1, db.example, and not for 127.0.0.1";
        assertRejected(own("elsewhere"), own("node-1"), message, message);
    }

    @Test
    void nodeIdVerificationIgnoresAddress() throws Exception {
        Tls elsewhere = Certificates.tls(Certificates.HOME, "elsewhere", TlsVerify.NODE_ID);
        Tls two = Certificates.tls(Certificates.HOME, "node-2", TlsVerify.NODE_ID);
        TestTransport a = start(TestTransport.named("elsewhere").tls(elsewhere));
        TestTransport b = start(TestTransport.named("node-2").tls(two).peer("elsewhere@127.0.0.1:" + a.port()));
        awaitConnected(a, b);

        TestTransport impostor = start(TestTransport.named("node-3").tls(two).peer(a.port()));
        await().atMost(TIMEOUT).until(() -> !a.refused.isEmpty() && !impostor.refused.isEmpty());
        assertThat(a.refused.get(0).message()).contains("CN=node-2 does not belong to node-3");
        assertThat(impostor.refused.get(0).message()).isEqualTo(a.refused.get(0).message());
        assertThat(impostor.connected).isEmpty();
    }

    @Test
    void plaintextClientLearnsOnlyThatTlsIsRequired() throws Exception {
        TestTransport a = start(TestTransport.named("node-1").tls(own("node-1")));
        try (StubPeer stub = StubPeer.connect(a.port())) {
            stub.send(StubPeer.handshake("node-2", 7400));
            Refused refused = stub.read(Refused.class);
            assertThat(refused.kind()).isEqualTo(Refusal.Kind.MAGIC);
            assertThat(refused.node()).isEqualTo(new NodeId("-"));
            assertThat(refused.cluster()).isNull();
            assertThat(refused.voters()).isEmpty();
            assertThat(refused.reason()).contains("TLS is required", "tls.certificate");
        }
        await().atMost(TIMEOUT).until(() -> a.refused.size() == 1);
        assertThat(a.transport.failedHandshakes()).isEqualTo(1);
    }

    @Test
    void doesNotFallBackToPlaintext() throws Exception {
        TestTransport plain = start(TestTransport.named("node-1"));
        TestTransport b = start(TestTransport.named("node-2").tls(own("node-2")).peer(plain.port()));
        await().atMost(TIMEOUT).until(() -> !plain.refused.isEmpty() && !b.refused.isEmpty());
        assertThat(plain.refused.get(0).message()).contains("this node has no certificate: set tls.certificate");
        assertThat(b.refused.get(0).message()).contains("responds without TLS");
        assertThat(plain.connected).isEmpty();
    }

    /** Follows the operator's procedure, one node at a time. The nodes can connect at every step. */
    @Test
    void migratesToTlsNodeByNode() throws Exception {
        TestTransport one = start(TestTransport.named("node-1"));
        TestTransport two = start(TestTransport.named("node-2").peer(one.port()));
        awaitConnected(one, two);
        int port = one.port();

        two.close();
        TestTransport twoBoth = start(
                TestTransport.named("node-2").tls(own("node-2")).insecure().peer(port));
        awaitConnected(one, twoBoth);
        assertThat(usesTls(one, twoBoth)).isFalse();
        assertThat(twoBoth.refused).isEmpty();

        one.close();
        TestTransport oneBoth = start(
                TestTransport.named("node-1").port(port).tls(own("node-1")).insecure());
        awaitConnected(oneBoth, twoBoth);
        assertThat(usesTls(oneBoth, twoBoth)).isTrue();

        twoBoth.close();
        TestTransport twoOnly =
                start(TestTransport.named("node-2").tls(own("node-2")).peer(port));
        awaitConnected(oneBoth, twoOnly);
        oneBoth.close();
        TestTransport oneOnly = start(TestTransport.named("node-1").port(port).tls(own("node-1")));
        awaitConnected(oneOnly, twoOnly);
        assertThat(usesTls(oneOnly, twoOnly)).isTrue();
    }

    /**
     * Both authorities are trusted during the rotation, so no connection is lost. The files are reloaded every 10 s.
     */
    @Test
    void rotatesCertificatesAndAuthorityWithoutRestart(@TempDir Path files) throws Exception {

        Tls one = Certificates.copy(Certificates.HOME.resolve("node-1"), files.resolve("one"));
        Tls two = Certificates.copy(Certificates.HOME.resolve("node-2"), files.resolve("two"));
        TestTransport a = start(TestTransport.named("node-1").tls(one));
        TestTransport b = start(TestTransport.named("node-2").tls(two).peer(a.port()));
        Tls late = Certificates.copy(Certificates.HOME.resolve("node-2"), files.resolve("late"));
        TestTransport left = start(TestTransport.named("node-3").tls(late).peer(a.port()));
        awaitConnected(a, b);
        awaitConnected(a, left);

        Path other = Certificates.FOREIGN.resolve("node-2");
        String both = Files.readString(other.resolve("trusted.pem")) + Files.readString(one.trusted());
        Files.writeString(one.trusted(), both);
        Files.writeString(two.trusted(), both);
        Files.writeString(late.trusted(), both);
        Certificates.replace(other, files.resolve("one"));
        Certificates.replace(other, files.resolve("two"));
        await().atMost(TIMEOUT).until(() -> {
            a.transport.reconnect(); // a new connection uses the most recently loaded files
            awaitConnected(a, b);
            awaitConnected(a, left);
            return isOfNewAuthority(a, b) && isOfNewAuthority(b, a);
        });

        long before = disconnects(b, a);
        Files.copy(other.resolve("trusted.pem"), one.trusted(), StandardCopyOption.REPLACE_EXISTING);
        Files.copy(other.resolve("trusted.pem"), two.trusted(), StandardCopyOption.REPLACE_EXISTING);
        await().atMost(TIMEOUT)
                .until(() -> left.refused.stream()
                        .anyMatch(refusal -> refusal.message().contains("tls.trusted on that node")));
        assertThat(a.isConnectedTo(left)).isFalse();
        assertThat(a.isConnectedTo(b)).isTrue();
        assertThat(disconnects(b, a)).isEqualTo(before);
    }

    /** [D3] */
    @Test
    void recoversFromThreadExhaustion(@TempDir Path files) throws Exception {
        AtomicBoolean exhausted = new AtomicBoolean(true);
        Set<String> failed = ConcurrentHashMap.newKeySet();
        // The factory fails, because an executor does not call an overridden Thread.start().
        Function<String, ThreadFactory> threads = purpose -> task -> {
            if (exhausted.get()) {
                failed.add(purpose);
                throw new OutOfMemoryError("unable to create native thread");
            }
            return new Thread(task);
        };
        Tls expired = Certificates.copy(Certificates.HOME.resolve("expired"), files.resolve("renewed"));
        TestTransport server = start(TestTransport.named("node-1")
                .tls(own("node-1"))
                .threads(threads.apply("handshake"))
                .electionTimeout(TestTransport.SHORT_TIMEOUT));
        TestTransport client =
                start(TestTransport.named("node-2").tls(own("node-2")).peer(server.port()));
        TestTransport renewed = start(TestTransport.named("node-3")
                .tls(expired)
                .threads(threads.apply("reload"))
                .electionTimeout(Duration.ofMillis(200)));
        TestTransport plain = start(TestTransport.named("node-4"));
        TestTransport byName = start(
                TestTransport.named("node-5").peer("localhost:" + plain.port()).threads(threads.apply("lookup")));
        await().atMost(TIMEOUT).until(() -> failed.containsAll(List.of("handshake", "reload", "lookup")));

        exhausted.set(false);

        awaitConnected(server, client);
        awaitConnected(plain, byName);
        assertThat(List.of(server, client, byName))
                .allSatisfy(endpoint -> assertThat(endpoint.refused).isEmpty());
        Certificates.replace(Certificates.HOME.resolve("node-1"), files.resolve("renewed"));
        awaitConnected(
                renewed, start(TestTransport.named("node-6").tls(own("node-2")).peer(renewed.port())));
    }

    private static long disconnects(TestTransport other, TestTransport endpoint) {
        return endpoint.disconnected.stream().filter(other.member()::equals).count();
    }

    private static boolean isOfNewAuthority(TestTransport a, TestTransport b) throws IOException {
        PeerState peer = a.transport.peer(b.id);
        Connection open = peer == null ? null : peer.open();
        return open != null
                && open.peerCertificates() != null
                && !open.peerCertificates()
                        .certificate()
                        .getIssuerX500Principal()
                        .equals(Certificates.authority());
    }

    @Test
    void transportWithoutThreadOffloadsTlsTasks() throws Exception {
        TestTransport a = start(TestTransport.named("node-1").tls(own("node-1")));
        TestTransport b =
                TestTransport.named("node-2").tls(own("node-2")).peer(a.port()).notStarted();
        Transport.IoLoop ioLoop = b.transport.startOnCurrentThread();
        try {
            while (!b.isConnectedTo(a) || !a.isConnectedTo(b)) {
                ioLoop.run(TimeUnit.MILLISECONDS.toNanos(10));
            }
            assertThat(Thread.getAllStackTraces().keySet())
                    .extracting(Thread::getName)
                    .contains("ngrid-node-2-tls")
                    .doesNotContain("ngrid-node-2-io");
        } finally {
            b.close();
        }
    }
}
