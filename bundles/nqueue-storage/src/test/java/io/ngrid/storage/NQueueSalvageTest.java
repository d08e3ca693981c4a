package io.ngrid.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ngrid.api.ConfigurationException;
import io.ngrid.spi.storage.CorruptionException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Salvages standalone queues from damaged real files. */
class NQueueSalvageTest {
    private static final NQueueOptions OPTIONS =
            NQueueOptions.defaults().with(NQueueOptions.Durability.OS).withSizes(8 << 10, 64 << 10);
    private static final int COUNT = 400;
    private static final long RELEASED = 200;

    @TempDir
    Path directory;

    private final List<Long> read = new ArrayList<>();

    @BeforeEach
    void fill() throws IOException {
        try (NQueue queue = NQueue.open(directory, OPTIONS)) {
            LongStream.rangeClosed(1, COUNT).forEach(sequence -> queue.append(body(sequence)));
            queue.poll(10);
            queue.release(RELEASED);
        }
    }

    private static byte[] body(long sequence) {
        return ("<element " + sequence + ">").getBytes(StandardCharsets.UTF_8);
    }

    private SalvageReport salvage() throws IOException {
        read.clear();
        return NQueue.salvage(directory, element -> {
            assertThat(element.body()).isEqualTo(body(element.sequence()));
            read.add(element.sequence());
        });
    }

    private List<Path> segments() throws IOException {
        try (Stream<Path> files = Files.list(directory.resolve("segments"))) {
            return files.sorted().toList();
        }
    }

    private void damage(long sequence) throws IOException {
        for (Path file : segments()) {
            String text = Files.readString(file, StandardCharsets.ISO_8859_1);
            Files.writeString(
                    file, text.replace(" " + sequence + ">", "!" + sequence + ">"), StandardCharsets.ISO_8859_1);
        }
    }

    @Test
    void damageInConsumedElementsLosesNothing() throws IOException {
        damage(5);
        damage(RELEASED);
        assertThatThrownBy(() -> NQueue.open(directory, OPTIONS))
                .isInstanceOf(CorruptionException.class)
                .hasMessageContaining("NQueue.salvage");
        assertThat(salvage()).isEqualTo(new SalvageReport(COUNT - 11, List.of(), false));
    }

    @Test
    void listsExactlyTheLostElements() throws IOException {
        for (long sequence : new long[] {10, 11, 12, COUNT}) {
            damage(sequence);
        }
        assertThat(salvage().lost())
                .containsExactly(new SalvageReport.Range(11, 12), new SalvageReport.Range(COUNT, COUNT));
    }

    @Test
    void withoutTheCursorConsumedElementsReturn() throws IOException {
        Files.delete(directory.resolve("cursor"));
        assertThat(salvage().isComplete()).isFalse();
        assertThat(read).hasSize(COUNT);
        assertThat(directory.resolve("cursor")).doesNotExist();
    }

    @Test
    void refusesAnOpenQueue() throws IOException {
        try (NQueue queue = NQueue.open(directory, OPTIONS)) {
            assertThatThrownBy(this::salvage).isInstanceOf(ConfigurationException.class);
            assertThat(queue.size()).isEqualTo(COUNT - 11);
        }
    }

    @Test
    void everyElementIsEitherReadOrListed() throws IOException {
        List<Path> files = segments();
        for (int seed = 0; seed < Integer.getInteger("salvage.seeds", 60); seed++) {
            Random random = new Random(seed * 7919L);
            Path file = files.get(random.nextInt(files.size()));
            byte[] original = Files.readAllBytes(file);
            byte[] bytes = original.clone();
            int at = random.nextInt(bytes.length);
            Arrays.fill(bytes, at, Math.min(bytes.length, at + random.nextInt(500)), (byte) 0);
            switch (seed % 3) {
                case 0 -> Files.write(file, bytes);
                case 1 -> Files.write(file, Arrays.copyOf(bytes, at));
                default -> Files.delete(file);
            }
            List<Long> all = new ArrayList<>();
            for (SalvageReport.Range range : salvage().lost()) {
                LongStream.rangeClosed(range.first(), Math.min(range.last(), COUNT))
                        .forEach(all::add);
            }
            assertThat(all).as("seed %d", seed).hasSizeLessThan(seed % 3 == 0 ? 10 : 120);
            all.addAll(read);
            all.sort(null);
            assertThat(all)
                    .as("seed %d", seed)
                    .isEqualTo(LongStream.rangeClosed(11, COUNT)
                            .filter(sequence -> sequence != RELEASED)
                            .boxed()
                            .toList());
            Files.write(file, original);
        }
    }
}
