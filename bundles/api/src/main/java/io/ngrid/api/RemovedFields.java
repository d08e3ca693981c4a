package io.ngrid.api;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Names the fields that were removed from a class or its superclasses, so that {@linkplain Codecs#kryo the kryo codec} discards their
 * stored values. The codec then neither reports such a field as renamed, nor keeps it when a map updates the value. The annotation also
 * applies to subclasses.
 *
 * @since 1.13
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
public @interface RemovedFields {
    /**
     * Returns the names of the removed fields.
     *
     * @return the names, without a class
     */
    String[] value();
}
