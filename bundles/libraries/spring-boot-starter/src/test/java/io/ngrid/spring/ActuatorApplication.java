package io.ngrid.spring;

import io.ngrid.testkit.Timeouts;
import jakarta.servlet.Filter;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletRequestWrapper;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.security.Principal;
import java.util.Map;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.core.env.SystemEnvironmentPropertySource;

/** A web application with Actuator, and its HTTP client. */
record ActuatorApplication(ConfigurableApplicationContext context) implements AutoCloseable {
    private static final String USER = "X-Test-User";
    private static final HttpClient CLIENT =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    @EnableAutoConfiguration(
            excludeName = {
                "org.apache.camel.spring.boot.CamelAutoConfiguration",
                "org.springframework.boot.autoconfigure.jdbc.DataSourceAutoConfiguration"
            })
    static class Shop {
        /** Stands in for a login. A user's name is also their role. */
        @Bean
        Filter login() {
            return (request, response, chain) -> {
                HttpServletRequest http = (HttpServletRequest) request;
                String user = http.getHeader(USER);
                chain.doFilter(user == null ? request : new LoggedIn(http, user), response);
            };
        }
    }

    private static final class LoggedIn extends HttpServletRequestWrapper {
        private final String user;

        LoggedIn(HttpServletRequest request, String user) {
            super(request);
            this.user = user;
        }

        @Override
        public Principal getUserPrincipal() {
            return () -> user;
        }

        @Override
        public boolean isUserInRole(String role) {
            return role.equals(user);
        }
    }

    record Reply(int status, String body) {
        @Override
        public String toString() {
            return status + " " + body.strip();
        }
    }

    static ActuatorApplication start(Map<String, Object> variables, String... properties) {
        SpringApplication application = new SpringApplication(Shop.class);
        application.setDefaultProperties(Map.of("server.address", "127.0.0.1", "server.port", "0"));
        application.addInitializers(context -> context.getEnvironment()
                .getPropertySources()
                .replace("systemEnvironment", new SystemEnvironmentPropertySource("systemEnvironment", variables)));
        return new ActuatorApplication(Applications.run(application, properties));
    }

    /** The address of the application's own server. */
    String server() {
        return "http://127.0.0.1:" + context.getEnvironment().getProperty("local.server.port");
    }

    /** The address of the server that has Actuator. */
    String management() {
        String port = context.getEnvironment().getProperty("local.management.port");
        return port == null ? server() : "http://127.0.0.1:" + port;
    }

    Reply get(String route) {
        return get(route, "");
    }

    /** The user is empty for a request without a login. */
    Reply get(String route, String user) {
        return send(request(route, user));
    }

    Reply post(String route, String json) {
        return post(route, json, "");
    }

    /** The JSON has single quotes. */
    Reply post(String route, String json, String user) {
        return send(request(route, user)
                .header("Content-Type", "application/json")
                .POST(HttpRequest.BodyPublishers.ofString(json.replace('\'', '"'))));
    }

    int statusOf(String url) {
        return send(HttpRequest.newBuilder(URI.create(url))).status();
    }

    private HttpRequest.Builder request(String route, String user) {
        HttpRequest.Builder request = HttpRequest.newBuilder(
                URI.create(management() + "/actuator/ngrid" + (route.isEmpty() ? "" : "/" + route)));
        return user.isEmpty() ? request : request.header(USER, user);
    }

    private static Reply send(HttpRequest.Builder request) {
        try {
            HttpResponse<String> response =
                    CLIENT.send(request.timeout(Timeouts.HANG).build(), HttpResponse.BodyHandlers.ofString());
            return new Reply(response.statusCode(), response.body());
        } catch (IOException | InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    @Override
    public void close() {
        context.close();
    }
}
