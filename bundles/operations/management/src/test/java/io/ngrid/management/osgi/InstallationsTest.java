package io.ngrid.management.osgi;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class InstallationsTest {
    @ParameterizedTest
    @CsvSource({
        "/a b/n.kar,/a b/n.kar",
        "file:/a b/n.kar,/a b/n.kar",
        "file:///a%20b/n.kar,/a b/n.kar",
        "FILE://localhost/n.kar,/n.kar",
        "file:n.kar,n.kar",
        "file:/100%/n.kar,/100%/n.kar",
        "file:/a#1/n+.kar,/a#1/n+.kar"
    })
    void acceptsPathsAndFileUrls(String given, String path) {
        assertThat(Installations.path(given)).isEqualTo(Path.of(path));
    }

    @Test
    void explainsOtherUrls() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> Installations.path("mvn:io.ngrid/ngrid-features/1.6.0/kar"))
                .withMessageContaining("copy the KAR");
    }
}
