package io.ngrid.itests.processes;

import static io.ngrid.itests.processes.ShopContainer.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Manual upgrades that deviate from the manual. {@link HotUpgradeIT} has the documented command. */
@Tag("upgrade")
class ManualUpgradeIT {
    @RegisterExtension
    final KarafNodes karafs = new KarafNodes();

    private Kar built;
    private Kar last;
    private GuestContainer guest;
    private ShopContainer node;

    @BeforeEach
    void startTheLastRelease() throws IOException {
        built = Kar.built();
        last = ReleasedKar.assemble(Release.LAST, built, karafs.directory());
        guest = new GuestContainer(karafs, last);
        node = guest.node;
    }

    @Test
    void upgradeOfOnlyTheMainFeatureReplacesAllBundles() {
        node.run("feature:install ngrid-amqp ngrid-json");

        upgradeTheMainFeature();

        assertUpgraded();
    }

    @Test
    void findingSaysHowToFinishIfAFeatureRequiresTheOldRelease() throws IOException {
        Path features = Files.writeString(karafs.directory().resolve("shop.xml"), """
                <features name="shop" xmlns="http://karaf.apache.org/xmlns/features/v1.6.0">
                  <feature name="shop" version="1"><feature version="%s">ngrid</feature></feature>
                </features>
                """.formatted(last.version()));
        node.run("feature:repo-add " + features.toUri() + "; feature:install shop");

        upgradeTheMainFeature();
        eventually()
                .untilAsserted(() -> assertThat(node.shell("ngrid:findings --no-format"))
                        .contains("two releases of NGrid", "uninstall that feature", "bundle:restart io.ngrid.shell"));
        node.run("feature:uninstall shop");
        node.run("bundle:restart io.ngrid.shell");

        assertUpgraded();
        assertThat(node.run("ngrid:findings --no-format")).doesNotContain("file-refused");
    }

    private void upgradeTheMainFeature() {
        node.run("kar:install file:" + built.file());
        node.run("feature:install -u ngrid/" + built.version());
    }

    /** All releases share the bundles for JMS 1.1. */
    private void assertUpgraded() {
        eventually()
                .untilAsserted(() -> assertThat(node.bundles().keySet())
                        .contains(
                                "mvn:io.ngrid/ngrid-node/" + built.version(),
                                "mvn:io.ngrid/ngrid-amqp/" + built.version())
                        .noneMatch(url -> url.startsWith("mvn:io.ngrid/") && url.endsWith("/" + last.version())));
        guest.awaitReady();
        guest.awaitWork();
    }
}
