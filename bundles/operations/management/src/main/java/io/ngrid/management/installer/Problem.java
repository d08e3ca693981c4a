package io.ngrid.management.installer;

/**
 * What does not work yet.
 *
 * @param isError whether it is unlikely to end with time
 * @param position changes while the node catches up; otherwise empty
 */
record Problem(String text, boolean isError, String position) {
    static Problem error(String text) {
        return new Problem(text, true, "");
    }

    static Problem pending(String text) {
        return new Problem(text, false, "");
    }
}
