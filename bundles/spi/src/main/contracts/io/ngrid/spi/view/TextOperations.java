package io.ngrid.spi.view;

import io.ngrid.api.Codecs;
import io.ngrid.api.ConfigurationException;
import io.ngrid.api.DistributedMap;
import io.ngrid.api.DistributedQueue;
import io.ngrid.api.MapSettings;
import io.ngrid.api.NGridNode;
import io.ngrid.api.Printable;
import io.ngrid.api.QueueSettings;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Queue and map operations on text. Text can be written only with the codecs {@code string} and
 * {@code bytes}. Data of other codecs is displayed in hexadecimal with the prefix {@code 0x}.
 *
 * <p>The operations wait for the cluster and throw the same exceptions as {@link DistributedQueue} and
 * {@link DistributedMap}. They throw {@link ConfigurationException} if the queue or map does not exist, or if its codec
 * does not accept text.
 *
 * @param node the node to operate on
 * @deprecated kept for programs that use it; {@code io.ngrid.spi.admin.Management} replaces it, and audits changes
 */
@Deprecated
public record TextOperations(NGridNode node) {
    private static final String STRING = "string";
    private static final String BYTES = "bytes";
    private static final String HEX = "0x";

    /**
     * Appends a text to a queue.
     *
     * @param queue name of the queue
     * @param text the element
     * @return false if the queue is full
     */
    public boolean offer(String queue, String text) {
        QueueSettings settings = queueSettings(queue);
        requireTextCodec("queue " + queue, settings.codec());
        return open(settings).offer(encode(text));
    }

    /**
     * Removes and returns the head of a queue.
     *
     * @param queue name of the queue
     * @return the element, or null if the queue is empty
     */
    public @Nullable String poll(String queue) {
        QueueSettings settings = queueSettings(queue);
        return show(settings.codec(), open(settings).poll());
    }

    /**
     * Returns the head of a queue without removing it.
     *
     * @param queue name of the queue
     * @return the element, or null if the queue is empty
     */
    public @Nullable String peek(String queue) {
        QueueSettings settings = queueSettings(queue);
        return show(settings.codec(), open(settings).peek());
    }

    /**
     * Returns elements of a queue without removing them.
     *
     * @param queue name of the queue
     * @param offset the number of elements to skip from the head
     * @param max the maximum number to return, 1 to 10,000
     * @return the elements in queue order
     */
    public List<String> browse(String queue, long offset, int max) {
        QueueSettings settings = queueSettings(queue);
        return open(settings).browse(offset, max).stream()
                .map(body -> text(settings.codec(), body))
                .toList();
    }

    /**
     * Moves dead letters back to their queue.
     *
     * @param queue name of the source queue, not of its dead letter queue
     * @param max the maximum number to move
     * @return the number moved
     */
    public long redrive(String queue, long max) {
        return open(queueSettings(queue)).redrive(max);
    }

    /**
     * Removes all elements of a queue.
     *
     * @param queue name of the queue
     */
    public void purge(String queue) {
        open(queueSettings(queue)).clear();
    }

    /**
     * Gets a value from a map.
     *
     * @param map name of the map
     * @param key the key; for codecs other than {@code string} and {@code bytes} as shown by {@link #keys}
     * @return the value, or null
     */
    public @Nullable String get(String map, String key) {
        MapSettings settings = mapSettings(map);
        return show(settings.valueCodec(), open(settings).get(key(settings, key)));
    }

    /**
     * Puts a value.
     *
     * @param map name of the map
     * @param key the key
     * @param value the value
     * @return the previous value, or null
     */
    public @Nullable String put(String map, String key, String value) {
        MapSettings settings = mapSettings(map);
        requireTextCodec("map " + map + ", for its keys,", settings.keyCodec());
        requireTextCodec("map " + map + ", for its values,", settings.valueCodec());
        return show(settings.valueCodec(), open(settings).put(encode(key), encode(value)));
    }

    /**
     * Removes a value.
     *
     * @param map name of the map
     * @param key the key
     * @return the removed value, or null
     */
    public @Nullable String remove(String map, String key) {
        MapSettings settings = mapSettings(map);
        requireTextCodec("map " + map + ", for its keys,", settings.keyCodec());
        return show(settings.valueCodec(), open(settings).remove(encode(key)));
    }

    /**
     * Lists keys of a map.
     *
     * @param map name of the map
     * @param max the maximum number to return
     * @return the keys
     */
    public List<String> keys(String map, int max) {
        MapSettings settings = mapSettings(map);
        return open(settings).keySet().stream()
                .limit(max)
                .map(key -> text(settings.keyCodec(), key))
                .toList();
    }

    private DistributedQueue<byte[]> open(QueueSettings settings) {
        return node.queue(QueueSettings.of(settings.name(), settings.codec()), Codecs.bytes());
    }

    private DistributedMap<byte[], byte[]> open(MapSettings settings) {
        MapSettings codecs = MapSettings.of(settings.name(), settings.keyCodec(), settings.valueCodec());
        return node.map(codecs, Codecs.bytes(), Codecs.bytes());
    }

    private QueueSettings queueSettings(String name) {
        return find("queue", name, node.queues(), QueueSettings::name);
    }

    private MapSettings mapSettings(String name) {
        return find("map", name, node.maps(), MapSettings::name);
    }

    private static <S> S find(String type, String name, List<S> all, Function<S, String> nameOf) {
        for (S settings : all) {
            if (nameOf.apply(settings).equals(name)) {
                return settings;
            }
        }
        throw new ConfigurationException(
                "there is no " + type + " named '" + Printable.value(name) + "' here; there are: "
                        + String.join(", ", all.stream().map(nameOf).toList()));
    }

    private static void requireTextCodec(String type, String codec) {
        if (!isText(codec)) {
            throw new ConfigurationException(
                    type + " has codec " + codec + "; text can be written with the codecs string and bytes only");
        }
    }

    private static boolean isText(String codec) {
        return codec.equals(STRING) || codec.equals(BYTES);
    }

    private static byte[] encode(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    private static byte[] key(MapSettings settings, String key) {
        if (isText(settings.keyCodec())) {
            return encode(key);
        }
        try {
            return HexFormat.of().parseHex(key.startsWith(HEX) ? key.substring(HEX.length()) : key);
        } catch (IllegalArgumentException e) {
            throw new ConfigurationException(
                    "map " + settings.name() + " has key codec " + settings.keyCodec()
                            + "; give its keys as hexadecimal digits, as in 0x0142",
                    e);
        }
    }

    private static @Nullable String show(String codec, byte @Nullable [] body) {
        return body == null ? null : text(codec, body);
    }

    /** The {@code bytes} codec may hold binary data, so only valid UTF-8 is displayed as text. */
    private static String text(String codec, byte[] body) {
        if (isText(codec)) {
            try {
                return StandardCharsets.UTF_8
                        .newDecoder()
                        .decode(ByteBuffer.wrap(body))
                        .toString();
            } catch (CharacterCodingException e) {
                // binary data
            }
        }
        return HEX + HexFormat.of().formatHex(body);
    }
}
