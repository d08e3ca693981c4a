package io.ngrid.architecture;

import static io.ngrid.architecture.Manual.matches;
import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.management.ClusterMXBean;
import io.ngrid.management.GatewayMXBean;
import io.ngrid.management.MapMXBean;
import io.ngrid.management.NodeMXBean;
import io.ngrid.management.PeerMXBean;
import io.ngrid.management.QueueMXBean;
import io.ngrid.management.TopicMXBean;
import io.ngrid.spi.admin.Operation;
import io.ngrid.spi.admin.Operations;
import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.List;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** {@link Operations} declares every command, MBean operation and route once. {@code RolesTest} checks that the roles are right. */
class OperationsTest {
    static final List<Class<?>> MBEANS = List.of(
            ClusterMXBean.class,
            NodeMXBean.class,
            PeerMXBean.class,
            QueueMXBean.class,
            TopicMXBean.class,
            MapMXBean.class,
            GatewayMXBean.class);

    @Test
    void declaresEveryMBeanOperation() {
        assertThat(Manual.files("bundles/.*/src/main/.*MXBean\\.java")).hasSameSizeAs(MBEANS);
        assertThat(MBEANS)
                .allSatisfy(mbean -> assertThat(Manual.read("docs/reference/jmx.md"))
                        .contains("`io.ngrid:type=" + type(mbean) + ","));
        assertThat(MBEANS.stream()
                        .flatMap(mbean -> operations(mbean).map(method -> type(mbean) + "." + method.getName())))
                .containsExactlyInAnyOrderElementsOf(declared(Operation::jmx));
    }

    /** {@link ReferencePageTest} compares that page with the command classes. */
    @Test
    void declaresEveryCommand() {
        assertThat(firstCells("docs/reference/commands.md", "ngrid:([a-z-]+)"))
                .containsExactlyInAnyOrderElementsOf(declared(Operation::shell));
    }

    /** The console's RoutesTest compares the table with the real routes. */
    @Test
    void everyRouteIsInTheManual() {
        assertThat(firstCells("docs/reference/http-api.md", "((?:GET|POST) (?!login|session|logout)[a-z/-]+)"))
                .containsExactlyInAnyOrderElementsOf(declared(Operation::http));
    }

    private static Stream<String> firstCells(String page, String regex) {
        return matches(Pattern.compile("(?m)^\\| `" + regex), Manual.read(page)).stream()
                .map(row -> row.group(1));
    }

    private static List<String> declared(Function<Operation, Operation.Channel> channel) {
        return Operations.ALL.stream()
                .flatMap(operation -> channel.apply(operation).names().stream())
                .toList();
    }

    /** An upgrade keeps the installed ACL files, so an operation that they do not list gets the role of a wildcard. */
    @Test
    void noOperationAddedSinceTheFirstReleaseMatchesAWildcardOfKaraf() {
        assertThat(MBEANS.stream()
                        .flatMap(mbean -> operations(mbean)
                                .filter(method -> method.getName().matches("(get|is|list|set).*"))
                                .map(method -> type(mbean) + "." + method.getName())))
                .containsExactly("Map.getText");
    }

    static String type(Class<?> mbean) {
        return mbean.getSimpleName().replace("MXBean", "");
    }

    static Stream<Method> operations(Class<?> mbean) {
        return Arrays.stream(mbean.getMethods())
                .filter(method ->
                        method.getParameterCount() > 0 || !method.getName().matches("(get|is)[A-Z].*"));
    }
}
