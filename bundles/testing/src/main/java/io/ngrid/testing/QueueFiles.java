package io.ngrid.testing;

import io.ngrid.api.Codec;
import io.ngrid.api.Codecs;
import io.ngrid.api.ConfigurationException;
import io.ngrid.api.DistributedQueue;
import io.ngrid.api.NGridNode;
import io.ngrid.api.QueueSettings;
import io.ngrid.spi.settings.ConfigFile;
import io.ngrid.spi.settings.Settings;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;

/** Opens a queue from its configuration file, with the parser that NGrid uses in Karaf. */
final class QueueFiles {
    private QueueFiles() {}

    static <E> DistributedQueue<E> open(NGridNode node, Path path, Codec<E> codec) {
        ConfigFile file = read(path.toAbsolutePath());
        QueueSettings settings = Settings.QUEUE.read(file);
        if (settings.deliveries().topic() != null && file.delivered("codec").isEmpty()) {
            return node.queue(withCodec(settings, codec), codec); // a subscription has the codec of its topic
        }
        // The entry of a renamed class is "recorded name = current name".
        List<String> recorded = settings.classes().stream()
                .map(entry -> entry.replaceFirst("\\s*=.*", ""))
                .toList();
        List<String> current = settings.classes().stream()
                .map(entry -> entry.replaceFirst(".*=\\s*", ""))
                .toList();
        List<String> given = codec.registeredClassNames();
        if (!settings.codec().equals(codec.name()) || !(given.equals(current) || given.equals(recorded))) {
            throw new ConfigurationException(
                    file.source() + " specifies codec " + settings.codec() + " with the classes " + current
                            + ", but the test uses " + codec.name() + " with " + given + "; correct one of them");
        }
        Codec<E> renamed = given.equals(recorded) ? codec : Codecs.withClassNames(codec, recorded);
        return node.queue(withCodec(settings, renamed), renamed);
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

    private static ConfigFile read(Path path) {
        Properties lines = new Properties();
        try (InputStream in = Files.newInputStream(path)) {
            lines.load(in);
        } catch (IOException | IllegalArgumentException e) {
            throw new ConfigurationException("cannot read the queue's file " + path + ": " + e, e);
        }
        Map<String, String> values = new HashMap<>();
        lines.stringPropertyNames().forEach(key -> values.put(key, lines.getProperty(key)));
        values.put("service.pid", path.toString()); // ConfigFile reports this as the source of errors
        return new ConfigFile(values);
    }
}
