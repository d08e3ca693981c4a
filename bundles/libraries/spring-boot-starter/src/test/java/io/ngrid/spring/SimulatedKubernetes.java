package io.ngrid.spring;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.ngrid.spring.ManualPage.Script;
import io.ngrid.testkit.OpensslFiles;
import io.ngrid.testkit.Ports;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import org.springframework.beans.factory.config.YamlProcessor.MatchStatus;
import org.springframework.beans.factory.config.YamlPropertiesFactoryBean;
import org.springframework.core.io.ByteArrayResource;

/**
 * Runs the StatefulSet of a page as applications in this JVM, and provides a {@code kubectl} for the page's commands. A pod gets the
 * manifest's variables, with loopback addresses and temporary directories, and runs the manifest's hook before it stops.
 */
final class SimulatedKubernetes implements AutoCloseable {
    private static final String CONTAINER = "spec.template.spec.containers[0].";

    /** The pods that have been stopped, in that order. */
    final List<String> stopped = new CopyOnWriteArrayList<>();

    private final Path directory;
    private final String properties;
    private final Map<Object, Object> statefulSet;
    private final int[] ports = Ports.free(4);
    private final NavigableMap<String, ActuatorApplication> pods = new ConcurrentSkipListMap<>();
    private final Map<String, Integer> volumeGenerations = new ConcurrentHashMap<>();
    private final HttpServer api;

    SimulatedKubernetes(Path directory, ManualPage page) throws IOException {
        this.directory = directory;
        properties = page.properties();
        YamlPropertiesFactoryBean yaml = new YamlPropertiesFactoryBean();
        yaml.setResources(new ByteArrayResource(page.blocks("yaml").get(0).getBytes(StandardCharsets.UTF_8)));
        yaml.setDocumentMatchers(
                document -> "StatefulSet".equals(document.get("kind")) ? MatchStatus.FOUND : MatchStatus.NOT_FOUND);
        statefulSet = requireNonNull(yaml.getObject());

        Path tls = Files.createDirectory(directory.resolve("tls"));
        Files.write(tls.resolve("tls.crt"), OpensslFiles.read("ec.crt"));
        Files.write(tls.resolve("tls.key"), OpensslFiles.read("ec.key"));
        Files.write(tls.resolve("ca.crt"), OpensslFiles.read("ca.crt"));

        api = HttpServer.create(new InetSocketAddress(InetAddress.getByName("127.0.0.1"), 0), 0);
        api.createContext("/", this::answer);
        api.start();
        Files.writeString(
                directory.resolve("kubectl"), """
                #!/bin/sh
                printf '%%s\\n' "$@" | curl -s --fail-with-body --data-binary @- http://127.0.0.1:%d/
                """.formatted(api.getAddress().getPort()));
        Files.setPosixFilePermissions(directory.resolve("kubectl"), PosixFilePermissions.fromString("rwx------"));
    }

    ActuatorApplication pod(String name) {
        return requireNonNull(pods.get(name), () -> "there is no pod " + name);
    }

    /** The status of a probe, such as {@code readinessProbe}. */
    int probe(String pod, String probe) {
        return pod(pod).statusOf(pod(pod).server() + field(CONTAINER + probe + ".httpGet.path"));
    }

    Script startPreStopHook(String pod) throws IOException {
        String command = CONTAINER + "lifecycle.preStop.exec.command";
        return exec(pod, items(command).stream().map(this::field).toList());
    }

    private void answer(HttpExchange exchange) throws IOException {
        String output;
        int status = 200;
        try {
            output = kubectl(new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .toList());
        } catch (IOException | InterruptedException | RuntimeException | AssertionError e) {
            output = e + "\n";
            status = 500;
        }
        exchange.sendResponseHeaders(status, 0);
        try (exchange) {
            exchange.getResponseBody().write(output.getBytes(StandardCharsets.UTF_8));
        }
    }

    private String kubectl(List<String> arguments) throws IOException, InterruptedException {
        String line = String.join(" ", arguments);
        if (line.matches("exec \\S+ -- .*")) {
            try (Script script = exec(arguments.get(1), arguments.subList(3, arguments.size()))) {
                return script.awaitSuccess();
            }
        } else if (line.equals("get pods -l app=shop -o jsonpath={.items[*].metadata.name}")) {
            return String.join(" ", pods.keySet());
        } else if (line.equals("apply -f shop.yaml")) {
            assertThat(field("spec.updateStrategy.type")).isEqualTo("OnDelete");
            scale(Integer.parseInt(field("spec.replicas")));
        } else if (line.startsWith("scale statefulset shop --replicas=")) {
            scale(Integer.parseInt(line.substring(line.indexOf('=') + 1)));
        } else if (line.startsWith("wait --for=delete pod/")) {
            assertThat(pods).doesNotContainKey(arguments.get(2).substring("pod/".length()));
        } else if (line.startsWith("delete pvc ")) {
            volumeGenerations.merge(arguments.get(2), 1, Integer::sum);
        } else if (line.startsWith("delete pod ")) {
            stop(arguments.get(2));
            start(arguments.get(2));
        } else {
            throw new IllegalArgumentException("the simulation lacks kubectl " + line);
        }
        return "";
    }

    private Script exec(String pod, List<String> command) throws IOException {
        return Script.start(
                directory,
                command.stream()
                        .map(word -> word.replace("http://127.0.0.1:8080", pod(pod).server())
                                .replace("http://127.0.0.1:8081", pod(pod).management()))
                        .collect(Collectors.joining("' '", "'", "'")));
    }

    private void scale(int replicas) throws IOException, InterruptedException {
        while (pods.size() < replicas) {
            start("shop-" + pods.size());
        }
        while (pods.size() > replicas) {
            stop(pods.lastKey());
        }
    }

    private void start(String pod) {
        Map<String, Object> variables = new HashMap<>();
        for (String item : items(CONTAINER + "env")) {
            String value = statefulSet.containsKey(item + ".value")
                    ? field(item + ".value")
                    : requireNonNull(Map.of("metadata.name", pod, "metadata.namespace", "default")
                            .get(field(item + ".valueFrom.fieldRef.fieldPath")));
            for (Map.Entry<String, Object> earlier : variables.entrySet()) {
                value = value.replace(
                        "$(" + earlier.getKey() + ")", earlier.getValue().toString());
            }
            variables.put(field(item + ".name"), value);
        }
        variables.replaceAll((name, value) -> local(pod, value.toString()));
        pods.put(pod, ActuatorApplication.start(variables, properties, "ngrid.queue.orders.codec=string"));
    }

    /** Replaces the names, ports and mounts of the pods. */
    private String local(String pod, String value) {
        String claim = field("spec.volumeClaimTemplates[0].metadata.name") + "-" + pod;
        Path volume = directory.resolve(claim + "." + volumeGenerations.getOrDefault(claim, 0));
        String result = value.replaceFirst("^7400$", "" + ports[Integer.parseInt(pod.substring("shop-".length()))])
                .replace(field(CONTAINER + "volumeMounts[0].mountPath"), volume.toString())
                .replace(
                        field(CONTAINER + "volumeMounts[1].mountPath"),
                        directory.resolve("tls").toString());
        for (int i = 0; i < ports.length; i++) {
            String host = "shop-" + i + "." + field("spec.serviceName") + ".default.svc.cluster.local";
            result = result.replace(host + ":7400", "127.0.0.1:" + ports[i]).replace(host, "127.0.0.1");
        }
        assertThat(result).as("a pod must not contact another host").doesNotContainPattern("shop-\\d\\.[a-z$]");
        return result;
    }

    private void stop(String pod) throws IOException, InterruptedException {
        try (Script hook = startPreStopHook(pod)) {
            hook.awaitSuccess();
        }
        stopped.add(pod);
        requireNonNull(pods.remove(pod)).close();
    }

    private String field(String path) {
        return requireNonNull(statefulSet.get(path), path).toString();
    }

    /** The paths of the items of a list, in their order. */
    private List<String> items(String list) {
        return statefulSet.keySet().stream()
                .map(Object::toString)
                .filter(path -> path.startsWith(list + "["))
                .map(path -> path.substring(0, path.indexOf(']', list.length()) + 1))
                .distinct()
                .sorted(Comparator.comparingInt(String::length).thenComparing(path -> path))
                .toList();
    }

    @Override
    public void close() {
        api.stop(0);
        pods.values().forEach(ActuatorApplication::close);
    }
}
