package com.example;

import io.ngrid.jms.client.NGridConnectionFactory;
import jakarta.jms.ConnectionFactory;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.annotation.Bean;

@SpringBootApplication
public class Billing {
    @Bean
    ConnectionFactory ngrid(
            @Value("${ngrid.nodes}") String nodes,
            @Value("${ngrid.user}") String user,
            @Value("${ngrid.password}") String password) {
        return new NGridConnectionFactory(nodes, user, password);
    }

    public static void main(String[] args) {
        SpringApplication.run(Billing.class, args);
    }
}
