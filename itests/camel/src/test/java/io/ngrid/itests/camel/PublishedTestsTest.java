package io.ngrid.itests.camel;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;
import static org.junit.platform.engine.discovery.ClassNameFilter.excludeClassNamePatterns;
import static org.junit.platform.engine.discovery.ClassNameFilter.includeClassNamePatterns;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectPackage;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.opentest4j.TestAbortedException;

/** Runs tests from Camel's test jar, which cannot have a tag. The classes of this module replace the implementations that they construct. */
@Tag("hosts")
class PublishedTestsTest {
    /** These test Camel's file store, or a repository that they implement themselves. */
    private static final String UNRELATED = ".*\\.(FileIdempotentConsumer|ExchangeIdempotentConsumerTest"
            + "|IdempotentConsumerUsingCustomRepositoryTest|FileConsumerIdempotentRefTest)[^.]*";

    @TestFactory
    List<DynamicTest> idempotentConsumers() {
        return run(
                "org.apache.camel",
                ".*\\.\\w*IdempotentConsumer\\w*Test|.*\\.component\\.file\\.(.*\\.)?\\w*Idempotent\\w*Test");
    }

    @TestFactory
    List<DynamicTest> clusteredRoutePolicies() {
        return run("org.apache.camel.component.file.cluster", ".*\\.FileLockClusteredRoutePolicy\\w*Test");
    }

    /** Runs the matching classes, and returns a test that reports the result of each of their tests. */
    private static List<DynamicTest> run(String packageName, String classes) {
        Results results = new Results();
        LauncherFactory.create()
                .execute(
                        LauncherDiscoveryRequestBuilder.request()
                                .selectors(selectPackage(packageName))
                                .filters(includeClassNamePatterns(classes), excludeClassNamePatterns(UNRELATED))
                                .build(),
                        results);

        assertThat(results.tests).as("the tests of %s", classes).isNotEmpty();
        return results.tests;
    }

    private static final class Results implements TestExecutionListener {
        private final List<DynamicTest> tests = new ArrayList<>();

        @Override
        public void executionSkipped(TestIdentifier test, String reason) {
            addOutcome(test, new TestAbortedException(test.getUniqueId() + ": " + reason));
        }

        @Override
        public void executionFinished(TestIdentifier test, TestExecutionResult result) {
            Throwable cause = result.getThrowable().orElse(null);
            switch (result.getStatus()) {
                case FAILED -> addOutcome(test, new AssertionError(test.getUniqueId() + ": " + cause, cause));
                case ABORTED -> executionSkipped(test, String.valueOf(cause));
                case SUCCESSFUL -> {
                    if (test.isTest()) {
                        tests.add(dynamicTest(test.getUniqueId(), () -> {}));
                    }
                }
            }
        }

        private void addOutcome(TestIdentifier test, Throwable outcome) {
            tests.add(dynamicTest(test.getUniqueId(), () -> {
                throw outcome;
            }));
        }
    }
}
