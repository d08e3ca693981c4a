package io.ngrid.transport;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ngrid.spi.callback.Uninterruptibly;
import io.ngrid.spi.message.ClientRequest;
import io.ngrid.testkit.Ports;
import io.ngrid.testkit.Timeouts;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class MeshTest {
    private static final Duration TIMEOUT = Timeouts.HANG;

    private final List<TestTransport> endpoints = new ArrayList<>();

    private TestTransport add(TestTransport endpoint) {
        endpoints.add(endpoint);
        return endpoint;
    }

    @AfterEach
    void closeAll() {
        closeTogether(endpoints);
    }

    private static void closeTogether(List<TestTransport> endpoints) {
        List<Thread> closers =
                endpoints.stream().map(endpoint -> new Thread(endpoint::close)).toList();
        closers.forEach(Thread::start);
        closers.forEach(closer -> Uninterruptibly.join(closer, 120, TimeUnit.SECONDS));
    }

    private static ClientRequest numbered(int number) {
        return new ClientRequest(ByteBuffer.allocate(4).putInt(number).array());
    }

    private static List<Integer> numbers(TestTransport endpoint) {
        return endpoint.received.stream()
                .map(message ->
                        ByteBuffer.wrap(((ClientRequest) message).body()).getInt())
                .toList();
    }

    @Test
    void deliversMessagesOnceAndInOrderBothWays() throws Exception {
        TestTransport a = add(TestTransport.named("node-1").start());
        TestTransport b = add(TestTransport.named("node-2").peer(a.port()).start());
        await().atMost(TIMEOUT).until(() -> a.isConnectedTo(b) && b.isConnectedTo(a));

        for (int i = 0; i < 2_000; i++) {
            assertThat(a.send(b, numbered(i))).isTrue();
            assertThat(b.send(a, numbered(-i))).isTrue();
        }

        await().atMost(TIMEOUT).until(() -> a.received.size() >= 2_000 && b.received.size() >= 2_000);
        assertThat(numbers(b))
                .isEqualTo(java.util.stream.IntStream.range(0, 2_000).boxed().toList());
        assertThat(numbers(a))
                .isEqualTo(java.util.stream.IntStream.range(0, 2_000)
                        .mapToObj(i -> -i)
                        .toList());
        assertThat(b.resolvedAt(a.port())).containsExactly(a.member());
        assertThat(a.transport.peers().get(0).framesIn()).isGreaterThanOrEqualTo(2_000);
    }

    @Test
    void discoversAllPeersFromOneSeed() throws Exception {
        TestTransport seed = add(TestTransport.named("node-1").start());
        for (int i = 2; i <= 5; i++) {
            add(TestTransport.named("node-" + i).peer(seed.port()).start());
        }
        await().atMost(TIMEOUT).until(() -> isFullMesh(endpoints));
    }

    @Test
    @Tag("slow")
    void H12_simultaneousStartFormsFullMeshWithOneConnectionPerPair() throws Exception {
        for (int round = 0; round < 100; round++) {
            List<TestTransport> five = startTogether(5);
            try {
                await().pollInterval(Duration.ofMillis(10)).atMost(TIMEOUT).untilAsserted(() -> {
                    for (TestTransport endpoint : five) {
                        assertThat(endpoint.transport.connections())
                                .as("%s", endpoint)
                                .isEqualTo(4);
                        assertThat(endpoint.transport.peers()).hasSize(4).allMatch(peer -> peer.connected());
                        assertThat(endpoint.resolved).hasSize(5);
                    }
                });
                for (TestTransport endpoint : five) {
                    assertThat(endpoint.connected).as("%s", endpoint).hasSize(4);
                    assertThat(endpoint.disconnected).as("%s", endpoint).isEmpty();
                    assertThat(endpoint.refused).as("%s", endpoint).isEmpty();
                }
            } finally {
                closeTogether(five);
            }
        }
    }

    /** Every node lists all nodes, including itself, so each pair connects from both ends concurrently. */
    private static List<TestTransport> startTogether(int count) throws Exception {
        int[] ports = Ports.free(count);
        List<TestTransport> endpoints = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            TestTransport.Builder builder =
                    TestTransport.named("node-" + (i + 1)).port(ports[i]);
            for (int port : ports) {
                builder.peer(port);
            }
            endpoints.add(builder.notStarted());
        }
        for (TestTransport endpoint : endpoints) {
            endpoint.transport.start();
        }
        return endpoints;
    }

    private static boolean isFullMesh(List<TestTransport> endpoints) {
        return endpoints.stream().allMatch(a -> endpoints.stream().allMatch(b -> a == b || a.isConnectedTo(b)));
    }
}
