package io.ngrid.spring;

import java.util.List;
import org.springframework.boot.actuate.endpoint.SanitizingFunction;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** Hides the passwords of the client and of the AMQP server's users, even if Actuator is configured to show the values of properties. */
@Configuration(proxyBeanMethods = false)
@ConditionalOnClass(name = "org.springframework.boot.actuate.endpoint.SanitizingFunction")
class Passwords {
    /** It also compares the values, because a password can come from a variable with any name, or be a part of the command line. */
    @Bean
    SanitizingFunction ngridPasswordSanitizer(DeclaredBeans beans) {
        List<String> passwords = beans.properties().passwords();
        return data -> Group.relaxed(data.getKey()).matches("ngrid(client|amqpuser.*)password")
                        || passwords.stream().anyMatch(String.valueOf(data.getValue())::contains)
                ? data.withSanitizedValue()
                : data;
    }
}
