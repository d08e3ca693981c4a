package io.ngrid.spi.gateway;

/**
 * Who created a durable subscription, and whether clients may delete it [Q44]. One that was created below feature level 11 has none.
 *
 * @param user the login of the client that created it; empty if no client did, or if that is unknown
 * @param clientId the client ID with which it was created; empty if it is global, or if that is unknown
 * @param name the name that its client has given it; empty if no client did, or if that is unknown
 */
public record Provenance(Kind kind, String user, String clientId, String name) {
    /** The longest user name, client ID and name. */
    public static final int MAX_USER = 256;

    /** That of a subscription that an operator or a program has created. */
    public static final Provenance DECLARED = new Provenance(Kind.DECLARED, "");

    /** How a subscription came to have its topic and filter. */
    public enum Kind {
        /** An operator or a program has created it, or has changed its topic or filter. */
        DECLARED,
        /** A client has created it for one consumer at a time. */
        UNSHARED,
        /** A client has created it for several consumers. */
        SHARED,
        /** It was restored with its topic under another name. */
        COPY
    }

    /** Creates one without the client's names. */
    public Provenance(Kind kind, String user) {
        this(kind, user, "", "");
    }

    /** Checks the length of the texts. */
    public Provenance {
        if (Math.max(clientId.length(), name.length()) > MAX_USER || (name.isEmpty() && !clientId.isEmpty())) {
            throw new IllegalArgumentException(
                    "a subscription with a client ID needs a name, and each can have " + MAX_USER + " characters");
        }
        if (user.length() > MAX_USER) {
            throw new IllegalArgumentException(
                    "the creator of a subscription has " + user.length() + " characters, and the limit is " + MAX_USER);
        }
    }

    /** Whether it belongs to a client, which may replace or delete it. */
    public boolean isOfClient() {
        return kind == Kind.UNSHARED || kind == Kind.SHARED;
    }
}
