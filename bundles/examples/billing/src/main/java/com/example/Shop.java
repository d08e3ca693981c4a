package com.example;

import io.ngrid.jms.client.NGridConnectionFactory;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.Queue;
import java.io.IOException;
import java.io.Reader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Enumeration;
import java.util.List;
import java.util.Properties;
import java.util.Scanner;
import java.util.Set;

/** With the argument {@code order}, sends an order for each line of its input. With {@code audit}, counts the invoices. */
public class Shop {
    public static void main(String[] args) throws IOException, JMSException {
        Properties settings = new Properties();
        try (Reader file = Files.newBufferedReader(Path.of("application.properties"))) {
            settings.load(file);
        }
        ConnectionFactory ngrid = new NGridConnectionFactory(
                settings.getProperty("ngrid.nodes"),
                settings.getProperty("ngrid.user"),
                settings.getProperty("ngrid.password"));
        try (JMSContext jms = ngrid.createContext()) {
            switch (args[0]) {
                case "order" -> order(jms);
                case "audit" -> audit(jms);
                default -> throw new IllegalArgumentException("expected order or audit, but got " + args[0]);
            }
        }
    }

    private static void order(JMSContext jms) {
        Queue orders = jms.createQueue("orders");
        int sent = 0;
        for (Scanner input = new Scanner(System.in, StandardCharsets.UTF_8); input.hasNextLine(); sent++) {
            jms.createProducer().send(orders, "order-" + input.nextLine());
        }
        System.out.println("Sent " + sent + " orders");
    }

    private static void audit(JMSContext jms) throws JMSException {
        List<String> invoices = new ArrayList<>();
        Enumeration<?> messages = jms.createBrowser(jms.createQueue("invoices")).getEnumeration();
        while (messages.hasMoreElements()) {
            invoices.add(((Message) messages.nextElement()).getBody(String.class));
        }
        System.out.println(
                invoices.size() + " invoices for " + Set.copyOf(invoices).size() + " different orders");
    }
}
