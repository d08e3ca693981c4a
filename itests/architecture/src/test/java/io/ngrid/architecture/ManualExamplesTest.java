package io.ngrid.architecture;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import javax.tools.DiagnosticCollector;
import javax.tools.JavaCompiler;
import javax.tools.JavaFileObject;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Compiles the Java examples of the user's pages. An example that starts with an annotation is a class; any other is a method
 * body. The resource {@code example-template.txt} supplies the imports and the application's own types and variables.
 * An example that starts with a package is a complete program with other libraries, which the tests of those libraries run.
 */
class ManualExamplesTest {
    private static final Pattern JAVA_BLOCK = Pattern.compile("(?ms)^ *```java\n(.*?)^ *```$");

    @TempDir
    Path directory;

    @Test
    void examplesCompile() throws IOException {
        List<Path> sources = new ArrayList<>();
        for (Path page : Manual.files("README\\.md|docs/(?!internals/|tutorials/).+\\.md|bundles/.*README\\.md")) {
            sources.addAll(extract(Manual.name(page), Manual.read(page)));
        }

        assertThat(sources).hasSizeGreaterThan(15);
        assertThat(compile(sources)).isEmpty();
    }

    @Test
    void reportsThePageAndLineOfABrokenExample() throws IOException {
        String page = """
                # Title
                ```java
                orders.noSuchMethod();
                ```
                """;

        assertThat(compile(extract("page.md", page))).contains("page_md_line_2", "noSuchMethod");
    }

    /** Writes one source file per example, named after its page and line. */
    private List<Path> extract(String page, String text) throws IOException {
        String template =
                Manual.read("itests/architecture/src/test/resources/io/ngrid/architecture/example-template.txt");
        List<Path> sources = new ArrayList<>();
        for (MatchResult block : Manual.matches(JAVA_BLOCK, text)) {
            long line = text.substring(0, block.start()).lines().count() + 1;
            String name = page.replaceAll("\\W", "_") + "_line_" + line;
            // That page needs no other libraries, so the imports of the template can replace its own.
            String code = page.equals("docs/java/injection.md")
                    ? block.group(1).replaceAll("(?m)^(package|import) .*", "")
                    : block.group(1);
            if (code.startsWith("package ")) {
                continue;
            }
            String member = code.stripLeading().startsWith("@")
                    ? code
                    : "Object run() throws Exception { if (true) {\n" + code + "} return null; }";
            sources.add(Files.writeString(
                    directory.resolve(name + ".java"),
                    template.replace("$NAME", name).replace("$EXAMPLE", member)));
        }
        return sources;
    }

    /** Returns the compiler's messages, or an empty string on success. */
    private String compile(List<Path> sources) throws IOException {
        JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
        DiagnosticCollector<JavaFileObject> diagnostics = new DiagnosticCollector<>();
        List<String> options =
                List.of("-proc:none", "-d", directory.toString(), "-classpath", System.getProperty("java.class.path"));
        try (StandardJavaFileManager files = compiler.getStandardFileManager(diagnostics, Locale.ROOT, null)) {
            boolean compiled = compiler.getTask(
                            null, files, diagnostics, options, null, files.getJavaFileObjectsFromPaths(sources))
                    .call();
            return compiled
                    ? ""
                    : diagnostics.getDiagnostics().stream()
                            .map(Object::toString)
                            .collect(joining("\n"));
        }
    }
}
