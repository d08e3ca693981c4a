package io.ngrid.node.client.remote;

import java.util.List;

/** Opens the connections of a client, and logs in. No method blocks or throws. */
public interface Dialer {
    /** The addresses, as they appear in messages. There is at least one. */
    List<String> addresses();

    /** Begins to connect to one of the {@link #addresses}. */
    Connection dial(String address, Events events);

    /** One connection. */
    interface Connection {
        /** Sends bytes after the earlier ones. Allowed after {@link Events#loggedIn}. */
        void write(byte[] bytes);

        /** Closes it, or ends the attempt. Further events may still arrive. */
        void close();
    }

    /** What happens to one connection. The methods are called in order, on any thread, and do not block. */
    interface Events {
        /** The server has answered, and is checking the login. */
        void reached();

        void loggedIn();

        /** Takes ownership of the next bytes. */
        void received(byte[] chunk);

        /**
         * The connection has ended, or has failed to open.
         *
         * @param isFinal whether this server would refuse this client again, as for a wrong password
         */
        void closed(String reason, boolean isFinal);
    }
}
