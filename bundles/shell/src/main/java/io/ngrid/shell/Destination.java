package io.ngrid.shell;

import io.ngrid.spi.settings.Escapes;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import java.lang.reflect.Field;

/** Marks an argument or option that names a queue, topic or subscription. The user may give a client's address instead, such as {@code orders/eu}. */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.FIELD)
@interface Destination {
    /** Replaces the addresses by names. */
    final class Fields {
        private Fields() {}

        static void escape(NodeCommand command) {
            for (Class<?> type = command.getClass(); type != null; type = type.getSuperclass()) {
                for (Field field : type.getDeclaredFields()) {
                    if (field.isAnnotationPresent(Destination.class)) {
                        escape(command, field);
                    }
                }
            }
        }

        private static void escape(NodeCommand command, Field field) {
            try {
                field.setAccessible(true);
                if (field.get(command) instanceof String text) {
                    field.set(command, Escapes.ofInput(text));
                }
            } catch (IllegalAccessException e) {
                throw new LinkageError("a command's own field is not accessible", e);
            }
        }
    }
}
