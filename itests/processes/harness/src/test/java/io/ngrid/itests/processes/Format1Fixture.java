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

/** The queues and maps in the fixtures of the levels 0 to 4. Their READMEs name the commit in which this class has written them. */
final class Format1Fixture {
    private final NGridNode node;

    Format1Fixture(NGridNode node) {
        this.node = node;
    }

    /** Idempotent for the maps, provided that every key still encodes to its stored bytes. */
    void repeatLastWrites() {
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

    private DistributedQueue<String> text() {
        return node.queue("text", Codecs.string());
    }

    private DistributedQueue<Object> wares(List<Class<?>> classes) {
        return node.queue(
                new QueueSettings("wares", "kryo", names(classes), Long.MAX_VALUE, FullPolicy.REJECT), kryo(classes));
    }

    private DistributedQueue<String> newest() {
        return node.queue(
                new QueueSettings("newest", "string", List.of(), 10, FullPolicy.DROP_OLDEST), Codecs.string());
    }

    private DistributedMap<String, String> words() {
        return node.map("words", Codecs.string(), Codecs.string());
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
