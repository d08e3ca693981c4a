package io.ngrid.itests.processes;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ngrid.api.Codecs;
import io.ngrid.api.Delivery;
import io.ngrid.api.DeliverySettings;
import io.ngrid.api.DistributedQueue;
import io.ngrid.api.NGridNode;
import io.ngrid.api.OfferOptions;
import io.ngrid.api.QueueSettings;
import io.ngrid.spi.gateway.GatewayDelivery;
import io.ngrid.spi.gateway.GatewayHost;
import io.ngrid.spi.gateway.GatewayNode;
import io.ngrid.spi.gateway.Mark;
import io.ngrid.spi.gateway.Settlement;
import io.ngrid.spi.gateway.StepResult;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;

/** The data that feature level 11 adds to the {@link MessagingFixture}, and its probe. It is also written twice. */
final class GatewayFixture {
    private final GatewayNode gateway;
    private final String prefix;
    private final String name;

    GatewayFixture(NGridNode node, String prefix) {
        this.gateway = ((GatewayHost) node).gateway();
        this.prefix = prefix;
        this.name = prefix + "-gateway";
    }

    void write() throws InterruptedException {
        DistributedQueue<byte[]> queue = gateway.queue(
                QueueSettings.of(name, "bytes")
                        .with(DeliverySettings.UNSET
                                .withRedeliveryDelay(Duration.ofSeconds(2))
                                .withRedeliveryDelayMax(Duration.ofMinutes(3))
                                .withDeadLetterExpired(true)
                                .withPolicy(prefix + "-*")),
                Codecs.bytes());
        queue.offer("expired in the queue".getBytes(UTF_8), OfferOptions.NONE.withTimeToLive(Duration.ofMillis(1)));
        await().atMost(PlainCluster.LONG).until(() -> !queue.deadLetters(0, 1).isEmpty());
        queue.add("expired in a client".getBytes(UTF_8));
        settle(queue, Settlement.Kind.EXPIRE);
        send(name + ".dlq", "sent dead letter");
        send(name, "lost");
        settle(queue, Settlement.Kind.INTERRUPT);
        settle(queue, Settlement.Kind.LOSE);
        assertThat(gateway.fence(mark("never sent"))).isEqualTo(Mark.Outcome.FENCED);
    }

    /** Marks are absent, because the cluster forgets them within minutes. The hashes of the log cover them. */
    List<String> probe() throws InterruptedException {
        List<String> lines = new ArrayList<>();
        DeliverySettings settings = gateway.origin(name + ".dlq").orElseThrow().deliveries();
        lines.add("conventions " + name + " redelivery.delay=" + settings.redeliveryDelay() + " redelivery.delay.max="
                + settings.redeliveryDelayMax() + " dead.letter.expired=" + settings.deadLetterExpired() + " policy="
                + settings.policy());
        Delivery<byte[]> lost = receive(gateway.queue(name, Codecs.bytes()));
        lines.add("losses " + name + " " + lostDeliveries(lost) + " attempt=" + lost.attempt());
        lost.ack();
        gateway.subscriptions().stream()
                .filter(subscription -> subscription.name().startsWith(prefix))
                .map(subscription -> "provenance " + subscription.name() + " " + subscription.provenance())
                .sorted()
                .forEach(lines::add);
        return lines;
    }

    /** The probe also runs with the jars of release 1.6.0, in which the method has another name. */
    private static Object lostDeliveries(Delivery<byte[]> delivery) {
        try {
            return Stream.of(GatewayDelivery.class.getMethods())
                    .filter(method -> method.getName().matches("lostDeliveries|losses"))
                    .findFirst()
                    .orElseThrow()
                    .invoke(delivery);
        } catch (ReflectiveOperationException e) {
            throw new LinkageError("The lost deliveries cannot be read", e);
        }
    }

    private void send(String queue, String text) {
        var offer = gateway.queue(queue, Codecs.bytes())
                .offering(text.getBytes(UTF_8), OfferOptions.NONE.withHeader("sender", "client"));
        assertThat(gateway.step(List.of(offer), Map.of(queue, "bytes"), List.of(mark(text)), null)
                        .join())
                .isInstanceOf(StepResult.Committed.class);
    }

    private void settle(DistributedQueue<byte[]> queue, Settlement.Kind kind) throws InterruptedException {
        Settlement settlement = new Settlement(receive(queue), kind, Duration.ZERO, "");
        assertThat(gateway.settle(name, List.of(settlement), false).join()).allMatch(Settlement.Result::applied);
    }

    private Mark mark(String stream) {
        return new Mark(UUID.nameUUIDFromBytes((prefix + stream).getBytes(UTF_8)), 1);
    }

    private static Delivery<byte[]> receive(DistributedQueue<byte[]> queue) throws InterruptedException {
        return queue.receive(PlainCluster.LONG, Delivery.MAX_LEASE).orElseThrow();
    }
}
