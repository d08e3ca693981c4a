package io.ngrid.testing;

import io.ngrid.api.Codec;
import io.ngrid.api.Codecs;
import io.ngrid.api.ConfigurationException;
import io.ngrid.api.DistributedMap;
import io.ngrid.api.DistributedQueue;
import io.ngrid.api.DistributedTopic;
import io.ngrid.api.MapSettings;
import io.ngrid.api.NGridNode;
import io.ngrid.api.QueueSettings;
import io.ngrid.api.TopicSettings;
import io.ngrid.spi.settings.ConfigFile;
import io.ngrid.spi.settings.KarafParser;
import io.ngrid.spi.settings.Settings;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** Opens queues, topics and maps from their configuration files, with the parser that NGrid uses in Karaf. */
final class ConfigFiles {
    private ConfigFiles() {}

    static <E> DistributedQueue<E> queue(NGridNode node, Path path, Codec<E> codec) {
        ConfigFile file = read(path);
        QueueSettings settings = Settings.QUEUE.read(file);
        if (settings.deliveries().topic() != null && file.delivered("codec").isEmpty()) {
            return node.queue(withCodec(settings, codec), codec); // a subscription has the codec of its topic
        }
        Codec<E> declared = asDeclared(codec, file, "codec", settings.codec(), settings.classes());
        return node.queue(withCodec(settings, declared), declared);
    }

    static <E> DistributedTopic<E> topic(NGridNode node, Path path, Codec<E> codec) {
        ConfigFile file = read(path);
        TopicSettings settings = Settings.TOPIC.read(file);
        Codec<E> declared = asDeclared(codec, file, "codec", settings.codec(), settings.classes());
        return node.topic(settings.withClasses(declared.registeredClassNames()), declared);
    }

    static <K, V> DistributedMap<K, V> map(NGridNode node, Path path, Codec<K> keyCodec, Codec<V> valueCodec) {
        ConfigFile file = read(path);
        MapSettings settings = Settings.MAP.read(file);
        Codec<K> keys = asDeclared(keyCodec, file, "key.codec", settings.keyCodec(), settings.keyClasses());
        Codec<V> values = asDeclared(valueCodec, file, "value.codec", settings.valueCodec(), settings.valueClasses());
        return node.map(settings.withClasses(keys.registeredClassNames(), values.registeredClassNames()), keys, values);
    }

    /** Requires that the test's codec is the one in the file, and gives it the class names that the cluster records. */
    private static <E> Codec<E> asDeclared(
            Codec<E> codec, ConfigFile file, String key, String name, List<String> classes) {
        // The entry of a renamed class is "recorded name = current name".
        List<String> recorded =
                classes.stream().map(entry -> entry.replaceFirst("\\s*=.*", "")).toList();
        List<String> current =
                classes.stream().map(entry -> entry.replaceFirst(".*=\\s*", "")).toList();
        List<String> given = codec.registeredClassNames();
        if (!name.equals(codec.name()) || !(given.equals(current) || given.equals(recorded))) {
            throw new ConfigurationException(file.source() + " specifies " + key + " " + name + " with the classes "
                    + current + ", but the test uses " + codec.name() + " with " + given + "; correct one of them");
        }
        return given.equals(recorded) ? codec : Codecs.withClassNames(codec, recorded);
    }

    private static QueueSettings withCodec(QueueSettings queue, Codec<?> codec) {
        return new QueueSettings(
                queue.name(),
                codec.name(),
                codec.registeredClassNames(),
                queue.capacity(),
                queue.fullPolicy(),
                queue.deliveries());
    }

    static ConfigFile read(Path file) {
        Path path = file.toAbsolutePath();
        Map<String, Object> values;
        try {
            values = KarafParser.resolved(path, KarafParser.ENCODING, System::getProperty);
        } catch (IOException | IllegalArgumentException e) {
            throw new ConfigurationException("cannot read " + path + ": " + e, e);
        }
        // As in Karaf, this lets ConfigFile name the file in errors, and detect backslashes that were lost.
        values.put("felix.fileinstall.filename", path.toUri().toString());
        return new ConfigFile(values);
    }
}
