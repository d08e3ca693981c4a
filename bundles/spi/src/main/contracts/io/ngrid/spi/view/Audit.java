package io.ngrid.spi.view;

import java.util.Objects;
import java.util.function.Function;
import java.util.function.Supplier;

/** Runs the changes of one actor, and records each with its result. */
public record Audit(Sink sink, Actor actor) {
    /** Receives the events. */
    @FunctionalInterface
    public interface Sink {
        /** Records one change. */
        void audit(Actor actor, String action, String target, boolean succeeded, String result);
    }

    /** Runs a change whose result describes it. */
    public String run(String action, String target, Supplier<String> change) {
        return run(action, target, change, Function.identity());
    }

    /** Runs a change that has no result. */
    public void run(String action, String target, String outcome, Runnable change) {
        run(action, target, () -> {
            change.run();
            return outcome;
        });
    }

    /** Runs a change. The description must not contain elements, keys or values. */
    public <T> T run(String action, String target, Supplier<T> change, Function<T, String> description) {
        T result;
        try {
            result = change.get();
        } catch (RuntimeException e) {
            sink.audit(actor, action, target, false, Objects.requireNonNullElse(e.getMessage(), e.toString()));
            throw e;
        }
        sink.audit(actor, action, target, true, description.apply(result));
        return result;
    }
}
