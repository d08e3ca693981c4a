package io.ngrid.amqp.checker;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

@Tag("jms")
class FaultExamplesTest extends ClusterFixture {
    static Stream<Fault> faults() {
        return Stream.of(FaultExample.values()).map(example -> example.fault).distinct();
    }

    @ParameterizedTest
    @MethodSource("faults")
    void theExamplesKeepTheRules(Fault fault) {
        List<Scenario> scenarios = Stream.of(FaultExample.values())
                .filter(example -> example.fault == fault)
                .map(FaultExample::scenario)
                .toList();
        Checker checker = new Checker(cluster, Client.NGRID);
        checker.run(scenarios, fault, FaultExample.HANDLING, Plant.NONE);
        checker.verify();
    }
}
