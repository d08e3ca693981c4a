package io.ngrid.management.service;

import io.ngrid.spi.view.Actor;
import io.ngrid.spi.view.NodeView;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.Supplier;

/** Runs the changes of one actor, and records each with its result. */
record Audit(NodeView view, Actor actor) {
    /** Runs a change whose result describes it. */
    String run(String action, String target, Supplier<String> change) {
        return run(action, target, change, Function.identity());
    }

    /** Runs a change. The description must not contain elements, keys or values. */
    <T> T run(String action, String target, Supplier<T> change, Function<T, String> description) {
        T result;
        try {
            result = change.get();
        } catch (RuntimeException e) {
            view.audit(actor, action, target, false, Objects.requireNonNullElse(e.getMessage(), e.toString()));
            throw e;
        }
        view.audit(actor, action, target, true, description.apply(result));
        return result;
    }
}
