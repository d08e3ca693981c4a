package io.ngrid.simulation;

/** Thrown when an invariant is violated. The first violation ends the run. */
public final class Violation extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final String rule;

    Violation(String rule, String message) {
        super(message);
        this.rule = rule;
    }

    /**
     * The violated rule.
     *
     * @return its tag in the protocol description, such as [R3]
     */
    public String rule() {
        return rule;
    }
}
