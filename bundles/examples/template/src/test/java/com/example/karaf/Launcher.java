package com.example.karaf;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.rmi.server.RMISocketFactory;

/** Starts Karaf so that no other machine can reach it, and so that it ends even if the test is killed. */
public final class Launcher {
    private Launcher() {}

    public static void main(String[] arguments) throws Exception {
        restrictRmiToLoopback();
        ProcessHandle test = ProcessHandle.current().parent().orElseThrow();
        test.onExit().thenRun(() -> Runtime.getRuntime().halt(1));
        ClassLoader.getSystemClassLoader()
                .loadClass("org.apache.karaf.main.Main")
                .getMethod("main", String[].class)
                .invoke(null, (Object) arguments);
    }

    /** Pax Exam controls Karaf through RMI. By default, both sides listen on all addresses, without authentication. */
    static void restrictRmiToLoopback() throws IOException {
        if (RMISocketFactory.getSocketFactory() != null) {
            return;
        }
        RMISocketFactory.setSocketFactory(new RMISocketFactory() {
            @Override
            public ServerSocket createServerSocket(int port) throws IOException {
                return new ServerSocket(port, 0, InetAddress.getLoopbackAddress());
            }

            @Override
            public Socket createSocket(String host, int port) throws IOException {
                return new Socket(host, port);
            }
        });
    }
}
