package io.ngrid.itests.processes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ngrid.demo.KarafInstance;
import io.ngrid.itests.early.jakarta.JakartaSender;
import io.ngrid.itests.early.javax.JavaxSender;
import io.ngrid.node.NGridNodes;
import io.ngrid.testkit.TestCluster;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** JMS components fail for lack of a quorum, after a long timeout. LateQuorumIT and ConnectorTest cover the parts in less time. */
@Tag("jms")
class JmsLateQuorumIT {
    private static final Duration LONG = Duration.ofMinutes(4);

    @RegisterExtension
    final KarafNodes karafs = new KarafNodes();

    @Test
    void componentsOfBothApisStartWhenTheSecondNodeArrives() throws IOException {
        try (TestCluster nodes = new TestCluster(karafs.directory().resolve("plain"), 2, NGridNodes::start)) {
            KarafInstance karaf = karafs.stock("node-1");
            karaf.edit(
                    "io.ngrid.node.cfg",
                    Map.of("port", "" + nodes.config(1).port(), "peers", String.join(",", nodes.addresses(1, 2))));
            KarafNodes.configureAmqp(karaf, Map.of("port", "off"));
            karaf.start();
            StringBuilder install = new StringBuilder("bundle:install -s");
            for (Class<?> sender : List.of(JavaxSender.class, JakartaSender.class)) {
                Path jar =
                        new TestBundle(sender.getSimpleName()).packageOf(sender).writeTo(karafs.directory());
                install.append(' ').append(jar.toUri());
            }
            KarafNodes.awaitBoot(karaf);
            KarafNodes.shell(
                    karaf,
                    "kar:install file:" + System.getProperty("ngrid.kar")
                            + "; feature:install ngrid ngrid-jms ngrid-jakarta-jms");
            // Each factory then activates its component on its own thread, so that they wait concurrently.
            KarafNodes.shell(
                    karaf,
                    "bundle:stop io.ngrid.jms io.ngrid.jakarta.jms; " + install
                            + "; bundle:start io.ngrid.jms io.ngrid.jakarta.jms");
            awaitShell(
                    karaf,
                    "ngrid:findings --json",
                    "JavaxSender has failed to activate. NGrid activates it again when",
                    "JakartaSender has failed to activate. NGrid activates it again when");

            nodes.start(2);
            assertThat(awaitShell(karaf, "ngrid:queue-browse started", "from javax", "from jakarta"))
                    .containsOnlyOnce("from javax")
                    .containsOnlyOnce("from jakarta");
        }
    }

    private static String awaitShell(KarafInstance karaf, String command, String... expected) {
        await().atMost(LONG)
                .pollInterval(Duration.ofSeconds(2))
                .untilAsserted(
                        () -> assertThat(KarafNodes.shell(karaf, command)).contains(expected));
        return KarafNodes.shell(karaf, command);
    }
}
