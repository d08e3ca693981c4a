package io.ngrid.itests.quota;

import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import java.io.IOException;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;

/** Calls the test's HTTP server for each message. */
@Component(immediate = true)
public final class CallingListener {
    private final JMSContext jms;

    @Activate
    public CallingListener(
            @Reference(target = "(osgi.jndi.service.name=jms/ngrid-jakarta)") ConnectionFactory factory) {
        jms = factory.createContext();
        jms.createConsumer(jms.createQueue("calls")).setMessageListener(CallingListener::call);
    }

    private static void call(Message message) {
        try {
            Service.call("jms", message.getBody(String.class));
        } catch (IOException | JMSException e) {
            throw new IllegalStateException(e);
        }
    }

    @Deactivate
    void close() {
        jms.close();
    }
}
