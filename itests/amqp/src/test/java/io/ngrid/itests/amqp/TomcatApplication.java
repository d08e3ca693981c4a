package io.ngrid.itests.amqp;

import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSContext;
import jakarta.jms.Queue;
import jakarta.servlet.ServletException;
import java.util.List;
import java.util.Locale;
import javax.naming.InitialContext;
import javax.naming.NamingException;
import org.apache.catalina.startup.Tomcat;

/** Starts a web application without a connector. It sends a message through the resources of its context.xml. */
public final class TomcatApplication {
    private TomcatApplication() {}

    /** The argument is the application's directory. */
    public static void main(String[] args) throws Exception {
        for (String name : List.of("nodes", "user", "password")) {
            System.setProperty("ngrid." + name, System.getenv("NGRID_" + name.toUpperCase(Locale.ROOT)));
        }
        System.setProperty("tomcat.util.scan.StandardJarScanFilter.jarsToSkip", "*.jar");
        Tomcat tomcat = new Tomcat();
        tomcat.setBaseDir(args[0] + "-base");
        tomcat.setAddDefaultWebXmlToWebapp(false);
        tomcat.enableNaming();
        tomcat.addWebapp("", args[0]).addServletContainerInitializer((classes, application) -> send(), null);
        tomcat.start();
        tomcat.stop();
        tomcat.destroy();
    }

    @SuppressWarnings("BanJNDI") // the names are constants of a local context
    private static void send() throws ServletException {
        try (JMSContext context = InitialContext.<ConnectionFactory>doLookup("java:comp/env/jms/ngrid")
                .createContext()) {
            context.createProducer()
                    .send(InitialContext.<Queue>doLookup("java:comp/env/jms/letters"), "Hello from Tomcat");
        } catch (NamingException e) {
            throw new ServletException(e);
        }
    }
}
