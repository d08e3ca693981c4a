package io.ngrid.amqp.server;

import io.ngrid.amqp.link.Refusal;
import java.util.concurrent.CompletableFuture;

/** A connection that has logged in, as the server lists, checks and ends it, whatever its protocol. Thread-safe; no method blocks. */
interface AdmittedConnection {
    long id();

    /** The name that operators see as the client ID. It is empty until the client has introduced itself. */
    String containerId();

    Login login();

    /** Applies the roles that the user has now. */
    void changeLogin(Login changed);

    /** Applies the current permissions, and ends the connection if it has none left. */
    void recheck();

    /** Ends the connection for a reason that is not the client's fault. */
    void dismiss(Refusal reason);

    /** Ends the connection because its user may not have it, and logs that. */
    void expel(Refusal reason);

    ConnectionView view();

    /** Completes when the socket is closed, and the server has released what the connection has held. */
    CompletableFuture<Void> finished();
}
