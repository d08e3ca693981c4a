package io.ngrid.contracts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ngrid.api.Codecs;
import io.ngrid.api.ConfigurationException;
import io.ngrid.api.DistributedQueue;
import io.ngrid.api.DistributedTopic;
import io.ngrid.api.HeaderFilter;
import io.ngrid.api.MapSettings;
import io.ngrid.api.NotExecutedException;
import io.ngrid.api.QueueSettings;
import io.ngrid.api.TopicSettings;
import java.util.List;

/** Opening, creating, changing and deleting queues, topics and maps. */
class CatalogTest extends Contract {
    @Case(node = "queue(String,Codec) topic(String,Codec) map(String,Codec,Codec) queues() topics() maps()")
    void firstUseCreatesWithDefaultsAndFixesTheCodec() {
        String a = name + "-a";
        String b = name + "-b";
        for (String each : List.of(b, a)) {
            node.queue(each, Codecs.string()).add("x");
            node.topic(each, Codecs.string()).publish("x");
            node.map(each, Codecs.string(), Codecs.string()).put("k", "x");
        }
        node.catchUp();

        assertThat(node.queues()).extracting(QueueSettings::name).isSorted().contains(a, b);
        assertThat(node.topics()).containsExactly(TopicSettings.of(a, "string"), TopicSettings.of(b, "string"));
        assertThat(node.maps())
                .containsExactly(MapSettings.of(a, "string", "string"), MapSettings.of(b, "string", "string"));
        DistributedTopic<byte[]> otherCodec = node.topic(a, Codecs.bytes());
        assertAllThrow(
                ConfigurationException.class,
                node.queue(a, Codecs.bytes())::size,
                node.map(a, Codecs.string(), Codecs.bytes())::size,
                () -> otherCodec.publish(new byte[1]),
                () -> node.queue("a b", Codecs.string()),
                () -> node.topic("a b", Codecs.string()),
                () -> node.map("a b", Codecs.string(), Codecs.string()));
    }

    @Case(
            node = "queue(QueueSettings,Codec) topic(TopicSettings,Codec) map(MapSettings,Codec,Codec)",
            changesSettings = true)
    void newSettingsOfAHandleApplyAndRepeatedOnesDoNot() {
        QueueSettings ofQueue = QueueSettings.of(name, "custom").withCapacity(1);
        TopicSettings ofTopic = TopicSettings.of(name, "string").withDedupWindow(HOUR);
        MapSettings ofMap = MapSettings.of(name, "string", "string").withTtl(HOUR);
        node.queue(ofQueue, Codecs.string()).add("a");
        node.topic(ofTopic, Codecs.string()).publish("a");
        node.map(ofMap, Codecs.string(), Codecs.string()).put("k", "a");
        node.catchUp();

        assertThat(node.queueSettings(name).orElseThrow().codec()).isEqualTo("custom");
        assertThat(node.topics()).containsExactly(ofTopic);
        assertThat(node.maps()).containsExactly(ofMap);
        assertThat(node.queue(ofQueue, Codecs.string()).offer("b")).isFalse();
        assertThat(node.queue(ofQueue.withCapacity(3), Codecs.string()).offer("b"))
                .isTrue();
        assertThat(node.queue(ofQueue, Codecs.string()).offer("c")).isTrue();
        assertAllThrow(
                ConfigurationException.class,
                node.map(MapSettings.of(name, "string", "custom"), Codecs.string(), Codecs.string())::size);

        MapSettings longer = ofMap.withTtl(HOUR.multipliedBy(2));
        node.map(longer, Codecs.string(), Codecs.string()).put("k", "b");
        node.map(ofMap, Codecs.string(), Codecs.string()).put("k", "c");
        node.createMap(ofMap);
        node.catchUp();
        assertThat(node.maps()).containsExactly(longer);
    }

    @Case(node = "createQueue(QueueSettings) changeQueue(QueueSettings) queueSettings(String)")
    void queueChangesItsCodecOnlyWhileEmpty() {
        QueueSettings settings = QueueSettings.of(name, "string");
        assertAllThrow(NotExecutedException.class, () -> node.changeQueue(settings));
        assertThat(node.queueSettings(name)).isEmpty();
        node.createQueue(settings);
        node.createQueue(settings);
        queue.add("a");
        assertAllThrow(
                ConfigurationException.class,
                () -> node.createQueue(settings.withCapacity(1)),
                () -> node.changeQueue(QueueSettings.of(name, "bytes")));

        node.changeQueue(settings.withCapacity(1));
        assertThat(queue.offer("b")).isFalse();
        queue.clear();
        node.changeQueue(QueueSettings.of(name, "bytes"));
        node.catchUp();
        assertThat(node.queueSettings(name).orElseThrow().codec()).isEqualTo("bytes");
    }

    @Case(node = "deleteQueue(String,boolean)")
    void deletedQueueStaysDeletedUntilItIsCreated() {
        queue.add("a");
        assertAllThrow(
                NotExecutedException.class,
                () -> node.deleteQueue(name, false),
                () -> node.deleteQueue("absent", true));

        node.deleteQueue(name, true);
        assertAllThrow(
                ConfigurationException.class, queue::size, () -> queue(name).add("b"));

        node.createQueue(QueueSettings.of(name, "string"));
        assertThat(queue).isEmpty();
    }

    @Case(node = "createMap(MapSettings) changeMap(MapSettings) mapSettings(String)")
    void mapChangesItsCodecsOnlyWhileEmpty() {
        MapSettings settings = MapSettings.of(name, "string", "string");
        MapSettings bytes = MapSettings.of(name, "string", "bytes");
        assertAllThrow(NotExecutedException.class, () -> node.changeMap(settings));
        node.createMap(settings);
        node.createMap(settings);
        map.put("k", "a");
        assertAllThrow(ConfigurationException.class, () -> node.createMap(bytes), () -> node.changeMap(bytes));

        node.changeMap(settings.withTtl(HOUR));
        node.catchUp();
        assertThat(node.maps()).containsExactly(settings.withTtl(HOUR));
        assertThat(node.mapSettings(name)).contains(settings.withTtl(HOUR));
        assertThat(node.mapSettings("other")).isEmpty();
        map.clear();
        node.changeMap(bytes);
        node.catchUp();
        assertThat(node.maps()).containsExactly(bytes);
    }

    @Case(node = "deleteMap(String,boolean)")
    void deletedMapStaysDeletedUntilItIsCreated() {
        map.put("k", "a");
        assertAllThrow(
                NotExecutedException.class, () -> node.deleteMap(name, false), () -> node.deleteMap("absent", true));

        node.deleteMap(name, true);
        assertAllThrow(
                ConfigurationException.class,
                map::size,
                () -> map(name, Codecs.string()).put("k", "b"));

        node.createMap(MapSettings.of(name, "string", "string"));
        assertThat(map).isEmpty();
    }

    @Case(node = "createTopic(TopicSettings) changeTopic(TopicSettings)")
    void topicChangesItsCodecOnlyWithoutSubscriptions() {
        TopicSettings bytes = TopicSettings.of(name, "bytes");
        assertAllThrow(NotExecutedException.class, () -> node.changeTopic(bytes), () -> node.deleteTopic(name, true));
        String subscription = topic.subscribe("s", HeaderFilter.ALL).name();
        assertAllThrow(ConfigurationException.class, () -> node.createTopic(bytes), () -> node.changeTopic(bytes));

        node.deleteQueue(subscription, false);
        node.changeTopic(bytes);
        node.catchUp();
        assertThat(node.topics()).containsExactly(bytes);
    }

    @Case(node = "deleteTopic(String,boolean)")
    void deletedTopicStaysDeletedUntilItIsCreated() {
        topic.subscribe("billing", HeaderFilter.ALL);
        assertThatThrownBy(() -> node.deleteTopic(name, false))
                .isInstanceOf(NotExecutedException.class)
                .hasMessageContaining(name + ".billing");
        node.deleteTopic(name, true);
        assertThatThrownBy(() -> topic.publish("a"))
                .isInstanceOf(ConfigurationException.class)
                .hasMessageContaining("createTopic");
        assertThatThrownBy(() -> topic.subscribe("billing", HeaderFilter.ALL))
                .isInstanceOf(ConfigurationException.class);

        node.createTopic(TopicSettings.of(name, "string"));
        DistributedQueue<String> billing = topic.subscribe("billing", HeaderFilter.ALL);
        topic.publish("b");
        assertThat(billing).containsExactly("b");
    }
}
