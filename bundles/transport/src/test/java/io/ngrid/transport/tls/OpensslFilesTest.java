package io.ngrid.transport.tls;

import static io.ngrid.testkit.OpensslFiles.certificates;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ngrid.api.NodeId;
import io.ngrid.api.Tls;
import io.ngrid.api.TlsVerify;
import io.ngrid.spi.tls.Credentials;
import io.ngrid.spi.tls.TlsFiles;
import io.ngrid.spi.tls.TlsSettings;
import io.ngrid.testkit.OpensslFiles;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.KeyStore;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import javax.net.ssl.SSLHandshakeException;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Loads and reloads files written by OpenSSL. */
class OpensslFilesTest {
    @TempDir
    Path directory;

    /** Concatenates resources, whose names are separated by spaces, into a new file. */
    private Path file(String names) throws IOException {
        return write(Files.createTempFile(directory, "tls", ""), names);
    }

    private static Path write(Path file, String names) throws IOException {
        return Files.write(file, OpensslFiles.read(names));
    }

    private Tls settings(String certificate, @Nullable String key, String trusted, @Nullable String password)
            throws IOException {
        return new Tls(
                file(certificate),
                key == null ? null : file(key),
                file(trusted),
                password == null ? null : file(password),
                TlsVerify.ADDRESS,
                List.of(),
                List.of());
    }

    private static Credentials load(Tls settings) throws IOException {
        return Credentials.of(TlsFiles.read(TlsSettings.of(settings)));
    }

    private static NodeTls open(Tls settings) throws IOException {
        return NodeTls.open(new NodeId("ec"), "127.0.0.1", settings, Runnable::run);
    }

    @ParameterizedTest
    @CsvSource({
        "rsa.crt, rsa.key, ca.crt,",
        "sec1.crt, sec1.key, ca.crt,",
        "pss.crt, pss.key, ca.crt,",
        "ed.crt, ed.key, ca.crt,",
        "rsa.key rsa.crt, , ca.crt,",
        "node.p12, , ca.crt, password",
        "legacy.p12, , ca.crt, password",
        "empty.p12, , ca.crt,",
        "legacy-empty.p12, , ca.crt,",
        "ec.crt, node.p12, trust.p12, password",
        "ec.crt, ec.key, plain.p12,"
    })
    void acceptsCommonFormats(String certificate, String key, String trusted, String password) throws Exception {
        Credentials credentials = load(settings(certificate, key, trusted, password));
        TlsSelfTest.run(credentials);
        assertThat(credentials.stillAccepts(certificates("renewed.crt"))).isTrue();
        assertThat(credentials.stillAccepts(certificates("of-old-ca.crt"))).isFalse();
    }

    @ParameterizedTest
    @CsvSource({"node.p12", "legacy.p12", "empty.p12", "legacy-empty.p12"})
    void doesNotTrustIssuersOfKeyStoreEntry(String store) throws Exception {
        Tls settings = settings("node.p12", "node.p12", store, "password");
        TlsSelfTest.run(load(settings));
        write(settings.certificate(), "renewed.crt");
        assertThatThrownBy(() -> TlsSelfTest.run(load(settings)))
                .hasMessageContainingAll(settings.trusted().toString(), "openssl pkcs12");
    }

    @ParameterizedTest
    @CsvSource({
        "rsa.crt, encrypted-pkcs1.key, ca.crt, , is encrypted, openssl pkcs8",
        "ec.crt, encrypted-pkcs8.key, ca.crt, , is encrypted, openssl pkcs8",
        "ec.crt, rsa.key, ca.crt, , RSA PRIVATE KEY, type EC",
        "ec.crt, sec1.key, ca.crt, , tls.key, does not match the certificate",
        "ca.crt ec.crt, ec.key, ca.crt, , the key belongs to CN=ec, Put that certificate first",
        "ca.crt rsa.crt, rsa.key, ca.crt, , the key belongs to CN=rsa, Put that certificate first",
        "k1.crt, k1.key, ca.crt, , cannot sign, P-256",
        "certificate.der, ec.key, ca.crt, , DER certificate, openssl x509",
        "ec.crt, key.der, ca.crt, , DER key, openssl pkey",
        "ec.crt, ec.key, pkcs7.crt, , PKCS7, openssl pkcs7",
        "node.p12, , ca.crt, , needs a password, tls.password.file",
        "ec.crt, ec.key, trust.p12, , needs a password, tls.password.file",
        "node.p12, , ca.crt, ca.crt, is wrong, tls.password.file",
        "plain.p12, , ca.crt, , unencrypted, openssl pkcs12",
        "password, , ca.crt, , tls.certificate, neither PEM nor"
    })
    void refusalNamesCauseAndRemedy(
            String certificate, String key, String trusted, String password, String cause, String remedy) {
        assertThatThrownBy(() -> load(settings(certificate, key, trusted, password)))
                .isInstanceOf(IOException.class)
                .hasMessageContainingAll(cause, remedy)
                .hasMessageNotContaining("secret");
    }

    /** Each row has the file, its encoding, the text before it, the end of its lines, and the error, if any. */
    @ParameterizedTest
    @CsvSource({
        "ec.crt, UTF-8, '\uFEFF', '\r\n',",
        "ec.crt, UTF-8, '', ' \t\n',",
        "ec.crt, UTF-8, 'subject=M\u00FCller\n', '\n',",
        "ec.crt, ISO-8859-1, 'subject=M\u00FCller\n', '\n',",
        "ec.crt, UTF-16LE, '\uFEFF', '\r\n', not in UTF-16",
        "password, UTF-8, '', '',",
        "password, UTF-8, '', '\r\n',",
        "password, ISO-8859-1, '', '\nf\u00FCr den Test\n',",
        "password, UTF-8, '\uFEFF', '\r\n',",
        "password, UTF-8, '', ' \r\n', the blanks at the ends of its line",
        "password, UTF-16LE, '\uFEFF', '\r\n', is not encoded in UTF-8"
    })
    void readsFilesAsEditorsSaveThem(String name, Charset charset, String start, String lineEnd, String error)
            throws IOException {
        Tls settings = settings("ec.crt", "node.p12", "ca.crt", "password");
        Path file = name.equals("password") ? settings.passwordFile() : settings.certificate();
        Files.writeString(file, start + Files.readString(file).replace("\n", lineEnd), charset);

        if (error == null) {
            TlsSelfTest.run(load(settings));
        } else {
            assertThatThrownBy(() -> load(settings)).hasMessageContaining(error);
        }
    }

    @ParameterizedTest
    @CsvSource({"JKS,", "PKCS12, password"})
    void doesNotTrustKeyIssuerInStoreWithTrustedEntries(String type, String password) throws Exception {
        Tls settings = settings("ec.crt ca.crt", "ec.key", "ca.crt", password);
        TlsFiles.KeyEntry own = TlsFiles.read(TlsSettings.of(settings)).keyEntry();
        KeyStore store = KeyStore.getInstance(type);
        store.load(null, null);
        store.setKeyEntry("key", own.key(), "secret".toCharArray(), own.chain().toArray(new X509Certificate[0]));
        store.setCertificateEntry("authority", certificates("old-ca.crt").get(0));
        try (OutputStream out = Files.newOutputStream(settings.trusted())) {
            store.store(out, "secret".toCharArray());
        }
        assertThat(TlsFiles.read(TlsSettings.of(settings)).trusted())
                .hasSameElementsAs(certificates("ec.crt old-ca.crt"));
    }

    @ParameterizedTest
    @CsvSource({"chain.crt, ca.crt, 2021", "of-old-ca.crt, old-ca.crt, 2021", "ec.crt mid.crt, old-ca.crt ca.crt, 2110"
    })
    void usesEarliestExpiryInCertificatePath(String certificate, String trusted, String year) throws IOException {
        assertThat(load(settings(certificate, "ec.key", trusted, null)).expires())
                .isEqualTo(Instant.parse(year + "-01-01T00:00:00Z"));
    }

    @Test
    void bothEndsReportExpiredIntermediate() throws IOException {
        Tls settings = settings("chain.crt", "ec.key", "ca.crt", null);
        assertThatThrownBy(() -> TlsSelfTest.run(load(settings)))
                .hasMessageContainingAll("CN=mid", "has expired (2021");
        assertThat(open(settings).reason(new SSLHandshakeException("Received fatal alert: certificate_unknown")))
                .contains("CN=mid", "has expired (2021")
                .doesNotContain("tls.trusted");
    }

    @Test
    void aRefusedNodeNamesItsMissingKeyUsage() throws IOException {
        NodeTls tls = open(settings("server-only.crt", "ec.key", "ca.crt", null));
        assertThat(tls.reason(new SSLHandshakeException("Received fatal alert: certificate_unknown")))
                .contains("lacks clientAuth")
                .doesNotContain("tls.trusted");
    }

    @Test
    void explainsAnAddressThatIsListedAsADnsName() throws Exception {
        X509Certificate certificate = certificates("ip-as-dns.crt").get(0);
        assertThat(NameMatching.mismatch(TlsVerify.ADDRESS, certificate, "127.0.0.1", null))
                .contains("as a DNS name", "IP:127.0.0.1");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"expired.crt", "future.crt", "chain.crt", "elsewhere.crt", "of-old-ca.crt", "server-only.crt"})
    void reloadRejectsAnUnusableCertificate(String name) throws IOException {
        Tls settings = settings("ec.crt", "ec.key", "ca.crt old-ca.crt", null);
        NodeTls tls = open(settings);
        write(settings.certificate(), name);
        assertThat(tls.refresh()).isFalse();
        assertThat(tls.reason(new SSLHandshakeException("Received fatal alert: unknown_ca")))
                .contains("CN=ec ");
        assertThat(tls.refusal()).as("the files may still be changing").isEmpty();
        assertThat(tls.refresh()).isFalse();
        assertThat(tls.refusal()).contains("tls.certificate", "keeps its current credentials");
        write(settings.certificate(), "renewed.crt");
        assertThat(tls.refresh()).isTrue();
        assertThat(tls.refusal()).isEmpty();
    }

    @Test
    void reloadRejectsTheCertificateOfAnotherNodeId() throws IOException {
        Tls settings =
                new Tls(file("ec.crt"), file("ec.key"), file("ca.crt"), null, TlsVerify.NODE_ID, List.of(), List.of());
        NodeTls tls = open(settings);
        write(settings.certificate(), "renewed.crt");
        assertThat(tls.refresh()).isFalse();
    }

    @ParameterizedTest
    @ValueSource(strings = {"old-ca.crt ca.crt", "trust.p12"})
    void reloadRejectsTruncatedAuthorityFile(String names) throws Exception {
        Tls settings = settings("ec.crt", "ec.key", names, "password");
        NodeTls tls = open(settings);
        byte[] whole = Files.readAllBytes(settings.trusted());
        for (int length = 0; length < whole.length - 1; length++) {
            Files.write(settings.trusted(), Arrays.copyOf(whole, length));
            assertThat(tls.refresh()).as("%s bytes", length).isFalse();
        }
        assertThat(tls.stillAccepts(certificates("renewed.crt"))).isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = {"-----BEG", "-----BEGIN CERTIFICATE-----\nAAAA"})
    void toleratesIncompleteBlockOnlyIfPresentAtStartup(String tail) throws IOException {
        Tls settings = settings("ec.crt", "ec.key", "ca.crt", null);
        NodeTls running = open(settings);
        Files.writeString(settings.trusted(), tail, StandardOpenOption.APPEND);
        assertThat(running.refresh()).isFalse();
        NodeTls restarted = open(settings);
        write(settings.certificate(), "renewed.crt");
        assertThat(restarted.refresh()).isTrue();
    }

    @ParameterizedTest
    @CsvSource({
        "ec.crt, rsa.crt, renewed.crt",
        "of-old-ca.crt, old-ca.crt, of-old-ca.crt old-ca.crt",
        "expired.crt, ca.crt, ec.crt"
    })
    void existingProblemDoesNotBlockRenewal(String certificate, String trusted, String next) throws IOException {
        Tls settings = settings(certificate, "ec.key", trusted, null);
        NodeTls tls = open(settings);
        write(settings.certificate(), next);
        assertThat(tls.refresh()).isTrue();
    }
}
