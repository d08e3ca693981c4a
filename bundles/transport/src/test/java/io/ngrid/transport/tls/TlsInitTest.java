package io.ngrid.transport.tls;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.time.Instant;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TlsInitTest {
    @Test
    @Tag("hosts")
    void validityDoesNotDependOnTimeZoneOrLocale(@TempDir Path directory) throws Exception {
        Instant start = Instant.now();
        ProcessBuilder builder = new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Duser.timezone=Asia/Tokyo",
                "-cp",
                System.getProperty("java.class.path"),
                TlsInit.class.getName(),
                directory.toString(),
                "node@127.0.0.1");
        builder.environment().put("TZ", "America/Los_Angeles");
        builder.environment().put("JAVA_TOOL_OPTIONS", "-Duser.language=th -Duser.country=TH -Duser.variant=TH");
        Process process = builder.redirectErrorStream(true).start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).as(output).isZero();

        byte[] file = Files.readAllBytes(directory.resolve("node/certificate.pem"));
        X509Certificate issued = (X509Certificate)
                CertificateFactory.getInstance("X.509").generateCertificate(new ByteArrayInputStream(file));
        assertThat(issued.getNotBefore().toInstant()).isBetween(start.minusSeconds(120), Instant.now());
    }
}
