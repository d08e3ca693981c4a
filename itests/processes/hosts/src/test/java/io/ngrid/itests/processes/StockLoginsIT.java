package io.ngrid.itests.processes;

import static io.ngrid.itests.processes.ShopContainer.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.demo.KarafInstance;
import io.ngrid.testkit.Ports;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The logins of the oldest stock Karaf, on Equinox. */
@Tag("hosts")
class StockLoginsIT extends LoginCases {
    @Override
    KarafInstance layOut() throws IOException {
        KarafInstance stock = karafs.stock("node-1", KarafHost.OLDEST.onEquinox());
        stock.edit(
                "system.properties",
                Map.of("io.ngrid.node.port", "" + Ports.free(1)[0], "karaf.secured.services", "(guarded=true)"));
        stock.edit("org.apache.karaf.service.acl.probe.cfg", Map.of("service.guard", "(guarded=true)", "*", "admin"));
        return stock;
    }

    @Override
    void installNGrid() {
        node.run("kar:install file:" + System.getProperty("ngrid.kar")
                + "; feature:install aries-proxy felix-http ngrid ngrid-console; bundle:install -s "
                + Path.of("target/org.apache.karaf.service.guard.jar").toUri());
    }

    @Test
    void aGuardedServiceAppliesRoles() throws IOException {
        node.run("probe:publish");

        eventually().untilAsserted(() -> assertThat(node.run("probe:call")).contains("<42,refused>"));
        assertThat(exec("viewer", "probe:call")).contains("<refused,refused>");
    }
}
