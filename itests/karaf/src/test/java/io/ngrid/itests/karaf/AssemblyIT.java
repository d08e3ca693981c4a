package io.ngrid.itests.karaf;

import org.junit.runner.RunWith;
import org.junit.runners.Suite;

/** Tests of the distribution. They share one container, because booting it takes longer than most of them. */
@RunWith(Suite.class)
@Suite.SuiteClasses({
    BootCase.class,
    ShellCase.class,
    JmxCase.class,
    RolesCase.class,
    ConsumerCase.class,
    ReplacementCase.class,
    ConfigurationCase.class,
})
public class AssemblyIT {}
