package io.ngrid.itests.processes;

import static io.ngrid.itests.processes.PlainCluster.LONG;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.ngrid.api.Codecs;
import io.ngrid.api.DeliverySettings;
import io.ngrid.api.DistributedMap;
import io.ngrid.api.DistributedQueue;
import io.ngrid.api.DrainException;
import io.ngrid.api.HeaderFilter;
import io.ngrid.api.MapSettings;
import io.ngrid.api.NGridNode;
import io.ngrid.api.QueueSettings;
import io.ngrid.api.TopicSettings;
import io.ngrid.spi.view.NodeView;
import io.ngrid.spi.view.Selection;
import java.lang.reflect.Method;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.ArrayBlockingQueue;

/**
 * The other data that feature level 15 adds: edited declarations, the rest of a drain, kept expiry times and loaded maps. It is also written
 * twice, and the other probes cover it.
 */
final class EditFixture {
    static final long FIRST_CAPACITY = 10;
    static final long EDITED_CAPACITY = 30;

    /** It is so long that the record of declarations has only its digest. */
    private static final String SELECTOR = "region IN ('north', 'south', 'east') AND weight < 2e23";

    private final NGridNode node;
    private final String prefix;

    EditFixture(NGridNode node, String prefix) {
        this.node = node;
        this.prefix = prefix;
    }

    void write() {
        editedProgram();
        editedFile();
        refusedEdit();
        longValue();
        failedDrain();
        keptExpiry();
    }

    private void editedProgram() {
        node.queue(queue("-program").withCapacity(FIRST_CAPACITY), Codecs.string())
                .add("first");
        node.queue(queue("-program").withCapacity(EDITED_CAPACITY), Codecs.string())
                .add("edited");
        MapSettings map = MapSettings.of(prefix + "-program", "string", "string");
        node.map(map.withTtl(DeclarationFixture.DECLARED_TTL), Codecs.string(), Codecs.string())
                .put("first", "value");
        node.map(map.withTtl(DeclarationFixture.CHANGED_TTL), Codecs.string(), Codecs.string())
                .put("edited", "value");
    }

    /** The edit changes one key, and deletes the other. */
    private void editedFile() {
        QueueSettings settings = queue("-file");
        node.queue(settings, Codecs.string()).add("ready");
        declare(
                settings.withCapacity(FIRST_CAPACITY).with(DeliverySettings.UNSET.withMaxDeliveries(3)),
                "capacity",
                "max.deliveries");
        declare(settings.withCapacity(EDITED_CAPACITY), "capacity");
    }

    private void declare(QueueSettings settings, String... keys) {
        // This class also runs with the jars of release 1.12.0, which has the interface in another package.
        String internals = Release.running() == Release.LEVEL_15 ? "io.ngrid.api.consumer" : "io.ngrid.runtime";
        try {
            Method declare = Class.forName(internals + ".BundleAware")
                    .getMethod("declare", Object.class, List.class, String.class, String.class);
            Object declaration = declare.invoke(node, settings, List.of(keys), "file", "a file");
            await().atMost(LONG)
                    .until(() ->
                            node.queueSettings(settings.name()).orElseThrow().capacity() == settings.capacity());
            declare.getReturnType().getMethod("close").invoke(declaration);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("cannot declare " + settings.name(), e);
        }
    }

    /** The edited capacity is below the queue's size. */
    private void refusedEdit() {
        node.queue(queue("-overfull").withCapacity(FIRST_CAPACITY), Codecs.string())
                .addAll(List.of("first", "second"));
        node.queue(queue("-overfull").withCapacity(1), Codecs.string()).add("third");
    }

    private void longValue() {
        String topic = prefix + "-digested";
        node.createTopic(TopicSettings.of(topic, "string"));
        DeliverySettings filtered = DeliverySettings.UNSET.withTopic(topic).withFilter(HeaderFilter.selector(SELECTOR));
        node.queue(queue("-digested.filtered").with(filtered), Codecs.string()).add("ready");
    }

    private void failedDrain() {
        DistributedQueue<String> queue = node.queue(prefix + "-drained", Codecs.string());
        queue.addAll(List.of("accepted", "rejected by the target", "returned"));
        assertThatThrownBy(() -> queue.drainTo(new ArrayBlockingQueue<>(1))).isInstanceOf(DrainException.class);
    }

    private void keptExpiry() {
        DistributedMap<String, String> map = node.map(prefix + "-kept", Codecs.string(), Codecs.string());
        for (String key : List.of("replaced", "merged", "put")) {
            map.put(key, "first", DeliveryFixture.ENTRY_TTL);
        }
        map.replace("replaced", "expires");
        map.merge("merged", " and expires", String::concat);
        map.put("put", "permanent");
    }

    /** Restores a map of the checkpoint's fixture under another name. */
    void load(Path backup) {
        Selection map = new Selection(null, DeliveryFixture.CHECKPOINT + "-program", prefix + "-loaded");
        ((NodeView) node).restore(backup, map, false, System.err::println);
    }

    private QueueSettings queue(String suffix) {
        return QueueSettings.of(prefix + suffix, "string");
    }
}
