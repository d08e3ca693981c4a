package io.ngrid.api;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Gives a renamed field or record component its former name in the bytes of {@linkplain Codecs#kryo the kryo codec}. The class then
 * writes the same bytes as before the rename, so both versions can read each other's objects, and map keys match their entries.
 *
 * {@snippet :
 * record Payment(String account, @StoredAs("cents") long amountInCents) {}
 * }
 *
 * @since 1.13
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.FIELD)
public @interface StoredAs {
    /**
     * Returns the former names. The codec writes the first one. It reads all of them, and also the field's own name.
     *
     * @return the names, without a class
     */
    String[] value();
}
