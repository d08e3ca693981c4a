package io.ngrid.itests.processes;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import javax.tools.ToolProvider;

/** The examples of a page about JMS or Camel. */
enum JmsPage {
    MANUAL("docs/jms/karaf.md"),
    COMPATIBILITY("docs/jms/karaf-compatibility.md"),
    CAMEL("docs/java/camel.md");

    private final String page;

    JmsPage(String page) {
        this.page = page;
    }

    /** The code blocks in a language. */
    List<String> blocks(String language) throws IOException {
        return Pattern.compile("(?ms)^```" + language + "\n(.*?)^```$")
                .matcher(Files.readString(Path.of("../../..", page)))
                .results()
                .map(block -> block.group(1))
                .toList();
    }

    /** The shell command that starts with a text. */
    String command(String start) throws IOException {
        return commands(start).get(0);
    }

    List<String> commands(String start) throws IOException {
        return Files.readAllLines(Path.of("../../..", page)).stream()
                .filter(line -> line.startsWith("karaf@root()> " + start))
                .map(line -> line.split("> ", 2)[1])
                .toList();
    }

    /** Builds the bundle {@code example} from all Java blocks, with further jars on the class path. */
    Path bundle(Path directory, List<String> jars) throws IOException {
        return bundle("example", blocks("java"), directory, jars);
    }

    /** Builds a bundle from sources in packages below {@code com.example}. */
    static Path bundle(String bundle, List<String> sources, Path directory, List<String> jars) throws IOException {
        return compile(bundle, sources, directory, jars).writeTo(directory);
    }

    /** Compiles the sources of such a bundle, for a caller that adds instructions. */
    static TestBundle compile(String bundle, List<String> sources, Path directory, List<String> jars)
            throws IOException {
        Path classes = Files.createDirectory(directory.resolve(bundle));
        String classPath =
                System.getProperty("java.class.path") + File.pathSeparator + String.join(File.pathSeparator, jars);
        List<String> arguments =
                new ArrayList<>(List.of("-proc:none", "--release", "25", "-d", classes.toString(), "-cp", classPath));
        for (String source : sources) {
            String name = source.replaceFirst("(?s).*?public class (\\w+).*", "$1");
            arguments.add(
                    Files.writeString(directory.resolve(name + ".java"), source).toString());
        }
        assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, arguments.toArray(String[]::new)))
                .as("the status of the compiler")
                .isZero();
        return new TestBundle(bundle)
                .header("-classpath", classes + "," + String.join(",", jars))
                .header("Private-Package", "com.example.*");
    }
}
