package io.ngrid.transport.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ngrid.api.ConfigurationException;
import io.ngrid.api.NodeId;
import io.ngrid.api.PeerAddress;
import io.ngrid.api.Tls;
import io.ngrid.api.TlsVerify;
import io.ngrid.spi.tls.Credentials;
import io.ngrid.spi.tls.TlsFiles;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.KeyStore;
import java.security.cert.X509Certificate;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Loading and reloading the TLS files. */
class NodeTlsTest {
    private static final NodeId NODE = new NodeId("node-1");
    private static final String SECRET = "correct horse";

    @TempDir
    Path files;

    private static NodeTls open(Tls settings) throws IOException {
        return NodeTls.open(NODE, null, settings, Runnable::run);
    }

    private static X509Certificate certificate(Path directory, String name) throws IOException {
        return Credentials.of(Certificates.read(Certificates.tls(directory, name)))
                .certificate();
    }

    @Test
    @Tag("hosts")
    void reloadsOnlyConsistentFiles() throws IOException {
        Tls settings = Certificates.copy(Certificates.HOME.resolve("node-1"), files);
        NodeTls tls = open(settings);
        List<X509Certificate> mine = List.of(certificate(Certificates.HOME, "node-1"));
        List<X509Certificate> foreign = List.of(certificate(Certificates.FOREIGN, "node-2"));
        assertThat(tls.refresh()).isFalse();
        assertThat(tls.stillAccepts(mine)).isTrue();
        assertThat(tls.stillAccepts(foreign)).isFalse();

        Path other = Certificates.FOREIGN.resolve("node-2");
        Files.copy(other.resolve("key.pem"), files.resolve("key.pem"), StandardCopyOption.REPLACE_EXISTING);
        assertThat(tls.refresh()).as("a key without its certificate").isFalse();
        Files.copy(
                other.resolve("certificate.pem"),
                files.resolve("certificate.pem"),
                StandardCopyOption.REPLACE_EXISTING);
        Files.writeString(
                files.resolve("trusted.pem"),
                Files.readString(files.resolve("trusted.pem")) + Files.readString(other.resolve("trusted.pem")));
        assertThat(tls.refresh()).isTrue();
        assertThat(tls.stillAccepts(mine)).isTrue();
        assertThat(tls.stillAccepts(foreign)).isTrue();

        Files.delete(files.resolve("trusted.pem"));
        assertThat(tls.refresh()).isFalse();
        assertThat(tls.stillAccepts(mine)).isTrue();
    }

    @Test
    void keepsConnectedPeerWithExpiredCertificate() throws IOException {
        assertThat(open(Certificates.tls(Certificates.HOME, "node-1"))
                        .stillAccepts(List.of(certificate(Certificates.HOME, "expired"))))
                .isTrue();
    }

    @Test
    void loadsPkcs12WithPasswordFile() throws Exception {
        Tls pem = Certificates.tls(Certificates.HOME, "node-1");
        TlsFiles.KeyEntry own = Certificates.read(pem).keyEntry();
        Path store = files.resolve("node.p12");
        Path trusted = files.resolve("trusted.p12");
        Path password = Files.writeString(files.resolve("password"), SECRET + "\n");
        KeyStore keys = emptyStore();
        keys.setKeyEntry("x", own.key(), SECRET.toCharArray(), own.chain().toArray(new X509Certificate[0]));
        save(keys, store);
        KeyStore authorities = emptyStore();
        authorities.setCertificateEntry(
                "a", Certificates.read(pem).trusted().iterator().next());
        save(authorities, trusted);

        Tls settings = new Tls(store, null, trusted, password, TlsVerify.ADDRESS, List.of(), List.of());
        assertThat(open(settings).stillAccepts(own.chain())).isTrue();

        Files.writeString(password, "wrong secret");
        assertThatThrownBy(() -> open(settings))
                .isInstanceOf(IOException.class)
                .hasMessageStartingWith("tls.certificate = " + store + " cannot be used: ")
                .hasMessageContaining("tls.password.file")
                .hasMessageNotContaining("wrong secret");
    }

    private static KeyStore emptyStore() throws Exception {
        KeyStore store = KeyStore.getInstance("PKCS12");
        store.load(null, null);
        return store;
    }

    private static void save(KeyStore keys, Path file) throws Exception {
        try (OutputStream out = Files.newOutputStream(file)) {
            keys.store(out, SECRET.toCharArray());
        }
    }

    @Test
    void errorsNameSettingAndFile() throws IOException {
        Tls settings = Certificates.copy(Certificates.HOME.resolve("node-1"), files);
        Files.copy(
                Certificates.HOME.resolve("node-2/key.pem"),
                files.resolve("key.pem"),
                StandardCopyOption.REPLACE_EXISTING);
        assertThatThrownBy(() -> open(settings))
                .hasMessage("the key in tls.key = " + files.resolve("key.pem") + " does not match the certificate in "
                        + files.resolve("certificate.pem"));

        Files.writeString(
                files.resolve("key.pem"), "-----BEGIN RSA PRIVATE KEY-----\nAAAA\n-----END RSA PRIVATE KEY-----\n");
        assertThatThrownBy(() -> open(settings)).hasMessageContainingAll("tls.key = ", "is not a valid key of type EC");

        Files.delete(files.resolve("key.pem"));
        assertThatThrownBy(() -> open(settings))
                .hasMessage("tls.key = " + files.resolve("key.pem") + " cannot be read: there is no such file");

        Tls own = Certificates.tls(Certificates.HOME, "node-1");
        Tls old = new Tls(
                own.certificate(), own.key(), own.trusted(), null, TlsVerify.ADDRESS, List.of("TLSv9"), List.of());
        assertThatThrownBy(() -> open(old))
                .hasMessageContaining("tls.protocols = [TLSv9]")
                .hasMessageContaining("TLSv1.3");
    }

    @Test
    @Tag("hosts")
    void matchesHostNames() throws IOException {
        X509Certificate elsewhere = certificate(Certificates.HOME, "elsewhere");
        assertThat(NameMatching.matchesHost(elsewhere, "192.0.2.1")).isTrue();
        assertThat(NameMatching.matchesHost(elsewhere, "DB.example.")).isTrue();
        assertThat(NameMatching.matchesHost(elsewhere, "192.0.2.2")).isFalse();
        assertThat(NameMatching.matchesHost(elsewhere, "example")).isFalse();
        assertThat(NameMatching.matchesHost(elsewhere, "elsewhere")).isFalse();
        assertThat(NameMatching.matchesNode(elsewhere, "elsewhere")).isTrue();
    }

    @Test
    @Tag("hosts")
    void generatesOwnerOnlyFiles() throws IOException {
        Path node = Certificates.HOME.resolve("node-1");
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(node)))
                .isEqualTo("rwx------");
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(node.resolve("key.pem"))))
                .isEqualTo("rw-------");
    }

    @Test
    void parsesCertificateSubjects() {
        assertThat(CertificateSubject.parse("node-1@10.0.0.1,db.example:7400"))
                .isEqualTo(new CertificateSubject(
                        "node-1", List.of("10.0.0.1", "db.example"), PeerAddress.parse("node-1@10.0.0.1:7400")));
        assertThat(CertificateSubject.parse("n@[::1]:7401,a").address()).hasToString("n@[::1]:7401");
        assertThat(CertificateSubject.parse("n@fe80::1").address()).hasToString("n@[fe80::1]:7400");
        assertThat(CertificateSubject.parse("[::1]:7400").alternatives()).isEqualTo("ip:::1");
        assertThat(CertificateSubject.parse("n@fe80::1,a").alternatives()).isEqualTo("ip:fe80::1,dns:a");
        for (String wrong : List.of("", "node-1@", "n@a b", "n@a,,b", "../x@a", "n@a;b", "n@a:70000")) {
            assertThatThrownBy(() -> CertificateSubject.parse(wrong))
                    .as(wrong)
                    .isInstanceOf(ConfigurationException.class);
        }
    }
}
