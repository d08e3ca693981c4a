package io.ngrid.contracts;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.TestTemplate;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * A test in a {@link Contract}, which runs on every handle. Each attribute lists the methods of one interface whose
 * contract it checks, as in {@code "poll() poll(long,TimeUnit)"}. The test fails unless it calls them all.
 */
@Target(ElementType.METHOD)
@Retention(RetentionPolicy.RUNTIME)
@TestTemplate
@ExtendWith(CaseRuns.class)
@interface Case {
    String node() default "";

    String queue() default "";

    String topic() default "";

    String map() default "";

    String lock() default "";

    String heldLock() default "";

    String heldEntry() default "";

    /** Whether the test closes its node. It then does not run on the shared leader, and the node is restarted afterwards. */
    boolean closesNode() default false;

    /** Whether its handles change the settings of an object that exists. It then does not run on a client, whose handles never do. */
    boolean changesSettings() default false;
}
