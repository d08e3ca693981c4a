package io.ngrid.amqp.checker;

/** Runs an action at most once, and only while a call is in progress. Thread-safe. */
final class Trigger {
    private final Runnable action;
    private boolean isArmed = true;
    private boolean hasFired;

    Trigger(Runnable action) {
        this.action = action;
    }

    synchronized void fire() {
        if (isArmed) {
            isArmed = false;
            hasFired = true;
            action.run();
        }
    }

    /** Returns whether the action has run. */
    synchronized boolean disarm() {
        isArmed = false;
        return hasFired;
    }
}
