package io.ngrid.felix;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.jar.JarEntry;
import java.util.jar.JarInputStream;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.osgi.framework.Bundle;
import org.osgi.framework.BundleContext;
import org.osgi.framework.Constants;
import org.osgi.framework.Version;
import org.osgi.framework.wiring.BundleRevision;
import org.osgi.framework.wiring.FrameworkWiring;

/** The bundles of different minor releases do not resolve together, since the SPI between them may have changed. */
class MismatchedBundlesIT {
    private static final Path OLD_RELEASE = Path.of("../releases/level-15-7c56aa2c2");

    @TempDir
    Path cache;

    @Test
    void noBundleOfAnEarlierReleaseResolvesWithThisSpi() throws Exception {
        try (Container container = new Container(cache);
                Stream<Path> files = Files.walk(OLD_RELEASE)) {
            BundleContext context = container.bundle("io.ngrid.api").getBundleContext();
            List<Path> jars = files.filter(
                            file -> file.getFileName()
                                    .toString()
                                    .matches(
                                            "ngrid-(transport|election|replication|nqueue-storage|node|management|shell)-.*\\.jar"))
                    .toList();
            assertThat(jars).hasSizeGreaterThanOrEqualTo(5);
            for (Path jar : jars) {
                Bundle old = context.installBundle(jar.toUri().toString());
                assertThat(lacksSpi(context, old)).as(old.toString()).isTrue();
                old.uninstall();
            }
        }
    }

    @Test
    void noBundleOfThisReleaseResolvesWithTheSpiOfTheNextMinorRelease() throws Exception {
        try (Container container = new Container(cache)) {
            Bundle spi = container.bundle("io.ngrid.spi");
            BundleContext context = container.bundle("io.ngrid.api").getBundleContext();
            List<Bundle> dependents = Stream.of(
                            "transport", "election", "replication", "nqueue-storage", "node", "management")
                    .map(name -> container.bundle("io.ngrid." + name))
                    .toList();
            Version now = spi.getVersion();
            Path jar = Path.of(URI.create(spi.getLocation().substring("reference:".length())));

            container.update(spi, withVersion(jar, new Version(now.getMajor(), now.getMinor(), now.getMicro() + 1)));
            assertThat(dependents).noneMatch(bundle -> lacksSpi(context, bundle));

            container.update(spi, withVersion(jar, new Version(now.getMajor(), now.getMinor() + 1, 0)));
            assertThat(dependents)
                    .allMatch(bundle -> lacksSpi(context, bundle) && bundle.getState() == Bundle.INSTALLED);
        }
    }

    private static boolean lacksSpi(BundleContext context, Bundle bundle) {
        FrameworkWiring wiring = context.getBundle(0).adapt(FrameworkWiring.class);
        return bundle.adapt(BundleRevision.class).getDeclaredRequirements(BundleRevision.PACKAGE_NAMESPACE).stream()
                .filter(required -> required.getDirectives().get("filter").contains("io.ngrid.spi"))
                .anyMatch(required -> wiring.findProviders(required).isEmpty());
    }

    private static ByteArrayInputStream withVersion(Path jar, Version version) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (JarInputStream in = new JarInputStream(Files.newInputStream(jar))) {
            Manifest manifest = in.getManifest();
            manifest.getMainAttributes().putValue(Constants.BUNDLE_VERSION, version.toString());
            try (JarOutputStream out = new JarOutputStream(bytes, manifest)) {
                for (JarEntry entry = in.getNextJarEntry(); entry != null; entry = in.getNextJarEntry()) {
                    out.putNextEntry(new JarEntry(entry.getName()));
                    in.transferTo(out);
                }
            }
        }
        return new ByteArrayInputStream(bytes.toByteArray());
    }
}
