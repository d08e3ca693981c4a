package io.ngrid.itests.karaf;

import java.util.List;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

/** The part of {@link AssemblyIT} that the default build runs: installation, JMX, injection and bundle updates. */
class ShortAssemblyIT {
    @TestFactory
    List<DynamicTest> cases() {
        return JUnit4.run(BootCase.class, JmxCase.class, ConsumerCase.class, ReplacementCase.class);
    }
}
