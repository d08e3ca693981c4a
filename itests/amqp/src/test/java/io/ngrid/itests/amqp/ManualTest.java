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
        assertThat(classes(Example.CONNECT)).containsExactly("Hello");
        assertThat(classes(Example.REDELIVERY)).containsExactly("Retry");
        assertThat(classes(Example.SUBSCRIPTIONS)).containsExactly("Durable", "Shared");
        assertThat(classes(Example.SELECTORS)).containsExactly("Selectors");
        assertThat(classes(Example.CAMEL)).containsExactly("CamelRoutes");
        assertThat(classes(Example.SPRING)).containsExactly("Greeter");
        assertThat(classes(Example.DATA_SECTIONS)).containsExactly("SpringLedger", "VertxLedger");
        assertThat(classes(Example.QPID_JMS)).isEmpty();
        assertThat(classes(Example.JNDI)).containsExactly("Lookup");
        assertThat(classes(Example.ACTIVEMQ)).isEmpty();
    }

    @Test
    void namesTheTestedVersions() throws IOException {
        String pages = Example.page(Example.QPID_JMS) + Example.page(Example.CAMEL) + Example.page(Example.SPRING);
        List<String> jars = Pattern.compile("`org\\.[\\w.]+:([\\w-]+):([\\d.]+)`")
                .matcher(pages)
                .results()
                .map(artifact -> artifact.group(1) + "-" + artifact.group(2) + ".jar")
                .toList();
        assertThat(jars).hasSizeGreaterThan(3);
        assertThat(System.getProperty("java.class.path")).contains(jars);

        String pom = Files.readString(Path.of("pom.xml"));
        assertThat(Example.page(Example.DATA_SECTIONS))
                .contains("spring-boot-starter-amqp:" + pom.replaceAll("(?s).*<spring-boot.version>([^<]+).*", "$1`"))
                .contains("vertx-amqp-client:" + pom.replaceAll("(?s).*<vertx.version>([^<]+).*", "$1`"));

        String rhea = Files.readString(Path.of("package.json")).replaceAll("(?s).*\"rhea\": \"([^\"]+)\".*", "$1");
        assertThat(Example.page(Example.OTHER_LANGUAGES)).contains("npm install rhea@" + rhea + "`");
    }

    private static List<String> classes(String page) throws IOException {
        return Example.blocks(page, "java").stream()
                .map(block -> block.replaceAll("(?s).*?public class (\\w+).*", "$1"))
                .toList();
    }
}
