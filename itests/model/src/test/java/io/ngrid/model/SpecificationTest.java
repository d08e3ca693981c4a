package io.ngrid.model;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;

/**
 * Checks the specification exhaustively within small bounds and by random walks, and checks that TLC finds every
 * injected bug.
 */
@Tag("proof")
class SpecificationTest {
    private static final ExecutorService EXECUTOR = Executors.newFixedThreadPool(2);

    @AfterAll
    static void stop() {
        EXECUTOR.shutdownNow();
    }

    @TestFactory
    Stream<DynamicTest> checks() {
        CheckRunner specification = new CheckRunner(new Tlc(512));
        List<Check> checks = Checks.quick();
        List<Future<Verdict>> verdicts = checks.stream()
                .map(check -> EXECUTOR.submit(() -> specification.run(check)))
                .toList();
        return IntStream.range(0, checks.size())
                .mapToObj(i -> DynamicTest.dynamicTest(
                        checks.get(i).name() + " " + checks.get(i).bounds(), () -> {
                            Verdict verdict = verdicts.get(i).get();
                            System.out.println(verdict);
                            assertThat(verdict.passed()).as(verdict.toString()).isTrue();
                        }));
    }
}
