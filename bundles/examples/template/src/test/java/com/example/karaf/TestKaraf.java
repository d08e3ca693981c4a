package com.example.karaf;

import static java.nio.file.StandardCopyOption.REPLACE_EXISTING;
import static org.ops4j.pax.exam.CoreOptions.mavenBundle;
import static org.ops4j.pax.exam.CoreOptions.vmOptions;
import static org.ops4j.pax.exam.karaf.options.KarafDistributionOption.configureConsole;
import static org.ops4j.pax.exam.karaf.options.KarafDistributionOption.editConfigurationFileExtend;
import static org.ops4j.pax.exam.karaf.options.KarafDistributionOption.editConfigurationFilePut;
import static org.ops4j.pax.exam.karaf.options.KarafDistributionOption.features;
import static org.ops4j.pax.exam.karaf.options.KarafDistributionOption.karafDistributionConfiguration;
import static org.ops4j.pax.exam.karaf.options.KarafDistributionOption.logLevel;
import static org.ops4j.pax.exam.karaf.options.KarafDistributionOption.replaceConfigurationFile;

import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.ops4j.pax.exam.Option;
import org.ops4j.pax.exam.karaf.options.LogLevelOption.LogLevel;

/** A new Karaf with NGrid and this project's feature. The POM's profile {@code karaf} provides its files. */
final class TestKaraf {
    private static final String MAVEN = "etc/org.ops4j.pax.url.mvn.cfg";
    private static final String LOGGING = "etc/org.ops4j.pax.logging.cfg";

    private TestKaraf() {}

    static Option[] options() throws IOException {
        requireFilesInFeature();
        Launcher.restrictRmiToLoopback();
        String version = System.getProperty("karaf.version");
        String ngrid = System.getProperty("ngrid.version");
        unpack("exam/ngrid-features-" + ngrid + ".kar");
        unpack(System.getProperty("kar"));
        return new Option[] {
            karafDistributionConfiguration()
                    .frameworkUrl(url("exam/apache-karaf-" + version + ".tar.gz"))
                    .karafVersion(version)
                    .karafMain(Launcher.class.getName())
                    .unpackDirectory(target("exam").toFile())
                    .useDeployFolder(false),
            // Karaf 4.4 needs this jar and the first three options below on Java 25.
            replaceConfigurationFile(
                    "lib/boot/ngrid-karaf-bridge.jar",
                    target("exam/ngrid-karaf-bridge-" + ngrid + ".jar").toFile()),
            features("mvn:io.ngrid/ngrid-features/" + ngrid + "/xml/features", "ngrid"),
            features(url("feature/feature.xml"), System.getProperty("feature")),
            mavenBundle("org.awaitility", "awaitility", System.getProperty("awaitility.version")),
            mavenBundle("org.hamcrest", "hamcrest", System.getProperty("hamcrest.version")),
            // A mirror in Maven's settings would replace any other kind of repository.
            editConfigurationFileExtend(
                    MAVEN, "org.ops4j.pax.url.mvn.defaultRepositories", url("exam/repository") + "@id=exam@snapshots"),
            editConfigurationFilePut(MAVEN, "org.ops4j.pax.url.mvn.repositories", ""),
            editConfigurationFilePut(MAVEN, "org.ops4j.pax.url.mvn.localRepository", "${karaf.data}/maven"),
            // Other Karafs may use the default ports. Pax Exam chooses those of JMX.
            editConfigurationFilePut("etc/io.ngrid.node.cfg", "port", "0"),
            configureConsole().ignoreLocalConsole().ignoreRemoteShell(),
            logLevel(LogLevel.INFO),
            // Pax Exam deletes Karaf's directory after the test.
            editConfigurationFilePut(
                    LOGGING,
                    "log4j2.appender.rolling.fileName",
                    target("exam/karaf.log").toString()),
            vmOptions(
                    "-Djava.security.manager=disallow",
                    "--enable-native-access=ALL-UNNAMED",
                    "-Dsun.misc.unsafe.memory.access=allow",
                    "-Xbootclasspath/a:" + target("test-classes"), // for the launcher
                    // Pax Exam does not use bin/karaf, which has options like these.
                    "--patch-module=java.base=lib/endorsed/org.apache.karaf.specs.locator-" + version + ".jar",
                    "--patch-module=java.xml=lib/endorsed/org.apache.karaf.specs.java.xml-" + version + ".jar",
                    "--add-reads=java.xml=java.logging",
                    "--add-exports=java.base/org.apache.karaf.specs.locator=java.xml,ALL-UNNAMED",
                    "--add-opens=java.base/java.lang=ALL-UNNAMED",
                    "--add-opens=java.base/java.net=ALL-UNNAMED",
                    "--add-opens=java.base/java.security=ALL-UNNAMED",
                    "--add-opens=java.base/java.util=ALL-UNNAMED",
                    "--add-opens=java.naming/javax.naming.spi=ALL-UNNAMED",
                    "--add-opens=java.rmi/sun.rmi.transport.tcp=ALL-UNNAMED",
                    "--add-exports=java.base/sun.net.www.protocol.file=ALL-UNNAMED",
                    "--add-exports=java.base/sun.net.www.protocol.ftp=ALL-UNNAMED",
                    "--add-exports=java.base/sun.net.www.protocol.http=ALL-UNNAMED",
                    "--add-exports=java.base/sun.net.www.protocol.https=ALL-UNNAMED",
                    "--add-exports=java.base/sun.net.www.protocol.jar=ALL-UNNAMED",
                    "--add-exports=java.rmi/sun.rmi.registry=ALL-UNNAMED",
                    "--add-exports=jdk.naming.rmi/com.sun.jndi.url.rmi=ALL-UNNAMED")
        };
    }

    /** Otherwise the components that need a forgotten queue or map would stay inactive without any message. */
    private static void requireFilesInFeature() throws IOException {
        String feature = Files.readString(target("feature/feature.xml"));
        try (Stream<Path> files = Files.list(Path.of("src/main/etc"))) {
            for (String name : files.map(file -> file.getFileName().toString()).toList()) {
                if (name.endsWith(".cfg") && !feature.contains("/" + name + "\"")) {
                    throw new IllegalStateException("src/main/feature/feature.xml has no <configfile> for " + name);
                }
            }
        }
    }

    /** Adds the content of a KAR to {@code target/exam/repository}, because Karaf cannot boot from the archive itself. */
    private static void unpack(String kar) throws IOException {
        try (FileSystem archive = FileSystems.newFileSystem(target(kar));
                Stream<Path> files = Files.walk(archive.getPath("repository"))) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                Path copy = target("exam/" + file);
                Files.createDirectories(copy.getParent());
                Files.copy(file, copy, REPLACE_EXISTING);
            }
        }
    }

    private static Path target(String name) {
        return Path.of("target", name).toAbsolutePath();
    }

    private static String url(String name) {
        return target(name).toUri().toString();
    }
}
