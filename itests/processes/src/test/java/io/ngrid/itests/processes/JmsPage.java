package io.ngrid.itests.processes;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import javax.tools.ToolProvider;

/** The examples of docs/jms.md. */
final class JmsPage {
    private JmsPage() {}

    /** The code blocks in a language. */
    static List<String> blocks(String language) throws IOException {
        return Pattern.compile("(?ms)^```" + language + "\n(.*?)^```$")
                .matcher(Files.readString(Path.of("../../docs/jms.md")))
                .results()
                .map(block -> block.group(1))
                .toList();
    }

    /** The shell command that starts with a text. */
    static String command(String start) throws IOException {
        return commands(start).get(0);
    }

    static List<String> commands(String start) throws IOException {
        return Files.readAllLines(Path.of("../../docs/jms.md")).stream()
                .filter(line -> line.startsWith("karaf@root()> " + start))
                .map(line -> line.split("> ", 2)[1])
                .toList();
    }

    /** Builds the bundle {@code example} from all Java blocks. */
    static Path bundle(Path directory) throws IOException {
        Path classes = Files.createDirectory(directory.resolve("example"));
        List<String> arguments = new ArrayList<>(
                List.of("-proc:none", "-d", classes.toString(), "-cp", System.getProperty("java.class.path")));
        for (String source : blocks("java")) {
            String name = source.replaceFirst("(?s).*?public class (\\w+).*", "$1");
            arguments.add(
                    Files.writeString(directory.resolve(name + ".java"), source).toString());
        }
        assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, arguments.toArray(String[]::new)))
                .as("the status of the compiler")
                .isZero();
        return new TestBundle("example")
                .header("-classpath", classes.toString())
                .header("Private-Package", "com.example.billing,com.example.post")
                .writeTo(directory);
    }
}
