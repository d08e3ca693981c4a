package io.ngrid.itests.processes;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads the variables from the files in the distribution's directory deployment, so that tests run what is shipped. */
final class DeploymentFiles {
    private final Path directory;

    DeploymentFiles(Path home) {
        directory = home.resolve("deployment");
    }

    String text(String file) throws IOException {
        return Files.readString(directory.resolve(file));
    }

    /** The variables of a pod of the StatefulSet, with field references and {@code $(NAME)} resolved. */
    Map<String, String> pod(String name, String namespace) throws IOException {
        return pod("kubernetes.yaml", name, namespace);
    }

    /** The variables that a file gives a pod. */
    Map<String, String> pod(String file, String name, String namespace) throws IOException {
        Map<String, String> fields = Map.of("metadata.name", name, "metadata.namespace", namespace);
        Map<String, String> variables = new HashMap<>();
        Matcher entry = Pattern.compile(
                        "- name: ([A-Z_]+)\\s+(?:value: \"?([^\"\n]*)\"?|valueFrom:\\s+fieldRef:\\s+fieldPath: (.*))")
                .matcher(text(file));
        while (entry.find()) {
            String value = entry.group(2) == null
                    ? fields.get(entry.group(3))
                    : Pattern.compile("\\$\\((\\w+)\\)")
                            .matcher(entry.group(2))
                            .replaceAll(reference -> variables.get(reference.group(1)));
            variables.put(entry.group(1), value);
        }
        return variables;
    }

    /** The shared variables of the Compose file, and those of one service. */
    Map<String, String> composeService(String name) throws IOException {
        String text = text("compose.yaml");
        String shared = text.substring(0, text.indexOf("\nservices:"));
        String own = text.substring(text.indexOf("\n  " + name + ":\n")).split("\n\n", 2)[0];
        return pairs(shared + own, "(?m)^ +([A-Z_]+): (.*)$");
    }

    /** The variables of the systemd unit's environment file. */
    Map<String, String> systemdUnit() throws IOException {
        return pairs(text("ngrid.env"), "(?m)^([A-Z_]+)=\"?([^\"\n]*)\"?$");
    }

    /** The arguments that the job for a restore passes to the image. */
    List<String> restoreArguments() throws IOException {
        return List.of(pairs(text("kubernetes-restore.yaml"), "(args): \\[(.*)]")
                .get("args")
                .split(", "));
    }

    /** The path that a probe of the StatefulSet requests. */
    String probePath(String probe) throws IOException {
        return pairs(text("kubernetes.yaml"), "(\\w+Probe):\\s+httpGet:\\s+path: (.*)")
                .get(probe);
    }

    private static Map<String, String> pairs(String text, String pattern) {
        Map<String, String> pairs = new LinkedHashMap<>();
        for (MatchResult pair : Pattern.compile(pattern).matcher(text).results().toList()) {
            pairs.put(pair.group(1), pair.group(2));
        }
        return pairs;
    }
}
