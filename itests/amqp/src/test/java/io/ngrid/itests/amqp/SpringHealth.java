package io.ngrid.itests.amqp;

import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.boot.health.registry.HealthContributorRegistry;
import org.springframework.context.ApplicationContext;
import org.springframework.jms.config.JmsListenerEndpointRegistry;

/** Runs a Spring Boot application, and answers each line of its input with the health of JMS. */
public final class SpringHealth {
    private SpringHealth() {}

    /** The argument is the application's class. The line "disconnect" closes the connections of its listeners. */
    public static void main(String[] args) throws Exception {
        ApplicationContext application = SpringApplication.run(Class.forName(args[0]));
        HealthIndicator jms = (HealthIndicator)
                application.getBean(HealthContributorRegistry.class).getContributor("jms");
        new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8))
                .lines()
                .forEach(line -> {
                    if (line.equals("disconnect")) {
                        application.getBean(JmsListenerEndpointRegistry.class).destroy();
                    }
                    System.out.println(line + " " + jms.health().getStatus());
                });
    }
}
