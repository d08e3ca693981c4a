package io.ngrid.architecture;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ngrid.architecture.ManagedNode.Effect;
import java.lang.reflect.Method;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import javax.management.JMException;
import javax.management.RuntimeMBeanException;
import javax.management.openmbean.CompositeData;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Calls every MBean operation that has parameters with the arguments that JConsole fills in. Each belongs to one of the groups below. */
class JConsoleTest {
    private static final Map<Class<?>, Object> PREFILLED =
            Map.of(String.class, "String", int.class, 0, long.class, 0L, boolean.class, true);

    /** Operations that give a result, and a text that it contains. */
    private static final Map<String, String> USEFUL = Map.ofEntries(
            Map.entry("Queue.showKeys", "ordering key"),
            Map.entry("Cluster.raiseTokens", "the next token is"),
            Map.entry("Cluster.readEvents", "action="),
            Map.entry("Queue.browse", "ready"),
            Map.entry("Queue.showDeadLetters", "rejected"),
            Map.entry("Queue.showElements", "ready"),
            Map.entry("Queue.readElements", "READY"),
            Map.entry("Queue.startSearch", ""),
            Map.entry("Map.showKeys", "\"k\""),
            Map.entry("Map.readKeys", "[k]"),
            Map.entry("Map.showEntries", ": old"),
            Map.entry("Map.readEntries", "value=old"),
            Map.entry("Map.showEntry", "has no key String"),
            Map.entry("Gateway.readConnections", "alice"));

    /** Released operations for which the arguments are valid, and the operation that the manual recommends instead. */
    private static final Map<String, String> REPLACED = Map.ofEntries(
            Map.entry("Cluster.findEvents", "showEvents"),
            Map.entry("Cluster.showPolicyChanges", "showAllPolicyChanges"),
            Map.entry("Cluster.readPolicyChanges", "showAllPolicyChanges"),
            Map.entry("Gateway.findConnections", "showConnections"),
            Map.entry("Queue.offerText", "offerTextWith"),
            Map.entry("Queue.delete", "deleteIfEmpty"),
            Map.entry("Topic.delete", "deleteIfUnsubscribed"),
            Map.entry("Map.keys", "showKeys"),
            Map.entry("Map.getText", "showEntries"),
            Map.entry("Map.putText", "replaceText"),
            Map.entry("Map.putTextKeepingExpiry", "replaceText"),
            Map.entry("Map.delete", "deleteIfEmpty"));

    /** Operations that find nothing to change. All remaining ones need input, and are refused. */
    private static final Set<String> IDLE =
            Set.of("Queue.redrive", "Queue.cancelJob", "Queue.deleteDamagedElements", "Map.removeText");

    private static ManagedNode node;
    private static ManagementChannels channels;

    @BeforeAll
    static void start(@TempDir Path directory) throws Exception {
        node = new ManagedNode(directory);
        channels = new ManagementChannels(node.view, node.gateway);
    }

    @AfterAll
    static void stop() {
        channels.close();
        node.close();
    }

    static Stream<Method> operations() {
        return OperationsTest.MBEANS.stream()
                .flatMap(OperationsTest::operations)
                .filter(method -> method.getParameterCount() > 0);
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("operations")
    void prefilledArgumentsAreHarmlessOrTheManualNamesASafeOperation(Method method) throws Exception {
        String name = name(method);
        if (REPLACED.containsKey(name)) {
            call(method);
            node.effects();
            assertThat(Manual.read("docs/operate/jconsole.md").lines())
                    .anyMatch(row -> row.contains("`" + name + "`") && row.contains("`" + REPLACED.get(name) + "`"));
            return;
        }
        if (USEFUL.containsKey(name)) {
            assertThat(text(call(method))).contains(USEFUL.get(name));
        } else if (IDLE.contains(name)) {
            call(method);
        } else {
            assertThatThrownBy(() -> call(method))
                    .isInstanceOfAny(
                            RuntimeMBeanException.class, IllegalArgumentException.class, IllegalStateException.class)
                    .hasMessageFindingMatch("String|\\b0\\b");
        }
        assertThat(node.effects()).as(name).isSubsetOf(auditedEffects(name));
    }

    /** The effects that stand for audit events, which a call without a change leaves too. */
    private static Set<Effect> auditedEffects(String operation) {
        return switch (operation) {
            case "Queue.deleteDamagedElements" -> Set.of(Effect.CONTENT);
            case "Cluster.raiseTokens" -> Set.of(Effect.TOKEN_FLOOR);
            default -> operation.startsWith("Node.") ? Set.of(Effect.CLUSTER) : Set.of();
        };
    }

    @Test
    void theGroupsNameOnlyExistingOperations() {
        assertThat(operations().map(JConsoleTest::name))
                .containsAll(USEFUL.keySet())
                .containsAll(REPLACED.keySet())
                .containsAll(IDLE);
    }

    @ParameterizedTest
    @ValueSource(strings = {"Queue.deleteIfEmpty", "Map.deleteIfEmpty", "Topic.deleteIfUnsubscribed"})
    void theSafeDeletionsKeepData(String operation) throws Exception {
        String[] parts = operation.split("\\.", 2);
        assertThatThrownBy(() -> channels.bean(parts[0]).invoke(parts[1], new Object[0], new String[0]))
                .hasMessageContaining("force");
        assertThat(node.effects()).isEmpty();
    }

    @Test
    void aSearchFindsEverythingAndATypedPrefixNeedsNoPosition() throws Exception {
        String[] texts = {String.class.getName(), String.class.getName(), String.class.getName()};
        Object search =
                channels.bean("Queue").invoke("startSearch", new Object[] {"String", "String", "String"}, texts);
        CompositeData status = (CompositeData) channels.bean("Queue")
                .invoke("readSearch", new Object[] {search, 5_000L}, new String[] {texts[0], "long"});
        assertThat(status.get("matches")).isEqualTo(3L);
        assertThat(channels.bean("Map").invoke("showKeys", new Object[] {"x", "String"}, Arrays.copyOf(texts, 2)))
                .isEqualTo("none");
    }

    private static String name(Method method) {
        return OperationsTest.type(method.getDeclaringClass()) + "." + method.getName();
    }

    private static Object call(Method method) throws JMException {
        String type = OperationsTest.type(method.getDeclaringClass());
        return channels.bean(type.equals("Gateway") ? "Gateway(fake)" : type)
                .invoke(
                        method.getName(),
                        Stream.of(method.getParameterTypes())
                                .map(PREFILLED::get)
                                .toArray(),
                        Stream.of(method.getParameterTypes())
                                .map(Class::getName)
                                .toArray(String[]::new));
    }

    private static String text(Object result) {
        return result instanceof Object[] array ? Arrays.deepToString(array) : String.valueOf(result);
    }
}
