package io.ngrid.benchmarks.peers.driver;

import java.io.PrintStream;

/** A Kafka broker with a controller. It uses reflection, so that the build does not need the broker's jars. */
public final class KafkaBrokerMain {
    private static final String CLUSTER_ID = "AAAAAAAAAAAAAAAAbmdyaQ";

    private KafkaBrokerMain() {}

    /** Takes the properties file. Formats the broker's directory, and then runs it. */
    public static void main(String[] arguments) throws ReflectiveOperationException {
        String[] format = {"format", "--cluster-id", CLUSTER_ID, "--config", arguments[0]};
        int status = (int) Class.forName("kafka.tools.StorageTool")
                .getMethod("execute", String[].class, PrintStream.class)
                .invoke(null, format, System.err);
        Load.expect("the status of Kafka's storage tool", 0, status);
        Class.forName("kafka.Kafka").getMethod("main", String[].class).invoke(null, (Object) arguments);
    }
}
