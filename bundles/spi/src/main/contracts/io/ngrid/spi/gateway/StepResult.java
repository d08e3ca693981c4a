package io.ngrid.spi.gateway;

/** The result of {@link GatewayNode#step}. Only a committed step has an effect. */
public sealed interface StepResult {
    /** All parts are committed. */
    record Committed() implements StepResult {}

    /** Nothing was executed, because one of the step's marks has been committed or fenced before. */
    record Repeated() implements StepResult {}

    /** Nothing was executed, because a destination has another codec than the step expects [Q47]. */
    record OtherCodec() implements StepResult {}

    /**
     * The step can succeed when a queue has more room.
     *
     * @param queue the name of that queue or subscription
     * @param destination the name by which the step addresses it: its own, or the qualified name of its topic
     * @param fitting a number of leading parts that did fit; 0 if that is unknown
     * @param reason a clause for operators and clients
     */
    record Full(String queue, String destination, int fitting, String reason) implements StepResult {}

    /**
     * The step can succeed when an ordering key has more room. No wake reports that [Q63].
     * @param reason a clause for operators and clients
     */
    record KeyFull(String reason) implements StepResult {}

    /**
     * The step would not fit into a queue even if that were empty.
     *
     * @param queue the name of that queue or subscription
     * @param reason sentences that name the exceeded setting and the remedy
     */
    record NeverFits(String queue, String reason) implements StepResult {}
}
