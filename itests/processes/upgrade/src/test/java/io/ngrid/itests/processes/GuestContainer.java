package io.ngrid.itests.processes;

import static io.ngrid.itests.processes.ShopContainer.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.demo.KarafInstance;
import io.ngrid.itests.processes.guest.Events;
import io.ngrid.itests.processes.guest.jms.Mailbox;
import io.ngrid.itests.processes.guest.workers.Worker;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** A stock Karaf with one node and two of the user's bundles: {@code workers} uses NGrid's API, and {@code mail} uses only JMS. */
final class GuestContainer {
    final ShopContainer node;
    private final Path directory;
    private int probes;

    GuestContainer(KarafNodes karafs, Kar release, String... bootFeatures) throws IOException {
        KarafInstance karaf = karafs.stock("node-1");
        node = new ShopContainer(karaf);
        directory = karafs.directory();
        karaf.edit("io.ngrid.node.cfg", Map.of("port", "0", "operation.timeout", "2m"));
        KarafNodes.configureAmqp(karaf, Map.of("port", "0"));
        for (String queue : List.of("archive", "mail")) {
            karaf.edit("io.ngrid.queue-" + queue + ".cfg", Map.of("name", queue, "codec", "string"));
        }
        for (String feature : bootFeatures) {
            karaf.bootFeature(feature);
        }
        karaf.start();
        KarafNodes.awaitBoot(karaf);
        node.run("kar:install file:" + release.file() + "; feature:install ngrid ngrid-jms");
        awaitReady();
        install(bundle("workers", Worker.class));
        install(bundle("mail", Mailbox.class));
        awaitEvent("prices activated");
        awaitWork();
    }

    static TestBundle bundle(String name, Class<?> content) {
        return new TestBundle(name)
                .packageOf(content)
                .packageOf(Events.class)
                .header("Import-Package", "!org.jspecify.annotations, io.ngrid.api.*;version=\"[1.5,2)\", *");
    }

    void install(TestBundle bundle) throws IOException {
        node.run("bundle:install -s " + bundle.writeTo(directory).toUri());
    }

    /** Returns the installer's output. */
    String install(Kar release) {
        String output = node.run("ngrid:release-install --force " + release.file());
        assertThat(output).contains("OK: the node runs " + release.version());
        awaitWork();
        return output;
    }

    void awaitReady() {
        eventually().until(() -> node.shell("ngrid:check --ready").contains("catchup complete"));
    }

    /** Returns when the worker, the map listener and the JMS listener have each handled something new. */
    void awaitWork() {
        String probe = "probe-" + probes++;
        node.run("ngrid:queue-offer default %1$s; ngrid:queue-offer mail %1$s; ngrid:map-put default %1$s x"
                .formatted(probe));
        List.of("worker received ", "mailbox received ", "prices saw ").forEach(event -> awaitEvent(event + probe));
    }

    void awaitEvent(String event) {
        eventually().alias(event).until(() -> events().contains(event));
    }

    List<String> events() throws IOException {
        Path file = node.file(Events.FILE);
        return Files.exists(file) ? Files.readAllLines(file) : List.of();
    }
}
