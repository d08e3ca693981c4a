package io.ngrid.power.node;

import io.ngrid.api.Codecs;
import io.ngrid.api.DistributedMap;
import io.ngrid.api.DistributedQueue;
import io.ngrid.api.NGridNode;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;

/** The load on one queue and one map. Each caller makes one call at a time, and reports it before and after. */
final class Callers {
    /** The elements that stay in the queue, so that checkpoints and snapshots have several segments of bodies. */
    private static final int BACKLOG = 64;

    private static final int POLL_BATCH = 32;
    private static final int KEYS = 20;

    private final DistributedQueue<String> queue;
    private final DistributedMap<String, String> map;

    Callers(NGridNode node) {
        queue = node.queue("elements", Codecs.string());
        map = node.map("entries", Codecs.string(), Codecs.string());
    }

    /** Offers elements until the process ends. The name must be unique in the run. */
    void produce(String name, int maxChars) {
        Random lengths = new Random(name.hashCode()); // so that records end anywhere in a page
        for (long sequence = 1; ; sequence++) {
            String id = name + ":" + sequence;
            Output.send("offering " + id);
            if (!queue.offer(body(id, lengths.nextInt(maxChars)))) {
                throw new IllegalStateException("the unbounded queue refused " + id);
            }
            Output.send("offered " + id);
        }
    }

    /** Puts and polls until the process ends. A cluster has one such caller, so its results have a total order. */
    void consume(String name) {
        for (long sequence = 1; ; sequence++) {
            String key = "k" + sequence % KEYS;
            String value = name + ":" + sequence;
            Output.send("putting " + key + " " + value);
            map.put(key, value);
            Output.send("put " + key + " " + value);
            if (queue.size() > BACKLOG) {
                Output.send("polling " + POLL_BATCH);
                Output.send("polled " + ids(queue.pollBatch(POLL_BATCH)));
            }
        }
    }

    /** The IDs of the queue's elements, head first. */
    String elements() {
        return ids(List.copyOf(queue));
    }

    /** The map's entries, as {@code key=value}. */
    String entries() {
        return map.entrySet().stream()
                .map(entry -> entry.getKey() + "=" + entry.getValue())
                .collect(Collectors.joining(" "));
    }

    private static String ids(List<String> bodies) {
        return bodies.stream().map(Callers::id).collect(Collectors.joining(" "));
    }

    private static String id(String body) {
        String[] words = body.split(" ", 3);
        if (!body.equals(body(words[0], Integer.parseInt(words[1])))) {
            throw new IllegalStateException("the body of element " + words[0] + " has changed");
        }
        return words[0];
    }

    /** Repeats the ID and the approximate length, so that a reader can verify the body. */
    private static String body(String id, int chars) {
        String unit = id + " " + chars + " ";
        return unit.repeat(1 + chars / unit.length());
    }
}
