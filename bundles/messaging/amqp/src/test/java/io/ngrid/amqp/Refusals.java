package io.ngrid.amqp;

/** The parts of messages by which several test classes distinguish failures that have the same type. */
public final class Refusals {
    /** A client may not delete a declared subscription. */
    public static final String ADMINISTRATOR_ONLY = "Only an administrator";

    /** A client may not change the filter of a declared subscription. */
    public static final String FILTER_IS_KEPT = "keeps its own filter";

    /** A subscription that is in use is neither replaced nor deleted. */
    public static final String HAS_CONSUMER = "has a consumer";

    /** The permission and the address follow this text. */
    public static final String NO_PERMISSION = "lacks the permission";

    /** A failed send has doomed its transaction. */
    public static final String ROLLBACK_ONLY = "can only be rolled back";

    /** A message or transaction exceeds the capacity of the empty queue. */
    public static final String NEVER_FITS = "can never fit";

    private Refusals() {}
}
