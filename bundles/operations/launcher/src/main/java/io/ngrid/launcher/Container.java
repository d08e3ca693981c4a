package io.ngrid.launcher;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The directories of a Karaf, named as its variables are. */
record Container(Path home, Path base, Path data, Path etc, Path log) {
    private static final Pattern HOME = Pattern.compile("(?m)^(?:SET )?KARAF_HOME=\"?([^\"\r\n]+)");

    /** Finds the container whose scripts are in {@code bin}. */
    static Container of(Path bin, Map<String, String> environment) throws IOException {
        Path top = bin.resolve("..").normalize();
        Path base = variable(environment, "KARAF_BASE", top);
        // openHAB sets KARAF_DATA to KARAF_BASE, in a script that only its installation has.
        boolean flat = Files.isDirectory(base.resolve("cache")) && !Files.exists(base.resolve("data/tmp"));
        Path data = variable(environment, "KARAF_DATA", flat ? base : base.resolve("data"));
        return new Container(
                isInstallation(top) ? top : variable(environment, "KARAF_HOME", homeOfInstance(top)),
                base,
                data,
                variable(environment, "KARAF_ETC", base.resolve("etc")),
                variable(environment, "KARAF_LOG", data.resolve("log")));
    }

    private static boolean isInstallation(Path directory) {
        return Files.isDirectory(directory.resolve("lib/boot"));
    }

    /** The start script that {@code instance:create} writes names the installation. */
    private static Path homeOfInstance(Path instance) throws IOException {
        for (Path script : List.of(instance.resolve("bin/karaf"), instance.resolve("bin/karaf.bat"))) {
            if (Files.isReadable(script)) {
                Matcher home = HOME.matcher(new String(Files.readAllBytes(script), UTF_8));
                if (home.find()) {
                    return Path.of(home.group(1)).toAbsolutePath();
                }
            }
        }
        return instance;
    }

    private static Path variable(Map<String, String> environment, String name, Path fallback) {
        String value = environment.getOrDefault(name, "");
        return value.isEmpty() ? fallback : Path.of(value).toAbsolutePath();
    }
}
