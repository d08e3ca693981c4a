package io.ngrid.amqp.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ngrid.amqp.AmqpConfig;
import io.ngrid.amqp.LocalLogin;
import io.ngrid.api.ClientGateway.Counter;
import io.ngrid.testkit.Ports;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.KeyPairGenerator;
import java.security.KeyStore;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Set;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PortTest extends ScriptedServer {
    private static final char[] STORE_PASSWORD = "changeit".toCharArray();

    @TempDir
    static Path stores;

    @TempDir
    Path directory;

    @BeforeAll
    static void createKeys() throws Exception {
        Files.writeString(stores.resolve("password"), "changeit\n");
        for (String algorithm : List.of("EC", "RSA")) {
            List<String> command = new ArrayList<>();
            command.add(
                    Path.of(System.getProperty("java.home"), "bin", "keytool").toString());
            command.addAll(List.of("-J-XX:TieredStopAtLevel=1", "-genkeypair", "-alias", "key", "-dname", "CN=test"));
            command.addAll(List.of("-keyalg", algorithm, "-keysize", algorithm.equals("EC") ? "256" : "2048"));
            command.addAll(List.of(
                    "-storepass",
                    "changeit",
                    "-keystore",
                    stores.resolve(algorithm).toString()));
            Process keytool =
                    new ProcessBuilder(command).redirectErrorStream(true).start();
            String output = new String(keytool.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            assertThat(keytool.waitFor()).as(output).isZero();
        }
    }

    @Test
    void reportsABusyPortServesLocalLoginsAndOpensThePortLater() throws IOException {
        int port = Ports.free(1)[0];
        try (ServerSocket occupant = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
            start(config -> config.port(occupant.getLocalPort()));
            assertThat(server().port()).isEqualTo(-1);
            assertThat(server().problem().orElseThrow()).contains("cannot listen on 127.0.0.1:" + port);
            loginLocally();
        }
        eventually(() -> server().port() == port);
        assertThat(server().problem()).isEmpty();
        connect();
    }

    @Test
    void opensNoPortWhenItIsOff() throws IOException {
        start(config -> config.port(AmqpConfig.OFF));
        assertThat(server().endpoint()).isEqualTo("off");
        assertThat(server().problem()).isEmpty();
        loginLocally();
        assertThat(server().port()).isEqualTo(-1);
    }

    @Test
    @Tag("jms")
    void usesPkcs12AndRefusesPlainText() throws Exception {
        start(config -> config.settings(Map.of(
                "tls.certificate",
                stores.resolve("EC").toString(),
                "tls.password.file",
                stores.resolve("password").toString())));
        assertThat(server().isTls()).isTrue();
        tls("EC", null).login().open();
        loginLocally();

        RawClient plain = socket();
        plain.write(RawClient.SASL_HEADER);
        assertThat(new String(plain.rest(), StandardCharsets.ISO_8859_1)).doesNotContain("AMQP");
        eventually(() -> server().count(Counter.CONNECTIONS_REFUSED) == 1);
    }

    @Test
    @Tag("jms")
    void followsRenewedPemFilesAndKeepsTheOldPairUntilTheNewOneIsComplete() throws Exception {
        Path certificate = write("certificate.pem", "CERTIFICATE", certificate("EC"));
        Path key = write("key.pem", "PRIVATE KEY", key("EC"));
        start(config -> config.settings(Map.of("tls.certificate", certificate.toString(), "tls.key", key.toString())));
        RawClient established = tls("EC", null).login().open();

        write("certificate.pem", "CERTIFICATE", certificate("RSA"));
        eventually(() -> server().problem().isPresent());
        assertThat(server().problem().orElseThrow()).contains("keeps its previous certificate", "tls.key = " + key);
        tls("EC", null).login();

        write("key.pem", "PRIVATE KEY", key("RSA"));
        eventually(() -> server().problem().isEmpty());
        tls("RSA", null).login();
        established.ping();
    }

    /** The offset is that of the key inside its PKCS#8 structure. */
    @ParameterizedTest
    @CsvSource({"RSA,26", "EC,28"})
    void readsKeysInTheOlderPemFormats(String algorithm, int offset) throws Exception {
        byte[] pkcs8 = key(algorithm);
        Path key = write("key.pem", algorithm + " PRIVATE KEY", Arrays.copyOfRange(pkcs8, offset, pkcs8.length));
        Path certificate = write("certificate.pem", "CERTIFICATE", certificate(algorithm));
        start(config -> config.settings(Map.of("tls.certificate", certificate.toString(), "tls.key", key.toString())));
        assertThat(server().problem()).isEmpty();
        tls(algorithm, null).login();
    }

    @Test
    void reportsAKeyOfAnotherCertificateAndMissingFiles() throws Exception {
        byte[] other = KeyPairGenerator.getInstance("EC")
                .generateKeyPair()
                .getPrivate()
                .getEncoded();
        Path key = write("key.pem", "PRIVATE KEY", other);
        Path certificate = directory.resolve("certificate.pem");
        start(config -> config.settings(Map.of("tls.certificate", certificate.toString(), "tls.key", key.toString())));
        assertThat(server().problem().orElseThrow()).contains("tls.certificate", "there is no such file");

        write("certificate.pem", "CERTIFICATE", certificate("EC"));
        eventually(() -> server().problem().orElseThrow().contains("does not match the certificate"));
        assertThat(server().port()).isEqualTo(-1);
    }

    @Test
    @Tag("jms")
    void requiresAClientCertificateIfAuthoritiesAreSet() throws Exception {
        Path trusted = write("trusted.pem", "CERTIFICATE", certificate("RSA"));
        start(config -> config.settings(Map.of(
                "tls.certificate",
                stores.resolve("EC").toString(),
                "tls.password.file",
                stores.resolve("password").toString(),
                "tls.trusted",
                trusted.toString())));
        tls("EC", "RSA").login();
        assertThatThrownBy(() -> tls("EC", null).login()).isInstanceOf(IOException.class);
        assertThatThrownBy(() -> tls("EC", "EC").login()).isInstanceOf(IOException.class);
    }

    private void loginLocally() throws IOException {
        LocalLogin login = server().issueLogin("local", Set.of("admin"));
        track(new RawClient(URI.create(login.uri()).getPort()))
                .login("local", login.password())
                .open();
    }

    private RawClient tls(String trusted, @Nullable String own) throws Exception {
        TrustManagerFactory trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        trust.init(store(trusted));
        KeyManagerFactory keys = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
        keys.init(own == null ? null : store(own), STORE_PASSWORD);
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(keys.getKeyManagers(), trust.getTrustManagers(), null);
        return track(new RawClient(context.getSocketFactory().createSocket("127.0.0.1", server().port())));
    }

    private static KeyStore store(String algorithm) throws Exception {
        return KeyStore.getInstance(stores.resolve(algorithm).toFile(), STORE_PASSWORD);
    }

    private static byte[] certificate(String algorithm) throws Exception {
        return store(algorithm).getCertificate("key").getEncoded();
    }

    private static byte[] key(String algorithm) throws Exception {
        return store(algorithm).getKey("key", STORE_PASSWORD).getEncoded();
    }

    private Path write(String name, String label, byte[] content) throws IOException {
        String text = "-----BEGIN %s-----%n%s%n-----END %1$s-----%n"
                .formatted(label, Base64.getMimeEncoder().encodeToString(content));
        Path temporary = Files.writeString(directory.resolve("new"), text);
        return Files.move(temporary, directory.resolve(name), StandardCopyOption.ATOMIC_MOVE);
    }
}
