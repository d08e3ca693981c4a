package io.ngrid.runtime.worker.core;

import io.ngrid.api.ConsumerSettings;
import io.ngrid.runtime.LeaseTimer;
import io.ngrid.runtime.worker.core.Element.Stage;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * All elements that a worker holds, with their stages. Decides when to renew and release them. A change of stage allocates
 * nothing, so that a full heap cannot leave an element whose lease is renewed forever.
 */
final class Leases {
    private final long intervalNanos;
    private final long handlingMaxNanos;
    private final int[] counts = new int[Stage.values().length];
    private @Nullable Element first;
    private @Nullable Element last;

    Leases(ConsumerSettings settings) {
        this.intervalNanos = settings.lease().toNanos() / LeaseTimer.RENEWALS_PER_LEASE;
        this.handlingMaxNanos = settings.handlingMax().toNanos();
    }

    int count(Stage stage) {
        return counts[stage.ordinal()];
    }

    void add(Element element) {
        element.previous = last;
        if (last == null) {
            first = element;
        } else {
            last.next = element;
        }
        last = element;
        element.stage = Stage.WAITING;
        counts[Stage.WAITING.ordinal()]++;
    }

    /** Has no effect on an element that is gone, because a refused renewal can end it in any stage. */
    void move(Element element, Stage next) {
        if (element.stage == Stage.GONE) {
            return;
        } else if (!element.stage.mayBecome(next)) {
            throw new IllegalStateException(element + " cannot change from " + element.stage + " to " + next);
        }
        counts[element.stage.ordinal()]--;
        counts[next.ordinal()]++;
        element.stage = next;
    }

    void forget(Element element) {
        if (element.stage == Stage.GONE) {
            return;
        }
        counts[element.stage.ordinal()]--;
        element.stage = Stage.GONE;
        if (element.previous == null) {
            first = element.next;
        } else {
            element.previous.next = element.next;
        }
        if (element.next == null) {
            last = element.previous;
        } else {
            element.next.previous = element.previous;
        }
        element.previous = null;
        element.next = null;
    }

    void forget(List<Element> elements) {
        for (int i = 0; i < elements.size(); i++) {
            forget(elements.get(i));
        }
    }

    /** Marks an element for its release, unless a handler has started it [W2]. */
    void drop(Element element) {
        if (element.stage == Stage.WAITING) {
            move(element, Stage.DROPPED);
        }
    }

    void drop(List<Element> elements) {
        for (int i = 0; i < elements.size(); i++) {
            drop(elements.get(i));
        }
    }

    void dropKey(String key) {
        for (Element element = first; element != null; element = element.next) {
            if (key.equals(element.key)) {
                drop(element);
            }
        }
    }

    /** Returns whether any element had the first stage. */
    boolean moveAll(Stage from, Stage to) {
        boolean any = count(from) > 0;
        for (Element element = first; element != null && count(from) > 0; element = element.next) {
            if (element.stage == from) {
                move(element, to);
            }
        }
        return any;
    }

    /** Releases have no delay, which would let later elements overtake. */
    Effect.@Nullable Release nextRelease() {
        int dropped = count(Stage.DROPPED);
        if (dropped == 0) {
            return null;
        }
        Effect.Release release = new Effect.Release(new ArrayList<>(dropped));
        for (Element element = first; element != null && count(Stage.DROPPED) > 0; element = element.next) {
            if (element.stage == Stage.DROPPED) {
                release.elements().add(element);
                move(element, Stage.RELEASING);
            }
        }
        return release;
    }

    /** A failed release is repeated, because an expired lease would count as an attempt. */
    void released(Element element, Outcome outcome) {
        if (!outcome.isTransient()) {
            forget(element);
        } else if (element.stage == Stage.RELEASING) {
            move(element, Stage.RELEASE_FAILED);
        }
    }

    boolean repeatFailedReleases() {
        return moveAll(Stage.RELEASE_FAILED, Stage.DROPPED);
    }

    /** Whether a release may not have taken effect, so that a receive could return the successors of its element [W4]. */
    boolean hasUnconfirmedReleases() {
        return count(Stage.DROPPED) + count(Stage.RELEASING) + count(Stage.RELEASE_FAILED) > 0;
    }

    /** By the time that its release is confirmed, the earlier ones normally have a result too. */
    Element lastUnconfirmed() {
        Element element = Objects.requireNonNull(last);
        while (!isBeingReleased(element)) {
            element = Objects.requireNonNull(element.previous);
        }
        return element;
    }

    private static boolean isBeingReleased(Element element) {
        return switch (element.stage) {
            case DROPPED, RELEASING, RELEASE_FAILED -> true;
            case WAITING, RUNNING, SETTLING, DEFERRED, GONE -> false;
        };
    }

    /** A lease lasts until its settlement has a result, unless its listener hangs [W3]. */
    private boolean isRenewed(Element element, long now) {
        return switch (element.stage) {
            case WAITING, SETTLING, DEFERRED -> true;
            case RUNNING -> !element.isAbandoned && now - element.startNanos <= handlingMaxNanos;
            case DROPPED, RELEASING, RELEASE_FAILED, GONE -> false;
        };
    }

    /** The time until a renewal is due, which is not positive if one is. */
    long nanosUntilRenewal(long now) {
        long wait = intervalNanos;
        for (Element element = first; element != null; element = element.next) {
            if (isRenewed(element, now)) {
                wait = Math.min(wait, element.timer.renewalDue() - now);
            }
        }
        return wait;
    }

    /** Includes the leases that are almost due, so that all share a message. */
    Effect.Renew renew(long now) {
        Effect.Renew renewal = new Effect.Renew(new ArrayList<>(), now);
        for (Element element = first; element != null; element = element.next) {
            if (isRenewed(element, now) && element.timer.isDue(now + intervalNanos / 2)) {
                renewal.elements().add(element);
                element.timer.attempted(now, false);
            }
        }
        return renewal;
    }

    /** Makes all renewals due soon, because an error may have prevented some. */
    void retryRenewals(long now) {
        for (Element element = first; element != null; element = element.next) {
            element.timer.attempted(now, true);
        }
    }
}
