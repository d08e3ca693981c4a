package io.ngrid.itests.processes.guest.jms;

import io.ngrid.itests.processes.guest.Events;
import javax.jms.Connection;
import javax.jms.ConnectionFactory;
import javax.jms.JMSException;
import javax.jms.Session;
import javax.jms.TextMessage;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;

/** A JMS listener of the queue {@code mail}. It imports nothing of NGrid. */
@Component(name = "mailbox", immediate = true)
public final class Mailbox {
    private final Connection connection;

    @Activate
    public Mailbox(@Reference ConnectionFactory factory) throws JMSException {
        connection = factory.createConnection();
        Session session = connection.createSession(false, Session.AUTO_ACKNOWLEDGE);
        session.createConsumer(session.createQueue("mail")).setMessageListener(message -> {
            try {
                Events.add("mailbox received " + ((TextMessage) message).getText());
            } catch (JMSException e) {
                throw new IllegalStateException(e);
            }
        });
        connection.start();
        Events.add("mailbox activated");
    }

    @Deactivate
    void stop() throws JMSException {
        connection.close();
    }
}
