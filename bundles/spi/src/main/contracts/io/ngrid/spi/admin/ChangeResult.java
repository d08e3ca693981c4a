package io.ngrid.spi.admin;

import io.ngrid.api.CancelResult;
import io.ngrid.spi.Units;

/**
 * The result of an operator's change to a queue, topic, map or element. The shell, JMX, HTTP and the audit trail take their text from here.
 * Scripts match that text, so it must not change.
 */
public sealed interface ChangeResult {
    /** Describes the change in a few words, such as {@code paused}. */
    String summary();

    /** The number of affected elements that consumers already hold. No operation can take an element back from a consumer. */
    default long held() {
        return 0;
    }

    /** Warns about the {@link #held} elements; empty if there are none. */
    default String heldRemark() {
        return held() == 0
                ? ""
                : "consumers already hold " + Units.count(held(), "element") + ", which they may still handle";
    }

    /** The text for the operator who made the change. */
    default String text() {
        return join(summary(), heldRemark());
    }

    /** The text for the audit trail. */
    default String auditText() {
        return text();
    }

    private static String join(String summary, String remark) {
        return remark.isEmpty() ? summary : summary + "; " + remark;
    }

    /** The results that have no details. */
    enum Simple implements ChangeResult {
        CREATED("created"),
        EXISTS("exists already"),
        CHANGED("changed"),
        UNCHANGED("nothing to change"),
        RESUMED("resumed"),
        REQUEUED("requeued"),
        READY("ready"),
        SCHEDULE_DELETED("deleted; a node that still has its file or registration declares it again");

        private final String summary;

        Simple(String summary) {
            this.summary = summary;
        }

        @Override
        public String summary() {
            return summary;
        }
    }

    /** A queue or an element was deleted. */
    record Deleted(long held) implements ChangeResult {
        @Override
        public String summary() {
            return "deleted";
        }
    }

    /** Elements without an intact copy were given up. */
    record DeletedDamaged(DamagedElements elements) implements ChangeResult {
        @Override
        public String summary() {
            return join("deleted " + elements.countText(), elements.count() == 0 ? "" : elements.remark());
        }
    }

    /** A job was cancelled by its ID. Only one result allows the conclusion that the job does not run. */
    record Cancelled(CancelResult status) implements ChangeResult {
        @Override
        public String summary() {
            return switch (status) {
                case CANCELLED -> "cancelled before its first delivery from this queue";
                case MAYBE_STARTED ->
                    "may have started: the job may have run or may still finish, but is not delivered again";
                case NOT_FOUND ->
                    "not found: the job may have run already, be a dead letter, or have another ordering key";
            };
        }
    }

    /** A queue was paused. */
    record Paused(long held) implements ChangeResult {
        @Override
        public String summary() {
            return "paused";
        }
    }

    /** A queue was emptied. Its {@code size} counts the ready, delayed and in-flight elements shortly before the purge. */
    record Purged(long size, long held) implements ChangeResult {
        @Override
        public String summary() {
            return "purged";
        }

        @Override
        public String auditText() {
            return join(summary() + "; it held " + Units.count(size, "element"), heldRemark());
        }
    }

    /** An element was moved to the queue {@code target}, where it has a new {@code sequence}. */
    record Moved(String target, long sequence, long held) implements ChangeResult {
        @Override
        public String summary() {
            return "moved to " + target + " as sequence " + sequence;
        }
    }
}
