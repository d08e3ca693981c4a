package io.ngrid.jms;

import org.jspecify.annotations.Nullable;

/** What an application has passed to the factory. A connection is reused only for an equal login. */
record Login(@Nullable String user, @Nullable String password) {
    static final Login NONE = new Login(null, null);

    /** Frameworks pass an empty name for no user. */
    static Login of(@Nullable String user, @Nullable String password) {
        return user == null || user.isEmpty() ? NONE : new Login(user, password);
    }

    @Override
    public String toString() {
        return "Login[user=" + user + "]";
    }
}
