package io.ngrid.itests.amqp;

/**
 * An application that {@link ActiveMqComparisonTest} runs against both brokers, and what it must observe, as text.
 *
 * @param row the first cell of the row in docs/jms/activemq.md that describes the difference, or null if there is none
 */
record Scenario(String name, Steps steps, String row, String activeMq, String ngrid) {
    interface Steps {
        Object observe(Application application) throws Exception;
    }

    static Scenario same(String name, String both, Steps steps) {
        return new Scenario(name, steps, null, both, both);
    }

    static Scenario differs(String row, String name, String activeMq, String ngrid, Steps steps) {
        return new Scenario(name, steps, row, activeMq, ngrid);
    }
}
