package io.ngrid.bridge;

import java.security.Provider;
import java.security.Security;
import org.osgi.framework.BundleActivator;
import org.osgi.framework.BundleContext;
import org.osgi.framework.BundleReference;
import org.osgi.framework.hooks.weaving.WeavingException;
import org.osgi.framework.hooks.weaving.WeavingHook;
import org.osgi.framework.hooks.weaving.WovenClass;

/** Applies the {@link Rewrites}. Karaf runs the {@code Karaf-Activator} of each jar in {@code lib/boot} before it starts any bundle. */
public final class Activator implements BundleActivator {
    /** Called by Karaf. */
    public Activator() {}

    @Override
    public void start(BundleContext context) {
        if (context.getProperty("karaf.version").startsWith("4.4.")) {
            context.registerService(WeavingHook.class, Activator::weave, null);
            removeStaleProviders();
        }
    }

    /** After {@code system:shutdown --reboot}, SSH would use the Bouncy Castle of the previous framework, which can load no more classes. */
    private static void removeStaleProviders() {
        for (Provider provider : Security.getProviders()) {
            if (provider.getClass().getClassLoader() instanceof BundleReference) {
                Security.removeProvider(provider.getName());
            }
        }
    }

    private static void weave(WovenClass woven) {
        String name = woven.getClassName();
        if (Rewrites.includes(name)) {
            try {
                woven.setBytes(Rewrites.apply(
                        name, woven.getBytes(), woven.getBundleWiring().getClassLoader()));
            } catch (RuntimeException e) {
                // After any other exception, the framework would load the remaining classes without this hook.
                throw new WeavingException("lib/boot/" + Preparation.JAR + " cannot adapt " + name + " to Java 25", e);
            }
        }
    }

    @Override
    public void stop(BundleContext context) {}
}
