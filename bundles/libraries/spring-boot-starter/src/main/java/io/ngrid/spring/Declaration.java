package io.ngrid.spring;

import io.ngrid.api.AmqpMessage;
import io.ngrid.api.Codec;
import io.ngrid.api.CodecFactory;
import io.ngrid.api.Codecs;
import io.ngrid.api.DistributedMap;
import io.ngrid.api.DistributedQueue;
import io.ngrid.api.DistributedTopic;
import io.ngrid.api.Grid;
import io.ngrid.api.MapSettings;
import io.ngrid.api.NGridNode;
import io.ngrid.api.OfferOptions;
import io.ngrid.api.QueueSettings;
import io.ngrid.api.SharedMap;
import io.ngrid.api.SharedTopic;
import io.ngrid.api.TopicSettings;
import io.ngrid.json.JsonCodecFactory;
import io.ngrid.runtime.BundleAware;
import io.ngrid.spi.settings.ClassEntry;
import io.ngrid.spi.settings.Settings;
import io.ngrid.spi.settings.SettingsTable;
import io.ngrid.spi.settings.SettingsTable.CodecKeys;
import io.ngrid.spi.settings.Topics;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.core.ResolvableType;

/**
 * A queue, topic or map that the properties declare.
 *
 * @param <S> the type of its settings
 */
record Declaration<S>(
        Section section, SettingsTable<S> table, S settings, ConfigurableListableBeanFactory beans, boolean onClient) {
    private static final Map<String, Class<?>> FIXED_CONTENT =
            Map.of("string", String.class, "bytes", byte[].class, "ngrid.amqp", AmqpMessage.class);

    /** Returns the topics first, because their subscriptions need them. */
    static List<Declaration<?>> all(
            GridProperties properties, ConfigurableListableBeanFactory beans, boolean onClient) {
        List<Declaration<?>> all = new ArrayList<>();
        for (Section topic : properties.sections(Group.TOPIC)) {
            add(all, new Declaration<>(topic, Settings.TOPIC, topic.readFile(Settings.TOPIC::read), beans, onClient));
        }
        for (Section queue : properties.sections(Group.QUEUE)) {
            add(all, new Declaration<>(queue, Settings.QUEUE, queueSettings(queue, all), beans, onClient));
        }
        for (Section map : properties.sections(Group.MAP)) {
            add(all, new Declaration<>(map, Settings.MAP, map.readFile(Settings.MAP::read), beans, onClient));
        }
        return all;
    }

    private static void add(List<Declaration<?>> all, Declaration<?> added) {
        find(all, added.section.group(), added.name()).ifPresent(other -> {
            throw added.section.error("name", "is " + added.name() + ", which " + other.section + " declares too");
        });
        all.add(added);
    }

    static Optional<Declaration<?>> find(List<Declaration<?>> all, Group group, String name) {
        return all.stream()
                .filter(each -> each.section.group() == group && each.name().equals(name))
                .findFirst();
    }

    /** A subscription that names no codec has the codec and classes of its topic. */
    private static QueueSettings queueSettings(Section section, List<Declaration<?>> all) {
        QueueSettings queue = section.readFile(Settings.QUEUE::read);
        String name = queue.deliveries().topic();
        if (name == null || section.has("codec")) {
            return queue;
        }
        TopicSettings topic = (TopicSettings) find(all, Group.TOPIC, name)
                .orElseThrow(() -> section.error(
                        "topic", "= " + name + " is not declared; declare that topic, or give the queue its codec"))
                .settings();
        return new QueueSettings(
                queue.name(), topic.codec(), topic.classes(), queue.capacity(), queue.fullPolicy(), queue.deliveries());
    }

    String name() {
        return table.name(settings);
    }

    String beanName() {
        return "ngrid." + table.kind() + "." + name();
    }

    /** The interface of the handle. */
    Class<?> kind() {
        if (onClient) {
            return sharedKind();
        }
        return switch (section.group()) {
            case QUEUE -> DistributedQueue.class;
            case TOPIC -> DistributedTopic.class;
            default -> DistributedMap.class;
        };
    }

    /** The interface that the handle has both on a node and on a client. */
    Class<?> sharedKind() {
        return switch (section.group()) {
            case QUEUE -> DistributedQueue.class;
            case TOPIC -> SharedTopic.class;
            default -> SharedMap.class;
        };
    }

    /** The interface with its type arguments. */
    ResolvableType type() {
        return ResolvableType.forClassWithGenerics(
                kind(),
                IntStream.range(0, table.codecs().size())
                        .mapToObj(this::content)
                        .toArray(ResolvableType[]::new));
    }

    /** The type that a codec encodes, as far as it is known before any bean exists. */
    private ResolvableType content(int index) {
        CodecKeys<S> keys = table.codecs().get(index);
        String codec = keys.codec(settings);
        if (FIXED_CONTENT.containsKey(codec)) {
            return ResolvableType.forClass(FIXED_CONTENT.get(codec));
        }
        if (beans.containsBeanDefinition(codec) && beans.isTypeMatch(codec, Codec.class)) {
            ResolvableType ofBean =
                    beans.getMergedBeanDefinition(codec).getResolvableType().as(Codec.class);
            if (ofBean.hasGenerics() && !ofBean.hasUnresolvableGenerics()) {
                return ofBean.getGeneric();
            }
        }
        return ResolvableType.forClass(classes(keys).stream().findFirst().orElse(Object.class));
    }

    /** Whether a variable of a type can hold the handle. The first class of kryo or of a codec bean may be only a part of an element. */
    boolean fits(ResolvableType variable) {
        ResolvableType offered = type().as(variable.toClass());
        boolean certain = table.codecs().stream()
                .allMatch(keys ->
                        !keys.takesClasses(settings) || keys.codec(settings).equals("json"));
        return !certain
                || IntStream.range(0, offered.getGenerics().length).allMatch(index -> {
                    Class<?> own = offered.getGeneric(index).toClass();
                    Class<?> wanted = variable.getGeneric(index).toClass();
                    return wanted.isAssignableFrom(own) || own.isAssignableFrom(wanted);
                });
    }

    /** Returns a handle without waiting for the cluster. */
    Object open(Grid declaring) {
        S stored = stored();
        if (declaring instanceof BundleAware aware) {
            List<String> keys = section.readFile(table::keysIn);
            var _ = aware.declare(stored, keys, "properties", "the configuration of " + section);
        }
        Grid grid = opener(declaring);
        if (stored instanceof QueueSettings queue) {
            return grid.queue(queue, codec(0));
        }
        return stored instanceof TopicSettings topic
                ? grid.topic(topic, codec(0))
                : grid.map((MapSettings) stored, codec(0), codec(1));
    }

    /** Creates the object in the cluster. Unlike the node's methods for that, a read respects a deletion by an operator. */
    void create(Grid declaring) {
        Grid grid = opener(declaring);
        S stored = stored();
        if (stored instanceof QueueSettings queue) {
            grid.queue(queue, Codecs.bytes()).sizeAsLong();
        } else if (stored instanceof TopicSettings topic) {
            // Preparing a part checks the feature level.
            var _ = grid.topic(topic, Codecs.bytes()).publishing(new byte[0], OfferOptions.NONE);
            grid.queue(Topics.asQueue(topic), Codecs.bytes()).sizeAsLong();
        } else {
            grid.map((MapSettings) stored, Codecs.bytes(), Codecs.bytes()).sizeAsLong();
        }
        if (grid instanceof NGridNode node) {
            node.catchUp();
        }
    }

    /** A wrapper of the node, such as the test node, takes the settings as those of a program, so that deleting a key resets nothing. */
    private static Grid opener(Grid grid) {
        return grid instanceof BundleAware aware ? aware.forBundle("") : grid;
    }

    /** The cluster knows a renamed class only by its first name. */
    private S stored() {
        S stored = settings;
        for (CodecKeys<S> keys : table.codecs()) {
            stored = keys.classes().with(stored, ClassEntry.stored(keys.classes(settings)));
        }
        return stored;
    }

    /** @param index 1 for the values of a map, otherwise 0 */
    Codec<?> codec(int index) {
        CodecKeys<S> keys = table.codecs().get(index);
        List<Class<?>> classes = classes(keys);
        Codec<?> codec = switch (keys.codec(settings)) {
            case "string" -> Codecs.string();
            case "bytes" -> Codecs.bytes();
            case "ngrid.amqp" -> AmqpMessage.codec();
            case "kryo" -> Codecs.kryo(loader(), classes.toArray(Class<?>[]::new));
            case "json" -> new JsonCodecFactory().create(classes);
            default -> codecOfBean(keys, classes);
        };
        List<String> stored = ClassEntry.stored(keys.classes(settings));
        List<String> own = codec.registeredClassNames();
        return own.size() != stored.size() || own.equals(stored) ? codec : Codecs.withClassNames(codec, stored);
    }

    private Codec<?> codecOfBean(CodecKeys<S> keys, List<Class<?>> classes) {
        String name = keys.codec(settings);
        Object bean = beans.containsBean(name) ? beans.getBean(name) : null;
        Object codec = bean instanceof CodecFactory factory ? factory.create(classes) : bean;
        if (codec instanceof Codec<?> found && found.name().equals(name)) {
            return found;
        }
        throw section.error(
                keys.codec().key(),
                "= " + name + " is not allowed; allowed: string, bytes, json, kryo, ngrid.amqp, or the name of a Codec"
                        + " or CodecFactory bean whose codec has that name too");
    }

    private List<Class<?>> classes(CodecKeys<S> keys) {
        List<Class<?>> classes = new ArrayList<>();
        for (String text : keys.classes(settings)) {
            ClassEntry entry = ClassEntry.of(text);
            try {
                classes.add(entry.load(loader()));
            } catch (ClassNotFoundException e) {
                throw section.error(
                        keys.classes().key(), "has " + entry.local() + ", which is not a class of the application");
            }
        }
        return classes;
    }

    /** With DevTools, each restart has another loader for the application's classes. */
    private ClassLoader loader() {
        return Objects.requireNonNull(beans.getBeanClassLoader());
    }
}
