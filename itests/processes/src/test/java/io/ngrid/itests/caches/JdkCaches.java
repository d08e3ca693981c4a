package io.ngrid.itests.caches;

import org.osgi.framework.BundleActivator;
import org.osgi.framework.BundleContext;

/** Empties the bounded caches of the JDK that can keep an uninstalled bundle's classes for a while. */
public final class JdkCaches implements BundleActivator {
    /** The JDK remembers the record whose methods it has linked last. */
    private record Last(String text) {}

    @Override
    public void start(BundleContext context) {
        Last last = new Last("");
        System.out.println(last + " " + last.hashCode() + " " + last.equals(new Last("")));
        try {
            System.out.println(new long[1 << 30].length);
        } catch (OutOfMemoryError expected) {
            // The JVM has cleared all soft references, such as those of the bean introspector.
        }
    }

    @Override
    public void stop(BundleContext context) {}
}
