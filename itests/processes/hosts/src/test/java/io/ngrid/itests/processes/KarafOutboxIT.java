package io.ngrid.itests.processes;

import static io.ngrid.itests.processes.ShopContainer.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.demo.KarafInstance;
import io.ngrid.itests.processes.bookings.Bookings;
import io.ngrid.testkit.Ports;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.h2.jdbcx.JdbcDataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The feature ngrid-outbox in the distribution, with a component that keeps booking while bundles are restarted and replaced. */
@Tag("hosts")
class KarafOutboxIT {
    private static final String QUEUE_FILE = "io.ngrid.queue-bookings.cfg";

    @RegisterExtension
    final KarafNodes karafs = new KarafNodes();

    private final List<String> elements = new ArrayList<>();
    private ShopContainer karaf;

    @Test
    void eachCommittedBookingGetsOneElement() throws Exception {
        start();
        eventually()
                .untilAsserted(() -> assertThat(metrics())
                        .as("the queue is full")
                        .containsPattern("\nngrid_outbox_rows [1-9]")
                        .contains("\nngrid_outbox_blocked_destinations 1.0"));

        karaf.run("bundle:stop io.ngrid.node");
        awaitRelays(0);
        karaf.run("bundle:start io.ngrid.node");
        KarafNodes.reconfigure(karaf.karaf(), QUEUE_FILE, Map.of("capacity", "1000000"));
        awaitNewElements();

        for (String command : List.of("restart io.ngrid.node", "update bookings", "refresh io.ngrid.outbox")) {
            karaf.run("bundle:" + command);
            awaitNewElements();
        }
        Kar sameApi = NextKar.withSameApi(Kar.built(), karafs.directory());
        for (Kar next : List.of(sameApi, NextKar.withNewApi(sameApi, karafs.directory()))) {
            assertThat(karaf.run("ngrid:release-install --force " + next.file()))
                    .contains("OK: the node runs " + next.version());
            awaitNewElements();
        }

        karaf.run("bookings:finish");
        eventually().untilAsserted(() -> assertThat(ids("waiting")).isEmpty());
        elements.addAll(ids("take"));
        assertThat(elements).containsExactlyInAnyOrderElementsOf(ids("committed"));
        assertThat(elements).contains("9", "11").doesNotContain("10");
        eventually().untilAsserted(() -> assertThat(metrics()).contains("\nngrid_outbox_rows 0.0"));

        karaf.run("bundle:stop bookings");
        awaitRelays(0);
        eventually()
                .untilAsserted(() ->
                        assertThat(metrics()).contains("ngrid_node_running 1.0").doesNotContain("ngrid_outbox_"));
        assertThat(Files.readString(karaf.file("data/log/karaf.log")))
                .as("no booking and no relay has failed")
                .doesNotContain("method has thrown an exception", "the outbox has failed");
    }

    private void start() throws IOException {
        KarafInstance instance = karafs.unpacked();
        karaf = new ShopContainer(instance);
        instance.edit("io.ngrid.node.cfg", Map.of("operation.timeout", "2m"));
        instance.edit("io.ngrid.amqp.cfg", Map.of("port", "off"));
        instance.edit(QUEUE_FILE, Map.of("name", "bookings", "codec", "string", "capacity", "20"));
        instance.enableHttp(Ports.free(1)[0]);
        instance.start();
        String bundles =
                JdbcDataSource.class.getProtectionDomain().getCodeSource().getLocation() + " "
                        + new TestBundle("bookings")
                                .packageOf(Bookings.class)
                                .writeTo(karafs.directory())
                                .toUri();
        KarafNodes.awaitBoot(instance);
        karaf.run("feature:install ngrid-outbox");
        eventually().until(() -> karaf.shell("ngrid:queue-list").contains("bookings"));
        karaf.run("bundle:install -s " + bundles);
    }

    /** Waits for an element of a booking that follows this call. Only one relay may be left by then. */
    private void awaitNewElements() {
        eventually()
                .until(() -> karaf.shell("echo (bookings:committed)").strip().startsWith("["));
        long last = ids("committed").stream().mapToLong(Long::parseLong).max().orElseThrow();
        eventually().until(() -> {
            elements.addAll(ids("take"));
            return elements.stream().anyMatch(id -> Long.parseLong(id) > last);
        });
        awaitRelays(1);
    }

    private void awaitRelays(int count) {
        eventually()
                .untilAsserted(() -> assertThat(karaf.threads())
                        .filteredOn(thread -> thread.endsWith(" ngrid-outbox"))
                        .hasSize(count));
    }

    private List<String> ids(String command) {
        return Pattern.compile("\\d+")
                .matcher(karaf.run("echo (bookings:" + command + ")"))
                .results()
                .map(MatchResult::group)
                .toList();
    }

    private String metrics() throws IOException, InterruptedException {
        return Loopback.get(karaf.karaf().httpPort(), "/ngrid-metrics/metrics").body();
    }
}
