package io.ngrid.itests.karaf;

import static org.ops4j.pax.exam.CoreOptions.mavenBundle;
import static org.ops4j.pax.exam.CoreOptions.systemProperty;
import static org.ops4j.pax.exam.CoreOptions.vmOptions;
import static org.ops4j.pax.exam.container.remote.RBCRemoteTargetOptions.waitForRBCFor;
import static org.ops4j.pax.exam.karaf.options.KarafDistributionOption.configureConsole;
import static org.ops4j.pax.exam.karaf.options.KarafDistributionOption.editConfigurationFilePut;
import static org.ops4j.pax.exam.karaf.options.KarafDistributionOption.karafDistributionConfiguration;
import static org.ops4j.pax.exam.karaf.options.KarafDistributionOption.replaceConfigurationFile;

import io.ngrid.testkit.DeskBundle;
import io.ngrid.testkit.Ports;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.stream.Stream;
import org.ops4j.pax.exam.Option;
import org.ops4j.pax.exam.OptionUtils;
import org.ops4j.pax.exam.container.remote.options.RBCLookupTimeoutOption;
import org.ops4j.pax.exam.karaf.options.KarafDistributionBaseConfigurationOption;

/** Pax Exam options for the test containers. They replace those of {@code KarafTestSupport}. */
final class Containers {
    static final Duration TIMEOUT = Duration.ofMinutes(2);

    private static final int BOOT_TIMEOUT_MILLIS = 300_000;

    private Containers() {}

    /** The NGrid distribution that this build produced. */
    static Option[] assembly(Option[] inherited) {
        int[] ports = Ports.free(2);
        return OptionUtils.combine(
                container("ngrid.assembly", inherited),
                systemProperty(OrderDesk.JAR).value(deskBundle().toString()),
                systemProperty(RolesCase.SOURCES)
                        .value(Path.of("../..").toAbsolutePath().normalize().toString()),
                systemProperty(OtherNode.PORTS).value(ports[0] + "," + ports[1]),
                editConfigurationFilePut("etc/org.apache.felix.http.cfg", "org.apache.felix.http.enable", "false"),
                // Each shell command is a login, and signing with RSA is slow.
                editConfigurationFilePut("etc/org.apache.karaf.shell.cfg", "algorithm", "EC"),
                editConfigurationFilePut("etc/org.apache.karaf.shell.cfg", "keySize", "256"),
                editConfigurationFilePut("etc/config.properties", "felix.fileinstall.poll", "100"));
    }

    /** Writes the consumer bundle to a file, because the container cannot see this class path. */
    private static Path deskBundle() {
        try {
            return Files.write(Path.of("target", "desk.jar").toAbsolutePath(), DeskBundle.jar());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** A stock Apache Karaf. */
    static Option[] stockKaraf(Option[] inherited) {
        return OptionUtils.combine(
                container("ngrid.karaf", inherited),
                replaceConfigurationFile(
                        "lib/boot/ngrid-karaf-bridge.jar", new File("../../features/target/ngrid-karaf-bridge.jar")),
                configureConsole().ignoreRemoteShell());
    }

    private static Option[] container(String archive, Option[] inherited) {
        Stream<Option> kept = Arrays.stream(inherited)
                .filter(option -> !(option instanceof KarafDistributionBaseConfigurationOption))
                .filter(option -> !(option instanceof RBCLookupTimeoutOption));
        Stream<Option> own = Stream.of(
                karafDistributionConfiguration()
                        .frameworkUrl(
                                new File(System.getProperty(archive)).toURI().toString())
                        .name(archive)
                        .karafVersion(System.getProperty("karaf.version"))
                        .unpackDirectory(new File("target/exam"))
                        .useDeployFolder(false),
                waitForRBCFor(BOOT_TIMEOUT_MILLIS),
                // For Awaitility; the version in KarafTestSupport is too old.
                mavenBundle("org.hamcrest", "hamcrest").versionAsInProject(),
                vmOptions("-Xmx256m", "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC"),
                vmOptions(System.getProperty("ngrid.karaf.jvmOptions").split(" +")),
                vmOptions(System.getProperty("ngrid.test.processOptions").split(" +")),
                // On a busy machine, a restart of the node can take longer than the default timeout.
                editConfigurationFilePut("etc/io.ngrid.node.cfg", "operation.timeout", TIMEOUT.toSeconds() + "s"),
                editConfigurationFilePut("etc/io.ngrid.node.cfg", "port", "0"));
        return Stream.concat(kept, own).toArray(Option[]::new);
    }
}
