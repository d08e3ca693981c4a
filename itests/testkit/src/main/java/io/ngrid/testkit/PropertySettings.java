package io.ngrid.testkit;

import net.jqwik.api.lifecycle.AroundPropertyHook;
import net.jqwik.api.lifecycle.PropagationMode;
import net.jqwik.api.lifecycle.PropertyExecutionResult;
import net.jqwik.api.lifecycle.PropertyExecutor;
import net.jqwik.api.lifecycle.PropertyLifecycleContext;

/**
 * Gives every jqwik property the seed in {@code ngrid.test.seed}, so that a build does not fail by chance. Without a value the
 * seeds are random. It also runs only the percentage {@code ngrid.test.tries} of its tries. jqwik finds this class as a service.
 */
public final class PropertySettings implements AroundPropertyHook {
    private static final int DEFAULT_TRIES = 1000;
    private static final int MIN_TRIES = 20;

    @Override
    public PropagationMode propagateTo() {
        return PropagationMode.ALL_DESCENDANTS;
    }

    @Override
    public PropertyExecutionResult aroundProperty(PropertyLifecycleContext context, PropertyExecutor property) {
        String seed = System.getProperty("ngrid.test.seed", "");
        if (!seed.isEmpty()) {
            context.attributes().setSeed(seed);
        }
        int tries = context.attributes().tries().orElse(DEFAULT_TRIES);
        long share = (long) tries * Integer.getInteger("ngrid.test.tries", 100) / 100;
        context.attributes().setTries((int) Math.max(share, Math.min(tries, MIN_TRIES)));
        return property.execute();
    }
}
