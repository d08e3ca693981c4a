package io.ngrid.itests.caches;

import org.osgi.framework.BundleActivator;
import org.osgi.framework.BundleContext;
import org.slf4j.LoggerFactory;

/** Empties the bounded caches of the JDK and Karaf that can keep an uninstalled bundle's classes for a while. */
public final class BoundedCaches implements BundleActivator {
    /** The JDK remembers the record whose methods it has linked last. */
    private record Last(String text) {}

    @Override
    public void start(BundleContext context) {
        // The log service keeps its latest entries with their exceptions.
        for (int i = 0; i < 1_000; i++) {
            LoggerFactory.getLogger(BoundedCaches.class).info("entry {}", i);
        }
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
