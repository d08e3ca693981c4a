package io.ngrid.amqp.server;

import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** Checks the logins of one listener. */
interface Realm {
    /** Does not block. The result is empty for wrong credentials, and fails if they cannot be checked now. */
    CompletableFuture<Optional<Login>> login(String user, String password);
}
