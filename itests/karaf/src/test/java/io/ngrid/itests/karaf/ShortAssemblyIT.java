package io.ngrid.itests.karaf;

import org.junit.runner.RunWith;
import org.junit.runners.Suite;

/** The part of {@link AssemblyIT} that the default build runs: installation, JMX, injection and bundle updates. */
@RunWith(Suite.class)
@Suite.SuiteClasses({BootCase.class, JmxCase.class, ConsumerCase.class, ReplacementCase.class})
public class ShortAssemblyIT {}
