package io.ngrid.management;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import javax.management.DescriptorKey;

/** The description that JMX clients display for an MXBean, attribute, operation or parameter. */
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.TYPE, ElementType.METHOD, ElementType.PARAMETER})
public @interface Description {
    /**
     * The description.
     *
     * @return the text
     */
    String value();

    /**
     * The unit of an attribute, exposed in the descriptor field {@code units}.
     *
     * @return the unit, or an empty string
     */
    @DescriptorKey("units")
    String unit() default "";

    /**
     * Whether an operation is read-only.
     *
     * @return true if it changes nothing
     */
    boolean reads() default false;
}
