package io.ngrid.architecture;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * A new version of these bundles restarts every consumer, and Karaf keeps the old code of an unchanged version. So their versions must
 * rise when their sources change, and only then.
 */
class StableBundlesTest {
    private static final Path BUNDLES = Path.of("../../bundles");

    @ParameterizedTest
    @CsvSource({
        "kryo, kryo/src/main kryo/bnd.bnd",
        "api, api/src/main",
        "services, services/src/main services/bnd.bnd spi/src/main/java/io/ngrid/spi/callback spi/src/main/java/io/ngrid/spi/settings"
    })
    void theVersionFollowsTheSources(String bundle, String sources) throws IOException, NoSuchAlgorithmException {
        List<String> recorded = Files.readAllLines(BUNDLES.resolve("versions.txt")).stream()
                .filter(line -> line.startsWith(bundle + " "))
                .toList();

        assertThat(recorded)
                .as("bundles/versions.txt must end with this line for %s; see docs/internals/releasing.md", bundle)
                .endsWith(bundle + " " + version(bundle) + " " + digest(sources));
        assertThat(recorded.stream().map(line -> line.split(" ", -1)[1]))
                .as("changed sources need a new version")
                .doesNotHaveDuplicates();
        // Kryo's version rises with the library, which is not among its sources.
        if (!bundle.equals("kryo")) {
            assertThat(recorded.stream().map(line -> line.split(" ", -1)[2]))
                    .as("unchanged sources keep their version")
                    .doesNotHaveDuplicates();
        }
    }

    private static String version(String bundle) throws IOException {
        Matcher version = Pattern.compile("(?s)</parent>.*?<version>(.*?)</version>")
                .matcher(Files.readString(BUNDLES.resolve(bundle).resolve("pom.xml")));
        assertThat(version.find()).isTrue();
        return version.group(1);
    }

    private static String digest(String sources) throws IOException, NoSuchAlgorithmException {
        MessageDigest digest = MessageDigest.getInstance("SHA-256");
        for (String source : sources.split(" ", -1)) {
            try (Stream<Path> files = Files.walk(BUNDLES.resolve(source))) {
                // Skips files that editors and file managers create.
                for (Path file : files.filter(
                                path -> path.getFileName().toString().matches("[^.].*\\.(java|bnd|txt|xml|properties)"))
                        .sorted()
                        .toList()) {
                    digest.update(Files.readString(file).replace("\r", "").getBytes(UTF_8));
                }
            }
        }
        return HexFormat.of().formatHex(digest.digest(), 0, 8);
    }
}
