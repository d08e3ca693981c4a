package io.ngrid.felix;

import static org.assertj.core.api.Assertions.assertThat;

import aQute.bnd.differ.Baseline;
import aQute.bnd.differ.DiffPluginImpl;
import aQute.bnd.osgi.Builder;
import aQute.bnd.osgi.Instructions;
import aQute.bnd.osgi.Jar;
import aQute.bnd.osgi.Processor;
import aQute.bnd.service.diff.Delta;
import aQute.bnd.service.diff.Diff;
import aQute.bnd.service.diff.Type;
import aQute.bnd.version.Version;
import io.ngrid.api.DistributedQueue;
import io.ngrid.management.NodeMXBean;
import io.ngrid.testkit.RemovedMembers;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.osgi.framework.Bundle;
import org.osgi.framework.Constants;

/** The versions of the public packages follow their content, so that a bundle resolves only with a release that has what it uses. */
class PackageVersionsIT {
    private static final Path FIXTURES = Path.of("../releases");
    private static final String API = "io.ngrid.api";

    @TempDir
    Path directory;

    @ParameterizedTest
    @ValueSource(classes = {DistributedQueue.class, NodeMXBean.class})
    void aChangedPackageHasTheNumberOfThisRelease(Class<?> member) throws Exception {
        String name = member.getPackageName();
        String part = name.substring("io.ngrid.".length());
        Baseline.Info info = baseline(name, lastReleased(part), jarOf(member));

        Map<String, Delta> changes = changes(info);
        changes.keySet().removeAll(RemovedMembers.all());
        assertThat(changes)
                .as("%s must stay compatible with the last release", name)
                .doesNotContainValue(Delta.MAJOR)
                .doesNotContainValue(Delta.REMOVED);
        if (!changes.isEmpty()) {
            assertThat(info.newerVersion)
                    .as("%s has changed in %s; run .ci/set-version NEXT_RELEASE %s", name, changes.keySet(), part)
                    .isGreaterThan(info.olderVersion);
        }
        try (Jar management = new Jar(jarOf(NodeMXBean.class).toFile())) {
            assertThat(info.newerVersion.toString()).isIn(info.olderVersion.toString(), management.getVersion());
        }
    }

    @Test
    void theComparisonFindsAddedAndRemovedMethods() throws Exception {
        Path older =
                sample("older", "default void kept() {} default void removed(java.util.Map<String, Long> a, int b) {}");
        Path newer = sample("newer", "default void kept() {} default void added() {} void required();");
        Baseline.Info info = baseline("sample", older, newer);

        assertThat(changes(info))
                .containsOnlyKeys("sample.Sample#removed/2", "sample.Sample#added/0", "sample.Sample#required/0")
                .containsEntry("sample.Sample#removed/2", Delta.REMOVED);
        assertThat(newAbstractMethods(info)).containsExactly("sample.Sample#required/0");
    }

    /** The baseline allows them in provider types, but the implementations for the last release still resolve. */
    @Test
    void theApiGainsNoAbstractMethods() throws Exception {
        assertThat(newAbstractMethods(baseline(API, lastReleased("api"), jarOf(DistributedQueue.class))))
                .as("these need a default implementation")
                .isEmpty();
    }

    @Test
    void aWrapperThatWasBuiltAgainstTheLastReleaseResolves() throws Exception {
        try (Container container = new Container(directory.resolve("cache"))) {
            Bundle last = container.install(wrapper("last", lastReleased("api")));
            Bundle current = container.install(wrapper("current", jarOf(DistributedQueue.class)));
            Baseline.Info api = baseline(API, lastReleased("api"), jarOf(DistributedQueue.class));

            assertThat(last.getHeaders().get(Constants.IMPORT_PACKAGE)).contains(providerImport(api.olderVersion));
            assertThat(current.getHeaders().get(Constants.IMPORT_PACKAGE))
                    .as("a new bundle must not resolve with an older API")
                    .contains(providerImport(api.newerVersion));
            assertThat(last.loadClass("wrapper.Wrapper").getInterfaces())
                    .containsExactly(current.loadClass(DistributedQueue.class.getName()));
        }
    }

    private static String providerImport(Version version) {
        return "%s;version=\"[1.%d,1.%d)\"".formatted(API, version.getMinor(), version.getMinor() + 1);
    }

    /** Builds a bundle that implements a provider type, as a user's build would. */
    private byte[] wrapper(String name, Path api) throws Exception {
        Path classes = compile(
                name,
                "Wrapper",
                "package wrapper; public abstract class Wrapper implements io.ngrid.api.DistributedQueue<String> {}",
                api);
        try (Builder builder = new Builder()) {
            builder.setBundleSymbolicName(name);
            builder.setPrivatePackage("wrapper");
            builder.addClasspath(classes.toFile());
            builder.addClasspath(api.toFile());
            ByteArrayOutputStream bytes = new ByteArrayOutputStream();
            builder.build().write(bytes);
            return bytes.toByteArray();
        }
    }

    /** Builds a bundle that exports one interface with these methods. */
    private Path sample(String name, String methods) throws Exception {
        Path classes = compile(name, "Sample", "package sample; public interface Sample {" + methods + "}", directory);
        Path jar = directory.resolve(name + ".jar");
        try (Builder builder = new Builder()) {
            builder.setExportPackage("sample;version=1.0.0");
            builder.addClasspath(classes.toFile());
            builder.build().write(jar.toFile());
        }
        return jar;
    }

    private Path compile(String name, String type, String text, Path classPath) throws IOException {
        Path source = Files.writeString(directory.resolve(type + ".java"), text);
        Path classes = Files.createDirectory(directory.resolve(name));
        String[] arguments = {"-proc:none", "-cp", classPath.toString(), "-d", classes.toString(), source.toString()};
        assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, arguments))
                .isZero();
        return classes;
    }

    /** The types and members that differ. A method whose annotations alone differ links as before. */
    private static Map<String, Delta> changes(Baseline.Info info) {
        Map<String, Delta> changes = new TreeMap<>();
        for (Diff type : info.packageDiff.getChildren()) {
            if (type.getType() == Type.VERSION || type.getType() == Type.ANNOTATED) {
                continue; // a property of the package, such as its version
            }
            if (type.getDelta() == Delta.ADDED || type.getDelta() == Delta.REMOVED) {
                changes.put(type.getName(), type.getDelta());
                continue;
            }
            for (Diff member : type.getChildren()) {
                if (differs(member) && (member.getType() != Type.METHOD || differsBeyondAnnotations(member))) {
                    changes.merge(
                            name(type, member),
                            member.getDelta(),
                            (a, b) -> a == Delta.MAJOR || a == Delta.REMOVED ? a : b);
                }
            }
        }
        return changes;
    }

    private static boolean differs(Diff diff) {
        return diff.getDelta() != Delta.UNCHANGED && diff.getDelta() != Delta.IGNORED;
    }

    private static boolean differsBeyondAnnotations(Diff method) {
        return method.getDelta() == Delta.ADDED
                || method.getDelta() == Delta.REMOVED
                || method.getChildren().stream().anyMatch(part -> differs(part) && part.getType() != Type.ANNOTATED);
    }

    private static String name(Diff type, Diff member) {
        String name = member.getName();
        if (member.getType() != Type.METHOD) {
            return type.getName() + "#" + name;
        }
        int open = name.indexOf('(');
        int parameters = name.endsWith("()") ? 0 : 1;
        int depth = 0;
        for (char c : name.substring(open).toCharArray()) {
            depth += c == '<' ? 1 : c == '>' ? -1 : 0;
            parameters += c == ',' && depth == 0 ? 1 : 0;
        }
        return RemovedMembers.name(type.getName(), name.substring(0, open), parameters);
    }

    private static List<String> newAbstractMethods(Baseline.Info info) {
        return info.packageDiff.getChildren().stream()
                .filter(type -> type.getDelta() != Delta.ADDED)
                .flatMap(type -> type.getChildren().stream()
                        .filter(PackageVersionsIT::isNewAbstractMethod)
                        .map(method -> name(type, method)))
                .toList();
    }

    private static boolean isNewAbstractMethod(Diff member) {
        return member.getType() == Type.METHOD && member.getDelta() == Delta.ADDED && member.get("abstract") != null;
    }

    private static Baseline.Info baseline(String name, Path older, Path newer) throws Exception {
        try (Processor reporter = new Processor();
                Jar before = new Jar(older.toFile());
                Jar after = new Jar(newer.toFile())) {
            return new Baseline(reporter, new DiffPluginImpl())
                    .baseline(after, before, new Instructions(name)).stream()
                            .filter(info -> info.packageName.equals(name))
                            .findAny()
                            .orElseThrow();
        }
    }

    private static Path lastReleased(String bundle) throws IOException {
        String pattern = ".*/ngrid-" + bundle + "-([\\d.]+)\\.jar";
        try (Stream<Path> files = Files.walk(FIXTURES)) {
            return files.filter(file -> file.toString().matches(pattern))
                    .max(Comparator.comparing(
                            file -> new Version(file.toString().replaceFirst(pattern, "$1"))))
                    .orElseThrow();
        }
    }

    private static Path jarOf(Class<?> member) throws URISyntaxException {
        return Path.of(
                member.getProtectionDomain().getCodeSource().getLocation().toURI());
    }
}
