package io.ngrid.itests.karaf;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.DynamicTest;
import org.junit.runner.Description;
import org.junit.runner.JUnitCore;
import org.junit.runner.notification.Failure;
import org.junit.runner.notification.RunListener;
import org.opentest4j.TestAbortedException;

/**
 * Runs the cases of Pax Exam, which needs JUnit 4, from a test that can have a tag. Categories cannot select these cases: Pax Exam registers
 * each class when it is discovered, and stops the shared container only after all registered classes have run.
 */
final class JUnit4 extends RunListener {
    /** Includes a class that fails outside its tests, for example because its container does not start. */
    private final Set<Description> tests = new LinkedHashSet<>();

    private final Map<Description, Throwable> failures = new HashMap<>();
    private final Map<Description, Throwable> skips = new HashMap<>();

    private JUnit4() {}

    /** Runs the classes in this order, and returns a test that reports the result of each of their tests. */
    static List<DynamicTest> run(Class<?>... cases) {
        JUnit4 results = new JUnit4();
        JUnitCore core = new JUnitCore();
        core.addListener(results);
        core.run(cases);

        assertThat(results.tests).as("the tests that ran").isNotEmpty();
        return results.tests.stream()
                .map(test -> DynamicTest.dynamicTest(test.getDisplayName(), () -> results.report(test)))
                .toList();
    }

    @Override
    public void testStarted(Description test) {
        tests.add(test);
    }

    @Override
    public void testFailure(Failure failure) {
        Description test = failure.getDescription();
        tests.add(test);
        AssertionError error = new AssertionError(test + ": " + failure.getException(), failure.getException());
        Throwable earlier = failures.putIfAbsent(test, error);
        if (earlier != null) {
            earlier.addSuppressed(error);
        }
    }

    @Override
    public void testAssumptionFailure(Failure failure) {
        skip(failure.getDescription(), failure.getMessage());
    }

    @Override
    public void testIgnored(Description test) {
        skip(test, "it has the annotation Ignore");
    }

    private void skip(Description test, String reason) {
        tests.add(test);
        skips.put(test, new TestAbortedException(test + ": " + reason));
    }

    private void report(Description test) throws Throwable {
        Throwable outcome = failures.getOrDefault(test, skips.get(test));
        if (outcome != null) {
            throw outcome;
        }
    }
}
