package io.ngrid.contracts;

import java.util.Collections;
import java.util.stream.Stream;
import junit.framework.Test;
import junit.framework.TestCase;
import junit.framework.TestSuite;
import org.junit.jupiter.api.DynamicContainer;
import org.junit.jupiter.api.DynamicNode;
import org.junit.jupiter.api.DynamicTest;

/** Runs Guava's JUnit 3 contract suites as dynamic tests, so that no second test engine is needed. */
final class JUnit3Tests {
    private JUnit3Tests() {}

    static Stream<DynamicNode> of(TestSuite suite) {
        return Collections.list(suite.tests()).stream().map(JUnit3Tests::node);
    }

    private static DynamicNode node(Test test) {
        if (test instanceof TestSuite suite) {
            return DynamicContainer.dynamicContainer(suite.getName(), of(suite));
        }
        TestCase single = (TestCase) test;
        return DynamicTest.dynamicTest(single.getClass().getSimpleName() + "." + single.getName(), single::runBare);
    }
}
