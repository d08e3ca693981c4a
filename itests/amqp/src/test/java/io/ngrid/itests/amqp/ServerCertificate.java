package io.ngrid.itests.amqp;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** A self-signed certificate for {@code localhost}, and the settings with which the manual lets clients trust it. */
record ServerCertificate(Path directory) {
    private static final String PASSWORD = "changeit";

    static ServerCertificate create(Path directory) throws IOException, InterruptedException {
        ServerCertificate created = new ServerCertificate(Files.createDirectories(directory));
        Files.writeString(created.passwordFile(), PASSWORD);
        String pem = created.pem();
        keytool(
                created.keyStore(),
                "-genkeypair",
                "-keyalg",
                "EC",
                "-dname",
                "CN=localhost",
                "-ext",
                "san=dns:localhost");
        keytool(created.keyStore(), "-exportcert", "-rfc", "-file", pem);
        keytool(created.trustStore(), "-importcert", "-noprompt", "-file", pem);
        return created;
    }

    private static void keytool(Path store, String... arguments) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "keytool").toString());
        command.addAll(List.of(arguments));
        command.addAll(List.of("-keystore", store.toString(), "-storepass", PASSWORD, "-J-XX:TieredStopAtLevel=1"));
        try (Program keytool = new Program("keytool", command, Map.of())) {
            keytool.awaitSuccess();
        }
    }

    Path keyStore() {
        return directory.resolve("server.p12");
    }

    Path passwordFile() {
        return directory.resolve("password");
    }

    Map<String, String> trust() {
        return Map.of(
                "SSL_CERT_FILE", pem(),
                "NODE_EXTRA_CA_CERTS", pem(),
                "JDK_JAVA_OPTIONS",
                        "\"-Djavax.net.ssl.trustStore=" + trustStore() + "\" -Djavax.net.ssl.trustStorePassword="
                                + PASSWORD);
    }

    private String pem() {
        return directory.resolve("ca.pem").toString();
    }

    private Path trustStore() {
        return directory.resolve("trust.p12");
    }
}
