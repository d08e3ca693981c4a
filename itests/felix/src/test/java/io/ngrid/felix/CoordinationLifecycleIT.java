package io.ngrid.felix;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ngrid.testkit.Timeouts;
import java.io.ByteArrayOutputStream;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.osgi.framework.Bundle;

/** How held entries and the schedules of files follow the lifecycle of bundles and configurations. */
@Tag("hosts")
class CoordinationLifecycleIT {
    private static final String NODE = "(objectClass=io.ngrid.api.NGridNode)";
    private static final String MANAGEMENT = "(objectClass=io.ngrid.spi.admin.Management)";
    private static final String MAP = "(ngrid.map=registry)";
    private static final String FILE = "io.ngrid.schedule~";

    @TempDir
    Path directory;

    private Container container;

    @BeforeEach
    void start() throws Exception {
        container = new Container(directory.resolve("cache"));
        String data = directory.resolve("data").toString();
        container.configure(
                "io.ngrid.node",
                Map.of("port", "0", "data.directory", data, "operation.timeout", Timeouts.HANG.toSeconds() + "s"));
        container.configure("io.ngrid.queue~jobs", Map.of("name", "jobs", "codec", "string"));
        container.configure(
                "io.ngrid.map~registry", Map.of("name", "registry", "key.codec", "string", "value.codec", "string"));
    }

    @AfterEach
    void stop() throws Exception {
        container.close();
    }

    @Test
    void heldEntrySurvivesItsNodeAndEndsWithItsBundleOrContainer() throws Exception {
        Bundle first = install("first");
        Bundle second = install("second");
        Object entry = hold(first);
        hold(second);

        Bundle node = container.bundle("io.ngrid.node");
        node.stop();
        node.start();
        assertThat(call(entry, "update", "restarted")).isEqualTo(true);
        container.update(node);
        assertThat(call(entry, "update", "updated")).isEqualTo(true);
        awaitRegistry(Map.of("first", "updated", "second", "held"));

        first.stop();
        awaitRegistry(Map.of("second", "held"));
        assertThat(call(entry, "isHeld")).isEqualTo(false);

        container.restart(second);
        awaitRegistry(Map.of());
    }

    @Test
    void schedulesFollowTheirFiles() throws Exception {
        write("a", "report", "1 * * * *");
        awaitSchedules("report 1 * * * *");
        write("a", "report", "2 * * * *");
        awaitSchedules("report 2 * * * *");

        write("a", "report", "0 30 2 ? * 2-6");
        write("invalid", "other", "@reboot");
        write("copy", "report", "3 * * * *");
        await().atMost(Timeouts.HANG)
                .untilAsserted(() -> assertThat(findings())
                        .contains(
                                "previous settings remain in effect",
                                "the file is ignored",
                                "report is already declared"));
        awaitSchedules("report 2 * * * *");

        container.unconfigure(FILE + "invalid");
        container.unconfigure(FILE + "a");
        awaitSchedules("report 3 * * * *");
        await().atMost(Timeouts.HANG).untilAsserted(() -> assertThat(findings()).doesNotContain("file-refused"));

        container.unconfigure(FILE + "copy");
        write("moved", "report", "4 * * * *");
        awaitSchedules("report 4 * * * *");
        write("moved", "renamed", "4 * * * *");
        awaitSchedules("renamed 4 * * * *");

        Bundle node = container.bundle("io.ngrid.node");
        node.stop();
        node.start();
        awaitSchedules("renamed 4 * * * *");
        container.update(node);
        awaitSchedules("renamed 4 * * * *");
        write("moved", "renamed", "5 * * * *");
        awaitSchedules("renamed 5 * * * *");

        write("copy", "renamed", "6 * * * *");
        container.configure(
                FILE + "gone",
                Map.of(
                        "name",
                        "gone",
                        "cron",
                        "* * * * *",
                        "zone",
                        "UTC",
                        "queue",
                        "jobs",
                        "felix.fileinstall.filename",
                        directory.resolve("io.ngrid.schedule-gone.cfg").toUri().toString()));
        write("last", "z", "7 * * * *"); // a node advances its schedules in the order of their names
        awaitSchedules("renamed 5 * * * *", "z 7 * * * *");
        await().atMost(Timeouts.HANG)
                .untilAsserted(() -> assertThat(findings()).contains("no longer exists", "Run that config:delete"));

        container.unconfigure(FILE + "copy");
        container.unconfigure(FILE + "last");
        container.unconfigure(FILE + "moved");
        awaitSchedules();
    }

    @Test
    void scheduleEndsWithAFileThatItsNodeHasNotRun() throws Exception {
        Path file = Files.writeString(directory.resolve("io.ngrid.schedule-gone.cfg"), "name = gone\n");
        Map<String, String> values = new HashMap<>(Map.of("name", "gone", "zone", "UTC", "queue", "jobs"));
        values.put("cron", "1 * * * *");
        values.put("felix.fileinstall.filename", file.toUri().toString());
        container.configure(FILE + "gone", Map.copyOf(values));
        write("invalid", "invalid", "2 * * * *");
        awaitSchedules("gone 1 * * * *", "invalid 2 * * * *");

        Bundle node = container.bundle("io.ngrid.node");
        node.stop();
        Files.delete(file);
        write("invalid", "invalid", "@reboot");
        node.start();
        awaitSchedules("invalid 2 * * * *");

        container.unconfigure(FILE + "invalid");
        awaitSchedules();
    }

    @Test
    void correctedScheduleFileAppliesWithoutAnUpdate() throws Exception {
        Path file = directory.resolve("io.ngrid.schedule-twice.cfg");
        String merged = "name = twice\nzone = UTC\nqueue = jobs\ncron = 2 * * * *\n";
        Files.writeString(file, merged);
        Path original =
                Files.writeString(directory.resolve(file.getFileName() + ".original"), "cron = 1 * * * *\n" + merged);
        Map<String, String> values = new HashMap<>(Map.of("name", "twice", "zone", "UTC", "queue", "jobs"));
        values.put("cron", "2 * * * *");
        values.put("felix.fileinstall.filename", file.toUri().toString());

        container.configure(FILE + "twice", Map.copyOf(values));
        await().atMost(Timeouts.HANG).untilAsserted(() -> assertThat(findings()).contains("several lines for cron"));
        awaitSchedules();

        Files.delete(original);
        awaitSchedules("twice 2 * * * *");
    }

    private Bundle install(String name) throws Exception {
        Manifest manifest = new Manifest();
        Map.of(
                        "Manifest-Version",
                        "1.0",
                        "Bundle-ManifestVersion",
                        "2",
                        "Bundle-SymbolicName",
                        name,
                        "Import-Package",
                        "io.ngrid.api")
                .forEach(manifest.getMainAttributes()::putValue);
        ByteArrayOutputStream jar = new ByteArrayOutputStream();
        new JarOutputStream(jar, manifest).close();
        return container.install(jar.toByteArray());
    }

    /** The lease outlasts the test, so only a removal can end the entry. */
    private Object hold(Bundle owner) throws ReflectiveOperationException {
        Object map = owner.getBundleContext().getService(container.reference(MAP));
        return call(map, "hold", owner.getSymbolicName(), "held", Duration.ofHours(1));
    }

    private void awaitRegistry(Map<String, String> expected) {
        Map<?, ?> registry = (Map<?, ?>) container.service(MAP);
        await().atMost(Timeouts.HANG)
                .untilAsserted(() -> assertThat(Map.copyOf(registry)).isEqualTo(expected));
    }

    private void write(String file, String name, String cron) throws Exception {
        container.configure(FILE + file, Map.of("name", name, "cron", cron, "zone", "UTC", "queue", "jobs"));
    }

    private void awaitSchedules(String... expected) throws ReflectiveOperationException {
        Object schedules = call(call(container.service(NODE), "scheduler"), "admin");
        await().atMost(Timeouts.HANG)
                .untilAsserted(() -> assertThat((List<?>) call(schedules, "list"))
                        .map(each -> call(each, "name") + " " + call(each, "cron"))
                        .containsExactly(expected));
    }

    private String findings() throws ReflectiveOperationException {
        return call(call(container.service(MANAGEMENT), "monitoring"), "findings")
                .toString();
    }

    /** The classes of the bundles differ from those on the class path. */
    private static Object call(Object target, String name, Object... arguments) throws ReflectiveOperationException {
        Method method = Arrays.stream(target.getClass().getMethods())
                .filter(each -> each.getName().equals(name) && each.getParameterCount() == arguments.length)
                .findFirst()
                .orElseThrow();
        method.setAccessible(true);
        return method.invoke(target, arguments);
    }
}
