package io.ngrid.itests.processes;

import io.ngrid.api.Codec;
import io.ngrid.api.Codecs;
import io.ngrid.api.DistributedMap;
import io.ngrid.api.DistributedQueue;
import io.ngrid.api.FullPolicy;
import io.ngrid.api.MapSettings;
import io.ngrid.api.NGridNode;
import io.ngrid.api.QueueSettings;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * The data of the {@link Release#FORMAT_1} fixtures. It is written in three steps, with a checkpoint after the first
 * and the second. Each step may run on another node or after a restart.
 */
final class Format1Fixture {
    /** Slightly more than two queue segments of 16 MiB, so that the first can become sparse. */
    private static final int LARGE = 36;

    private static final int LARGE_BYTES = 1 << 20;

    private final NGridNode node;

    Format1Fixture(NGridNode node) {
        this.node = node;
    }

    void write(String step) {
        switch (step) {
            case "first" -> first();
            case "second" -> second();
            case "third" -> third();
            case "take-large" -> large().poll();
            case "pass" -> fillLog();
            default -> throw new IllegalArgumentException(step);
        }
    }

    private void first() {
        text().addAll(IntStream.rangeClosed(1, 300).mapToObj(i -> "text " + i).toList());
        IntStream.rangeClosed(1, LARGE).forEach(i -> large().add(large(i)));
        wares(Wares.FIRST).addAll(Wares.first());
        IntStream.rangeClosed(1, 5).forEach(i -> bounded().offer("place " + i));
        IntStream.rangeClosed(1, 15).forEach(i -> newest().offer("news " + i));
        Map<String, String> entries = new HashMap<>();
        IntStream.rangeClosed(1, 200).forEach(i -> entries.put("key " + i, "value " + i));
        words().putAll(entries);
        IntStream.rangeClosed(1, 20).forEach(i -> bytes().put(new byte[] {(byte) i}, new byte[i]));
        List<Object> objects = Wares.first();
        IntStream.range(0, objects.size()).forEach(i -> objects().put(i, objects.get(i)));
        Wares.keys().forEach(key -> byObject().put(key, "found"));
    }

    private void second() {
        text().pollBatch(100);
        text().poll();
        large().pollBatch(LARGE / 2);
        wares(Wares.ALL).addAll(Wares.later());
        bounded().poll();
        bounded().offerAll(List.of("two", "more")); // does not fit
        newest().offer("news 16");
        IntStream.rangeClosed(50, 80).forEach(i -> words().remove("key " + i));
        words().replace("key 1", "value 1", "value one");
        words().putIfAbsent("key 2", "never");
        bytes().clear();
        bytes().put(new byte[0], new byte[] {1, 2, 3});
        node.queue("empty", Codecs.bytes()).clear();
    }

    /** Idempotent for the maps, provided that every key still encodes to its stored bytes. */
    private void third() {
        text().offerAll(List.of("behind", "the", "checkpoint", ""));
        text().pollBatch(10);
        wares(Wares.ALL).offerAll(Wares.first());
        wares(Wares.ALL).pollBatch(7);
        newest().offerAll(List.of("news 17", "news 18"));
        words().put("ключ", "значение");
        words().remove("key 3");
        objects().put(-1L, Wares.later().get(0));
        Map<Object, String> found = new HashMap<>();
        Wares.keys().forEach(key -> found.put(key, "found"));
        byObject().putAll(found);
    }

    /** Writes enough to the log to trigger a checkpoint. */
    private void fillLog() {
        DistributedQueue<byte[]> queue = node.queue("passing", Codecs.bytes());
        for (int i = 0; i < 10; i++) {
            queue.add(new byte[7 << 20]);
            queue.remove();
        }
    }

    private DistributedQueue<String> text() {
        return node.queue("text", Codecs.string());
    }

    private DistributedQueue<byte[]> large() {
        return node.queue("large", Codecs.bytes());
    }

    private static byte[] large(int number) {
        byte[] element = new byte[LARGE_BYTES];
        element[number] = (byte) number;
        element[LARGE_BYTES - 1] = -1;
        return element;
    }

    private DistributedQueue<Object> wares(List<Class<?>> classes) {
        return node.queue(
                new QueueSettings("wares", "kryo", names(classes), Long.MAX_VALUE, FullPolicy.REJECT), kryo(classes));
    }

    private DistributedQueue<String> bounded() {
        return node.queue(new QueueSettings("bounded", "string", List.of(), 5, FullPolicy.REJECT), Codecs.string());
    }

    private DistributedQueue<String> newest() {
        return node.queue(
                new QueueSettings("newest", "string", List.of(), 10, FullPolicy.DROP_OLDEST), Codecs.string());
    }

    private DistributedMap<String, String> words() {
        return node.map("words", Codecs.string(), Codecs.string());
    }

    private DistributedMap<byte[], byte[]> bytes() {
        return node.map("bytes", Codecs.bytes(), Codecs.bytes());
    }

    private DistributedMap<Object, Object> objects() {
        return node.map(
                new MapSettings("objects", "kryo", List.of(), "kryo", names(Wares.ALL)),
                kryo(List.of()),
                kryo(Wares.ALL));
    }

    private DistributedMap<Object, String> byObject() {
        return node.map(
                new MapSettings("by-object", "kryo", names(Wares.ALL), "string", List.of()),
                kryo(Wares.ALL),
                Codecs.string());
    }

    static List<String> names(List<Class<?>> classes) {
        return classes.stream().map(Class::getName).toList();
    }

    static Codec<Object> kryo(List<Class<?>> classes) {
        return Codecs.kryo(Format1Fixture.class.getClassLoader(), classes.toArray(Class<?>[]::new));
    }
}
