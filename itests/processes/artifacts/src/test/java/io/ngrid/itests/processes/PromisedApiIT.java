package io.ngrid.itests.processes;

import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.testkit.RemovedMembers;
import japicmp.cmp.JApiCmpArchive;
import japicmp.cmp.JarArchiveComparator;
import japicmp.cmp.JarArchiveComparatorOptions;
import japicmp.filter.ClassFilter;
import japicmp.filter.JavadocLikeBehaviorFilter;
import japicmp.model.JApiBehavior;
import japicmp.model.JApiClass;
import japicmp.model.JApiCompatibilityChange;
import japicmp.model.JApiConstructor;
import japicmp.model.JApiField;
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

/** Programs that were compiled against the last release link with this one, unless they use a {@linkplain RemovedMembers removed member}. Compares the jars with japicmp. */
class PromisedApiIT {
    private static final String PROMISED =
            "io\\.ngrid\\.(api\\.[^.]+|management\\.[^.]+|spi\\.view\\.(NodeView|BrokenLock|Figure|Selection)[^.]*"
                    + "|amqp\\.[^.]+|amqp\\.server\\.AmqpServers|testing\\.[^.]+|jmx\\.[^.]+|jms\\.client\\.[^.]+"
                    + "|json\\.JsonCodecs|node\\.NGrid(Nodes|Backups)|storage\\.(NQueue|QueueFull|QueueReport|SalvageReport|Element\\b)[^.]*|spi\\.storage\\.Storage(Report|Exception)[^.]*)";

    @Test
    void thisBuildLacksOnlyTheListedMembersOfTheLastRelease() throws IOException {
        assertThat(breaks(lastRelease(), current())).containsExactlyInAnyOrderElementsOf(RemovedMembers.all());
    }

    @Test
    void theComparisonCoversEachPromisedLibrary() throws IOException {
        assertThat(breaks(lastRelease(), List.of(UserProject.jar("ngrid-election"))))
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

    private static List<String> breaks(List<Path> older, List<Path> newer) {
        JarArchiveComparatorOptions options = new JarArchiveComparatorOptions();
        options.getIgnoreMissingClasses().setIgnoreAllMissingClasses(true);
        Pattern types = Pattern.compile(PROMISED);
        ClassFilter relevant = type -> types.matcher(type.getName()).matches() || mayBeASupertype(type);
        options.getFilters().getIncludes().add(relevant);
        // These methods are public only for the Spring Boot starter.
        options.getFilters()
                .getExcludes()
                .add(new JavadocLikeBehaviorFilter("io.ngrid.jmx.NGridManagement#monitoring()"));
        options.getFilters().getExcludes().add(new JavadocLikeBehaviorFilter("io.ngrid.jmx.NGridManagement#service()"));
        // This method is public only for the other packages of the AMQP server.
        options.getFilters()
                .getExcludes()
                .add(new JavadocLikeBehaviorFilter("io.ngrid.amqp.AmqpConfig#get(io.ngrid.amqp.settings.AmqpOption)"));
        List<JApiClass> promised = new JarArchiveComparator(options)
                .compare(archives(older), archives(newer)).stream()
                        .filter(type -> type.getFullyQualifiedName().matches(PROMISED))
                        .toList();
        assertThat(promised).hasSizeGreaterThan(30);
        return promised.stream()
                .filter(type -> !type.isBinaryCompatible())
                .flatMap(PromisedApiIT::breaks)
                .distinct()
                .toList();
    }

    /** Names the incompatible members of a type, or the type itself if the incompatibility is not confined to its methods and constructors. */
    private static Stream<String> breaks(JApiClass type) {
        String name = type.getFullyQualifiedName();
        List<String> members = Stream.<JApiBehavior>concat(type.getConstructors().stream(), type.getMethods().stream())
                .filter(member -> !member.isBinaryCompatible())
                .map(member -> RemovedMembers.name(
                        name,
                        member instanceof JApiConstructor ? "<init>" : member.getName(),
                        member.getParameters().size()))
                .toList();
        boolean onlyMembers =
                type.getCompatibilityChanges().stream().allMatch(JApiCompatibilityChange::isBinaryCompatible)
                        && type.getSuperclass().isBinaryCompatible()
                        && type.getFields().stream().allMatch(JApiField::isBinaryCompatible)
                        && type.getInterfaces().stream()
                                .flatMap(each -> each.getCompatibilityChanges().stream())
                                .allMatch(JApiCompatibilityChange::isBinaryCompatible);
        return onlyMembers ? members.stream() : Stream.of(name);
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

    private static List<Path> lastRelease() throws IOException {
        try (Stream<Path> jars = Files.walk(Release.LAST.sources())) {
            return jars.filter(jar -> jar.toString().endsWith(".jar")).toList();
        }
    }

    private static List<Path> current() throws IOException {
        List<Path> jars = new ArrayList<>(List.of(
                UserProject.jar("ngrid-jmx"),
                UserProject.jar("ngrid-testing"),
                UserProject.jar("ngrid-jakarta-jms-client")));
        for (String artifact : RepositoryIT.bundles()) {
            jars.add(UserProject.jar(artifact));
        }
        return jars;
    }
}
