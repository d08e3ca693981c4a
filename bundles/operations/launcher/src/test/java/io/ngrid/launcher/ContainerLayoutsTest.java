package io.ngrid.launcher;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.Map;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code HostsIT} checks that real containers have these layouts. */
class ContainerLayoutsTest {
    private static final String API = "io/ngrid/ngrid-api";

    @TempDir
    private Path base;

    @ParameterizedTest
    @ValueSource(
            strings = {
                "data/cache/bundle%d/version0.%d/bundle.jar",
                "data/cache/org.eclipse.osgi/%d/%d/bundleFile",
                "cache/org.eclipse.osgi/%d/%d/bundleFile"
            })
    void prefersTheLastInstalledRevision(String layout) throws IOException {
        bundle("system/" + API + "/9.0.0/ngrid-api-9.0.0.jar", "io.ngrid.api");
        bundle(layout.formatted(99, 11), "io.ngrid.api");
        bundle(layout.formatted(100, 9), "io.ngrid.api");
        String current = bundle(layout.formatted(100, 10), "io.ngrid.api");
        String kryo = bundle(layout.formatted(101, 0), "com.esotericsoftware.kryo;singleton:=true");
        String objenesis = bundle(layout.formatted(102, 0), "org.objenesis");
        write(layout.formatted(103, 0), "cut short");

        assertThat(jars().required(API)).containsExactly(current);
        assertThat(jars().kryo()).containsExactly(kryo, objenesis);
    }

    @Test
    void ignoresTheCacheOfTheFormerFramework() throws IOException {
        String former = bundle("data/cache/org.eclipse.osgi/70/0/bundleFile", "io.ngrid.api");
        Files.setLastModifiedTime(Path.of(former), FileTime.fromMillis(0));
        String current = bundle("data/cache/bundle60/version0.0/bundle.jar", "io.ngrid.api");

        assertThat(jars().required(API)).containsExactly(current);
    }

    @Test
    void takesTheNewestVersionBeforeTheFirstStart() throws IOException {
        assertThatThrownBy(() -> jars().required(API)).hasMessageContainingAll(API, base.toString(), "KARAF_DATA");

        bundle("system/" + API + "/1.9.0/ngrid-api-1.9.0.jar", "io.ngrid.api");
        bundle("system/" + API + "/1.11.0/ngrid-api-1.11.0-sources.jar", "io.ngrid.api");
        String newest = bundle("data/kar/next/" + API + "/1.10.0/ngrid-api-1.10.0.jar", "io.ngrid.api");
        assertThat(jars().required(API)).containsExactly(newest);
    }

    @ParameterizedTest
    @CsvSource({"karaf, KARAF_HOME=\"%s\"", "karaf.bat, SET KARAF_HOME=%s"})
    void anInstanceNamesItsInstallation(String script, String line) throws IOException {
        write("bin/" + script, "\n" + line.formatted(base.resolve("the home")) + "\r\n");

        assertThat(container().home()).isEqualTo(base.resolve("the home"));
    }

    private Container container() throws IOException {
        return Container.of(base.resolve("bin"), Map.of());
    }

    private Jars jars() throws IOException {
        return new Jars(container());
    }

    private Path write(String name, String text) throws IOException {
        Files.createDirectories(base.resolve(name).getParent());
        return Files.writeString(base.resolve(name), text);
    }

    private String bundle(String name, String symbolicName) throws IOException {
        Manifest manifest = new Manifest();
        manifest.getMainAttributes().putValue("Manifest-Version", "1.0");
        manifest.getMainAttributes().putValue("Bundle-SymbolicName", symbolicName);
        Path file = write(name, "");
        new JarOutputStream(Files.newOutputStream(file), manifest).close();
        return file.toString();
    }
}
