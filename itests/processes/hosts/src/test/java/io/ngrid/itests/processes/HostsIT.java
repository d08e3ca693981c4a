package io.ngrid.itests.processes;

import static io.ngrid.itests.processes.ShopContainer.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ngrid.api.Codecs;
import io.ngrid.api.NGridConfig;
import io.ngrid.api.NGridNode;
import io.ngrid.demo.KarafInstance;
import io.ngrid.demo.NodeProbe;
import io.ngrid.itests.jms.JmsProbe;
import io.ngrid.management.ClusterMXBean;
import io.ngrid.node.NGridNodes;
import io.ngrid.testkit.Ports;
import io.ngrid.testkit.Timeouts;
import jakarta.jms.JMSContext;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import javax.management.JMX;
import javax.management.ObjectName;
import javax.management.remote.JMXConnector;
import javax.management.remote.JMXConnectorFactory;
import javax.management.remote.JMXServiceURL;
import org.apache.qpid.jms.JmsConnectionFactory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The Karafs in the table of docs/operate/hosts.md. */
@Tag("hosts")
class HostsIT {
    private static final String PROMPT = "karaf@root()> ";

    @RegisterExtension
    final KarafNodes karafs = new KarafNodes();

    private final int amqpPort = Ports.free(1)[0];
    private KarafInstance karaf;
    private ShopContainer node;

    /** Without a pause between the commands, as when they are pasted. */
    @Test
    void theReadmeGreetsOverSshAndFormsAClusterOnTheOldestKaraf() throws Exception {
        layOut(KarafHost.OLDEST);
        karaf.start();
        Path greeter = UserProject.build(Path.of("../../../bundles/examples/greeter"), karafs.directory(), "package");
        String commands = Files.readAllLines(Path.of("../../../README.md")).stream()
                .filter(line -> line.startsWith(PROMPT) && !line.contains("ngrid:tls-apply"))
                .map(line -> line.substring(PROMPT.length()))
                .collect(Collectors.joining("; "))
                .replace("/path/to/ngrid/bundles/examples/greeter", greeter.toString())
                .replace("/path/to/ngrid", Path.of("../../..").toRealPath().toString());
        KarafNodes.awaitBoot(karaf);

        assertThat(node.run(commands)).contains("Hello from the queue");
        assertThat(node.run("ngrid:status")).contains("LEADER");
        joinAsSecondNode();
    }

    /** The other two nodes run in this JVM, which saves two starts of Karaf. */
    private void joinAsSecondNode() throws Exception {
        int[] ports = Ports.free(3);
        List<String> nodes = IntStream.range(0, 3)
                .mapToObj(i -> "node-" + (i + 1) + "@127.0.0.1:" + ports[i])
                .toList();
        Path certificates = node.file("certificates");
        ProcessBuilder init = new ProcessBuilder(node.file("bin/ngrid-tls-init").toString(), certificates.toString());
        init.command().addAll(nodes);
        init.environment().put("KARAF_HOME", karaf.home().toString());
        assertThat(KarafNodes.run(init)).contains("ngrid:tls-apply node-2.setup");

        String file = certificates.resolve("node-2.setup").toString();
        assertThat(node.shell("ngrid:tls-apply " + file)).contains("nothing was changed", "io.ngrid.node.port");
        node.run("(($.context bundle) loadClass java.lang.System) clearProperty io.ngrid.node.port");
        assertThat(node.shell("ngrid:tls-apply " + file)).contains("holds the data of node-1", "nothing was changed");
        assertThat(node.run("ngrid:tls-apply --force " + file)).contains("before-setup-", "node-2 runs at");

        try (NGridNode first = startPlain("node-1", ports[0], nodes);
                NGridNode third = startPlain("node-3", ports[2], nodes)) {
            eventually().until(() -> first.canServe() && third.canServe());
            first.queue("orders", Codecs.string()).offer("over TLS");
            awaitOutput("ngrid:queue-browse orders", "over TLS");
            awaitOutput("ngrid:queue-list", "default");
            awaitOutput("config:list '(service.pid=io.ngrid.node)'", "node.id = node-2");

            assertThat(applyOverJmx(file)).contains("without a restart");
            karaf.stop();
            Files.delete(node.file("etc/tls/key.pem"));
            karaf.start();
            awaitOutput("ngrid:status", "key.pem cannot be read");
            node.run("ngrid:tls-apply " + file);
            awaitOutput("ngrid:queue-browse orders", "over TLS");
        }
    }

    private NGridNode startPlain(String id, int port, List<String> peers) {
        Path files = node.file("certificates").resolve(id);
        return NGridNodes.start(NGridConfig.builder()
                .nodeId(id)
                .port(port)
                .peers(peers.toArray(String[]::new))
                .dataDirectory(karafs.directory().resolve("plain-" + id))
                .tlsCertificate(files.resolve("certificate.pem"))
                .tlsKey(files.resolve("key.pem"))
                .tlsTrusted(files.resolve("trusted.pem"))
                .operationTimeout(Timeouts.HANG)
                .build());
    }

    @SuppressWarnings("BanJNDI") // to this container only
    private String applyOverJmx(String file) throws Exception {
        try (JMXConnector connector = JMXConnectorFactory.connect(
                new JMXServiceURL(karaf.jmxUrl()), Map.of(JMXConnector.CREDENTIALS, new String[] {"karaf", "karaf"}))) {
            ClusterMXBean cluster = JMX.newMXBeanProxy(
                    connector.getMBeanServerConnection(),
                    new ObjectName("io.ngrid:type=Cluster,node=node-2"),
                    ClusterMXBean.class);
            assertThatThrownBy(() -> cluster.applySetupFile("String", "String"))
                    .as("with the arguments that JConsole fills in")
                    .hasStackTraceContaining("existingData 'String' is not allowed");
            return cluster.applySetupFile(file, "").replaceAll("\\s+", " ");
        }
    }

    @Test
    void everythingWorksOnTheOldestKarafFromTheKar() throws Exception {
        layOut(KarafHost.OLDEST);
        installAndUseEverything("kar:install file:" + System.getProperty("ngrid.kar"));
    }

    @Test
    void everythingWorksOnTheOldestEquinoxFromMaven() throws Exception {
        layOut(KarafHost.OLDEST.onEquinox());
        installFromMavenAndUseEverything();
        assertThat(node.file("data/cache/org.eclipse.osgi")).isDirectory();
    }

    @Test
    void everythingWorksInTheLayoutOfOpenHab() throws Exception {
        layOut(KarafHost.LATEST.onEquinox());
        karaf.useDataDirectory(karaf.base());
        installFromMavenAndUseEverything();
        assertThat(node.file("cache/org.eclipse.osgi")).isDirectory();
    }

    /** Overrides the ports, so that the features install their own files. */
    private void layOut(KarafHost host) throws IOException {
        karaf = karafs.stock("node-1", host);
        node = new ShopContainer(karaf);
        karaf.edit(
                "system.properties",
                Map.of("io.ngrid.node.port", "" + Ports.free(1)[0], "io.ngrid.amqp.port", "" + amqpPort));
    }

    /** The local repository stands for Maven Central. */
    private void installFromMavenAndUseEverything() throws Exception {
        KarafHost.useRepositories(
                karaf,
                "file:" + UserProject.REPOSITORY + "@id=company",
                "file:" + System.getProperty("org.ops4j.pax.url.mvn.localRepository") + "@id=others");
        installAndUseEverything(
                "feature:repo-add " + Kar.featuresUrl(Kar.built().version()));
    }

    private void installAndUseEverything(String addFeatures) throws Exception {
        karaf.enableHttp(Ports.free(1)[0]);
        karaf.start();
        String features = Pattern.compile("<feature name=\"(ngrid[\\w-]*)\"(?!.*hidden)")
                .matcher(Kar.built().features())
                .results()
                .map(feature -> feature.group(1))
                .collect(Collectors.joining(" "));
        KarafNodes.awaitBoot(karaf);
        node.run(addFeatures + "; feature:install felix-http " + features);
        awaitOutput("ngrid:queue-list", "default");

        useTheNode();
        useHttp();
        useMessaging();
        node.bundles().forEach((location, state) -> {
            if (location.startsWith("mvn:io.ngrid/")) {
                assertThat(state).as(location).isEqualTo("Active");
            }
        });
        useTheOfflineTools();
    }

    private void useTheNode() {
        awaitOutput("bundle:services io.ngrid.json", "CodecFactory");
        assertThat(node.run("ngrid:queue-create --codec json documents; ngrid:queue-offer documents '[\"kept\"]'"))
                .contains("offered");
        try (NodeProbe jmx = new NodeProbe(karaf)) {
            eventually().until(() -> jmx.node("Leader"), Objects::nonNull);
        }
    }

    private void useHttp() throws Exception {
        for (String path : new String[] {"/ngrid-metrics/ready", "/ngrid/"}) {
            eventually()
                    .ignoreExceptions()
                    .until(() -> Loopback.get(karaf.httpPort(), path).statusCode() == 200);
        }
        assertThat(Loopback.get(karaf.httpPort(), "/ngrid-metrics/metrics").body())
                .contains("ngrid_node_running 1");
        new ConsoleClient("http://127.0.0.1:" + karaf.httpPort() + "/ngrid/", "karaf").get("overview");
    }

    private void useMessaging() throws IOException {
        Path jakarta = new TestBundle("probe").packageOf(JmsProbe.class).writeTo(karafs.directory());
        node.run("bundle:install -s " + jakarta.toUri());
        awaitOutput("ngrid:gateway-info", ":" + amqpPort);
        awaitOutput("service:list JmsProbe", "osgi.command.scope = probe");
        awaitOutput("service:list javax.jms.ConnectionFactory", "name = ngrid");
        assertThat(node.run("echo (probe:send letters jakarta)")).contains("sent");
        sendWithJavax("jms11", "[1.1,2)");
        sendWithJavax("jms20", "[2.0,3)");
        try (JMSContext jms =
                new JmsConnectionFactory("amqp://127.0.0.1:" + amqpPort).createContext("karaf", "karaf")) {
            jms.createProducer().send(jms.createQueue("letters"), "remote");
        }
        assertThat(node.run("ngrid:queue-browse letters")).contains("jakarta", "jms11", "jms20", "remote");
    }

    private void sendWithJavax(String name, String versions) throws IOException {
        node.run("bundle:install -s " + JmsContainer.javaxProbe(name, versions, karafs.directory()));
        assertThat(node.run("echo (" + name + ":send ngrid letters " + name + ")"))
                .contains("sent");
    }

    private void useTheOfflineTools() throws IOException {
        Path backup = karafs.directory().resolve("backup");
        node.run("ngrid:backup " + backup);
        karaf.stop();

        assertThat(node.script("ngrid-verify")).contains("Reading " + node.file("ngrid"), "verify: OK");
        Files.move(node.file("ngrid"), node.file("ngrid.old"));
        assertThat(node.script("ngrid-restore", backup.toString())).contains("restore: OK", "node-1");
        assertThat(node.script("ngrid-export")).contains("kept");
        node.script("ngrid-tls-init", node.file("certificates").toString(), "node-1@127.0.0.1");
        assertThat(node.file("certificates/node-1/key.pem")).isNotEmptyFile();
    }

    private void awaitOutput(String command, String expected) {
        eventually().untilAsserted(() -> assertThat(node.shell(command)).contains(expected));
    }
}
