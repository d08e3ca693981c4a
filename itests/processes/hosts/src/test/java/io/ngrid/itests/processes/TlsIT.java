package io.ngrid.itests.processes;

import static io.ngrid.itests.processes.PlainCluster.LONG;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ngrid.transport.tls.CertificateAuthority;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * A running cluster switches to TLS and then to another certificate authority, under load and without a failed call.
 */
@Tag("hosts")
class TlsIT {
    private static final List<String> NODES = List.of("node-1", "node-2", "node-3");

    @RegisterExtension
    final PlainCluster cluster = PlainCluster.of(3, "election.timeout=500");

    private static void makeCertificates(Path directory) {
        new CertificateAuthority()
                .generate(
                        directory,
                        NODES.stream().map(node -> node + "@127.0.0.1").toList());
    }

    private void restartAll(PlainProcess caller) throws IOException {
        for (int number = 1; number <= cluster.size(); number++) {
            if (cluster.node(number) != caller) {
                cluster.node(number).stop();
                cluster.start(number);
                cluster.awaitLeader(LONG);
            }
        }
    }

    private static void finishAfterMoreCalls(PlainProcess caller) {
        long answered = Long.parseLong(caller.query("answered"));
        await().atMost(LONG).until(() -> Long.parseLong(caller.query("answered")) > answered + 100);
        caller.query("finish");
    }

    private void awaitLoaded(long times) {
        await().atMost(LONG).until(() -> cluster.logged("tls=loaded") >= times);
    }

    @Test
    void aRunningClusterChangesToTlsAndToAnotherAuthorityWithoutAFailedCall() throws IOException {
        Path certificates = cluster.directory().resolve("certificates");
        makeCertificates(certificates);
        cluster.startAll();
        cluster.awaitLeader(LONG);
        PlainProcess caller = cluster.node(2);
        caller.send("count " + cluster.path("counted"));

        cluster.set("tls=" + certificates);
        cluster.set("insecure=true");
        restartAll(caller);
        finishAfterMoreCalls(caller);
        caller.stop();
        caller = cluster.start(2);
        cluster.awaitLeader(LONG);
        caller.send("count " + cluster.path("counted-2"));
        cluster.set("insecure=false");
        restartAll(caller);

        Path other = cluster.directory().resolve("other");
        makeCertificates(other);
        long loaded = cluster.logged("tls=loaded");
        for (String node : NODES) {
            Path trusted = certificates.resolve(node).resolve("trusted.pem");
            Files.writeString(
                    trusted, Files.readString(trusted) + Files.readString(other.resolve(node + "/trusted.pem")));
        }
        awaitLoaded(loaded + 3);
        for (String file : List.of("key.pem", "certificate.pem")) {
            for (String node : NODES) {
                Files.copy(
                        other.resolve(node).resolve(file),
                        certificates.resolve(node).resolve(file),
                        StandardCopyOption.REPLACE_EXISTING);
            }
        }
        awaitLoaded(loaded + 6);
        for (String node : NODES) {
            Files.copy(
                    other.resolve(node + "/trusted.pem"),
                    certificates.resolve(node + "/trusted.pem"),
                    StandardCopyOption.REPLACE_EXISTING);
        }
        awaitLoaded(loaded + 9);
        finishAfterMoreCalls(caller);

        for (String ledger : List.of("counted", "counted-2")) {
            assertThat(cluster.ledger(ledger).lines()).hasSizeGreaterThan(100);
            assertThat(cluster.ledger(ledger).elements("unknown")).isEmpty();
        }
    }
}
