package io.ngrid.amqp.contracts;

/** The modes that a connection consumer accepts for the sessions of its pool. */
enum ServerMode {
    AUTO(Mode.AUTO),
    DUPS_OK(Mode.DUPS_OK),
    CLIENT(Mode.CLIENT);

    final Mode mode;

    ServerMode(Mode mode) {
        this.mode = mode;
    }
}
