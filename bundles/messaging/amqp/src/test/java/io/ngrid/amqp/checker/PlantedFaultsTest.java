package io.ngrid.amqp.checker;

import static io.ngrid.amqp.checker.Examples.IN_GROUP;
import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.amqp.checker.Frame.Filter;
import io.ngrid.amqp.checker.Scenario.Cut;
import io.ngrid.amqp.checker.Scenario.Job;
import io.ngrid.amqp.checker.Scenario.Mode;
import io.ngrid.amqp.checker.Scenario.Style;
import io.ngrid.amqp.checker.Scenario.Target;
import jakarta.jms.Connection;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.MessageListener;
import jakarta.jms.Session;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Shows that the checker catches a breach of each rule. */
@Tag("proof")
class PlantedFaultsTest extends ClusterFixture {
    /** The encodings of two outcomes. */
    private static final String ACCEPTED = "\0S$";

    private static final String REJECTED = "\0S%";

    @Test
    void droppedAcknowledgement() {
        AtomicBoolean dropped = new AtomicBoolean();
        assertCaught(
                1,
                "m0 has returned after its acknowledgement",
                Examples.consuming(Mode.AUTO, Style.CONNECTION_PER_MESSAGE, Target.NONE, List.of(), Job.PLAIN),
                dropping((process, frame) -> Filter.CLIENT_DISPOSITION.matches(frame) && !dropped.getAndSet(true)));
    }

    @Test
    void deadLetterWithoutFailure() {
        assertCaught(
                2,
                "m0 is a dead letter after 0 failures",
                Examples.sending(List.of(), Job.PLAIN),
                rewriting(Filter.CLIENT_DISPOSITION, frame -> frame.replace(ACCEPTED, REJECTED)));
    }

    @Test
    void recoverOfStockClient() {
        Job failing = new Job(0, true, 0, 0, 6, 0);
        assertCaught(
                3,
                "m0 is repeated after 3 failures",
                Examples.consuming(Mode.CLIENT, Style.RECEIVE, Target.NONE, List.of(), failing),
                new Plant() {
                    @Override
                    public ConnectionFactory factory(Client client, String addresses, Scenario scenario) {
                        return Client.STOCK.factory(addresses, scenario);
                    }
                });
    }

    @Test
    void swappedMessages() {
        assertCaught(
                4,
                "m1 is handled before m0 is done",
                Examples.sending(List.of(), IN_GROUP, IN_GROUP),
                rewriting(Filter.CLIENT_TRANSFER, frame -> {
                    Label label = Label.find(frame.text()).orElseThrow();
                    frame.replace(label.text(), new Label(1 - label.message(), 0).text());
                }));
    }

    @Test
    void repeatedSendWithoutItsMark() {
        List<Cut> lostAnswer = List.of(new Cut(Filter.SERVER_DISPOSITION, 1, Cut.Kind.BEFORE));
        assertCaught(
                5,
                "m1 is stored 2 times",
                Examples.consuming(Mode.AUTO, Style.LISTENER, Target.OPEN, lostAnswer, Job.PLAIN),
                rewriting(Filter.CLIENT_TRANSFER, frame -> frame.replace("x-opt-ngrid-send", "x-opt-other-send")));
    }

    @Test
    void strandedMessage() {
        assertCaught(
                6,
                "The messages do not move",
                Examples.sending(List.of(), Job.PLAIN),
                dropping((process, frame) -> Filter.SERVER_TRANSFER.matches(frame)));
    }

    @Test
    void starvedConsumer() {
        assertCaught(
                7,
                "Only [b1.1] have got work",
                Examples.sharing(),
                dropping((process, frame) -> process.equals(Examples.CONSUMER) && Filter.FLOW.matches(frame)));
    }

    @Test
    void clearedInterruptFlag() {
        assertCaught(8, "The interrupt flag is cleared", FaultExample.INTERRUPTS, (target, method, arguments) -> {
            var _ = Thread.interrupted();
            return Reflection.call(target, method, arguments);
        });
    }

    @Test
    void closeThatIgnoresTheListener() {
        assertCaught(
                9,
                "CLOSE_SESSION has not waited",
                FaultExample.CLOSE_DURING_LISTENER,
                (target, method, arguments) ->
                        target instanceof Session && method.getName().equals("close")
                                ? null
                                : Reflection.call(target, method, arguments));
    }

    @Test
    void closeThatNeedsAServer() {
        assertCaught(6, "The producer is stuck", FaultExample.CLOSE_WITHOUT_SERVER, (target, method, arguments) -> {
            if (target instanceof Connection connection && method.getName().equals("close")) {
                connection.createSession();
            }
            return Reflection.call(target, method, arguments);
        });
    }

    @Test
    void acknowledgementAfterAnError() {
        assertCaught(5, "m0 is lost", FaultExample.LISTENER_ERROR, (target, method, arguments) -> {
            if (arguments.length == 1 && arguments[0] instanceof MessageListener listener) {
                arguments[0] = (MessageListener) message -> {
                    try {
                        listener.onMessage(message);
                    } catch (PlannedError e) {
                        // This is the defect.
                    }
                };
            }
            return Reflection.call(target, method, arguments);
        });
    }

    @Test
    void repetitionOfASlowSend() {
        assertCaught(5, "m3 is stored 2 times", FaultExample.SLOW_DISKS, (target, method, arguments) -> {
            long start = System.nanoTime();
            Object result = Reflection.call(target, method, arguments);
            boolean isOverdue =
                    method.getName().equals("send") && System.nanoTime() - start >= SlowDisk.DELAY.toNanos();
            return isOverdue ? Reflection.call(target, method, arguments) : result;
        });
    }

    private void assertCaught(int rule, String text, FaultExample example, ClientDefect defect) {
        assertCaught(rule, text, example.scenario(), example.fault, defect);
    }

    private void assertCaught(int rule, String text, Scenario scenario, Plant plant) {
        assertCaught(rule, text, scenario, Fault.NONE, plant);
    }

    private void assertCaught(int rule, String text, Scenario scenario, Fault fault, Plant plant) {
        Run run = new Checker(cluster, Client.NGRID)
                .run(List.of(scenario), fault, 0, plant)
                .get(0);

        assertThat(run.violations())
                .anyMatch(each -> each.rule() == rule && each.text().startsWith(text));
    }

    private static Plant rewriting(Filter filter, Consumer<Frame> change) {
        return new Plant() {
            @Override
            public boolean passes(String process, Frame frame) {
                if (filter.matches(frame)) {
                    change.accept(frame);
                }
                return true;
            }
        };
    }

    /** It expects a standstill only after the first delivery. */
    private static Plant dropping(BiPredicate<String, Frame> isDropped) {
        return new Plant() {
            private volatile boolean hasDelivered;

            @Override
            public boolean passes(String process, Frame frame) {
                if (Filter.SERVER_TRANSFER.matches(frame)) {
                    hasDelivered = true;
                }
                return !isDropped.test(process, frame);
            }

            @Override
            public Optional<Duration> standstill() {
                return hasDelivered ? Optional.of(Duration.ofSeconds(4)) : Optional.empty();
            }
        };
    }
}
