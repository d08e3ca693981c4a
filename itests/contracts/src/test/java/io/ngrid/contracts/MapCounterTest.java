package io.ngrid.contracts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ngrid.api.AtomicResult;
import io.ngrid.api.Codecs;
import io.ngrid.api.Delivery;
import io.ngrid.api.DistributedMap;
import io.ngrid.api.Expiry;
import io.ngrid.api.Versioned;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** Counters, and {@code touch}. */
class MapCounterTest extends Contract {
    @Case(map = "addAndGet(Object,long)")
    void concurrentAdditionsReturnEachSumOnce() {
        DistributedMap<String, String> other = peer.map(name, Codecs.string(), Codecs.string());
        CompletableFuture<List<Long>> theirs = CompletableFuture.supplyAsync(
                () -> Stream.generate(() -> other.addAndGet("k", -1)).limit(10).toList());
        List<Long> sums = new ArrayList<>(
                Stream.generate(() -> map.addAndGet("k", -1)).limit(10).toList());
        sums.addAll(theirs.join());

        assertThat(sums)
                .containsExactlyInAnyOrderElementsOf(
                        LongStream.range(-20, 0).boxed().toList());
        assertThat(map.get("k")).isEqualTo("-20");
    }

    @Case(map = "addAndGet(Object,long,Expiry) adding(Object,long,Expiry) touch(Object,Duration)")
    void expiryIsSetOrKept() {
        map.addAndGet("kept", 1);
        map.addAndGet("kept", 1, Expiry.keepOrAfter(BRIEF));
        Versioned<String> before = map.getVersioned("kept");
        assertThat(map.touch("kept", HOUR)).isTrue();
        map.addAndGet("set", 1, Expiry.after(BRIEF));
        node.atomically(map.adding("step", 1, Expiry.after(BRIEF)));
        map.put("touched", "v");
        assertThat(map.touch("touched", BRIEF)).isTrue();
        assertThat(map.touch("absent", HOUR)).isFalse();

        afterExpiry(() -> assertThat(map.keySet()).containsExactly("kept"));
        assertThat(map.getVersioned("kept")).isEqualTo(before);
        assertAllThrow(IllegalArgumentException.class, () -> map.touch("kept", Duration.ZERO));
    }

    @Case(map = "adding(Object,long)")
    void failedAdditionChangesNothing() throws InterruptedException {
        Map<String, String> stored = Map.of("max", String.valueOf(Long.MAX_VALUE), "text", "1.5");
        map.putAll(stored);
        queue.add("payment");
        Delivery<String> delivery = receive().get(0);

        for (String key : stored.keySet()) {
            assertThatThrownBy(() -> map.addAndGet(key, 1))
                    .isInstanceOf(ArithmeticException.class)
                    .hasMessageContainingAll(key, name);
            assertAllThrow(ArithmeticException.class, () -> delivery.ackWith(map.adding("n", 1), map.adding(key, 1)));
        }

        assertThat(Map.copyOf(map)).isEqualTo(stored);
        assertThat(delivery.ackWith(map.adding("n", 2), map.adding("n", 3))).isEqualTo(AtomicResult.DONE);
        assertThat(map.get("n")).isEqualTo("5");
    }

    @Case(map = "addAndGet(Object,long) adding(Object,long)")
    void otherCodecsAreRefused() {
        DistributedMap<String, byte[]> binary = map(name + "-bytes", Codecs.bytes());

        assertAllThrow(
                UnsupportedOperationException.class, () -> binary.addAndGet("k", 1), () -> binary.adding("k", 1));
    }
}
