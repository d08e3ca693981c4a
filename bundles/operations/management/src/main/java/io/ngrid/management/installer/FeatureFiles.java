package io.ngrid.management.installer;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.karaf.features.ConfigFileInfo;
import org.apache.karaf.features.ConfigInfo;
import org.apache.karaf.features.Feature;

/** The configuration files and scripts that Karaf writes for a feature. It writes each missing one again for a new version of the feature. */
final class FeatureFiles {
    /** A variable that contains no other, with its optional default. */
    private static final Pattern VARIABLE = Pattern.compile("\\$\\{([\\w.]+)(?::-([^{}]*))?}");

    private FeatureFiles() {}

    /** The paths of the files that these installed features have written, and that no longer exist. */
    static Set<String> deleted(List<Feature> installed) {
        return installed.stream()
                .flatMap(feature -> Stream.concat(
                        feature.getConfigurationFiles().stream().map(FeatureFiles::path),
                        feature.getConfigurations().stream().map(FeatureFiles::path)))
                .filter(path -> Files.notExists(Path.of(path)))
                .collect(Collectors.toSet());
    }

    /**
     * Removes files from Karaf's copy of a feature, until its repository is read again. Deleting them afterwards would be too late,
     * because a declared queue would exist by then. Only the model's class, which is not exported, returns the modifiable lists.
     */
    static void omit(Feature feature, Set<String> paths) throws ReflectiveOperationException {
        if (!paths.isEmpty()) {
            list(feature, "getConfigfile").removeIf(file -> paths.contains(path((ConfigFileInfo) file)));
            list(feature, "getConfig").removeIf(config -> paths.contains(path((ConfigInfo) config)));
        }
    }

    private static List<?> list(Feature feature, String getter) throws ReflectiveOperationException {
        return (List<?>) feature.getClass().getMethod(getter).invoke(feature);
    }

    private static String path(ConfigFileInfo file) {
        return expand(file.getFinalname());
    }

    private static String path(ConfigInfo config) {
        return expand("${karaf.etc}/" + config.getName() + ".cfg");
    }

    private static String expand(String text) {
        String expanded = VARIABLE.matcher(text)
                .replaceAll(variable -> Matcher.quoteReplacement(
                        System.getProperty(variable.group(1), Objects.requireNonNullElse(variable.group(2), ""))));
        return expanded.equals(text) ? text : expand(expanded);
    }
}
