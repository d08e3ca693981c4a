package io.ngrid.itests.karaf;

import java.util.List;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;

/** Tests of the distribution. They share one container, because booting it takes longer than most of them. */
@Tag("hosts")
class AssemblyIT {
    @TestFactory
    List<DynamicTest> cases() {
        return JUnit4.run(
                BootCase.class,
                ShellCase.class,
                JmxCase.class,
                RolesCase.class,
                ConsumerCase.class,
                ReplacementCase.class,
                ConfigurationCase.class);
    }
}
