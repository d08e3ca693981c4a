package io.ngrid.storage.checkpoint;

import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.storage.checkpoint.DeferredReleases.Range;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class DeferredReleasesTest {
    private final DeferredReleases deferred = new DeferredReleases();

    @Test
    void returnsEveryBodyOnceAndInOrder() {
        Random random = new Random(1);
        Deque<List<Long>> expected = new ArrayDeque<>();
        long queue = 1;
        long next = 1;
        for (int step = 0; step < 20_000; step++) {
            if (random.nextBoolean()) {
                queue = random.nextLong() >> random.nextInt(64);
                next = random.nextLong() >>> (2 + random.nextInt(62));
            }
            long first = next;
            for (int count = 1 + random.nextInt(4); count > 0; count--) {
                expected.add(List.of(queue, next++));
            }
            deferred.add(queue, first, next - 1);
            if (random.nextInt(3) == 0) {
                take(1 + random.nextInt(5), expected);
            }
        }
        while (!expected.isEmpty()) {
            take(3, expected);
        }
        assertThat(deferred.take(1)).isNull();
    }

    private void take(int maxBodies, Deque<List<Long>> expected) {
        Range range = deferred.take(maxBodies);
        assertThat(range.last() - range.first()).isBetween(0L, maxBodies - 1L);
        for (long sequence = range.first(); sequence <= range.last(); sequence++) {
            assertThat(List.of(range.queue(), sequence)).isEqualTo(expected.remove());
        }
    }

    @Test
    void aScatteredBodyTakesAFewBytes() {
        for (long sequence = 0; sequence < 200_000; sequence += 2) {
            deferred.add(1_000_000, sequence, sequence);
        }
        assertThat(deferred.bytes()).isLessThan(4 * 100_000);
    }
}
