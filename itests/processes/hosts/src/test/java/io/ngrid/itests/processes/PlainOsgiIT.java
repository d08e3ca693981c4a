package io.ngrid.itests.processes;

import static io.ngrid.itests.processes.ShopContainer.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ngrid.testkit.Ports;
import io.ngrid.testkit.Timeouts;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSSecurityRuntimeException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import javax.management.ObjectName;
import javax.management.remote.JMXConnector;
import javax.management.remote.JMXConnectorFactory;
import javax.management.remote.JMXServiceURL;
import org.apache.qpid.jms.JmsConnectionFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Builds and runs the example of docs/java/plain-osgi.md. */
@Tag("hosts")
class PlainOsgiIT {
    private final int[] ports = Ports.free(3);
    private Path project;
    private Path log;
    private Process process;

    @TempDir
    private Path directory;

    @Test
    void theExampleRunsANodeWithItsMBeansAndThenAddsAmqp() throws Exception {
        project = UserProject.build(Path.of("../../../bundles/examples/plain-osgi"), directory, "package");
        setPort("etc/io.ngrid.node.cfg", ports[0]);
        setPort("etc/io.ngrid.amqp.cfg", ports[1]);
        Files.writeString(project.resolve("etc/io.ngrid.map-prices.cfg"), "name = prices\n");
        Files.writeString(project.resolve("etc/io.ngrid.topic-news.cfg"), "name = news\n");
        Files.writeString(project.resolve("etc/users.properties"), "shop = secret,manager\nmanager = secret,viewer\n");

        start("node");
        awaitMBeans("Node", "Cluster", "Queue", "Topic", "Map");
        assertThat(log).content().doesNotContain("ERROR");
        process.destroy();
        process.waitFor();

        assertThat(project.resolve("ngrid.identity")).content().contains("data.directory");

        start("amqp");
        awaitMBeans("Node", "Cluster", "Queue", "Topic", "Map", "Gateway");
        eventually().untilAsserted(() -> assertThat(log).content().contains("127.0.0.1:" + ports[1]));
        assertThat(sendAndReceive("shop", "secret")).isEqualTo("from shop");
        assertThatThrownBy(() -> sendAndReceive("manager", "secret")).isInstanceOf(JMSSecurityRuntimeException.class);
        assertThatThrownBy(() -> sendAndReceive("shop", "wrong")).isInstanceOf(JMSSecurityRuntimeException.class);
    }

    @AfterEach
    void kill() throws Exception {
        if (process != null) {
            process.destroyForcibly().waitFor();
            Cleanup.printTail(log);
        }
    }

    private void setPort(String name, int port) throws IOException {
        Path file = project.resolve(name);
        Files.writeString(file, Files.readString(file).replaceFirst("port = \\d+", "port = " + port));
    }

    private void start(String name) throws IOException {
        log = directory.resolve(name + ".log");
        ProcessBuilder java =
                new ProcessBuilder(KarafNodes.JDK.resolve("bin/java").toString());
        java.command().addAll(List.of(QuickJvm.OPTIONS.strip().split(" +")));
        for (String option : List.of("host=127.0.0.1", "port=" + ports[2], "authenticate=false", "ssl=false")) {
            java.command().add("-Dcom.sun.management.jmxremote." + option);
        }
        java.command()
                .addAll(List.of(
                        "-Djava.rmi.server.hostname=127.0.0.1",
                        "-Djava.io.tmpdir=" + directory,
                        "-jar",
                        "target/" + name + ".jar"));
        process = java.directory(project.toFile())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        eventually()
                .failFast(() -> !process.isAlive())
                .untilAsserted(() -> assertThat(log).content().contains("role=LEADER"));
    }

    @SuppressWarnings("BanJNDI") // a loopback address
    private void awaitMBeans(String... types) throws IOException {
        try (JMXConnector jmx = JMXConnectorFactory.connect(
                new JMXServiceURL("service:jmx:rmi:///jndi/rmi://127.0.0.1:" + ports[2] + "/jmxrmi"))) {
            eventually()
                    .untilAsserted(() -> assertThat(
                                    jmx.getMBeanServerConnection().queryNames(new ObjectName("io.ngrid:*"), null))
                            .map(name -> name.getKeyProperty("type"))
                            .contains(types));
        }
    }

    private String sendAndReceive(String user, String password) {
        try (JMSContext jms = new JmsConnectionFactory("amqp://127.0.0.1:" + ports[1]).createContext(user, password)) {
            jms.createProducer().send(jms.createQueue("default"), "from " + user);
            return jms.createConsumer(jms.createQueue("default")).receiveBody(String.class, Timeouts.HANG.toMillis());
        }
    }
}
