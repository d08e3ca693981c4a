package io.ngrid.itests.processes;

import static org.awaitility.Awaitility.await;

import io.ngrid.api.AmqpMessage;
import io.ngrid.api.Codec;
import io.ngrid.api.Codecs;
import io.ngrid.api.DistributedMap;
import io.ngrid.api.DistributedQueue;
import io.ngrid.api.MapSettings;
import io.ngrid.api.NGridNode;
import io.ngrid.api.QueueSettings;
import io.ngrid.json.JsonCodecs;
import io.ngrid.spi.view.NodeStatus;
import io.ngrid.testkit.Timeouts;
import java.lang.reflect.Array;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.CRC32;

/**
 * Dumps everything that a client can read from the cluster as lines of text: the settings and counters of queues and
 * maps, and every element and entry. Equal state gives equal text in every release.
 */
final class ClusterDump {
    private static final int PAGE = 1_000;
    private static final int MAX_BYTES_SHOWN = 64;

    private ClusterDump() {}

    /** Dumps the queues and maps sorted by name, after this node has applied its whole log. */
    static List<String> of(NGridNode node) {
        awaitAllApplied(node);
        List<String> lines = new ArrayList<>();
        node.queues().stream()
                .sorted(Comparator.comparing(QueueSettings::name))
                .forEach(settings -> addQueue(node, settings, lines));
        node.maps().stream()
                .sorted(Comparator.comparing(MapSettings::name))
                .forEach(settings -> addMap(node, settings, lines));
        return lines;
    }

    /** Returns only the lines of the maps. */
    static List<String> maps(List<String> content) {
        return content.stream().dropWhile(line -> !line.startsWith("map ")).toList();
    }

    /** The names of the queues. */
    static List<String> queues(List<String> content) {
        return content.stream()
                .filter(line -> line.startsWith("queue "))
                .map(line -> line.split(" ", 3)[1])
                .toList();
    }

    /** The lines of the queues without their sizes and counters. Omits dead-letter queues, which are listed only if they have elements. */
    static List<String> queueSettings(List<String> content) {
        return content.stream()
                .filter(line -> line.startsWith("queue ") && !line.contains(".dlq "))
                .map(line -> line.substring(0, line.indexOf(" size=")))
                .toList();
    }

    /** The {@link #text} of each ready element of a queue; empty if the content has no such queue. */
    static List<String> elements(List<String> content, String queue) {
        return content.stream()
                .dropWhile(line -> !line.startsWith("queue " + queue + " "))
                .skip(1)
                .takeWhile(line -> line.startsWith("  "))
                .map(line -> line.substring(2))
                .toList();
    }

    /** The published status may be a second old, so this waits for a newer one. */
    private static void awaitAllApplied(NGridNode node) {
        long before = NodeAccess.of(node).status().activity().uptimeMillis();
        await().atMost(Timeouts.HANG).pollInterval(Duration.ofMillis(10)).until(() -> {
            NodeStatus status = NodeAccess.of(node).status();
            return status.activity().uptimeMillis() > before
                    && status.applied().index() == status.log().lastIndex();
        });
    }

    private static void addQueue(NGridNode node, QueueSettings settings, List<String> lines) {
        DistributedQueue<Object> queue = open(node, settings);
        long size = queue.sizeAsLong();
        if (size == 0 && settings.name().endsWith(".dlq")) {
            return; // from feature level 4 on, every queue has one
        }
        NodeStatus.QueueView view = view(NodeAccess.of(node).status(), settings.name());
        lines.add("queue " + settings.name() + " codec=" + settings.codec() + " classes=" + simple(settings.classes())
                + " capacity=" + settings.capacity() + " full.policy=" + settings.fullPolicy() + " size=" + size
                + " offered=" + view.offered() + " polled=" + view.polled());
        for (long from = 0; from < size; from += PAGE) {
            queue.browse(from, PAGE).forEach(element -> lines.add("  " + text(element)));
        }
    }

    private static void addMap(NGridNode node, MapSettings settings, List<String> lines) {
        DistributedMap<Object, Object> map = open(node, settings);
        lines.add("map " + settings.name() + " key.codec=" + settings.keyCodec() + " key.classes="
                + simple(settings.keyClasses()) + " value.codec=" + settings.valueCodec() + " value.classes="
                + simple(settings.valueClasses()) + " size=" + map.sizeAsLong());
        map.entrySet().stream()
                .map(entry -> "  " + text(entry.getKey()) + " = " + text(entry.getValue()))
                .sorted()
                .forEach(lines::add);
    }

    static NodeStatus.QueueView view(NodeStatus status, String queue) {
        return status.queues().stream()
                .filter(each -> each.name().equals(queue))
                .findFirst()
                .orElseThrow();
    }

    static DistributedQueue<Object> open(NGridNode node, QueueSettings settings) {
        return node.queue(settings, codec(settings.name(), settings.codec(), settings.classes()));
    }

    static DistributedMap<Object, Object> open(NGridNode node, MapSettings settings) {
        return node.map(
                settings,
                codec(settings.name(), settings.keyCodec(), settings.keyClasses()),
                codec(settings.name(), settings.valueCodec(), settings.valueClasses()));
    }

    @SuppressWarnings("unchecked") // the settings determine the element type
    private static Codec<Object> codec(String owner, String name, List<String> recorded) {
        List<String> classes = owner.contains(DeliveryFixture.UNLISTED) ? Format1Fixture.names(Wares.ALL) : recorded;
        Codec<?> codec = switch (name) {
            case "string" -> Codecs.string();
            case "bytes" -> Codecs.bytes();
            case "ngrid.amqp" -> AmqpMessage.codec();
            case "json" -> json(classes(classes));
            default -> Codecs.kryo(ClusterDump.class.getClassLoader(), classes(classes));
        };
        return (Codec<Object>) codec;
    }

    /** The fixtures have one queue without a class list. */
    private static Codec<?> json(Class<?>[] classes) {
        return classes.length == 0
                ? JsonCodecs.of(OptionsFixture.Invoice.class)
                : JsonCodecs.of(classes[0], Arrays.copyOfRange(classes, 1, classes.length));
    }

    private static Class<?>[] classes(List<String> names) {
        return names.stream()
                .map(name -> {
                    try {
                        return Class.forName(name, false, ClusterDump.class.getClassLoader());
                    } catch (ClassNotFoundException e) {
                        throw new IllegalStateException(e);
                    }
                })
                .toArray(Class<?>[]::new);
    }

    private static List<String> simple(List<String> classes) {
        return classes.stream()
                .map(name -> name.substring(name.lastIndexOf('.') + 1))
                .toList();
    }

    /** A deep text representation. Equal collections have equal texts, regardless of their classes. */
    static String text(Object object) {
        if (object == null) {
            return "null";
        } else if (object instanceof byte[] bytes && bytes.length > MAX_BYTES_SHOWN) {
            CRC32 crc = new CRC32();
            crc.update(bytes);
            return bytes.length + " bytes with CRC " + crc.getValue();
        } else if (object.getClass().isArray()) {
            return object.getClass().getComponentType().getSimpleName()
                    + joined(java.util.stream.IntStream.range(0, Array.getLength(object))
                            .mapToObj(i -> Array.get(object, i)));
        } else if (object instanceof java.util.Set<?> set) {
            return "Set" + set.stream().map(ClusterDump::text).sorted().toList();
        } else if (object instanceof Collection<?> collection) {
            return "Collection" + joined(collection.stream());
        } else if (object instanceof Map<?, ?> map) {
            SortedMap<String, String> entries = new TreeMap<>();
            map.forEach((key, value) -> entries.put(text(key), text(value)));
            return "Map" + entries;
        } else if (object instanceof Optional<?> optional) {
            return "Optional" + joined(optional.stream());
        } else if (object instanceof AmqpMessage message) {
            return MessagingProbe.text(message);
        } else if (object.getClass().getName().startsWith("java.")) {
            return object.getClass().getSimpleName() + " " + object;
        }
        return object instanceof Enum<?> constant
                ? constant.getDeclaringClass().getSimpleName() + "." + constant.name()
                : object.getClass().getSimpleName() + fields(object);
    }

    private static String joined(Stream<?> elements) {
        return elements.map(ClusterDump::text).collect(Collectors.joining(", ", "[", "]"));
    }

    private static Map<String, String> fields(Object object) {
        Map<String, String> fields = new LinkedHashMap<>();
        for (Class<?> type = object.getClass();
                type != Object.class && type != Record.class;
                type = type.getSuperclass()) {
            for (Field field : type.getDeclaredFields()) {
                if (!Modifier.isStatic(field.getModifiers())) {
                    field.setAccessible(true);
                    try {
                        fields.put(field.getName(), text(field.get(object)));
                    } catch (IllegalAccessException e) {
                        throw new IllegalStateException(e);
                    }
                }
            }
        }
        return fields;
    }
}
