package io.ngrid.bridge;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.lang.classfile.ClassFile;
import java.lang.classfile.CodeModel;
import java.lang.classfile.instruction.InvokeInstruction;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.junit.jupiter.api.Test;

/** A new library or a new Karaf must not bring a call that throws on Java 25. */
class RewritesIT {
    private static final Path DISTRIBUTION = Path.of("../../../karaf-assembly/target/assembly");

    @Test
    void noClassOfTheDistributionCallsGetSubjectAfterItsRewrite() throws IOException {
        List<URL> jars = new ArrayList<>();
        Map<String, List<byte[]>> callers = new TreeMap<>();
        try (Stream<Path> files = Files.walk(DISTRIBUTION)) {
            for (Path jar :
                    files.filter(file -> file.toString().endsWith(".jar")).toList()) {
                jars.add(jar.toUri().toURL());
                try (InputStream in = Files.newInputStream(jar)) {
                    findCallers(in, callers);
                }
            }
        }

        assertThat(callers.keySet())
                .contains("org.apache.karaf.util.jaas.JaasHelper")
                .allMatch(Rewrites::includes);
        try (URLClassLoader loader = new URLClassLoader(jars.toArray(URL[]::new))) {
            callers.forEach((name, copies) -> assertThat(copies)
                    .as(name)
                    .noneMatch(bytes -> callsGetSubject(Rewrites.apply(name, bytes, loader))));
        }
    }

    private static void findCallers(InputStream jar, Map<String, List<byte[]>> callers) throws IOException {
        ZipInputStream zip = new ZipInputStream(jar);
        for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
            String name = entry.getName();
            if (name.endsWith(".jar")) {
                findCallers(zip, callers);
            } else if (name.endsWith(".class")) {
                byte[] bytes = zip.readAllBytes();
                if (new String(bytes, ISO_8859_1).contains("getSubject") && callsGetSubject(bytes)) {
                    callers.computeIfAbsent(
                                    name.replaceFirst("\\.class$", "").replace('/', '.'), _ -> new ArrayList<>())
                            .add(bytes);
                }
            }
        }
    }

    private static boolean callsGetSubject(byte[] type) {
        return ClassFile.of().parse(type).methods().stream()
                .flatMap(method -> method.code().stream())
                .flatMap(CodeModel::elementStream)
                .anyMatch(element -> element instanceof InvokeInstruction call
                        && call.owner().name().equalsString("javax/security/auth/Subject")
                        && call.name().equalsString("getSubject"));
    }
}
