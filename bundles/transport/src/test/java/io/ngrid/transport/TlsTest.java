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
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Connections with real certificates, and those that are refused. */
class TlsTest {
    private static final Duration SOON = Timeouts.HANG;

    private final List<Mate> mates = new ArrayList<>();

    private Mate start(Mate.Builder builder) throws IOException {
        Mate mate = builder.start();
        mates.add(mate);
        return mate;
    }

    @AfterEach
    void closeAll() {
        mates.forEach(Mate::close);
    }

    private static Tls own(String node) {
        return Certificates.tls(Certificates.HOME, node);
    }

    private static boolean isProtected(Mate a, Mate b) {
        PeerState neighbour = a.transport.neighbour(b.id);
        return neighbour != null
                && !neighbour.connections().isEmpty()
                && neighbour.connections().stream().allMatch(connection -> connection.peerCertificates() != null);
    }

    private static void awaitConnected(Mate a, Mate b) {
        await().atMost(SOON).until(() -> a.isConnectedTo(b) && b.isConnectedTo(a));
    }

    @Test
    void nodesWithCertificatesOfOneAuthorityConnect() throws Exception {
        Mate a = start(Mate.named("node-1").tls(own("node-1")));
        Mate b = start(Mate.named("node-2").tls(own("node-2")).peer(a.port()));
        awaitConnected(a, b);
        assertThat(isProtected(a, b) && isProtected(b, a)).isTrue();

        byte[] large = new byte[3 << 20];
        large[large.length - 1] = 7;
        assertThat(a.send(b, new ClientRequest(large))).isTrue();
        await().atMost(SOON).until(() -> b.received.size() == 1);
        assertThat(((ClientRequest) b.received.get(0)).body()).isEqualTo(large);
        assertThat(a.refused).isEmpty();
        assertThat(b.refused).isEmpty();
    }

    @Test
    void theConnectionForSnapshotsIsProtectedToo() throws Exception {
        Mate a = start(Mate.named("node-1").tls(own("node-1")));
        Mate b = start(Mate.named("node-2").tls(own("node-2")).peer(a.port()));
        awaitConnected(a, b);
        assertThat(a.send(b, BulkTest.piece(1))).isTrue();
        await().atMost(SOON).until(() -> b.received.stream().anyMatch(SnapshotChunk.class::isInstance));
        assertThat(a.transport.connections()).isEqualTo(2);
        assertThat(isProtected(a, b) && isProtected(b, a)).isTrue();
    }

    /** Both ends say why, the sentence names what is wrong, and neither has told the other anything. */
    private void refuses(Tls calling, Tls called, String there, String here) throws Exception {
        Mate a = start(Mate.named("node-1").tls(called));
        Mate b = start(Mate.named("node-2").tls(calling).peer(a.port()));
        await().atMost(SOON).until(() -> !a.refused.isEmpty() && !b.refused.isEmpty());
        for (Mate mate : List.of(a, b)) {
            assertThat(mate.refused).allSatisfy(refusal -> {
                assertThat(refusal.kind()).isEqualTo(Refusal.Kind.TLS);
                assertThat(refusal.voters()).isEmpty();
                assertThat(refusal.cluster()).isNull();
            });
            assertThat(mate.connected).isEmpty();
            assertThat(mate.resolved).isEmpty();
            assertThat(mate.transport.peers()).isEmpty();
        }
        assertThat(a.refused.get(0).message()).contains(there);
        assertThat(b.refused.get(0).message()).contains(here);
    }

    @Test
    void aCallerWithAnExpiredCertificateIsRefused() throws Exception {
        refuses(own("expired"), own("node-1"), "CN=expired has expired", "CN=expired, which has expired");
    }

    @Test
    void aCalledNodeWithAnExpiredCertificateIsRefused() throws Exception {
        refuses(own("node-2"), own("expired"), "CN=expired, which has expired", "CN=expired has expired");
    }

    @Test
    void aCallerOfAnotherAuthorityIsRefused() throws Exception {
        Tls foreign = Certificates.tls(Certificates.FOREIGN, "node-2");
        Tls trusting = new Tls(
                foreign.certificate(),
                foreign.key(),
                own("node-2").trusted(),
                null,
                TlsVerify.ADDRESS,
                List.of(),
                List.of());
        refuses(
                trusting,
                own("node-1"),
                "no authority in tls.trusted vouches for it",
                "has to be in tls.trusted there");
    }

    @Test
    void aCalledNodeOfAnotherAuthorityIsRefused() throws Exception {
        refuses(
                own("node-2"),
                Certificates.tls(Certificates.FOREIGN, "node-2"),
                "has to be in tls.trusted there",
                "no authority in tls.trusted vouches for it");
    }

    @Test
    void aCalledNodeWithTheCertificateOfAnotherAddressIsRefused() throws Exception {
        String sentence = "CN=elsewhere is for 192.0.2.1, db.example, and not for 127.0.0.1";
        refuses(own("node-2"), own("elsewhere"), sentence, sentence);
    }

    @Test
    void aCallerWithTheCertificateOfAnotherAddressIsRefused() throws Exception {
        String sentence = "CN=elsewhere is for 192.0.2.1, db.example, and not for 127.0.0.1";
        refuses(own("elsewhere"), own("node-1"), sentence, sentence);
    }

    @Test
    void whereTheIdIsAskedForTheAddressDoesNotCount() throws Exception {
        Tls elsewhere = Certificates.tls(Certificates.HOME, "elsewhere", TlsVerify.NODE_ID);
        Tls two = Certificates.tls(Certificates.HOME, "node-2", TlsVerify.NODE_ID);
        Mate a = start(Mate.named("elsewhere").tls(elsewhere));
        Mate b = start(Mate.named("node-2").tls(two).peer("elsewhere@127.0.0.1:" + a.port()));
        awaitConnected(a, b);

        Mate liar = start(Mate.named("node-3").tls(two).peer(a.port()));
        await().atMost(SOON).until(() -> !a.refused.isEmpty() && !liar.refused.isEmpty());
        assertThat(a.refused.get(0).message()).contains("CN=node-2 is not that of node-3");
        assertThat(liar.refused.get(0).message()).isEqualTo(a.refused.get(0).message());
        assertThat(liar.connected).isEmpty();
    }

    @Test
    void aCallerWithoutTlsLearnsOnlyThatItIsNeeded() throws Exception {
        Mate a = start(Mate.named("node-1").tls(own("node-1")));
        try (StubPeer stub = StubPeer.connect(a.port())) {
            stub.send(StubPeer.handshake("node-2", 7400));
            Refused refused = stub.read(Refused.class);
            assertThat(refused.kind()).isEqualTo(Refusal.Kind.MAGIC);
            assertThat(refused.node()).isEqualTo(new NodeId("-"));
            assertThat(refused.cluster()).isNull();
            assertThat(refused.voters()).isEmpty();
            assertThat(refused.reason()).contains("only connections with TLS", "tls.certificate");
        }
        await().atMost(SOON).until(() -> a.refused.size() == 1);
        assertThat(a.transport.failedHandshakes()).isEqualTo(1);
    }

    @Test
    void aNodeWithoutTlsIsNotCalledWithoutIt() throws Exception {
        Mate plain = start(Mate.named("node-1"));
        Mate b = start(Mate.named("node-2").tls(own("node-2")).peer(plain.port()));
        await().atMost(SOON).until(() -> !plain.refused.isEmpty() && !b.refused.isEmpty());
        assertThat(plain.refused.get(0).message()).contains("this node has none: set tls.certificate");
        assertThat(b.refused.get(0).message()).contains("answers without TLS");
        assertThat(plain.connected).isEmpty();
    }

    /** Each step as an operator does it: one node after the other, and at no time two nodes that cannot connect. */
    @Test
    void aClusterChangesToTlsNodeByNode() throws Exception {
        Mate one = start(Mate.named("node-1"));
        Mate two = start(Mate.named("node-2").peer(one.port()));
        awaitConnected(one, two);
        int port = one.port();

        two.close();
        Mate twoBoth = start(Mate.named("node-2").tls(own("node-2")).insecure().peer(port));
        awaitConnected(one, twoBoth);
        assertThat(isProtected(one, twoBoth)).isFalse();
        assertThat(twoBoth.refused).isEmpty();

        one.close();
        Mate oneBoth = start(Mate.named("node-1").port(port).tls(own("node-1")).insecure());
        awaitConnected(oneBoth, twoBoth);
        assertThat(isProtected(oneBoth, twoBoth)).isTrue();

        twoBoth.close();
        Mate twoOnly = start(Mate.named("node-2").tls(own("node-2")).peer(port));
        awaitConnected(oneBoth, twoOnly);
        oneBoth.close();
        Mate oneOnly = start(Mate.named("node-1").port(port).tls(own("node-1")));
        awaitConnected(oneOnly, twoOnly);
        assertThat(isProtected(oneOnly, twoOnly)).isTrue();
    }

    /** Both authorities are trusted for a while, so no connection is lost. The files are read every 10 s. */
    @Test
    void certificatesAndAuthorityChangeWithoutARestart(@TempDir Path files) throws Exception {

        Tls one = Certificates.copy(Certificates.HOME.resolve("node-1"), files.resolve("one"));
        Tls two = Certificates.copy(Certificates.HOME.resolve("node-2"), files.resolve("two"));
        Mate a = start(Mate.named("node-1").tls(one));
        Mate b = start(Mate.named("node-2").tls(two).peer(a.port()));
        Tls late = Certificates.copy(Certificates.HOME.resolve("node-2"), files.resolve("late"));
        Mate left = start(Mate.named("node-3").tls(late).peer(a.port()));
        awaitConnected(a, b);
        awaitConnected(a, left);

        Path other = Certificates.FOREIGN.resolve("node-2");
        String both = Files.readString(other.resolve("trusted.pem")) + Files.readString(one.trusted());
        Files.writeString(one.trusted(), both);
        Files.writeString(two.trusted(), both);
        Files.writeString(late.trusted(), both);
        Certificates.replace(other, files.resolve("one"));
        Certificates.replace(other, files.resolve("two"));
        await().atMost(SOON).until(() -> {
            a.transport.reconnect(); // each new connection shows what the files said last
            awaitConnected(a, b);
            awaitConnected(a, left);
            return isOfNewAuthority(a, b) && isOfNewAuthority(b, a);
        });

        long before = endsOf(b, a);
        Files.copy(other.resolve("trusted.pem"), one.trusted(), StandardCopyOption.REPLACE_EXISTING);
        Files.copy(other.resolve("trusted.pem"), two.trusted(), StandardCopyOption.REPLACE_EXISTING);
        await().atMost(SOON)
                .until(() ->
                        left.refused.stream().anyMatch(told -> told.message().contains("tls.trusted there")));
        assertThat(a.isConnectedTo(left)).isFalse();
        assertThat(a.isConnectedTo(b)).isTrue();
        assertThat(endsOf(b, a)).isEqualTo(before);
    }

    /** [D3] */
    @Test
    void lookupsHandshakesAndReloadsResumeAfterAShortageOfThreads(@TempDir Path files) throws Exception {
        AtomicBoolean exhausted = new AtomicBoolean(true);
        Set<String> failed = ConcurrentHashMap.newKeySet();
        // The factory fails, because from JDK 21 on an executor does not call an overridden Thread.start().
        Function<String, ThreadFactory> threads = purpose -> task -> {
            if (exhausted.get()) {
                failed.add(purpose);
                throw new OutOfMemoryError("unable to create native thread");
            }
            return new Thread(task);
        };
        Tls expired = Certificates.copy(Certificates.HOME.resolve("expired"), files.resolve("renewed"));
        Mate called = start(Mate.named("node-1")
                .tls(own("node-1"))
                .threads(threads.apply("handshake"))
                .electionTimeout(Mate.SHORT_TIMEOUT));
        Mate caller = start(Mate.named("node-2").tls(own("node-2")).peer(called.port()));
        Mate renewed = start(Mate.named("node-3")
                .tls(expired)
                .threads(threads.apply("reload"))
                .electionTimeout(Duration.ofMillis(200)));
        Mate plain = start(Mate.named("node-4"));
        Mate byName =
                start(Mate.named("node-5").peer("localhost:" + plain.port()).threads(threads.apply("lookup")));
        await().atMost(SOON).until(() -> failed.containsAll(List.of("handshake", "reload", "lookup")));

        exhausted.set(false);

        awaitConnected(called, caller);
        awaitConnected(plain, byName);
        assertThat(List.of(called, caller, byName))
                .allSatisfy(mate -> assertThat(mate.refused).isEmpty());
        Certificates.replace(Certificates.HOME.resolve("node-1"), files.resolve("renewed"));
        awaitConnected(renewed, start(Mate.named("node-6").tls(own("node-2")).peer(renewed.port())));
    }

    private static long endsOf(Mate other, Mate mate) {
        return mate.disconnected.stream().filter(other.member()::equals).count();
    }

    private static boolean isOfNewAuthority(Mate a, Mate b) throws IOException {
        PeerState neighbour = a.transport.neighbour(b.id);
        Connection open = neighbour == null ? null : neighbour.open();
        return open != null
                && open.peerCertificates() != null
                && !open.peerCertificates()
                        .certificate()
                        .getIssuerX500Principal()
                        .equals(Certificates.authority());
    }

    @Test
    void aTransportWithoutAThreadLeavesTheSlowStepsToOthers() throws Exception {
        Mate a = start(Mate.named("node-1").tls(own("node-1")));
        Mate b = Mate.named("node-2").tls(own("node-2")).peer(a.port()).notStarted();
        Transport.IoLoop sockets = b.transport.startOnCurrentThread();
        try {
            while (!b.isConnectedTo(a) || !a.isConnectedTo(b)) {
                sockets.run(TimeUnit.MILLISECONDS.toNanos(10));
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
