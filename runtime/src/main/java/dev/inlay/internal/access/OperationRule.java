package dev.inlay.internal.access;

import java.util.Set;

/**
 * A rule for one operation.
 *
 * @param verbs the HTTP verbs it applies to, in upper case; {@code *} for all
 * @param allow whether it allows calls or denies them
 */
record OperationRule(Set<String> verbs, boolean allow) {

    private static final String ANY = "*";

    /** Whether the rule applies to calls with this verb. */
    boolean appliesTo(String verb) {
        return verbs.contains(verb) || verbs.contains(ANY);
    }
}
