package io.ngrid.itests.processes;

import static io.ngrid.itests.processes.ShopContainer.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.testkit.Observes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Files that are half written or have several declarations, in a Karaf that reads and rewrites them. */
@Tag("hosts")
class IncompleteFilesIT {
    private static final String NODE = "io.ngrid.node.cfg";
    private static final String SHOP = "io.ngrid.queue-shop.cfg";

    @RegisterExtension
    final KarafNodes karafs = new KarafNodes();

    private ShopContainer node;

    @Test
    @Observes(findings = "file-ambiguous")
    void changeNothingWhileTheNodeRunsOrAfterARestart() throws IOException {
        node = new ShopContainer(karafs.stock("node-2"));
        String complete = "port = 0\noperation.timeout = 2m\nnode.id = node-2\ndata.directory = ${karaf.base}/volume\n";
        Files.writeString(node.file("etc/" + NODE), complete);
        KarafNodes.configureAmqp(node.karaf(), Map.of("port", "0", "auto.create", "false"));
        node.karaf().edit("io.ngrid.jms.cfg", Map.of("roles", "manager"));
        node.karaf().start();
        KarafNodes.awaitBoot(node.karaf());
        node.run("kar:install file:" + Kar.built().file() + "; feature:install ngrid ngrid-jakarta-jms");
        awaitOutput("ngrid:queue-list; service:list ConnectionFactory", "default", "ngrid-jakarta");
        node.run("ngrid:queue-create invoices; ngrid:queue-offer default before");

        awaitOutput("ngrid:findings --json", "default-password");
        refusesToWidenAccess(
                "io.ngrid.amqp.cfg", "port = 0\nrole.admin.send = *\nrole.manager.send = *\n", "auto.create = true");
        refusesToWidenAccess("io.ngrid.jms.cfg", "name = ngrid\n", "roles = admin");
        write(Map.of(
                NODE,
                "",
                SHOP,
                "name = alerts\nelement.ttl = 1848h\n\nname = payments\ncapacity = 1000\n",
                "io.ngrid.queue-existing.cfg",
                "name = a\nelement.ttl = 1848h\nname = invoices\n",
                "io.ngrid.map-two.cfg",
                "name = costs\nname = prices\n",
                "io.ngrid.policy-two.cfg",
                "pattern = a.*\nelement.ttl = 1848h\npattern = b.*\n"));
        awaitOutput("ngrid:findings --json", "it has no keys", "file-ambiguous", "declares a.* and b.*");

        assertThat(node.shell("ngrid:release-install --force absent.kar")).contains("correct this file first", NODE);
        node.run("ngrid:queue-offer default during");
        assertNothingDeclared("first");

        node.karaf().kill();
        node.karaf().start();
        awaitOutput("ngrid:status", "has lost node.id = node-2", "delete " + node.file("ngrid.identity"));
        assertThat(node.file("ngrid")).doesNotExist();
        write(Map.of(NODE, complete, SHOP, Files.readString(node.file("etc/" + SHOP)) + "max.deliveries = 5\n"));
        awaitOutput("ngrid:queue-browse default", "before", "during");
        assertNothingDeclared("second");

        splitsTheDeclarations();
        write(Map.of(NODE, "port = 0\n"));
        awaitOutput("ngrid:status --json", "could start another cluster");
        Files.delete(node.file("ngrid.identity"));
        eventually().until(() -> node.status("Node").startsWith("node-1 "));
        assertThat(node.script("ngrid-export", node.file("volume").toString())).contains("before", "during");
    }

    private void refusesToWidenAccess(String file, String incomplete, String advice) throws IOException {
        String install = "ngrid:release-install --force absent.kar";
        write(Map.of(file, incomplete));
        awaitOutput("ngrid:findings --json", advice);
        awaitOutput(install, "correct this file first", file);

        write(Map.of(file, incomplete + advice));
        awaitOutput(install, "is not a file");
    }

    /** Queues are created in the order of their files, so a later one shows that the earlier files have had their effect. */
    private void assertNothingDeclared(String later) throws IOException {
        write(Map.of("io.ngrid.queue-" + later + ".cfg", "name = " + later));
        awaitOutput("ngrid:queue-list; ngrid:findings --json", later, "file-ambiguous", "declares alerts and payments");
        assertThat(node.run("ngrid:queue-list; ngrid:map-list; ngrid:policy-list"))
                .doesNotContain("alerts", "payments", "prices", "b.*");
        assertThat(node.run("ngrid:queue-info invoices")).doesNotContain("PT1848H");
    }

    private void splitsTheDeclarations() throws IOException {
        String[] declarations =
                Files.readString(node.file("etc/" + SHOP + ".original")).split("\n\n", -1);
        write(Map.of("io.ngrid.queue-alerts.cfg", declarations[0], "io.ngrid.queue-payments.cfg", declarations[1]));
        Files.delete(node.file("etc/" + SHOP));
        Files.delete(node.file("etc/" + SHOP + ".original"));
        Files.delete(node.file("etc/io.ngrid.map-two.cfg.original")); // accepts the merged content

        awaitOutput("ngrid:queue-list; ngrid:map-list", "alerts", "payments", "prices");
        assertThat(node.run("ngrid:queue-info alerts")).contains("PT1848H");
        assertThat(node.run("ngrid:queue-info payments")).contains("1000").doesNotContain("PT1848H");
        eventually().until(() -> !node.run("ngrid:findings --json").contains(SHOP));
    }

    private void write(Map<String, String> files) throws IOException {
        KarafNodes.awaitWriteBacks(node.karaf());
        for (Map.Entry<String, String> file : files.entrySet()) {
            Files.move(
                    Files.writeString(node.file("draft"), file.getValue()),
                    node.file("etc/" + file.getKey()),
                    StandardCopyOption.ATOMIC_MOVE);
        }
    }

    private void awaitOutput(String command, String... texts) {
        eventually()
                .pollInterval(Duration.ofMillis(500))
                .untilAsserted(() -> assertThat(node.shell(command)).contains(texts));
    }
}
