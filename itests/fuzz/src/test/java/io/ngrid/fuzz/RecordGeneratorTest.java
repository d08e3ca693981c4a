package io.ngrid.fuzz;

import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.node.command.Action;
import io.ngrid.node.command.QueueAction;
import io.ngrid.node.rpc.Request;
import io.ngrid.spi.message.Message;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class RecordGeneratorTest {
    /** A type that the generator cannot build would never be fuzzed. */
    @Test
    @Tag("faults")
    void generatesEveryMessageRequestAndAction() {
        RecordGenerator values = new RecordGenerator(new SplittableRandom(1), Request.Batch.class);
        for (Class<?> type : List.of(Message.class, Request.class, Action.class)) {
            Set<Class<?>> missing = new HashSet<>(List.of(type.getPermittedSubclasses()));
            missing.remove(Request.Batch.class);
            for (int i = 0; i < 20_000; i++) {
                Object value = values.of(type);
                missing.removeIf(permitted -> permitted.isInstance(value));
            }
            assertThat(missing).as("%s", type).isEmpty();
        }
    }

    @Test
    void sameSeedGeneratesSameValue() {
        String first = new RecordGenerator(new SplittableRandom(7))
                .of(QueueAction.Clear.class)
                .toString();
        assertThat(new RecordGenerator(new SplittableRandom(7)).of(QueueAction.Clear.class))
                .hasToString(first);
    }
}
