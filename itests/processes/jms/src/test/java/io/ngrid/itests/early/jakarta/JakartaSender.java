package io.ngrid.itests.early.jakarta;

import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSContext;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/** Sends a message during its activation, with a client ID. */
@Component
public class JakartaSender {
    @Activate
    public JakartaSender(@Reference(target = "(name=ngrid-jakarta)") ConnectionFactory factory) {
        try (JMSContext jms = factory.createContext()) {
            jms.setClientID("early");
            jms.createProducer().send(jms.createQueue("started"), "from jakarta");
        }
    }
}
