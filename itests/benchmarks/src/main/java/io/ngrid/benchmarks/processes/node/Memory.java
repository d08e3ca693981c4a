package io.ngrid.benchmarks.processes.node;

import java.lang.management.ManagementFactory;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.management.JMException;
import javax.management.ObjectName;

/**
 * The memory of a JVM after a garbage collection.
 *
 * @param heapBytes the used heap
 * @param directBytes the memory that Java code has allocated outside the heap
 */
public record Memory(long heapBytes, long directBytes) {
    /** The JVM option that {@link #measure} needs. The JVM's buffer pools are no substitute, because Netty can bypass them. */
    public static final String TRACKING = "-XX:NativeMemoryTracking=summary";

    private static final Pattern DIRECT = Pattern.compile("Other \\(reserved=\\d+, committed=(\\d+)\\)");

    /** Collects the garbage, and returns the bytes that remain in this JVM's heap. */
    public static long retainedHeap() {
        ManagementFactory.getMemoryMXBean().gc();
        return ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed();
    }

    static Memory measure() {
        ManagementFactory.getMemoryMXBean().gc(); // frees the direct buffers that are unreachable
        String summary = nativeMemory();
        Matcher direct = DIRECT.matcher(summary);
        if (!direct.find()) {
            throw new IllegalStateException("the JVM reports no direct memory: " + summary);
        }
        // The heap is read last, because the first reading of the native memory starts JMX.
        return new Memory(retainedHeap(), Long.parseLong(direct.group(1)));
    }

    private static String nativeMemory() {
        try {
            return (String) ManagementFactory.getPlatformMBeanServer()
                    .invoke(
                            new ObjectName("com.sun.management:type=DiagnosticCommand"),
                            "vmNativeMemory",
                            new Object[] {new String[] {"summary", "scale=b"}},
                            new String[] {String[].class.getName()});
        } catch (JMException e) {
            throw new IllegalStateException("cannot read the native memory", e);
        }
    }

    /** Parses the output of {@link #toString}. */
    public static Memory parse(String text) {
        String[] numbers = text.split(",", -1);
        return new Memory(Long.parseLong(numbers[0]), Long.parseLong(numbers[1]));
    }

    /** The growth since an earlier reading. */
    public Memory since(Memory earlier) {
        return new Memory(heapBytes - earlier.heapBytes, directBytes - earlier.directBytes);
    }

    @Override
    public String toString() {
        return heapBytes + "," + directBytes;
    }
}
