package io.ngrid.itests.processes;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Calls the console's API as a user. Parameters are names and values in turn.
 *
 * @param url the console's address, ending in a slash
 */
record ConsoleClient(String url, String user, String password) {
    private static final HttpClient HTTP =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private static final ObjectMapper JSON = new ObjectMapper();

    /** For a user whose password equals their name. */
    ConsoleClient(String url, String user) {
        this(url, user, user);
    }

    /** Returns the result of a read, which must succeed. */
    JsonNode get(String route, String... parameters) {
        return succeeded(tryGet(route, parameters));
    }

    /** Returns the result of a change, which must succeed. */
    JsonNode post(String route, String... parameters) {
        return succeeded(tryPost(route, parameters));
    }

    HttpResponse<String> tryGet(String route, String... parameters) {
        return send(request(route + "?" + form(parameters)));
    }

    HttpResponse<String> tryPost(String route, String... parameters) {
        return send(withForm(request(route), parameters));
    }

    /** An authenticated request for a route. */
    HttpRequest.Builder request(String route) {
        String credentials =
                Base64.getEncoder().encodeToString((user + ":" + password).getBytes(StandardCharsets.UTF_8));
        return anonymous("api/" + route).header("Authorization", "Basic " + credentials);
    }

    /** A request without credentials, for a path relative to the console. */
    HttpRequest.Builder anonymous(String path) {
        return HttpRequest.newBuilder(URI.create(url + path));
    }

    static HttpRequest.Builder withForm(HttpRequest.Builder request, String... parameters) {
        return request.header("Content-Type", "application/x-www-form-urlencoded")
                .POST(HttpRequest.BodyPublishers.ofString(form(parameters)));
    }

    static HttpResponse<String> send(HttpRequest.Builder request) {
        return HTTP.sendAsync(request.build(), HttpResponse.BodyHandlers.ofString())
                .join();
    }

    static JsonNode json(HttpResponse<String> response) {
        try {
            return JSON.readTree(response.body());
        } catch (IOException e) {
            throw new UncheckedIOException(response + ": " + response.body(), e);
        }
    }

    private static JsonNode succeeded(HttpResponse<String> response) {
        assertThat(response.statusCode())
                .as("%s: %s", response, response.body())
                .isEqualTo(200);
        return json(response);
    }

    private static String form(String... parameters) {
        return IntStream.range(0, parameters.length / 2)
                .mapToObj(
                        i -> parameters[2 * i] + "=" + URLEncoder.encode(parameters[2 * i + 1], StandardCharsets.UTF_8))
                .collect(Collectors.joining("&"));
    }
}
