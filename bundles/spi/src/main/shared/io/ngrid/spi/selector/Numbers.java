package io.ngrid.spi.selector;

import java.math.BigDecimal;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;

/** The arithmetic of selectors. Null stands for a value that is unknown or not a number. */
final class Numbers {
    private static final BigDecimal MIN_LONG = BigDecimal.valueOf(Long.MIN_VALUE);

    private Numbers() {}

    /** Whether both are numbers, and their order is the wanted one. */
    static boolean are(@Nullable Number left, @Nullable Number right, IntPredicate wanted) {
        if (left == null || right == null) {
            return false;
        }
        if (isExact(left) && isExact(right)) {
            return wanted.test(Long.compare(left.longValue(), right.longValue()));
        }
        // Adding zero removes the sign of -0.0.
        double first = left.doubleValue() + 0.0;
        double second = right.doubleValue() + 0.0;
        return !Double.isNaN(first) && !Double.isNaN(second) && wanted.test(Double.compare(first, second));
    }

    static @Nullable Number negate(@Nullable Number number) {
        // The digits of the lowest long are not a long before they get their sign.
        if (number instanceof BigDecimal digits && digits.negate().compareTo(MIN_LONG) == 0) {
            return Long.MIN_VALUE;
        }
        return calculate('-', 0, number);
    }

    /** As in ActiveMQ, a division keeps its fraction. A division by zero has an unknown result. */
    static @Nullable Number calculate(char operator, @Nullable Number left, @Nullable Number right) {
        if (left == null || right == null || ((operator == '/' || operator == '%') && right.doubleValue() == 0)) {
            return null;
        }
        if (operator != '/' && isExact(left) && isExact(right)) {
            return exact(operator, left.longValue(), right.longValue());
        }
        return approximate(operator, left.doubleValue(), right.doubleValue());
    }

    private static long exact(char operator, long left, long right) {
        return switch (operator) {
            case '+' -> left + right;
            case '-' -> left - right;
            case '*' -> left * right;
            default -> left % right;
        };
    }

    private static double approximate(char operator, double left, double right) {
        return switch (operator) {
            case '+' -> left + right;
            case '-' -> left - right;
            case '*' -> left * right;
            case '/' -> left / right;
            default -> left % right;
        };
    }

    private static boolean isExact(Number number) {
        return number instanceof Integer || number instanceof Long;
    }
}
