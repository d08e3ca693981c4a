package io.ngrid.power;

/** A check has failed. */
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
