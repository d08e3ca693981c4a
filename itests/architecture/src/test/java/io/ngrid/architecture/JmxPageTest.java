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
import java.io.IOException;
import java.lang.reflect.Method;
import java.lang.reflect.Parameter;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Properties;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** docs/jmx.md lists exactly the MBean operations of the product, with their parameters and roles. */
class JmxPageTest {
    private static final List<Class<?>> MBEANS = List.of(
            ClusterMXBean.class,
            NodeMXBean.class,
            PeerMXBean.class,
            QueueMXBean.class,
            TopicMXBean.class,
            MapMXBean.class,
            GatewayMXBean.class);
    private static final Pattern OPERATION_ROW = Pattern.compile("(?m)^\\| (`\\w+\\.\\w+\\(.*?) \\| (\\w+) \\|");
    private static final Pattern OPERATION = Pattern.compile("`(\\w+\\.\\w+\\(.*?\\))`");

    private final String page = Manual.read("docs/jmx.md");

    @Test
    void listsEveryOperationWithItsParametersAndRole() throws IOException {
        assertThat(Manual.files("bundles/.*/src/main/.*MXBean\\.java")).hasSameSizeAs(MBEANS);
        List<String> actual = new ArrayList<>();
        for (Class<?> mbean : MBEANS) {
            String type = type(mbean);
            Properties roles = ReferencePageTest.acl("jmx.acl.io.ngrid." + type + ".cfg");
            assertThat(page).contains("`io.ngrid:type=" + type + ",");
            assertThat(roles.stringPropertyNames())
                    .as("operations in the ACL of " + type)
                    .containsExactlyInAnyOrderElementsOf(
                            operations(mbean).map(Method::getName).toList());
            operations(mbean)
                    .forEach(method -> actual.add(type + "." + method.getName()
                            + Arrays.stream(method.getParameters())
                                    .map(Parameter::getName)
                                    .collect(Collectors.joining(", ", "(", ") "))
                            + roles.getProperty(method.getName())));
        }

        assertThat(matches(OPERATION_ROW, page).stream()
                        .flatMap(row -> matches(OPERATION, row.group(1)).stream()
                                .map(operation -> operation.group(1) + " " + row.group(2))))
                .isNotEmpty()
                .containsExactlyInAnyOrderElementsOf(actual);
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

    private static String type(Class<?> mbean) {
        return mbean.getSimpleName().replace("MXBean", "");
    }

    private static Stream<Method> operations(Class<?> mbean) {
        return Arrays.stream(mbean.getMethods())
                .filter(method ->
                        method.getParameterCount() > 0 || !method.getName().matches("(get|is)[A-Z].*"));
    }
}
