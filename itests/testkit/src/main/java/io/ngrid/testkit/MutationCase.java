package io.ngrid.testkit;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;
import org.junit.platform.launcher.listeners.TestExecutionSummary;
import org.junit.platform.launcher.listeners.TestExecutionSummary.Failure;

/**
 * A mutant together with the test, in the current module, that must detect it.
 *
 * @param mutant the mutant
 * @param test a JUnit method selector: {@code class#method}, followed by the parameter types in parentheses if there
 *     are any
 */
public record MutationCase(Mutant mutant, String test) {
    private static final int MAX_MESSAGE_LENGTH = 100;

    /** Selects the mutants listed in the system property {@code ngrid.mutants}, or all if it is not set. */
    public static List<MutationCase> selected(List<MutationCase> all) {
        List<String> wanted = List.of(System.getProperty("ngrid.mutants", "").split(","));
        return all.stream()
                .filter(planted ->
                        wanted.contains("") || wanted.contains(planted.mutant().number()))
                .toList();
    }

    /**
     * Runs the test against the mutant and prints the result.
     *
     * @param directory output directory for the compiled mutant
     * @return whether the test failed
     */
    public boolean isDetected(Path directory) throws IOException {
        mutant.compile(directory);
        Optional<String> failure = failure(test, directory);
        System.out.printf(
                "mutant %-4s %-85s %s%n",
                mutant.number(),
                mutant.name(),
                failure.map(message -> "found by " + test + ": " + message).orElse("SURVIVES"));
        return failure.isPresent();
    }

    /**
     * Runs a test in a new class loader.
     *
     * @param mutated directory with the compiled mutant; may be empty
     * @return the failure message, if the test failed
     * @throws AssertionError if the test was skipped or did not run to completion
     * @throws org.junit.platform.commons.JUnitException if there is no such test
     */
    public static Optional<String> failure(String test, Path mutated) {
        SummaryGeneratingListener listener = new SummaryGeneratingListener();
        LauncherFactory.create()
                .execute(
                        LauncherDiscoveryRequestBuilder.request()
                                .selectors(DiscoverySelectors.selectMethod(new MutantLoader(mutated), test))
                                .build(),
                        listener);
        TestExecutionSummary summary = listener.getSummary();
        long found = summary.getTestsFoundCount();
        long completed = summary.getTestsSucceededCount() + summary.getTestsFailedCount();
        if (completed == 0 || completed != found || summary.getContainersFailedCount() > 0) {
            throw new AssertionError(
                    test + ": only " + completed + " of " + found + " tests were run; " + failures(summary));
        }
        return failures(summary).stream().findFirst();
    }

    private static List<String> failures(TestExecutionSummary summary) {
        return summary.getFailures().stream()
                .map(Failure::getException)
                .map(failure -> failure.toString().strip().replaceAll("\\s+", " "))
                .map(message -> message.substring(0, Math.min(MAX_MESSAGE_LENGTH, message.length())))
                .toList();
    }

    @Override
    public String toString() {
        return mutant.number() + " " + mutant.name();
    }
}
