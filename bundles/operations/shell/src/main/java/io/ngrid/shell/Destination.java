package io.ngrid.shell;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import java.lang.reflect.Field;
import java.util.function.UnaryOperator;

/** Marks an argument or option that names a queue, topic or subscription. The user may give a client's address instead, such as {@code orders/eu}. */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.FIELD)
@interface Destination {
    /** Replaces the addresses by names. */
    final class Fields {
        private Fields() {}

        static void escape(NodeCommand command, UnaryOperator<String> nameOf) {
            for (Class<?> type = command.getClass(); type != null; type = type.getSuperclass()) {
                for (Field field : type.getDeclaredFields()) {
                    if (field.isAnnotationPresent(Destination.class)) {
                        escape(command, field, nameOf);
                    }
                }
            }
        }

        private static void escape(NodeCommand command, Field field, UnaryOperator<String> nameOf) {
            try {
                field.setAccessible(true);
                if (field.get(command) instanceof String text) {
                    field.set(command, nameOf.apply(text));
                }
            } catch (IllegalAccessException e) {
                throw new LinkageError("a command's own field is not accessible", e);
            }
        }
    }
}
