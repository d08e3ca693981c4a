package io.ngrid.itests.processes;

import static org.assertj.core.api.Assertions.assertThat;

import japicmp.cmp.JApiCmpArchive;
import japicmp.cmp.JarArchiveComparator;
import japicmp.cmp.JarArchiveComparatorOptions;
import japicmp.config.Options;
import japicmp.filter.ClassFilter;
import japicmp.filter.JavadocLikeBehaviorFilter;
import japicmp.model.JApiClass;
import japicmp.output.stdout.StdoutOutputGenerator;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javassist.CtClass;
import javassist.Modifier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Programs that were compiled against an earlier release link with this one. Compares the jars with japicmp. */
class PromisedApiIT {
    private static final String PROMISED = "io\\.ngrid\\.(api\\.[^.]+|management\\.[^.]+|spi\\.view\\.[^.]+"
            + "|amqp\\.[^.]+|amqp\\.server\\.AmqpServers|testing\\.[^.]+|jmx\\.[^.]+|jms\\.client\\.[^.]+"
            + "|json\\.JsonCodecs|node\\.NGrid(Nodes|Backups)|storage\\.(NQueue|QueueFull|QueueReport|SalvageReport|Element\\b)[^.]*|spi\\.storage\\.Storage(Report|Exception)[^.]*)";

    @ParameterizedTest
    @EnumSource(
            mode = EnumSource.Mode.EXCLUDE,
            names = {"CURRENT", "FORMAT_1"})
    void thisBuildIsBinaryCompatibleWith(Release release) throws IOException {
        assertThat(breaks(jars(release), current(), PROMISED)).isEmpty();
    }

    /** In d84c0a2, NodeStatus served only NGrid's own bundles. Its components were regrouped before NodeView was documented. */
    @Test
    void thisBuildIsBinaryCompatibleWithD84c0a2() throws IOException {
        assertThat(breaks(jars(Release.FORMAT_1), current(), "(?!.*\\.NodeStatus\\b)" + PROMISED))
                .isEmpty();
    }

    @Test
    void theComparisonFindsRemovedTypesAndMethods() throws IOException {
        assertThat(breaks(jars(Release.LAST), jars(Release.FORMAT_1), PROMISED))
                .contains(
                        "io.ngrid.amqp.AmqpConfig$Builder",
                        "io.ngrid.amqp.server.AmqpServers",
                        "io.ngrid.testing.TestNode",
                        "io.ngrid.jms.client.NGridConnectionFactory",
                        "io.ngrid.json.JsonCodecs",
                        "io.ngrid.api.QueueListener",
                        "io.ngrid.node.NGridBackups",
                        "io.ngrid.api.DistributedQueue");
    }

    private static String breaks(List<Path> older, List<Path> newer, String typePattern) {
        JarArchiveComparatorOptions options = new JarArchiveComparatorOptions();
        options.getIgnoreMissingClasses().setIgnoreAllMissingClasses(true);
        Pattern types = Pattern.compile(typePattern);
        ClassFilter relevant = type -> types.matcher(type.getName()).matches() || mayBeASupertype(type);
        options.getFilters().getIncludes().add(relevant);
        // This method is public only for the Spring Boot starter.
        options.getFilters()
                .getExcludes()
                .add(new JavadocLikeBehaviorFilter("io.ngrid.jmx.NGridManagement#monitoring()"));
        List<JApiClass> promised = new JarArchiveComparator(options)
                .compare(archives(older), archives(newer)).stream()
                        .filter(type -> type.getFullyQualifiedName().matches(typePattern))
                        .toList();
        assertThat(promised).hasSizeGreaterThan(30);
        List<JApiClass> broken = new ArrayList<>(promised);
        broken.removeIf(JApiClass::isBinaryCompatible);
        if (broken.isEmpty()) {
            return "";
        }
        Options report = Options.newDefault();
        report.setOutputOnlyBinaryIncompatibleModifications(true);
        return new StdoutOutputGenerator(report, broken).generate();
    }

    /** A promised type can inherit members from an internal one. Comparing all other classes would take most of the time. */
    private static boolean mayBeASupertype(CtClass type) {
        return type.getName().startsWith("io.ngrid.")
                && !type.getName().contains(".shaded.")
                && !Modifier.isFinal(type.getModifiers());
    }

    private static List<JApiCmpArchive> archives(List<Path> jars) {
        return jars.stream().map(jar -> new JApiCmpArchive(jar.toFile(), "")).toList();
    }

    private static List<Path> jars(Release release) throws IOException {
        try (Stream<Path> jars = Files.walk(release.sources())) {
            return jars.filter(jar -> jar.toString().endsWith(".jar")).toList();
        }
    }

    private static List<Path> current() throws IOException {
        List<Path> jars = new ArrayList<>(List.of(
                RepositoryIT.jar("ngrid-jmx"),
                RepositoryIT.jar("ngrid-testing"),
                RepositoryIT.jar("ngrid-jakarta-jms-client")));
        for (String artifact : RepositoryIT.bundles()) {
            jars.add(RepositoryIT.jar(artifact));
        }
        return jars;
    }
}
