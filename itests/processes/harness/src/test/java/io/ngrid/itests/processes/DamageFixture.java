package io.ngrid.itests.processes;

import static io.ngrid.itests.processes.PlainCluster.LONG;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ngrid.api.Codecs;
import io.ngrid.api.Delivery;
import io.ngrid.api.DeliverySettings;
import io.ngrid.api.DistributedMap;
import io.ngrid.api.DistributedQueue;
import io.ngrid.api.HeldEntry;
import io.ngrid.api.LossPolicy;
import io.ngrid.api.NGridNode;
import io.ngrid.api.OfferOptions;
import io.ngrid.api.QueueSettings;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * The elements that feature level 13 sets aside [D7], and their probe. They have their own directory, because they make backups and exports
 * incomplete. It also has the owners [Q55] that the other directory cannot have: a renewal needs a short lease, and a release a clean stop.
 */
final class DamageFixture {
    static final List<String> QUEUES = List.of("polled", "received", "strict", "deleted", "repaired");
    static final String MAP = "owned";
    static final Duration LEASE = Duration.ofSeconds(10);

    private final NGridNode node;

    DamageFixture(NGridNode node) {
        this.node = node;
    }

    /** Inverts one bit of an element in the files of a queue. A second call repairs it. */
    static void flip(Path directory, String queue, int sequence) throws IOException {
        String rest = element(queue, sequence).substring(1);
        List<Path> segments;
        try (Stream<Path> files = Files.walk(directory.resolve("group-0/gen-1/queues"))) {
            segments = files.filter(Files::isRegularFile).toList();
        }
        int flipped = 0;
        for (Path segment : segments) {
            String content = Files.readString(segment, ISO_8859_1);
            int offset = content.indexOf(rest) - 1;
            if (offset >= 0) {
                try (RandomAccessFile file = new RandomAccessFile(segment.toFile(), "rw")) {
                    file.seek(offset);
                    file.write(content.charAt(offset) ^ 1);
                }
                flipped++;
            }
        }
        assertThat(flipped).as("files with element %d of %s", sequence, queue).isOne();
    }

    void write(String step) throws InterruptedException {
        switch (step) {
            case "released" -> map().hold("released", "until the node closes", Duration.ofHours(1));
            case "offer" -> offer();
            case "consume" -> consume();
            case "repaired" -> awaitDamaged("repaired", 0);
            case "renewed" -> renewed();
            case "tail" -> {
                assertThat(queue("deleted").admin().delete(1)).isTrue();
                assertThat(map().touch("touched", Duration.ofDays(1))).isTrue();
                queue("polled").add(element("polled", 6));
            }
            default -> throw new IllegalArgumentException(step);
        }
    }

    /** Deleting the damaged elements frees those that wait for them. */
    List<String> probe() {
        List<String> lines = new ArrayList<>();
        for (String name : QUEUES) {
            List<Long> damaged = damaged(name);
            lines.add(name + " damaged=" + damaged + " ready=" + drain(name));
            damaged.forEach(
                    sequence -> assertThat(queue(name).admin().delete(sequence)).isTrue());
            lines.add(name + " waiting=" + drain(name));
        }
        return lines;
    }

    private void offer() {
        for (String name : QUEUES) {
            for (int sequence = 1; sequence <= 5; sequence++) {
                boolean keyed = name.equals("polled") && sequence <= 2;
                OfferOptions options = keyed ? OfferOptions.NONE.withOrderingKey("key") : OfferOptions.NONE;
                queue(name).offer(element(name, sequence), options);
            }
        }
    }

    /** The consumers meet the first element of each queue, and return it. The leader finds the last one of "polled" itself. */
    private void consume() throws InterruptedException {
        assertThat(queue("polled").poll()).isEqualTo(element("polled", 3));
        Delivery<String> delivery =
                queue("received").receive(LONG, Delivery.MAX_LEASE).orElseThrow();
        assertThat(delivery.element()).isEqualTo(element("received", 2));
        delivery.ack();
        assertThat(drain("strict")).isEmpty();
        for (String name : List.of("deleted", "repaired")) {
            assertThat(queue(name).poll()).isEqualTo(element(name, 2));
        }
        QUEUES.forEach(name -> awaitDamaged(name, name.equals("polled") ? 2 : 1));
    }

    /** An entry outlives its lease only if a renewal has confirmed it. */
    private void renewed() {
        List<HeldEntry<String>> entries = List.of(
                map().hold("confirmed", "up", LEASE),
                map().hold("touched", "up", LEASE),
                map().hold("again", "up", LEASE, LossPolicy.HOLD_AGAIN));
        await().atMost(LONG)
                .during(LEASE.plusSeconds(1))
                .until(() -> entries.stream().allMatch(HeldEntry::isHeld) && map().size() == entries.size());
    }

    private void awaitDamaged(String name, int count) {
        await().atMost(LONG).until(() -> damaged(name).size() == count);
    }

    private List<Long> damaged(String name) {
        return NodeAccess.of(node).damagedElements(name).stream()
                .map(element -> element.sequence())
                .toList();
    }

    private List<String> drain(String name) {
        List<String> drained = new ArrayList<>();
        queue(name).drainTo(drained);
        return drained;
    }

    private static String element(String queue, int sequence) {
        return "<" + queue + " " + sequence + ">";
    }

    private DistributedQueue<String> queue(String name) {
        DeliverySettings settings = DeliverySettings.UNSET.withStrict(name.equals("strict"));
        return node.queue(QueueSettings.of(name, "string").with(settings), Codecs.string());
    }

    private DistributedMap<String, String> map() {
        return node.map(MAP, Codecs.string(), Codecs.string());
    }
}
