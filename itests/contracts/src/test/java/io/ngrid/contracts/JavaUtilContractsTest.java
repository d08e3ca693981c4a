package io.ngrid.contracts;

import com.google.common.collect.testing.ConcurrentMapTestSuiteBuilder;
import com.google.common.collect.testing.QueueTestSuiteBuilder;
import com.google.common.collect.testing.TestStringMapGenerator;
import com.google.common.collect.testing.TestStringQueueGenerator;
import com.google.common.collect.testing.features.CollectionFeature;
import com.google.common.collect.testing.features.CollectionSize;
import com.google.common.collect.testing.features.MapFeature;
import com.google.common.collect.testing.testers.CollectionRemoveAllTester;
import com.google.common.collect.testing.testers.CollectionRemoveIfTester;
import com.google.common.collect.testing.testers.CollectionRemoveTester;
import com.google.common.collect.testing.testers.CollectionRetainAllTester;
import com.google.common.collect.testing.testers.CollectionToStringTester;
import com.google.common.collect.testing.testers.MapToStringTester;
import io.ngrid.api.Codecs;
import io.ngrid.api.Durability;
import io.ngrid.node.NGridNodes;
import io.ngrid.testkit.TestCluster;
import java.lang.reflect.Method;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicContainer;
import org.junit.jupiter.api.DynamicNode;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs Guava's contract suites for Queue, ConcurrentMap and its views.
 * The suppressed tests cover deviations that are documented in DistributedQueue and DistributedMap.
 */
@ExtendWith(SharedNodes.class)
class JavaUtilContractsTest {
    /** A replicated queue removes elements only from its head. */
    private static final List<Method> REMOVALS = testsOf(
            CollectionRemoveTester.class,
            CollectionRemoveAllTester.class,
            CollectionRemoveIfTester.class,
            CollectionRetainAllTester.class);

    /** Loggers and debuggers call toString, so it returns the name without contacting the cluster. */
    private static final List<Method> QUEUE_TO_STRING = testsOf(CollectionToStringTester.class);

    private static final List<Method> MAP_TO_STRING = testsOf(MapToStringTester.class);

    /** A single node, because the suites make thousands of calls. */
    private static Container container;

    @BeforeAll
    static void start(@TempDir Path directory) {
        container = new Container(
                new TestCluster(directory, 1, NGridNodes::start)
                        .with(config -> config.durability(Durability.OS))
                        .start(),
                1);
    }

    @AfterAll
    static void stop() {
        container.close();
    }

    @TestFactory
    Stream<DynamicNode> queue(Nodes nodes) {
        return on(nodes, subject -> contractOf(subject.queue(nodes.newName())), Handle.PLAIN);
    }

    @TestFactory
    @Tag("hosts")
    Stream<DynamicNode> queueOnTheOtherHandles(Nodes nodes) {
        Handle[] others = EnumSet.complementOf(EnumSet.of(Handle.PLAIN)).toArray(Handle[]::new);
        return on(nodes, subject -> contractOf(subject.queue(nodes.newName())), others);
    }

    @TestFactory
    @Tag("hosts")
    Stream<DynamicNode> map(Nodes nodes) {
        return mapOn(nodes, Handle.PLAIN, Handle.SERVICE);
    }

    @TestFactory
    @Tag("hosts")
    Stream<DynamicNode> mapOnTheOtherHandles(Nodes nodes) {
        return mapOn(nodes, Handle.BUNDLE, Handle.CLIENT, Handle.TEST_NODE);
    }

    private static Stream<DynamicNode> mapOn(Nodes nodes, Handle... handles) {
        return on(nodes, subject -> contractOf(subject.map(nodes.newName(), Codecs.string())), handles);
    }

    private static Stream<DynamicNode> on(
            Nodes nodes, Function<Subject, Stream<DynamicNode>> suite, Handle... handles) {
        return Stream.of(handles)
                .map(handle -> DynamicContainer.dynamicContainer(
                        handle.name(), suite.apply(nodes.subject(handle, container))));
    }

    private static Stream<DynamicNode> contractOf(Queue<String> queue) {
        TestStringQueueGenerator generator = new TestStringQueueGenerator() {
            @Override
            protected Queue<String> create(String[] elements) {
                queue.clear();
                queue.addAll(List.of(elements));
                return queue;
            }
        };
        return JUnit3Tests.of(QueueTestSuiteBuilder.using(generator)
                .named("queue")
                .withFeatures(
                        CollectionSize.ANY,
                        CollectionFeature.KNOWN_ORDER,
                        CollectionFeature.ALLOWS_NULL_QUERIES,
                        CollectionFeature.SUPPORTS_ADD,
                        CollectionFeature.SUPPORTS_REMOVE) // poll, remove() and clear
                .suppressing(REMOVALS)
                .suppressing(QUEUE_TO_STRING)
                .createTestSuite());
    }

    private static Stream<DynamicNode> contractOf(Map<String, String> map) {
        TestStringMapGenerator generator = new TestStringMapGenerator() {
            @Override
            protected Map<String, String> create(Map.Entry<String, String>[] entries) {
                Map<String, String> all = new LinkedHashMap<>();
                for (Map.Entry<String, String> entry : entries) {
                    all.put(entry.getKey(), entry.getValue());
                }
                map.clear();
                map.putAll(all);
                return map;
            }
        };
        return JUnit3Tests.of(ConcurrentMapTestSuiteBuilder.using(generator)
                .named("map")
                .withFeatures(
                        CollectionSize.ANY, MapFeature.GENERAL_PURPOSE, CollectionFeature.SUPPORTS_ITERATOR_REMOVE)
                .suppressing(MAP_TO_STRING)
                .createTestSuite());
    }

    private static List<Method> testsOf(Class<?>... testers) {
        return Stream.of(testers)
                .flatMap(tester -> Arrays.stream(tester.getMethods()))
                .filter(method -> method.getName().startsWith("test"))
                .toList();
    }
}
