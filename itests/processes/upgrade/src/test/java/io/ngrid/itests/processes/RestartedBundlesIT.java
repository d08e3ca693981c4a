package io.ngrid.itests.processes;

import static io.ngrid.itests.processes.ShopContainer.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.itests.processes.guest.blueprint.Ledger;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

/** What {@code ngrid:release-install} announces about the user's bundles, and what it then does to them. */
@Tag("upgrade")
@Timeout(value = 20, unit = TimeUnit.MINUTES)
class RestartedBundlesIT {
    private static final String BLUEPRINT = """
            <blueprint xmlns="http://www.osgi.org/xmlns/blueprint/v1.0.0">
              <reference id="queue" interface="io.ngrid.api.DistributedQueue" filter="(ngrid.queue=default)"/>
              <bean class="%s"><argument ref="queue"/></bean>
            </blueprint>
            """.formatted(Ledger.class.getName());

    @RegisterExtension
    final KarafNodes karafs = new KarafNodes();

    private GuestContainer guest;
    private ShopContainer node;

    private Kar start() throws IOException {
        Kar built = Kar.built();
        guest = new GuestContainer(karafs, built, "aries-blueprint");
        node = guest.node;
        guest.install(
                GuestContainer.bundle("ledger", Ledger.class).resource("OSGI-INF/blueprint/ledger.xml", BLUEPRINT));
        guest.awaitEvent("ledger activated");
        guest.awaitEvent("archiver activated");
        node.run("scr:disable archiver");
        eventually().until(() -> !node.run("service:list QueueListener").contains("archiver"));
        node.run("ngrid:queue-offer archive untouched");
        return built;
    }

    @Test
    void restartsOnlyWhatItHasAnnounced() throws IOException {
        Kar built = start();
        Kar patch = NextKar.jmsPatch(built, karafs.directory());
        Kar minor = NextKar.withNewApi(patch, karafs.directory());
        int before = activations().size();

        assertThat(node.shell("ngrid:release-install --dry-run --timeout 1h " + minor.file()))
                .contains("from 1s to 20m");
        assertThat(node.run("ngrid:release-install --dry-run " + minor.file()))
                .contains(
                        "These bundles will restart: ledger, workers",
                        "a replaced service will restart: mail",
                        "The component archiver stays disabled",
                        "the node still runs " + built.version());
        assertThat(node.run("kar:list; ngrid:lock-list")).doesNotContain(minor.name(), "release-install");

        assertThat(guest.install(patch).lines().map(String::strip))
                .contains(
                        "None of your bundles will restart",
                        "These bundles keep running, but their components that use a replaced service will restart: mail");
        assertThat(activations().stream().skip(before)).containsExactly("mailbox activated");

        assertThat(guest.install(minor)).contains("These bundles will restart: ledger, workers");
        assertThat(activations().stream().skip(before + 1))
                .containsOnly("mailbox activated", "ledger activated", "worker activated", "prices activated");
        assertStillDisabled();
    }

    @Test
    void returnsIfABlueprintContainerFails() throws IOException {
        Kar built = start();
        Kar minor = NextKar.withNewApi(built, karafs.directory());
        Files.createFile(node.file(Ledger.FAIL));

        assertThat(node.shell("ngrid:release-install --force " + minor.file()))
                .contains(
                        "the node runs " + built.version() + " again",
                        "the Blueprint container of ledger has failed",
                        "the ledger cannot use default");

        guest.awaitWork();
        assertThat(activations()).filteredOn("ledger activated"::equals).hasSize(2);
        assertStillDisabled();
    }

    private void assertStillDisabled() throws IOException {
        assertThat(activations()).containsOnlyOnce("archiver activated");
        assertThat(node.run("service:list QueueListener")).doesNotContain("archiver");
        assertThat(node.run("ngrid:queue-browse archive")).contains("untouched");
        node.run("scr:enable archiver");
        guest.awaitEvent("archiver received untouched");
    }

    private List<String> activations() throws IOException {
        return guest.events().stream()
                .filter(event -> event.endsWith(" activated"))
                .toList();
    }
}
