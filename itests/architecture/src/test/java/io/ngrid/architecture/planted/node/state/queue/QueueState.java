package io.ngrid.architecture.planted.node.state.queue;

/** Stands for the class that only the state machine may use. */
public final class QueueState {}
