package io.ngrid.jms;

import jakarta.jms.JMSException;
import java.io.Serializable;
import org.apache.qpid.jms.message.JmsObjectMessage;
import org.apache.qpid.jms.message.facade.JmsObjectMessageFacade;

/** Finds the classes of its body in the receiving bundle. Qpid JMS would ask only the thread's context class loader. */
final class BundleObjectMessage extends JmsObjectMessage {
    private final JmsObjectMessageFacade body;
    private final ClassLoader application;

    BundleObjectMessage(JmsObjectMessageFacade body, ClassLoader application) {
        super(body);
        this.body = body;
        this.application = application;
    }

    @Override
    public Serializable getObject() throws JMSException {
        Thread thread = Thread.currentThread();
        ClassLoader context = thread.getContextClassLoader();
        thread.setContextClassLoader(new ClassLoader(application) {
            /** A framework may have obtained the factory, and set the loader of the application that it calls. */
            @Override
            protected Class<?> findClass(String name) throws ClassNotFoundException {
                return Class.forName(name, false, context);
            }
        });
        try {
            return super.getObject();
        } finally {
            thread.setContextClassLoader(context);
        }
    }

    @Override
    public JmsObjectMessage copy() throws JMSException {
        BundleObjectMessage copy = new BundleObjectMessage(body.copy(), application);
        copy.copy(this);
        return copy;
    }
}
