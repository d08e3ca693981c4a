package io.ngrid.itests.processes;

import static io.ngrid.itests.processes.ShopContainer.eventually;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.demo.KarafInstance;
import io.ngrid.testkit.Ports;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The ways to start Karaf 4.4 on Java 25 that other tests do not use. */
@Tag("hosts")
class KarafStartsIT {
    @RegisterExtension
    final KarafNodes karafs = new KarafNodes();

    @Test
    void theLocalConsoleHasALogin() throws Exception {
        KarafInstance karaf = karafs.unpacked();
        Path screen = karafs.directory().resolve("screen");
        ProcessBuilder script = karaf.script("karaf").redirectErrorStream(true).redirectOutput(screen.toFile());
        // An operator's JAVA_OPTS replace Karaf's own.
        script.environment().putAll(Map.of("KARAF_EXEC", "exec", "JAVA_OPTS", QuickJvm.OPTIONS + " -Xmx256m"));
        script.environment().put("JAVA_TOOL_OPTIONS", "-Dapp.version=\"1.2\"");
        Process console = script.start();
        try {
            KarafNodes.awaitBoot(karaf);
            ShopContainer node = new ShopContainer(karaf);
            eventually().until(() -> node.shell("ngrid:queue-list").contains("default"));
            console.getOutputStream().write("echo a | ngrid:queue-create local\n".getBytes(UTF_8));
            console.getOutputStream().flush();

            eventually()
                    .untilAsserted(() -> assertThat(node.run("ngrid:event-list").lines())
                            .anySatisfy(event -> assertThat(event).contains("local", "karaf")));
            assertThat(screen).content().doesNotContain("WARNING:");
        } finally {
            console.destroyForcibly().waitFor();
        }
    }

    /** This command restarts the framework, but not the JVM. */
    @Test
    void loginsWorkAfterARestartOfTheFramework() throws IOException {
        KarafInstance karaf = karafs.unpacked();
        ShopContainer node = new ShopContainer(karaf);
        karaf.start();
        KarafNodes.awaitBoot(karaf);
        eventually().until(() -> node.shell("ngrid:queue-offer default kept").contains("offered"));
        List<String> threads = node.threads();

        node.shell("system:shutdown --force --reboot");

        eventually().ignoreExceptions().untilAsserted(() -> {
            assertThat(node.threads()).isNotEmpty().doesNotContainAnyElementsOf(threads);
            assertThat(node.run("jaas:whoami; ngrid:queue-browse default")).contains("karaf", "kept");
        });
    }

    @Test
    void aPreparedKarafStartsItsChildInstances() throws IOException {
        Path instances = karafs.directory().resolve("instances");
        KarafInstance parent = karafs.stock("parent");
        ShopContainer node = new ShopContainer(parent);
        parent.edit("system.properties", Map.of("karaf.instances", instances.toString()));
        parent.start();
        KarafNodes.awaitBoot(parent);
        Path base = karafs.directory().resolve("child");
        node.run("instance:create --location " + base + " --java-opts '" + QuickJvm.OPTIONS + "' child");
        int[] ports = Ports.free(3);
        KarafInstance child = karafs.add(new KarafInstance(base, base, "child", ports[0], ports[1], ports[2]));
        Files.copy(
                node.file("etc/org.ops4j.pax.url.mvn.cfg"),
                base.resolve("etc/org.ops4j.pax.url.mvn.cfg"),
                StandardCopyOption.REPLACE_EXISTING);

        node.run("instance:start child");

        eventually().until(() -> KarafNodes.shell(child, "jaas:whoami").contains("karaf"));
    }
}
