package io.ngrid.fuzz;

import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.node.client.Request;
import io.ngrid.node.command.Action;
import io.ngrid.node.command.QueueAction;
import io.ngrid.spi.message.Message;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class ValuesTest {
    /** A type that cannot be made of random parts would never be tried. */
    @Test
    void everyMessageRequestAndActionIsMade() {
        Values values = new Values(new SplittableRandom(1), Request.Batch.class);
        for (Class<?> type : List.of(Message.class, Request.class, Action.class)) {
            Set<Class<?>> missing = new HashSet<>(List.of(type.getPermittedSubclasses()));
            missing.remove(Request.Batch.class);
            for (int i = 0; i < 20_000; i++) {
                Object made = values.of(type);
                missing.removeIf(permitted -> permitted.isInstance(made));
            }
            assertThat(missing).as("%s", type).isEmpty();
        }
    }

    @Test
    void aSeedMakesTheSameValue() {
        String one =
                new Values(new SplittableRandom(7)).of(QueueAction.Clear.class).toString();
        assertThat(new Values(new SplittableRandom(7)).of(QueueAction.Clear.class))
                .hasToString(one);
    }
}
