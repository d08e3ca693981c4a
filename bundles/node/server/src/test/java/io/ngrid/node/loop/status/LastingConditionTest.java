package io.ngrid.node.loop.status;

import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.api.NodeId;
import java.util.List;
import org.junit.jupiter.api.Test;

class LastingConditionTest {
    private static final List<NodeId> NODE = List.of(new NodeId("node-1"));

    private final LastingCondition condition = new LastingCondition(2, 5);

    @Test
    void ignoresBriefEpisode() {
        assertThat(condition.update(NODE, 0)).isEmpty();
        assertThat(condition.update(NODE, 1)).isEmpty();
        assertThat(condition.update(List.of(), 3)).isEmpty();
    }

    @Test
    void outlastsBriefInterruptions() {
        assertThat(condition.update(NODE, 0)).isEmpty();
        assertThat(condition.update(List.of(), 1)).isEmpty();
        assertThat(condition.update(NODE, 2)).containsExactly("node-1");
        assertThat(condition.update(List.of(), 7)).containsExactly("node-1");
        assertThat(condition.update(List.of(), 8)).isEmpty();
        assertThat(condition.update(NODE, 9)).isEmpty();
    }
}
