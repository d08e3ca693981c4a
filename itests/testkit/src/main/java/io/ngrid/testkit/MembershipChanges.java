package io.ngrid.testkit;

import java.util.List;

/**
 * Recognizes the failures after which a test may repeat a promotion or a removal, for Awaitility's {@code ignoreExceptionsMatching}. All of
 * them have one type and no code, so only the message distinguishes them from a permanent refusal.
 */
public final class MembershipChanges {
    private static final List<String> PREMATURE =
            List.of("the leader is not ready", "has not caught up yet", "is not connected");

    private static final List<String> ELECTION = List.of(
            "has no leader now",
            "has become the leader",
            "nothing was changed: the leader",
            "the leader changed",
            "outcome unknown: the leader",
            "the change was reverted");

    private MembershipChanges() {}

    /**
     * Whether the leader is completing another change, the learner has yet to connect or catch up, or the change has met a handback or an
     * expired election timeout. In the last case, the membership may have changed although the call has failed.
     */
    public static boolean isPrematureOrMeetsElection(Throwable failure) {
        return reports(failure, PREMATURE) || reports(failure, ELECTION);
    }

    /** The shell wraps the node's exception. */
    private static boolean reports(Throwable failure, List<String> reasons) {
        if (failure instanceof IllegalStateException) {
            return reasons.stream().anyMatch(String.valueOf(failure.getMessage())::contains);
        }
        Throwable cause = failure.getCause();
        return cause != null && reports(cause, reasons);
    }
}
