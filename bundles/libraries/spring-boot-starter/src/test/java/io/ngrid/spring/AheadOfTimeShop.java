package io.ngrid.spring;

import io.ngrid.api.DistributedQueue;
import io.ngrid.api.QueueListener;
import java.util.concurrent.CompletableFuture;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.context.annotation.Bean;

/** The application of {@link AheadOfTimeTest}. Spring Boot does not find the generated code of a nested class. */
@ImportAutoConfiguration({NGridNodeAutoConfiguration.class, NGridAutoConfiguration.class})
class AheadOfTimeShop {
    private static final CompletableFuture<String> HANDLED = new CompletableFuture<>();

    record Checkout(DistributedQueue<String> orders) {}

    @Bean
    Checkout checkout(DistributedQueue<String> newOrders) {
        return new Checkout(newOrders);
    }

    @Bean
    QueueListener<String> shipping() {
        return HANDLED::complete;
    }

    public static void main(String[] arguments) {
        SpringApplication application = new SpringApplication(AheadOfTimeShop.class);
        application.setWebApplicationType(WebApplicationType.NONE);
        try (var context = application.run(arguments)) {
            context.getBean(Checkout.class).orders().add("tea");
            System.out.println("handled " + HANDLED.join() + " in "
                    + context.getClass().getSimpleName() + ", late queue: " + context.containsBean("late"));
        }
    }
}
