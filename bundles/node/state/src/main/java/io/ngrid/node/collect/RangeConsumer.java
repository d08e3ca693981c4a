package io.ngrid.node.collect;

/** Receives an inclusive range of numbers. */
@FunctionalInterface
public interface RangeConsumer {
    void accept(long first, long last);
}
