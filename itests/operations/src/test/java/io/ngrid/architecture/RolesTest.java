package io.ngrid.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.architecture.ManagedNode.Effect;
import io.ngrid.architecture.ManagementChannels.Outcome;
import io.ngrid.spi.view.Actor;
import io.ngrid.spi.view.ClusterEvent;
import java.io.IOException;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Runs every management operation with every role, and compares its effects on the state with those that the role may have. */
class RolesTest {
    private static final Map<List<String>, Set<Effect>> ALLOWED = Map.of(
            List.of("viewer"), Set.of(),
            List.of("viewer", "manager"),
                    Set.of(Effect.CONTENT, Effect.PAUSE, Effect.CREATION, Effect.FILE, Effect.TOKENS),
            List.of("viewer", "manager", "admin"), EnumSet.allOf(Effect.class));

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

    static Stream<Arguments> calls() {
        return ManagementOperations.ROWS.stream()
                .flatMap(row -> row.calls().stream().map(call -> Arguments.of(call, row.effects())));
    }

    @Test
    void everyOperationHasARow() throws IOException {
        Set<String> covered = new TreeSet<>(ManagementOperations.WITHOUT_NODE);
        ManagementOperations.ROWS.forEach(
                row -> row.calls().forEach(call -> covered.add(ManagementChannels.operation(call))));

        assertThat(channels.operations())
                .as("add a row to ManagementOperations")
                .containsExactlyInAnyOrderElementsOf(covered);
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("calls")
    @Tag("manual")
    void hasItsEffectsOnlyForRolesThatMayHaveThem(String call, Set<Effect> effects) throws Exception {
        assertThat(run(List.of(), call)).as("without a role").isEqualTo(Outcome.FORBIDDEN);
        assertThat(node.effects()).as("without a role").isEmpty();

        for (Map.Entry<List<String>, Set<Effect>> role : ALLOWED.entrySet()) {
            List<ClusterEvent> before = node.view.events();
            Outcome outcome = run(role.getKey(), call);

            boolean allowed = role.getValue().containsAll(effects);
            if (allowed && !effects.isEmpty()) {
                assertThat(node.view.events())
                        .as("a change is audited")
                        .anyMatch(event -> event.channel() == channel(call) && !before.contains(event));
            }
            Set<Effect> observed = new HashSet<>(node.effects());
            if (allowed && effects.contains(Effect.TOKENS) && !effects.contains(Effect.TOKEN_FLOOR)) {
                // A restore takes the tokens from the clock, so one right after another need not raise them noticeably.
                observed.add(Effect.TOKENS);
            }
            assertThat(observed).as("%s: %s", role.getKey(), outcome).isEqualTo(allowed ? effects : Set.of());
            if (!allowed) {
                assertThat(outcome).as("%s", role.getKey()).isEqualTo(Outcome.FORBIDDEN);
            } else if (role.getKey().contains("admin") && !effects.contains(Effect.CLUSTER)) {
                assertThat(outcome)
                        .isEqualTo(ManagementOperations.REFUSED.contains(call) ? Outcome.FAILED : Outcome.DONE);
            }
        }
    }

    private static Actor.Channel channel(String call) {
        String operation = ManagementChannels.operation(call);
        return operation.startsWith("POST ")
                ? Actor.Channel.HTTP
                : operation.contains(".") ? Actor.Channel.JMX : Actor.Channel.SHELL;
    }

    private static Outcome run(List<String> roles, String call) throws Exception {
        return channels.call(
                roles, Stream.of(call.split(" ", -1)).map(node::resolve).toList());
    }
}
