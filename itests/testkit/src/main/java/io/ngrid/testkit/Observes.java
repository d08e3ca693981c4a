package io.ngrid.testkit;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a test that causes a condition on a running node, and then sees its event or finding. A test with a made-up status or a fake node does
 * not qualify. {@code ObservationsTest} requires such a test for every event and finding of the manual.
 */
@Retention(RetentionPolicy.SOURCE)
@Target(ElementType.METHOD)
public @interface Observes {
    /** The actions of the events, as string literals. */
    String[] events() default {};

    /** The codes of the findings, as string literals. */
    String[] findings() default {};
}
