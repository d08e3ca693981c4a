package io.ngrid.spi.settings;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.osgi.framework.BundleContext;

/** The rule for the files of one kind, with a clock that the test advances. */
class DeclaredFilesTest {
    private static final String PID = "io.ngrid.queue~";

    @TempDir
    Path etc;

    private final AtomicLong nanos = new AtomicLong();

    /** Each declaration that has been applied, as its name, its status and the capacity of its first valid file. */
    private final List<String> history = new CopyOnWriteArrayList<>();

    private volatile List<String> current = List.of();
    private volatile List<String> refusals = List.of();

    private final DeclaredFiles<Long> files = new DeclaredFiles<>(context(), "queue") {
        @Override
        protected Long read(String pid, ConfigFile file, @Nullable Long previous) {
            return file.read("capacity", Value.number(1, 99), 0L);
        }

        @Override
        protected @Nullable String name(String pid, ConfigFile file) {
            return file.read("name", Settings.name("queue"));
        }

        @Override
        protected void apply(Map<String, Declaration<Long>> declarations) {
            List<String> all = new ArrayList<>();
            declarations.forEach((name, each) -> all.add(name + " " + each.status()
                    + each.first().map(file -> " " + file.content()).orElse("")));
            history.addAll(all);
            current = all;
        }

        @Override
        protected void report(Map<String, Refusal> problems) {
            refusals = problems.values().stream()
                    .map(each -> each.error().getMessage() + each.effect())
                    .toList();
        }

        @Override
        long nanoTime() {
            return nanos.get();
        }
    };

    private static BundleContext context() {
        return (BundleContext) Proxy.newProxyInstance(
                BundleContext.class.getClassLoader(), new Class<?>[] {BundleContext.class}, (_, _, _) -> null);
    }

    @AfterEach
    void close() {
        files.close();
    }

    private Path path(String label) {
        return etc.resolve("io.ngrid.queue-" + label + ".cfg");
    }

    /** Writes a file with an old time, and returns its configuration. */
    private Map<String, String> write(String label, String name, String capacity) throws IOException {
        Files.writeString(path(label), "name = " + name + "\ncapacity = " + capacity + "\n");
        Files.setLastModifiedTime(path(label), FileTime.fromMillis(1_000));
        return Map.of(
                "name",
                name,
                "capacity",
                capacity,
                "felix.fileinstall.filename",
                path(label).toUri().toString());
    }

    private void deliver(String label, Map<String, String> configuration) {
        files.update(Map.of(PID + label, configuration));
    }

    private void edit(String label, String name, String capacity) throws IOException {
        deliver(label, write(label, name, capacity));
    }

    private void delete(String label) throws IOException {
        Files.delete(path(label));
        deliver(label, Map.of());
    }

    private void pass(int seconds) {
        for (int i = 0; i < seconds; i++) {
            nanos.addAndGet(TimeUnit.SECONDS.toNanos(1));
            files.check();
        }
    }

    @ParameterizedTest
    @CsvSource({"a, b, orders", "b, a, orders", "b, a, '\"orders\"'", "b, a, ${env:QUEUE}"})
    void theFileThatArrivesFirstWaitsForTheOther(String early, String late, String nameInLateFile) throws IOException {
        Map<String, String> second = new HashMap<>(write(late, nameInLateFile, "2"));
        second.put("name", "orders");

        edit(early, "orders", "1");
        pass(30);
        assertThat(refusals).isEmpty();
        deliver(late, second);
        pass(30);

        assertThat(history).containsExactly("orders WAITING 1", "orders SHARED " + (early.equals("a") ? 1 : 2));
        assertThat(refusals)
                .singleElement()
                .asString()
                .startsWith(path("b") + ": the queue orders is already declared in " + path("a"));
    }

    @Test
    void aFileWithAnotherNameDelaysNothing() throws IOException {
        var _ = write("b", "alerts", "2");

        edit("a", "orders", "1");

        assertThat(history).containsExactly("orders SETTLED 1");
    }

    @Test
    void aFileThatKarafNeverDeliversIsReportedUntilItIsDeleted() throws IOException {
        var _ = write("b", "orders", "2");
        edit("a", "orders", "1");

        pass(61);
        assertThat(refusals).singleElement().asString().contains("waits for " + path("b"));
        Files.delete(path("b"));
        pass(1);

        assertThat(current).containsExactly("orders SETTLED 1");
        assertThat(refusals).isEmpty();
    }

    @Test
    void anInvalidOriginalKeepsItsCopyFromApplying() throws IOException {
        files.update(Map.of(PID + "a", write("a", "orders", "many"), PID + "b", write("b", "orders", "2")));
        pass(30);

        assertThat(history).containsExactly("orders SHARED 2");
    }

    @Test
    void theCopyDoesNotApplyWhileAToolReplacesTheOriginal() throws IOException {
        edit("a", "orders", "1");
        edit("b", "orders", "2");
        pass(30);

        delete("a");
        pass(4);
        edit("a", "orders", "1");
        pass(30);
        assertThat(history).doesNotContain("orders SETTLED 2");

        delete("a");
        pass(6);
        assertThat(current).containsExactly("orders SETTLED 2");
        assertThat(refusals).isEmpty();
    }

    @Test
    void theRemainingFileAppliesOnlyInItsLatestVersion() throws IOException {
        edit("a", "orders", "1");
        edit("b", "orders", "2");

        delete("a");
        pass(4);
        edit("b", "orders", "3");
        pass(5);

        assertThat(history).doesNotContain("orders SETTLED 2").endsWith("orders SETTLED 3");
    }

    @Test
    void aCorrectedNameReleasesBothFiles() throws IOException {
        edit("a", "orders", "1");
        edit("b", "orders", "2");

        edit("b", "alerts", "2");
        pass(5);
        assertThat(current).contains("alerts SETTLED 2");
        assertThat(refusals).isEmpty();
        pass(6);

        assertThat(current).containsExactly("alerts SETTLED 2", "orders SETTLED 1");
    }

    @Test
    void aConfigurationIsTheSameWithAndWithoutItsFile() throws IOException {
        deliver("a", Map.of("name", "orders", "capacity", "1"));
        deliver("a", Map.of("name", "orders", "capacity", "1"));
        edit("a", "orders", "1");
        pass(5);
        deliver("a", Map.of("name", "orders", "capacity", "2"));

        assertThat(history).containsExactly("orders SETTLED 1", "orders SETTLED 1", "orders SETTLED 2");
        assertThat(refusals).isEmpty();
    }

    @Test
    void aCopyThatWasDeletedWhileKarafWasStoppedDoesNotCount() throws IOException {
        Map<String, String> copy = write("a", "orders", "2");
        Files.delete(path("a"));

        files.update(Map.of(PID + "a", copy, PID + "b", write("b", "orders", "1")));
        pass(5);

        assertThat(history).containsExactly("orders SETTLED 1");
        assertThat(refusals).singleElement().asString().contains("no longer exists", "config:delete");
    }

    @Test
    void aFeatureMayWriteItsFileAfterItsConfiguration() throws IOException {
        Map<String, String> configuration = write("a", "orders", "1");
        Files.delete(path("a"));
        deliver("a", configuration);
        assertThat(refusals).isEmpty();

        var _ = write("a", "orders", "1");
        pass(1);

        assertThat(current).containsExactly("orders SETTLED 1");
    }
}
