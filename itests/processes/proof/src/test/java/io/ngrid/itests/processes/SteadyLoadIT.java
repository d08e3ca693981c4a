package io.ngrid.itests.processes;

import static io.ngrid.itests.processes.PlainCluster.LONG;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ngrid.demo.Comparison;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** A continuous producer and consumer on nodes with a small heap. Pauses of the apply lane are printed. */
@Tag("proof")
class SteadyLoadIT {
    private static final long MIB = 1 << 20;
    private static final int ELEMENT_BYTES = 32_000;
    private static final Duration SAMPLE = Duration.ofSeconds(5);
    private static final int SAMPLES = 22;
    private static final int WARM_UP_SAMPLES = 6;

    /** Maximum number of samples between a change and the next checkpoint. */
    private static final int CHECKPOINT = 6;

    /**
     * The heap after a collection varies with the bodies that await a checkpoint, so medians are compared. A leak would
     * grow with the total amount offered.
     */
    private static final long MAX_HEAP_GROWTH = 8 * MIB;

    private static final long SEGMENT = 64 * MIB;

    /** Log segments: one retained, one active, one preallocated, and one that the last checkpoint does not cover. */
    private static final long MAX_DISK = 4 * SEGMENT + SEGMENT / 2;

    @RegisterExtension
    final PlainCluster cluster = new PlainCluster(List.of("-Xmx96m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1"));

    /** The largest heap and disk usage of the three nodes, and the queue's backlog, since the consumer may lag. */
    private record Sample(long heap, long disk, long waiting) {}

    @Test
    void H38_heapAndDiskStayFlatUnderASteadyProducerAndConsumer() {
        cluster.startAll();
        PlainProcess leader = cluster.awaitLeader(LONG);
        PlainProcess consumer = cluster.others(leader).get(0);
        consumer.send("consume " + cluster.path("taken"));
        cluster.others(leader).get(1).send("produce " + cluster.path("offered") + " 4 1000000 10 " + ELEMENT_BYTES);
        List<Sample> samples = new ArrayList<>();
        for (int i = 0; i < SAMPLES; i++) {
            if (i == WARM_UP_SAMPLES) {
                cluster.nodes().forEach(InstrumentedLanes.Report::of);
            }
            long atLeast = (i + 1) * MAX_DISK / SAMPLES; // a slow machine takes longer but transfers the same amount
            await().pollDelay(SAMPLE)
                    .atMost(LONG)
                    .until(() -> (long) cluster.ledger("taken").elements("ok").size() * ELEMENT_BYTES > atLeast);
            samples.add(sample());
        }
        List<InstrumentedLanes.Report> stops =
                cluster.nodes().stream().map(InstrumentedLanes.Report::of).toList();
        cluster.nodes().forEach(node -> node.send("stop"));
        await().atMost(LONG)
                .until(() -> cluster.ledger("offered").elements("end").size() == 4);

        int half = (WARM_UP_SAMPLES + SAMPLES) / 2;
        long earlyHeap = medianHeap(samples.subList(WARM_UP_SAMPLES, half));
        long lateHeap = medianHeap(samples.subList(half, SAMPLES));
        long lateDisk = maxDisk(samples, half, SAMPLES);
        long waited = maxBacklog(samples);
        long offered = cluster.ledger("offered").elements("ok").size() * ELEMENT_BYTES;
        Comparison comparison = Comparison.of(cluster.ledger("offered"), cluster.ledger("taken"));
        System.out.println("steady load: offered " + offered / MIB + " MiB, at most " + waited / MIB
                + " MiB waited, heap after collection " + earlyHeap / MIB + " then " + lateHeap / MIB
                + " MiB, disk "
                + maxDisk(samples, WARM_UP_SAMPLES, half) / MIB + " then " + lateDisk / MIB + " MiB");
        samples.forEach(
                each -> System.out.print(each.heap / MIB + "/" + each.disk / MIB + "/" + each.waiting / MIB + " "));
        System.out.println("(heap/disk/waiting of each sample)");
        stops.forEach(each -> System.out.println("steady load: apply lane stopped " + each));

        assertThat(lateHeap - earlyHeap).isLessThan(MAX_HEAP_GROWTH);
        assertThat(lateDisk).isLessThan(MAX_DISK);
        assertThat(stops)
                .allSatisfy(each -> assertThat(each.checkpoints().count())
                        .as("samples during checkpoints")
                        .isPositive());
        assertThat(comparison.duplicated()).isZero();
        assertThat(comparison.reordered()).isZero();
    }

    private Sample sample() {
        // read first, so that the backlog is not overestimated
        long offered = cluster.ledger("offered").elements("ok").size();
        long waiting = (offered - cluster.ledger("taken").elements("ok").size()) * ELEMENT_BYTES;
        return new Sample(
                cluster.nodes().stream()
                        .mapToLong(node -> Long.parseLong(node.query("heap")))
                        .max()
                        .orElseThrow(),
                cluster.nodes().stream()
                        .mapToLong(node -> bytesIn(cluster.directory().resolve(node.id())))
                        .max()
                        .orElseThrow(),
                waiting);
    }

    private static long medianHeap(List<Sample> samples) {
        return samples.stream()
                .map(Sample::heap)
                .sorted()
                .skip(samples.size() / 2)
                .findFirst()
                .orElseThrow();
    }

    private static long maxBacklog(List<Sample> samples) {
        return samples.stream().mapToLong(Sample::waiting).max().orElseThrow();
    }

    /** Disk usage without the backlog. An element stays on disk until the checkpoint after its removal. */
    private static long maxDisk(List<Sample> samples, int from, int to) {
        return IntStream.range(from, to)
                .mapToLong(i -> samples.get(i).disk - maxBacklog(samples.subList(i - CHECKPOINT, i + 1)))
                .max()
                .orElseThrow();
    }

    /** Tolerates files that the node deletes concurrently. */
    private static long bytesIn(Path directory) {
        AtomicLong bytes = new AtomicLong();
        try {
            Files.walkFileTree(directory, new SimpleFileVisitor<>() {
                @Override
                public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
                    bytes.addAndGet(
                            file.endsWith("reserve") ? 0 : attributes.size()); // the reserve file has a constant size
                    return FileVisitResult.CONTINUE;
                }

                @Override
                public FileVisitResult visitFileFailed(Path file, IOException e) throws IOException {
                    if (e instanceof NoSuchFileException) {
                        return FileVisitResult.CONTINUE;
                    }
                    throw e;
                }
            });
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return bytes.get();
    }
}
