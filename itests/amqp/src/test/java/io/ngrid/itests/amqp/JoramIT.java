package io.ngrid.itests.amqp;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.DynamicContainer.dynamicContainer;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import io.ngrid.testkit.Timeouts;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.DynamicContainer;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/**
 * Joram's conformance tests for both JMS APIs, with NGrid's client libraries and with stock Qpid JMS. Each run needs its own cluster, because the client IDs are fixed.
 */
@Tag("jms")
class JoramIT {
    private static final int TESTS = 196;
    private static final List<Run> RUNS = new ArrayList<>();

    @TempDir
    static Path directory;

    private record Run(String name, Endpoints cluster, Map<String, Future<?>> results) {}

    @AfterAll
    static void stop() {
        RUNS.forEach(run -> run.cluster.close());
    }

    @TestFactory
    Stream<DynamicContainer> conformsWithTheJakartaLibrary() throws Exception {
        return tests(start(ClientLibrary.JAKARTA, true));
    }

    /** They run at the same time, because they mostly wait. */
    @TestFactory
    Stream<DynamicContainer> conformsWithTheOtherClients() throws Exception {
        return tests(
                start(ClientLibrary.JAKARTA, false),
                start(ClientLibrary.JAVAX, true),
                start(ClientLibrary.JAVAX, false));
    }

    private static Stream<DynamicContainer> tests(Run... runs) {
        return Stream.of(runs).map(run -> dynamicContainer(run.name, results(run)));
    }

    private static Stream<DynamicTest> results(Run run) {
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

    private static Run start(ClientLibrary library, boolean usesLibrary) throws Exception {
        List<Path> jars = new ArrayList<>(List.of(library.jar()));
        if (library == ClientLibrary.JAVAX) {
            jars.addAll(ClientLibrary.jarsIn("target/javax-jms"));
        }
        ClassLoader loader = loader(jars);
        String queue = (usesLibrary ? ClientLibrary.SHADED : "") + "org.apache.qpid.jms.JmsQueue";
        assertThat(loader.loadClass(queue).getInterfaces()).contains(loader.loadClass(library.api() + ".Queue"));
        @SuppressWarnings("unchecked")
        var suite = (BiFunction<List<String>, Boolean, Map<String, Future<?>>>)
                loader.loadClass(JoramSuite.class.getName()).getConstructor().newInstance();
        String name = library.api() + (usesLibrary ? "-ngrid" : "-stock");
        Endpoints cluster = new Endpoints(directory.resolve(name));
        Run run = new Run(name, cluster, suite.apply(cluster.addresses(), usesLibrary));
        RUNS.add(run);
        return run;
    }

    /** Loads the class path again, with the given jars before it. */
    private static ClassLoader loader(List<Path> jars) throws IOException {
        List<Path> paths = new ArrayList<>(jars);
        paths.addAll(ClientLibrary.testClassPath());
        List<URL> urls = new ArrayList<>();
        for (Path path : paths) {
            urls.add(path.toUri().toURL());
        }
        return new URLClassLoader(urls.toArray(URL[]::new), ClassLoader.getPlatformClassLoader());
    }
}
