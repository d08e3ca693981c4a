package io.ngrid.itests.amqp;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import io.ngrid.testkit.Timeouts;
import java.io.File;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/** Joram's conformance tests for both JMS APIs. They run at the same time, and need a cluster each, because their client IDs are fixed. */
@Tag("slow")
class JoramTest {
    private static final int TESTS = 196;

    @TempDir
    static Path directory;

    private static Run jakarta;
    private static Run javax;

    private record Run(Endpoints cluster, Map<String, Future<?>> results) {}

    @BeforeAll
    static void start() throws Exception {
        jakarta = start("jakarta.jms", List.of());
        try (Stream<Path> jars = Files.list(Path.of("target/javax-jms"))) {
            javax = start("javax.jms", jars.toList());
        }
    }

    @AfterAll
    static void stop() {
        Stream.of(jakarta, javax).filter(run -> run != null).forEach(run -> run.cluster.close());
    }

    @TestFactory
    Stream<DynamicTest> jakartaJms() {
        return tests(jakarta);
    }

    @TestFactory
    Stream<DynamicTest> javaxJms() {
        return tests(javax);
    }

    private static Stream<DynamicTest> tests(Run run) {
        assertThat(run.results).hasSize(TESTS);
        return Stream.concat(
                run.results.entrySet().stream()
                        .map(result -> dynamicTest(
                                result.getKey(),
                                () -> result.getValue().get(Timeouts.HANG.toSeconds(), TimeUnit.SECONDS))),
                Stream.of(dynamicTest(
                        "every node served its share of the connections",
                        () -> assertThat(run.cluster.logins()).allMatch(logins -> logins > TESTS / 2))));
    }

    private static Run start(String api, List<Path> jars) throws Exception {
        ClassLoader loader = loader(jars);
        assertThat(loader.loadClass("org.apache.qpid.jms.JmsQueue").getInterfaces())
                .contains(loader.loadClass(api + ".Queue"));
        @SuppressWarnings("unchecked")
        var suite = (Function<List<String>, Map<String, Future<?>>>)
                loader.loadClass(JoramSuite.class.getName()).getConstructor().newInstance();
        Endpoints cluster = new Endpoints(directory.resolve(api));
        return new Run(cluster, suite.apply(cluster.addresses()));
    }

    /** Loads the class path again, with the given jars before it. */
    private static ClassLoader loader(List<Path> jars) throws IOException {
        List<Path> paths = new ArrayList<>(jars);
        Arrays.stream(System.getProperty("java.class.path").split(File.pathSeparator))
                .map(Path::of)
                .forEach(paths::add);
        List<URL> urls = new ArrayList<>();
        for (Path path : paths) {
            urls.add(path.toUri().toURL());
        }
        return new URLClassLoader(urls.toArray(URL[]::new), ClassLoader.getPlatformClassLoader());
    }
}
