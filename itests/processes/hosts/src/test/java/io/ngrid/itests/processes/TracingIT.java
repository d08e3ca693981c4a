package io.ngrid.itests.processes;

import static io.ngrid.itests.processes.ShopContainer.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.demo.KarafInstance;
import io.ngrid.itests.watcher.Watcher;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The feature ngrid-tracing in the distribution, with OpenTelemetry's Java agent and with its SDK as a service. */
@Tag("hosts")
class TracingIT {
    private static final Path LIBRARIES = Path.of("target/opentelemetry").toAbsolutePath();

    /** The agent must never use its default exporters, which connect to a collector. */
    private static final String AGENT = "-javaagent:" + LIBRARIES.resolve("opentelemetry-javaagent.jar")
            + " -Dotel.traces.exporter=console -Dotel.metrics.exporter=none -Dotel.logs.exporter=none";

    @RegisterExtension
    final KarafNodes karafs = new KarafNodes();

    private ShopContainer karaf;

    @Test
    void withTheAgentATraceContinuesFromAWorkerThroughJmsToAWorker() throws IOException {
        start(AGENT);
        assertThat(order("before")).as("the agent alone").isEqualTo("untraced");

        karaf.run("feature:install ngrid-tracing");
        String trace = order("during").split("-", -1)[1];

        // The span of the command's offer is missing, because Karaf passes that thread's output to the shell.
        eventually()
                .untilAsserted(() -> assertThat(spansOf(trace))
                        .hasSize(5)
                        .contains("process orders", "send letters", "process letters")
                        .filteredOn(name -> name.contains("invoices"))
                        .hasSize(2));
        assertThat(disturbed()).isEmpty();

        karaf.run("feature:uninstall ngrid-tracing");
        assertThat(order("after")).isEqualTo("untraced");
        assertThat(disturbed()).containsOnly("io.ngrid.tracing", "io.ngrid.opentelemetry");
    }

    @Test
    void anSdkServiceTracesAcrossARestartOfTheNodeAndAnUpgrade() throws IOException {
        start("-XX:SoftRefLRUPolicyMSPerMB=0"); // soft references can keep an uninstalled bundle
        karaf.run("feature:install ngrid-tracing");
        assertThat(order("early")).as("no SDK").isEqualTo("untraced");
        karaf.run("bundle:install -s " + uris(libraries("opentelemetry-sdk")) + " "
                + bundle("shop", "TracedShop", libraries("opentelemetry-")).toUri());
        eventually().until(() -> karaf.shell("service:list TracedShop").contains("osgi.command.scope"));
        assertThat(disturbed()).isEmpty();

        karaf.run("bundle:stop io.ngrid.node");
        String[] request = karaf.run("echo (shop:write late)").strip().split(" ", -1);
        karaf.run("bundle:start io.ngrid.node");

        assertThat(posted("late")).contains(request[0]).doesNotContain(request[1]);

        Kar next = NextKar.withSameApi(Kar.built(), karafs.directory());
        assertThat(karaf.run("ngrid:release-install --force " + next.file()))
                .contains("OK: the node runs " + next.version());
        assertThat(disturbed())
                .contains("io.ngrid.tracing")
                .doesNotContain("io.ngrid.opentelemetry", "shop", "pipeline");
        assertThat(order("upgraded")).startsWith("00-");

        // The bundles of the SDK stay, as they would for other instrumentation.
        karaf.run("bundle:uninstall io.ngrid.tracing");
        eventually().untilAsserted(() -> assertThat(liveObjects()).doesNotContain("io.ngrid.tracing"));
    }

    private void start(String options) throws IOException {
        KarafInstance instance = karafs.unpacked();
        karaf = new ShopContainer(instance);
        Files.writeString(
                karaf.file("bin/setenv"),
                "export EXTRA_JAVA_OPTS=\"$EXTRA_JAVA_OPTS " + options + "\"\n",
                StandardOpenOption.APPEND);
        instance.edit("io.ngrid.node.cfg", Map.of("operation.timeout", "2m"));
        instance.edit("io.ngrid.amqp.cfg", Map.of("port", "off"));
        for (String queue : List.of("orders", "letters")) {
            instance.edit("io.ngrid.queue-" + queue + ".cfg", Map.of("name", queue, "codec", "string"));
        }
        instance.start();
        Path pipeline = bundle("pipeline", "Pipeline", List.of());
        Path watcher = new TestBundle("watcher")
                .packageOf(Watcher.class)
                .header("Bundle-Activator", Watcher.class.getName())
                .writeTo(karafs.directory());
        KarafNodes.awaitBoot(instance);
        karaf.run("feature:install ngrid-jakarta-jms");
        eventually().until(() -> karaf.status("State").equals("LEADER"));
        karaf.run("bundle:install -s " + pipeline.toUri() + " " + watcher.toUri());
    }

    /** The explicit range keeps the imports independent of the version of OpenTelemetry that bnd finds. */
    private Path bundle(String name, String source, List<Path> jars) throws IOException {
        String text = Files.readString(Path.of("src/test/resources", source + ".java.txt"));
        return JmsPage.compile(
                        name,
                        List.of(text),
                        karafs.directory(),
                        jars.stream().map(Path::toString).toList())
                .header("Import-Package", "io.opentelemetry.*;version=\"[1,2)\",*")
                .writeTo(karafs.directory());
    }

    /** The bundles of the API and the SDK whose names start with a text. */
    private static List<Path> libraries(String start) throws IOException {
        try (Stream<Path> files = Files.list(LIBRARIES)) {
            return files.filter(file -> file.getFileName().toString().matches(start + "(?!javaagent).*"))
                    .toList();
        }
    }

    private static String uris(List<Path> files) {
        return files.stream().map(file -> file.toUri().toString()).collect(Collectors.joining(" "));
    }

    /** Sends an order through the pipeline, and returns the traceparent with which it arrives. */
    private String order(String text) {
        karaf.run("ngrid:queue-offer orders " + text);
        return posted(text);
    }

    private String posted(String text) {
        Path posted = karaf.file("posted.txt");
        return eventually()
                .alias("the letter " + text)
                .ignoreException(NoSuchFileException.class)
                .until(
                        () -> Files.readAllLines(posted).stream()
                                .filter(line -> line.startsWith(text + " "))
                                .toList(),
                        lines -> !lines.isEmpty())
                .get(0)
                .substring(text.length() + 1);
    }

    /** The names of the spans that the agent has printed for a trace. */
    private List<String> spansOf(String trace) throws IOException {
        return Pattern.compile("'([^']+)' : " + trace)
                .matcher(Files.readString(karaf.file("console.log")))
                .results()
                .map(span -> span.group(1))
                .toList();
    }

    private List<String> disturbed() throws IOException {
        return Files.readAllLines(karaf.file(Watcher.FILE));
    }

    private String liveObjects() throws IOException {
        Path jcmd = KarafNodes.JDK.resolve("bin/jcmd");
        return KarafNodes.run(
                new ProcessBuilder(jcmd.toString(), "" + karaf.karaf().pid(), "GC.class_histogram"));
    }
}
