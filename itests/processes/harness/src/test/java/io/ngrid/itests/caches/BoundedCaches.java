package io.ngrid.itests.caches;

import java.lang.reflect.Field;
import java.util.Map;
import org.osgi.framework.Bundle;
import org.osgi.framework.BundleActivator;
import org.osgi.framework.BundleContext;
import org.osgi.framework.wiring.BundleWiring;
import org.slf4j.LoggerFactory;

/** Empties the bounded caches of the JDK and Karaf that can keep an uninstalled bundle's classes for a while. */
public final class BoundedCaches implements BundleActivator {
    /** The JDK remembers the record whose methods it has linked last. */
    private record Last(String text) {}

    @Override
    public void start(BundleContext context) throws ReflectiveOperationException {
        for (Bundle bundle : context.getBundles()) {
            BundleWiring wiring = bundle.adapt(BundleWiring.class);
            if (bundle.getBundleId() != 0 && wiring != null && wiring.getClassLoader() != null) {
                removeStaleClassLocks(wiring.getClassLoader());
            }
        }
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

    /**
     * If two threads load a class at the same time, Felix 7.0 can keep one of them as the owner of that class's lock
     * forever. The thread's own class, such as Netty's, may belong to an uninstalled bundle.
     */
    private static void removeStaleClassLocks(ClassLoader loader) throws ReflectiveOperationException {
        Field locks = loader.getClass().getDeclaredField("m_classLocks");
        locks.setAccessible(true);
        ((Map<?, ?>) locks.get(loader)).values().removeIf(owner -> !((Thread) owner).isAlive());
    }

    @Override
    public void stop(BundleContext context) {}
}
