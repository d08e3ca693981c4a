package io.ngrid.itests.processes;

import static io.ngrid.itests.processes.JmsPage.COMPATIBILITY;
import static io.ngrid.itests.processes.JmsPage.MANUAL;
import static io.ngrid.itests.processes.ShopContainer.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.demo.KarafInstance;
import io.ngrid.itests.javax.JavaxProbe;
import io.ngrid.itests.jms.JmsProbe;
import io.ngrid.itests.watcher.Watcher;
import io.ngrid.testkit.Ports;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/** One stock Karaf for a test class, with Karaf's feature jms, Camel 3 and the feature ngrid, but none of NGrid's JMS features. */
final class JmsContainer implements BeforeAllCallback, AfterEachCallback, AfterAllCallback {
    private static final String LOCAL_REPOSITORY = "org.ops4j.pax.url.mvn.localRepository";

    final int amqpPort = Ports.free(1)[0];
    private final KarafNodes karafs = new KarafNodes();
    private ShopContainer karaf;
    private Path probe;
    private Path example;
    private boolean failed;

    @Override
    public void beforeAll(ExtensionContext context) throws IOException {
        karafs.beforeEach(context);
        karaf = new ShopContainer(karafs.stock("node-1"));
        KarafInstance instance = karaf.karaf();
        useLocalRepository(instance);
        Files.writeString(
                file("etc/org.apache.karaf.features.xml"),
                COMPATIBILITY.blocks("xml").get(0));
        Files.writeString(
                file("etc/users.properties"),
                "shop = secret,shop\nreader = secret,viewer\n",
                StandardOpenOption.APPEND);
        Files.writeString(
                file("etc/io.ngrid.queue-letters.cfg"),
                MANUAL.blocks("properties").get(0));
        instance.edit("io.ngrid.node.cfg", Map.of("port", "" + Ports.free(1)[0], "operation.timeout", "2m"));
        KarafNodes.configureAmqp(instance, Map.of("port", "" + amqpPort, "role.shop.send", "letters"));
        instance.edit("io.ngrid.jms.cfg", Map.of("jms.deserializationPolicy.allowList", "java.lang, io.ngrid.itests"));
        instance.start();
        probe = new TestBundle("probe").packageOf(JmsProbe.class).writeTo(karafs.directory());
        Path watcher = new TestBundle("watcher")
                .packageOf(Watcher.class)
                .header("Bundle-Activator", Watcher.class.getName())
                .writeTo(karafs.directory());
        KarafNodes.awaitBoot(karaf.karaf());
        addCamelRepositories(karaf);
        run("kar:install file:" + System.getProperty("ngrid.kar"));
        String camel = MANUAL.command("feature:install camel");
        karaf.shell(camel + MANUAL.command("feature:install jms").replace("feature:install", "") + " ngrid");
        // Those features refresh the shell, which ends the command before it can report.
        awaitOutput("ngrid:status; camel:context-list; jms:connectionfactories", "LEADER");
        example = MANUAL.bundle(karafs.directory(), camelJars());
        run("bundle:install -s " + watcher.toUri());
    }

    @Override
    public void afterEach(ExtensionContext context) {
        failed |= context.getExecutionException().isPresent();
    }

    @Override
    public void afterAll(ExtensionContext context) throws IOException {
        karafs.close(failed || context.getExecutionException().isPresent());
    }

    static void useLocalRepository(KarafInstance instance) throws IOException {
        instance.edit("org.ops4j.pax.url.mvn.cfg", Map.of(LOCAL_REPOSITORY, System.getProperty(LOCAL_REPOSITORY)));
    }

    static void addCamelRepositories(ShopContainer karaf) throws IOException {
        karaf.run(MANUAL.command("config:property-set"));
        for (String command : MANUAL.commands("feature:repo-add")) {
            // The new setting applies asynchronously.
            eventually().untilAsserted(() -> karaf.run(command));
        }
    }

    Path directory() {
        return karafs.directory();
    }

    List<String> camelJars() throws IOException {
        return camelJars(karaf);
    }

    /** The jars of Camel and Spring, which Karaf has downloaded, and ngrid-camel. */
    static List<String> camelJars(ShopContainer karaf) throws IOException {
        Stream<String> downloaded = Pattern.compile("mvn:org\\.apache\\.(camel|servicemix)\\S+")
                .matcher(karaf.run("bundle:list -t 0 -l --no-format"))
                .results()
                .map(url -> System.getProperty(LOCAL_REPOSITORY)
                        + Kar.path(url.group()).substring("repository".length()));
        return Stream.concat(
                        downloaded, Stream.of(UserProject.jar("ngrid-camel").toString()))
                .toList();
    }

    /** Starts the bundles {@code probe} and {@code example}, and a {@link JavaxProbe} for each version of its API. */
    void deployApplications() throws IOException {
        run("bundle:install -s " + probe.toUri() + " " + example.toUri() + " "
                + javaxProbe("jms11", "[1.1,2)", karafs.directory()) + " "
                + javaxProbe("jms20", "[2.0,3)", karafs.directory()));
        awaitProbe();
    }

    static URI javaxProbe(String name, String versions, Path directory) throws IOException {
        return new TestBundle(name)
                .packageOf(JavaxProbe.class)
                .header("Bundle-Activator", JavaxProbe.class.getName())
                .header("Import-Package", "javax.jms;version=\"" + versions + "\",*")
                .writeTo(directory)
                .toUri();
    }

    /** Creates or replaces a file in one step, so that Karaf never reads a part of it. */
    void write(String name, String text) throws IOException {
        Files.move(Files.writeString(file("draft"), text), file(name), StandardCopyOption.ATOMIC_MOVE);
    }

    void emptyBoundedCaches() throws IOException {
        KarafNodes.emptyBoundedCaches(karaf.karaf(), karafs.directory());
    }

    void awaitProbe() {
        awaitOutput("service:list JmsProbe", "osgi.command.scope = probe");
    }

    Path file(String name) {
        return karaf.file(name);
    }

    void edit(String file, Map<String, String> values) throws IOException {
        KarafNodes.reconfigure(karaf.karaf(), file, values);
    }

    /** Karaf writes each change back to its file, which would race with a command that saves the same file. */
    void awaitWriteBack() throws IOException {
        KarafNodes.awaitWriteBacks(karaf.karaf());
    }

    String run(String command) {
        return karaf.run(command);
    }

    /** Calls a method of {@link JmsProbe}. */
    String probe(String call) {
        return run("echo (probe:" + call + ")").strip();
    }

    void awaitOutput(String command, String expected) {
        eventually().untilAsserted(() -> assertThat(karaf.shell(command)).contains(expected));
    }

    void awaitText(String file, String expected) {
        eventually().untilAsserted(() -> assertThat(file(file)).content().contains(expected));
    }

    /** The output of a diagnostic command of the JDK. */
    String jcmd(String command) throws IOException {
        Path jcmd = KarafNodes.JDK.resolve("bin/jcmd");
        return KarafNodes.run(
                new ProcessBuilder(jcmd.toString(), "" + karaf.karaf().pid(), command));
    }
}
