package io.ngrid.itests.early.javax;

import javax.jms.ConnectionFactory;
import javax.jms.JMSContext;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/** Sends a message during its activation. */
@Component
public class JavaxSender {
    @Activate
    public JavaxSender(@Reference(target = "(name=ngrid)") ConnectionFactory factory) {
        try (JMSContext jms = factory.createContext()) {
            jms.createProducer().send(jms.createQueue("started"), "from javax");
        }
    }
}
