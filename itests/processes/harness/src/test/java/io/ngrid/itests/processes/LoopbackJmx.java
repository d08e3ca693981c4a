package io.ngrid.itests.processes;

import java.lang.management.ManagementFactory;
import java.net.InetAddress;
import java.net.MalformedURLException;
import java.net.ServerSocket;
import java.rmi.registry.LocateRegistry;
import java.rmi.server.RMIServerSocketFactory;
import java.util.Arrays;
import java.util.Map;
import javax.management.remote.JMXConnectorServerFactory;
import javax.management.remote.JMXServiceURL;
import javax.management.remote.rmi.RMIConnectorServer;

/** Runs a program with a JMX connector on loopback. The JDK's own agent would also listen on all other addresses. */
final class LoopbackJmx {
    private LoopbackJmx() {}

    static JMXServiceURL url(int port) throws MalformedURLException {
        return new JMXServiceURL("service:jmx:rmi://127.0.0.1:%1$d/jndi/rmi://127.0.0.1:%1$d/jmxrmi".formatted(port));
    }

    /** The arguments are the port, the program's class and its arguments. */
    public static void main(String[] args) throws Exception {
        int port = Integer.parseInt(args[0]);
        System.setProperty("java.rmi.server.hostname", "127.0.0.1");
        RMIServerSocketFactory sockets = local -> new ServerSocket(local, 0, InetAddress.getByName("127.0.0.1"));
        LocateRegistry.createRegistry(port, null, sockets);
        JMXConnectorServerFactory.newJMXConnectorServer(
                        url(port),
                        Map.of(RMIConnectorServer.RMI_SERVER_SOCKET_FACTORY_ATTRIBUTE, sockets),
                        ManagementFactory.getPlatformMBeanServer())
                .start();
        Class.forName(args[1]).getMethod("main", String[].class).invoke(null, (Object)
                Arrays.copyOfRange(args, 2, args.length));
    }
}
