package io.ngrid.management;

/**
 * The progress of a search, or of the change to its matches.
 *
 * @param id identifies it on the node that started it
 * @param phase SEARCHING, SEARCHED, APPLYING, APPLIED, CANCELLED or FAILED
 * @param scanned the elements examined so far
 * @param total the elements to examine, as counted at the start
 * @param matches the matches so far
 * @param truncated whether it stopped at the limit of matches, so that more may exist
 * @param changed the matches that have been changed
 * @param skipped the matches that were not changed, because they were gone or in another state, or their job ID was taken
 * @param elapsedMillis the duration of the search or change
 * @param message why it failed or may have missed elements; otherwise empty
 * @since 1.5
 */
public record SearchInfo(
        String id,
        String phase,
        long scanned,
        long total,
        long matches,
        boolean truncated,
        long changed,
        long skipped,
        long elapsedMillis,
        String message) {}
