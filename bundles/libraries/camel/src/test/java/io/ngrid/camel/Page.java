package io.ngrid.camel;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import javax.tools.ToolProvider;

/** A page of the manual about Camel. Its examples are compiled against the Camel on which the test runs. */
enum Page {
    JAVA("docs/java/camel.md"),
    JMS("docs/jms/camel.md");

    private final String path;

    Page(String path) {
        this.path = path;
    }

    /** The endpoint that leaves its files in the directory. */
    static String filesStay(Path inbox) throws IOException {
        return JAVA.block("file:inbox?noop=true").replace("file:inbox", "file:" + inbox);
    }

    /** The first code block that contains a text. */
    String block(String text) throws IOException {
        return Pattern.compile("(?ms)^```\\w+\n(.*?)\n```$")
                .matcher(Files.readString(Path.of("../../..", path)))
                .results()
                .map(block -> block.group(1))
                .filter(block -> block.contains(text))
                .findFirst()
                .orElseThrow(() -> new AssertionError(path + " has no example with " + text));
    }

    /** Compiles the examples with these class names, after an edit of each source. */
    URLClassLoader compile(Path directory, UnaryOperator<String> edit, String... classes) throws IOException {
        List<String> arguments = new ArrayList<>(
                List.of("-proc:none", "-d", directory.toString(), "-cp", System.getProperty("java.class.path")));
        for (String name : classes) {
            String source = edit.apply(block("public class " + name + " "));
            arguments.add(
                    Files.writeString(directory.resolve(name + ".java"), source).toString());
        }
        assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, arguments.toArray(String[]::new)))
                .as("the status of the compiler")
                .isZero();
        return new URLClassLoader(new URL[] {directory.toUri().toURL()}, Page.class.getClassLoader());
    }
}
