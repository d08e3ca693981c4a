package io.ngrid.felix;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ngrid.testkit.Observes;
import io.ngrid.testkit.Timeouts;
import java.io.IOException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.Hashtable;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.osgi.framework.Bundle;
import org.osgi.framework.BundleContext;
import org.osgi.framework.ServiceReference;

/** Which of the configurations that File Install derives from file names take effect. */
class EtcFilesIT {
    private static final String NODE = "(objectClass=io.ngrid.api.NGridNode)";
    private static final String MANAGEMENT = "(objectClass=io.ngrid.spi.admin.Management)";

    @TempDir
    Path directory;

    private Map<String, String> node(String cluster) {
        String data = directory.resolve(cluster).toString();
        return Map.of("cluster", cluster, "port", "0", "data.directory", data);
    }

    @Test
    @Tag("hosts")
    void copyOfNodeFileIsIgnored() throws Exception {
        try (Container container = new Container(directory.resolve("cache"))) {
            container.configure("io.ngrid.node~old", node("old"));
            container.configure("io.ngrid.node", node("present"));
            container.reference("(&" + NODE + "(ngrid.cluster=present))");

            Bundle bundle = container.bundle("io.ngrid.node");
            bundle.stop();
            bundle.start();
            ServiceReference<?> started = container.reference(NODE);
            assertThat(started.getProperty("ngrid.cluster")).isEqualTo("present");

            container.unconfigure("io.ngrid.node~old");
            container.configure("io.ngrid.queue~a", Map.of("name", "after")); // delivered after the removal
            container.reference("(ngrid.queue=after)");
            assertThat(started.getBundle())
                    .as("the node's service is still registered")
                    .isNotNull();
        }
    }

    @Test
    @Tag("hosts") // problems are reported after ten seconds
    @Observes(findings = {"file-refused", "file-differs", "file-ignored", "codec-missing", "listener-refused"})
    void nodeReportsIgnoredFilesAndMissingCodecsUntilTheirCausesEnd() throws Exception {
        try (Container container = new Container(directory.resolve("cache"))) {
            container.configure("io.ngrid.node", node("present"));
            container.configure("io.ngrid.queue.dotted", Map.of("name", "a"));
            container.configure("io.ngrid.queues~x", Map.of("name", "b"));
            container.configure("io.ngrid.queue~c", Map.of("name", "c", "codec", "absent"));
            container.configure("io.ngrid.queue~d", Map.of("name", "d", "codec", "unused"));
            ServiceReference<?> queue = container.reference("(ngrid.queue=c)");
            BundleContext user = container.bundle("io.ngrid.json").getBundleContext();
            assertThat(user.getService(queue)).isNotNull();
            container.configure("io.ngrid.queue~e", Map.of("name", "e", "capacity", "many"));
            container.configure("io.ngrid.queue~f", Map.of("name", "f", "capacity", "1"));
            Object node = container.service(NODE);
            await().atMost(Timeouts.HANG)
                    .until(() -> call(node, "queues").toString().contains("name=f,"));
            container.configure("io.ngrid.queue~f", Map.of("name", "f", "capacity", "2", "dead.letters", "other"));
            registerListener(container, Map.of("ngrid.queue", "f", "ngrid.concurrency", "many"));
            Object monitoring = call(container.service(MANAGEMENT), "monitoring");

            await().atMost(Timeouts.HANG)
                    .untilAsserted(() -> assertThat(call(node, "reports").toString())
                            .contains(
                                    "io.ngrid.queue.dotted", "io.ngrid.queues", "rename it to io.ngrid.queue-NAME.cfg")
                            .contains("queue c cannot be used by bundle io.ngrid.json")
                            .doesNotContain("queue d"));
            List<String> codes =
                    List.of("file-ignored", "codec-missing", "file-refused", "file-differs", "listener-refused");
            await().atMost(Timeouts.HANG)
                    .untilAsserted(() -> assertThat((List<?>) call(monitoring, "findings"))
                            .map(finding -> call(finding, "code"))
                            .containsAll(codes));
            container.unconfigure("io.ngrid.queue~f");
            container.unconfigure("io.ngrid.queue.dotted");
            container.unconfigure("io.ngrid.queues~x");
            user.ungetService(queue);
            await().atMost(Timeouts.HANG)
                    .until(() -> call(node, "reports").toString().contains("problems=[]"));
        }
    }

    @Test
    @Tag("hosts") // a file takes five seconds to settle
    void aCopyWithTheSameNameChangesNothingInWhicheverOrderItArrives() throws Exception {
        Map<String, String> original = queueFile("orders", "orders", "100");
        try (Container container = new Container(directory.resolve("cache"))) {
            container.configure("io.ngrid.node", node("present"));
            container.configure("io.ngrid.queue~orders", original);
            awaitCapacity(container, "orders", 100);
            container.configure("io.ngrid.queue~copy", queueFile("copy", "orders", "5"));
            awaitFindings(container, true);

            container.restart(container.bundle("io.ngrid.services"));
            awaitLaterFile(container, "first");
            awaitCapacity(container, "orders", 100);
        }
        try (Container container = new Container(directory.resolve("empty-cache"))) {
            container.configure("io.ngrid.node", node("present"));
            container.configure("io.ngrid.queue~copy", queueFile("copy", "orders", "5"));
            awaitLaterFile(container, "second");
            container.configure("io.ngrid.queue~orders", original);
            awaitFindings(container, true);
            awaitCapacity(container, "orders", 100);
            container.reference("(ngrid.queue=orders)");

            container.unconfigure("io.ngrid.queue~orders");
            awaitCapacity(container, "orders", 5);
            awaitFindings(container, false);
        }
    }

    /** Writes a file with an old time, so that it applies immediately, and returns its configuration. */
    private Map<String, String> queueFile(String label, String name, String capacity) throws IOException {
        Path file = directory.resolve("io.ngrid.queue-" + label + ".cfg");
        Files.write(file, List.of("name = " + name, "capacity = " + capacity));
        Files.setLastModifiedTime(file, FileTime.fromMillis(1_000));
        return Map.of(
                "name",
                name,
                "capacity",
                capacity,
                "felix.fileinstall.filename",
                file.toUri().toString());
    }

    /** Once this edit has settled and applied, any earlier file would have applied too. */
    private void awaitLaterFile(Container container, String name) throws Exception {
        for (int capacity = 1; capacity <= 2; capacity++) {
            container.configure("io.ngrid.queue~" + name, queueFile(name, name, "" + capacity));
            awaitCapacity(container, name, capacity);
        }
    }

    private static void awaitCapacity(Container container, String queue, long capacity) {
        await().atMost(Timeouts.HANG)
                .untilAsserted(() -> assertThat((List<?>) call(container.service(NODE), "queues"))
                        .map(each -> call(each, "name") + " " + call(each, "capacity"))
                        .contains(queue + " " + capacity));
    }

    private static void awaitFindings(Container container, boolean twoFiles) throws ReflectiveOperationException {
        Object monitoring = call(container.service(MANAGEMENT), "monitoring");
        await().atMost(Timeouts.HANG)
                .until(() ->
                        call(monitoring, "findings").toString().contains("orders is already declared in") == twoFiles);
    }

    /** The classes of the bundles differ from those on the class path. */
    private static Object call(Object target, String name) throws ReflectiveOperationException {
        Method method = target.getClass().getMethod(name);
        method.setAccessible(true);
        return method.invoke(target);
    }

    private static void registerListener(Container container, Map<String, String> properties)
            throws ClassNotFoundException {
        Bundle bundle = container.bundle("io.ngrid.json");
        Class<?> type = bundle.loadClass("io.ngrid.api.QueueListener");
        Object listener = Proxy.newProxyInstance(
                type.getClassLoader(),
                new Class<?>[] {type},
                (self, method, arguments) -> method.invoke(type, arguments)); // it only gets the calls of Object
        bundle.getBundleContext().registerService(type.getName(), listener, new Hashtable<>(properties));
    }

    @Test
    void queueFileNeedsNoSuffix() throws Exception {
        try (Container container = new Container(directory.resolve("cache"))) {
            container.configure("io.ngrid.queue~a", Map.of("name", "orders"));
            container.configure("io.ngrid.queue", Map.of("name", "plain"));
            container.configure("io.ngrid.map", Map.of("name", "prices"));
            container.configure("io.ngrid.topic", Map.of("name", "events"));

            container.reference("(ngrid.queue=orders)");
            container.reference("(ngrid.queue=plain)");
            container.reference("(ngrid.map=prices)");
            container.reference("(ngrid.topic=events)");
        }
    }
}
