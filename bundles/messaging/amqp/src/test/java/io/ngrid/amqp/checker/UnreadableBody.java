package io.ngrid.amqp.checker;

import java.io.ObjectInputStream;
import java.io.Serializable;

/** The body of an {@code ObjectMessage} that raises an {@code Error} in each reader. */
final class UnreadableBody implements Serializable {
    private static final long serialVersionUID = 1;

    private void readObject(ObjectInputStream in) {
        throw new PlannedError();
    }
}
