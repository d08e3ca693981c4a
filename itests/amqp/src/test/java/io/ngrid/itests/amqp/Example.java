package io.ngrid.itests.amqp;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.tools.ToolProvider;

/** Takes the complete programs from the manual, so that the tests run exactly its text. */
final class Example {
    static final String CONNECT = "jms/connect.md";
    static final String REDELIVERY = "jms/redelivery.md";
    static final String SUBSCRIPTIONS = "jms/subscriptions.md";
    static final String SELECTORS = "jms/selectors.md";
    static final String CAMEL = "jms/camel.md";
    static final String SPRING = "jms/spring.md";
    static final String OTHER_LANGUAGES = "jms/other-languages.md";
    static final String DATA_SECTIONS = "jms/data-sections.md";
    static final String QPID_JMS = "jms/qpid-jms.md";
    static final String JNDI = "jms/jndi.md";
    static final String ACTIVEMQ = "jms/activemq.md";

    /** Below this module, where Node.js finds rhea. */
    private static final Path DIRECTORY = Path.of("target");

    private Example() {}

    static String page(String name) throws IOException {
        return Files.readString(Path.of("../../docs", name));
    }

    static List<String> blocks(String page, String language) throws IOException {
        return Pattern.compile("(?ms)^```" + language + "\n(.*?)^```$")
                .matcher(page(page))
                .results()
                .map(block -> block.group(1))
                .toList();
    }

    /** Compiles the example with this class, and returns the command that runs it. */
    static List<String> java(String page, String type, String... arguments) throws IOException {
        return java(ClientLibrary.testClassPath(), page, type, arguments);
    }

    /** The same with other libraries than those of the test. */
    static List<String> java(List<Path> libraries, String page, String type, String... arguments) throws IOException {
        List<String> sources = blocks(page, "java").stream()
                .filter(block -> block.contains("public class " + type + " "))
                .toList();
        Path source = write(type + ".java", sources);
        ByteArrayOutputStream messages = new ByteArrayOutputStream();
        String[] options = {
            "-proc:none",
            "-Xlint:deprecation",
            "-Werror",
            "-cp",
            Program.join(libraries),
            "-d",
            source.getParent().toString(),
            source.toString()
        };
        int status = ToolProvider.getSystemJavaCompiler().run(null, messages, messages, options);
        assertThat(status).as(messages.toString(StandardCharsets.UTF_8)).isZero();
        List<Path> classPath = new ArrayList<>(List.of(source.getParent()));
        classPath.addAll(libraries);
        return Program.java(classPath, "com.example." + type, arguments);
    }

    /** The output that a page shows for the example with this class: the next block of text. */
    static List<String> output(String page, String type) throws IOException {
        Matcher block = Pattern.compile("(?ms)^public class " + type + " .*?^```text\n(.*?)^```$")
                .matcher(page(page));
        assertThat(block.find()).as("%s shows the output of %s", page, type).isTrue();
        return block.group(1).lines().toList();
    }

    /** Writes the only example in this language to a file. */
    static Path script(String language, String file) throws IOException {
        return write(file, blocks(OTHER_LANGUAGES, language));
    }

    private static Path write(String file, List<String> sources) throws IOException {
        assertThat(sources).as("the examples for " + file).hasSize(1);
        return Files.writeString(
                Files.createTempDirectory(DIRECTORY, "example-").resolve(file), sources.get(0));
    }
}
