package io.ngrid.itests.processes;

import aQute.bnd.osgi.Builder;
import aQute.bnd.osgi.EmbeddedResource;
import aQute.bnd.osgi.Jar;
import java.io.File;
import java.io.IOException;
import java.lang.classfile.ClassFile;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;

/** Builds a user's bundle from the test class path with bnd, which derives its imports and its Declarative Services descriptors. */
final class TestBundle {
    /** The position of the low byte in a class file. */
    private static final int MAJOR_VERSION = 7;

    private final String name;
    private final Map<String, String> instructions = new LinkedHashMap<>();
    private final Map<String, String> resources = new LinkedHashMap<>();
    private int java = Runtime.version().feature();

    TestBundle(String symbolicName) {
        name = symbolicName;
        instructions.put("Bundle-SymbolicName", symbolicName);
        instructions.put("Bundle-Version", "1.0.0");
        instructions.put("Import-Package", "!org.jspecify.annotations,*");
    }

    /** Adds all classes of a package. */
    TestBundle packageOf(Class<?> member) {
        instructions.merge("Private-Package", member.getPackageName(), (first, next) -> first + "," + next);
        return this;
    }

    /** Sets a manifest header or a bnd instruction. */
    TestBundle header(String key, String value) {
        instructions.put(key, value);
        return this;
    }

    /** Marks the classes as compiled for an older Java. They must use nothing that it lacks. */
    TestBundle forJava(int version) {
        java = version;
        return header("-noee", "true");
    }

    TestBundle resource(String path, String text) {
        resources.put(path, text);
        return this;
    }

    /** Writes {@code <symbolic name>.jar} into the directory, and returns its path. */
    Path writeTo(Path directory) throws IOException {
        Path file = directory.resolve(name + ".jar");
        try (Builder builder = new Builder()) {
            instructions.forEach(builder::setProperty);
            builder.setProperty("-resourceonly", String.valueOf(!instructions.containsKey("Private-Package")));
            for (String entry : System.getProperty("java.class.path").split(File.pathSeparator, -1)) {
                if (!entry.isEmpty() && new File(entry).exists()) {
                    builder.addClasspath(new File(entry));
                }
            }
            Jar jar = builder.build();
            if (!builder.getErrors().isEmpty()) {
                throw new IllegalStateException("cannot build " + name + ": " + builder.getErrors());
            }
            resources.forEach((path, text) -> jar.putResource(path, new EmbeddedResource(text, 0)));
            for (String path :
                    jar.getResourceNames(name -> name.endsWith(".class")).toList()) {
                byte[] type = jar.getResource(path).openInputStream().readAllBytes();
                type[MAJOR_VERSION] = (byte) Math.min(type[MAJOR_VERSION], ClassFile.JAVA_17_VERSION + java - 17);
                jar.putResource(path, new EmbeddedResource(type, 0));
            }
            jar.write(file.toFile());
        } catch (IOException | RuntimeException e) {
            throw e;
        } catch (Exception e) { // bnd declares Exception
            throw new IOException("cannot build " + name, e);
        }
        return file;
    }
}
