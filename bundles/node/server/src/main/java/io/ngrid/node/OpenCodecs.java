package io.ngrid.node;

import io.ngrid.api.Codec;
import io.ngrid.api.Codecs;
import io.ngrid.api.Names;
import io.ngrid.node.backup.json.ObjectRenderer;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.WeakHashMap;

/**
 * The codecs with which applications on this node have opened queues and maps, for showing their content to operators. They are referenced weakly, so that a stopped bundle's classes can be unloaded. Thread-safe.
 */
final class OpenCodecs {
    private static final int MAX_LENGTH = 1 << 20;

    /** The values are the names for which a codec was opened. */
    private final Map<Codec<?>, Set<String>> open = new WeakHashMap<>();

    synchronized void add(String kind, String name, Codec<?> codec) {
        if (codec != Codecs.bytes() && codec != Codecs.string()) {
            open.computeIfAbsent(codec, key -> new HashSet<>()).add(key(kind, name));
        }
    }

    /** Temporary queues share one key, because their names are never reused. */
    private static String key(String kind, String name) {
        return Names.isTemporary(name) ? "temporary" : kind + " " + name;
    }

    /** Decodes on the calling thread, since decoding can run application code. */
    Optional<String> describe(String kind, String name, String codecName, byte[] body) {
        for (Codec<?> codec : candidates(key(kind, name))) {
            try {
                Object decoded = codec.name().equals(codecName) ? codec.decode(body.clone()) : null;
                // A gateway opens queues with a codec that has their name, but passes the bytes through.
                boolean passedThrough = decoded instanceof byte[] bytes && Arrays.equals(bytes, body);
                String json = decoded == null || passedThrough ? null : ObjectRenderer.of(decoded, MAX_LENGTH);
                if (json != null) {
                    return Optional.of(json);
                }
            } catch (RuntimeException | LinkageError | StackOverflowError e) {
                // Another bundle may have the element's class; otherwise the caller shows the bytes.
            }
        }
        return Optional.empty();
    }

    private synchronized List<Codec<?>> candidates(String name) {
        return open.entrySet().stream()
                .filter(entry -> entry.getValue().contains(name))
                .<Codec<?>>map(Map.Entry::getKey)
                .toList();
    }
}
