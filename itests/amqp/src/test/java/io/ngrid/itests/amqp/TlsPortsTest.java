package io.ngrid.itests.amqp;

import static io.ngrid.testkit.OpensslFiles.certificates;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.ngrid.testkit.OpensslFiles;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.time.Instant;
import java.util.Arrays;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The node's port and the AMQP port read, refuse and reload the same TLS files. */
@Tag("jms")
class TlsPortsTest {
    private static final char[] PASSWORD = "secret".toCharArray();

    @Nested
    class NodePort extends EveryPort {
        @Override
        TlsPort open() throws IOException {
            return TlsPort.ofNode(files);
        }

        @Test
        void trustsTheCertificateOfAKeyInAStoreWithTrustedEntries() throws Exception {
            write("trusted", storeWithKeyAndAuthority());
            try (TlsPort port = start("rsa.crt", "rsa.key")) {
                new TlsClient("ec.crt").handshake(port);
            }
        }

        @Test
        void doesNotNameItsAuthorities() throws Exception {
            try (TlsPort port = start("ec.crt", "ec.key", "ca.crt")) {
                TlsClient client = new TlsClient("ec.crt");
                client.handshake(port);
                assertThat(client.requestedIssuers()).isEmpty();
            }
        }
    }

    @Nested
    class AmqpPort extends EveryPort {
        private boolean clientCertificates = true;

        @Override
        TlsPort open() throws IOException {
            return TlsPort.ofAmqp(files, clientCertificates);
        }

        @Test
        void trustsOnlyTheTrustedEntriesOfAStoreThatHasSome() throws Exception {
            write("trusted", storeWithKeyAndAuthority());
            try (TlsPort port = start("rsa.crt", "rsa.key")) {
                new TlsClient("of-old-ca.crt").handshake(port);
                assertThatThrownBy(() -> new TlsClient("ec.crt").handshake(port))
                        .isInstanceOf(IOException.class);
            }
        }

        /** A client with several certificates selects one by these names. */
        @Test
        void namesItsAuthorities() throws Exception {
            try (TlsPort port = start("ec.crt", "ec.key", "ca.crt")) {
                TlsClient client = new TlsClient("ec.crt");
                client.handshake(port);
                assertThat(client.requestedIssuers()).containsExactly("CN=ca");
            }
        }

        @ParameterizedTest
        @ValueSource(strings = {"server-only.crt", "elsewhere.crt"})
        void needsNeitherAuthoritiesNorTheCertificateOfANode(String renewed) throws Exception {
            clientCertificates = false;
            try (TlsPort port = start("ec.crt", "ec.key")) {
                write("certificate", renewed);
                awaitPresented(port, renewed);
                assertThat(port.refusal()).isEmpty();
            }
        }

        @Test
        void renewsACertificateThatTheAuthorityOfItsClientsHasNotIssued() throws Exception {
            try (TlsPort port = start("rsa.crt", "rsa.key", "ec.crt")) {
                write("certificate", "sec1.crt");
                write("key", "sec1.key");
                awaitPresented(port, "sec1.crt");
            }
        }
    }

    abstract static class EveryPort {
        @TempDir
        Path files;

        abstract TlsPort open() throws IOException;

        @ParameterizedTest
        @CsvSource({
            "rsa.crt, rsa.key, ca.crt, rsa.crt",
            "sec1.crt, sec1.key, ca.crt, sec1.crt",
            "ec.crt, explicit-curve.key, ca.crt, ec.crt",
            "pss.crt, pss.key, ca.crt, pss.crt",
            "ed.crt, ed.key, ca.crt, ed.crt",
            "rsa.key rsa.crt, rsa.key rsa.crt, ca.crt, rsa.crt",
            "server-only.crt, ec.key, ca.crt, server-only.crt",
            "node.p12, node.p12, trust.p12, ec.crt",
            "legacy.p12, legacy.p12, plain.p12, ec.crt",
            "empty.p12, empty.p12, node.p12, ec.crt"
        })
        void readsFormat(String certificate, String key, String trusted, String presented) throws Exception {
            try (TlsPort port = start(certificate, key, trusted)) {
                assertThat(new TlsClient("ec.crt").handshake(port))
                        .isEqualTo(certificates(presented).get(0));
            }
        }

        @ParameterizedTest
        @CsvSource({", ec.crt", "ec.crt, ec.crt", "ed.crt, ed.crt"})
        void usesTheKeyOfItsCertificateInAStoreWithSeveral(String certificate, String presented) throws Exception {
            KeyStore store = emptyStore();
            store.setKeyEntry("a", TlsClient.key("ec"), PASSWORD, chain("ec.crt"));
            store.setKeyEntry("b", TlsClient.key("ed"), PASSWORD, chain("ed.crt"));
            write("key", encoded(store));
            write("certificate", certificate == null ? encoded(store) : OpensslFiles.read(certificate));
            write("trusted", "ca.crt");
            try (TlsPort port = start()) {
                awaitPresented(port, presented);
            }
        }

        /** It makes no handshake, because some JDKs disable DSA in TLS. */
        @Test
        void readsADsaKey() throws Exception {
            try (TlsPort port = start("dsa.crt", "dsa.key", "ca.crt")) {
                await().until(
                                port::expiry,
                                certificates("dsa.crt").get(0).getNotAfter().toInstant()::equals);
            }
        }

        @Test
        void ignoresADamagedBlockThatItDoesNotNeed() throws Exception {
            String text = new String(OpensslFiles.read("ca.crt"), StandardCharsets.US_ASCII)
                    + "-----BEGIN X509 CRL-----\nA\n-----END X509 CRL-----\n";
            write("trusted", text.getBytes(StandardCharsets.US_ASCII));
            try (TlsPort port = start("ec.crt", "ec.key")) {
                awaitPresented(port, "ec.crt");
            }
        }

        @ParameterizedTest
        @CsvSource({
            "rsa.crt, encrypted-pkcs1.key, ca.crt, tls.key, openssl pkcs8",
            "ec.crt, sec1.key, ca.crt, tls.key, does not match the certificate",
            "certificate.der, ec.key, ca.crt, tls.certificate, openssl x509",
            "ec.crt, ec.key, pkcs7.crt, tls.trusted, openssl pkcs7"
        })
        void errorNamesSettingAndRemedy(String certificate, String key, String trusted, String setting, String remedy) {
            assertThatThrownBy(() -> start(certificate, key, trusted).close())
                    .hasMessageContainingAll(setting + " = " + files, remedy);
        }

        @ParameterizedTest
        @CsvSource({
            "ca.crt, renewed.crt, of-old-ca.crt",
            "trust.p12, renewed.crt, of-old-ca.crt",
            "node.p12, ec.crt, renewed.crt"
        })
        void trustsOnlyWhatTheFileLists(String trusted, String accepted, String refused) throws Exception {
            try (TlsPort port = start("rsa.crt", "rsa.key", trusted)) {
                new TlsClient(accepted).handshake(port);
                assertThatThrownBy(() -> new TlsClient(refused).handshake(port)).isInstanceOf(IOException.class);
            }
        }

        @ParameterizedTest
        @CsvSource({
            "expired.crt, 0, has expired",
            "future.crt, 0, is not valid before",
            "chain.crt, 0, issuer certificate CN=mid has expired",
            "sec1.crt, 0, does not match the certificate",
            "renewed.crt ca.crt, 100, incomplete PEM block"
        })
        void keepsAValidCertificateUntilAnotherOneArrives(String next, int missingBytes, String cause)
                throws Exception {
            try (TlsPort port = start("ec.crt", "ec.key", "ca.crt")) {
                byte[] whole = OpensslFiles.read(next);
                write("certificate", Arrays.copyOf(whole, whole.length - missingBytes));
                assertThat(await().until(port::refusal, text -> !text.isEmpty()))
                        .contains(files.resolve("certificate").toString(), cause);
                awaitPresented(port, "ec.crt");

                write("certificate", "renewed.crt");
                awaitPresented(port, "renewed.crt");
                await().until(port::refusal, String::isEmpty);
                await().until(port::expiry, year(2111)::equals);
            }
        }

        @Test
        void reportsACertificateThatHasExpiredBeforeItsStart() throws Exception {
            try (TlsPort port = start("expired.crt", "ec.key", "ca.crt")) {
                await().until(port::expiry, year(2021)::equals);
                write("certificate", "ec.crt");
                await().until(port::expiry, year(2110)::equals);
            }
        }

        TlsPort start(String certificate, String key, String trusted) throws IOException {
            write("trusted", trusted);
            return start(certificate, key);
        }

        TlsPort start(String certificate, String key) throws IOException {
            write("certificate", certificate);
            write("key", key);
            return start();
        }

        private TlsPort start() throws IOException {
            write("password", "password");
            return open();
        }

        void write(String file, String names) throws IOException {
            write(file, OpensslFiles.read(names));
        }

        void write(String file, byte[] content) throws IOException {
            Path written = Files.write(Files.createTempFile(files, "new", ""), content);
            Files.move(written, files.resolve(file), StandardCopyOption.ATOMIC_MOVE);
        }
    }

    /** A node closes connections from an address whose handshakes have failed repeatedly. */
    private static void awaitPresented(TlsPort port, String certificate) throws Exception {
        TlsClient client = new TlsClient("ec.crt");
        await().ignoreExceptionsInstanceOf(IOException.class)
                .until(() -> client.handshake(port), certificates(certificate).get(0)::equals);
    }

    private static Instant year(int year) {
        return Instant.parse(year + "-01-01T00:00:00Z");
    }

    private static byte[] storeWithKeyAndAuthority() throws Exception {
        KeyStore store = emptyStore();
        store.setKeyEntry("key", TlsClient.key("ec"), PASSWORD, chain("ec.crt ca.crt"));
        store.setCertificateEntry("authority", certificates("old-ca.crt").get(0));
        return encoded(store);
    }

    private static Certificate[] chain(String names) throws Exception {
        return certificates(names).toArray(Certificate[]::new);
    }

    private static KeyStore emptyStore() throws Exception {
        KeyStore store = KeyStore.getInstance("PKCS12");
        store.load(null, null);
        return store;
    }

    private static byte[] encoded(KeyStore store) throws Exception {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        store.store(out, PASSWORD);
        return out.toByteArray();
    }
}
