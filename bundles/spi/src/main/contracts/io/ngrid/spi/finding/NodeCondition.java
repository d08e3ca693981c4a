package io.ngrid.spi.finding;

import java.util.Map;

/**
 * A problem that only one node can observe. That node sends it to its peers, and each of them shows it as a finding. It carries its severity
 * and advice, so that an older peer can show a code that it does not know.
 *
 * @param subject {@code cluster}, {@code node}, {@code queue}, {@code topic}, {@code map} or {@code schedule}; empty for the reporting node
 * @param name the name of the subject; without a subject, that of a file or component, or empty
 * @param summary what is wrong. Unless the subject is the cluster or a node, the finding adds the name of the reporting node
 * @param unanimous whether it is a problem only if all nodes report it
 */
public record NodeCondition(
        String code, boolean critical, String subject, String name, String summary, String advice, boolean unanimous) {
    /** Creates a condition of the reporting node. */
    public static NodeCondition of(FindingType type, String summary) {
        return of(type, "", "", summary);
    }

    /** Creates a condition with the advice of its type. */
    public static NodeCondition of(FindingType type, String subject, String name, String summary) {
        String advice = type.advice(Map.of("subject", subject, "name", name));
        return new NodeCondition(type.code(), type.isCritical(), subject, name, summary, advice, false);
    }

    public boolean is(FindingType type) {
        return code.equals(type.code());
    }

    public NodeCondition withAdvice(String other) {
        return new NodeCondition(code, critical, subject, name, summary, other, unanimous);
    }

    public NodeCondition ifUnanimous() {
        return new NodeCondition(code, critical, subject, name, summary, advice, true);
    }
}
