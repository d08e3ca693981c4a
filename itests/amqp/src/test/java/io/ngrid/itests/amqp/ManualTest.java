package io.ngrid.itests.amqp;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** The pages show only programs that the tests run, and name the versions with which they run. */
class ManualTest {
    @Test
    void everyJavaProgramHasATest() throws IOException {
        assertThat(classes(Example.CLIENTS)).containsExactly("Hello", "CamelRoutes", "Greeter");
        assertThat(classes(Example.JNDI)).containsExactly("Lookup");
        assertThat(classes(Example.ACTIVEMQ)).isEmpty();
    }

    @Test
    void namesTheTestedVersions() throws IOException {
        String page = Example.page(Example.CLIENTS);
        List<String> jars = Pattern.compile("`org\\.[\\w.]+:([\\w-]+):([\\d.]+)`")
                .matcher(page)
                .results()
                .map(artifact -> artifact.group(1) + "-" + artifact.group(2) + ".jar")
                .toList();
        assertThat(jars).hasSizeGreaterThan(3);
        assertThat(System.getProperty("java.class.path")).contains(jars);

        String rhea = Files.readString(Path.of("package.json")).replaceAll("(?s).*\"rhea\": \"([^\"]+)\".*", "$1");
        assertThat(page).contains("npm install rhea@" + rhea + "`");
    }

    private static List<String> classes(String page) throws IOException {
        return Example.blocks(page, "java").stream()
                .map(block -> block.replaceAll("(?s).*?public class (\\w+).*", "$1"))
                .toList();
    }
}
