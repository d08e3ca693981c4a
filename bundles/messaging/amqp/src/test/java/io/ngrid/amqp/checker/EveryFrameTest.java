package io.ngrid.amqp.checker;

import static io.ngrid.amqp.checker.Examples.IN_GROUP;
import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.amqp.checker.Scenario.Cut;
import io.ngrid.amqp.checker.Scenario.Mode;
import io.ngrid.amqp.checker.Scenario.Style;
import io.ngrid.amqp.checker.Scenario.Target;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Cuts short conversations before and after each of their frames, and lets them fall silent there. */
@Tag("jms")
class EveryFrameTest extends ClusterFixture {
    @ParameterizedTest
    @EnumSource(names = {"NGRID", "STOCK"})
    void send(Client client) {
        cutEverywhere(client, Program.PRODUCER, cuts -> Examples.sending(cuts, IN_GROUP, IN_GROUP));
    }

    @ParameterizedTest
    @EnumSource(names = {"NGRID", "STOCK"})
    void transactedForward(Client client) {
        cutEverywhere(
                client,
                Examples.CONSUMER,
                cuts -> Examples.consuming(Mode.TRANSACTED, Style.LISTENER, Target.OPEN, cuts, IN_GROUP, IN_GROUP));
    }

    @ParameterizedTest
    @EnumSource(names = {"NGRID", "STOCK"})
    void clientAcknowledgedReceive(Client client) {
        cutEverywhere(
                client,
                Examples.CONSUMER,
                cuts -> Examples.consuming(Mode.CLIENT, Style.RECEIVE, Target.NONE, cuts, IN_GROUP, IN_GROUP));
    }

    private void cutEverywhere(Client client, String process, Function<List<Cut>, Scenario> scenario) {
        Checker checker = new Checker(cluster, client);
        AtomicInteger frames = new AtomicInteger();
        checker.run(List.of(scenario.apply(List.of())), new Plant() {
            @Override
            public boolean passes(String sender, Frame frame) {
                frames.addAndGet(sender.equals(process) && Frame.Filter.ANY.matches(frame) ? 1 : 0);
                return true;
            }
        });
        assertThat(frames).hasPositiveValue();

        // The scenarios of a run are concurrent. With all kinds together, two processors would miss their timeouts.
        for (Cut.Kind kind : List.of(Cut.Kind.BEFORE, Cut.Kind.AFTER, Cut.Kind.SILENCE)) {
            List<Scenario> scenarios = new ArrayList<>();
            for (int number = 1; number <= frames.get(); number++) {
                scenarios.add(scenario.apply(List.of(new Cut(Frame.Filter.ANY, number, kind))));
            }
            checker.run(scenarios, Plant.NONE);
        }
        checker.verify();
    }
}
