package io.ngrid.power;

/**
 * Thrown when a check fails.
 *
 * <p>The rule is {@code LOST} if an acknowledged write is missing, {@code DUPLICATED} if an element appears twice, and
 * {@code INVENTED} if it was never offered. {@code REORDERED} means that an element overtook an earlier one of its
 * producer, or one from before the previous cut. {@code RETURNED} means that an element reappeared after an
 * acknowledged poll.
 *
 * <p>{@code NO_START}, {@code DEGRADED}, {@code REFUSED}, {@code EXITED}, {@code STUCK} and {@code ERROR} mean that a
 * node does not start or serve, or that a call fails. {@code CORRUPT} is a failed verification, and {@code DIVERGED}
 * means that state hashes differ at the same index. {@code NOT_HIT} means that four or more cuts targeted a phase, and
 * all missed.
 */
final class Violation extends RuntimeException {
    private static final long serialVersionUID = 1;

    private final String rule;

    Violation(String rule, String detail) {
        super(detail);
        this.rule = rule;
    }

    String rule() {
        return rule;
    }
}
