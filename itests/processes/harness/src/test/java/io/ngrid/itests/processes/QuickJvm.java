package io.ngrid.itests.processes;

/** JVM options that save processor time in a short-lived process. */
final class QuickJvm {
    /** The options, separated by spaces. The module's POM provides those that it also passes to Karaf's scripts. */
    static final String OPTIONS =
            "-XX:TieredStopAtLevel=1 -XX:+UseSerialGC " + System.getProperty("ngrid.test.processOptions", "");

    private QuickJvm() {}
}
