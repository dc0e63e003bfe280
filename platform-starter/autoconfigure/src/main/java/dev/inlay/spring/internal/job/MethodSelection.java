package dev.inlay.spring.internal.job;

import java.util.List;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Applies {@code inlay.jobs.include} and {@code inlay.jobs.exclude}. */
record MethodSelection(List<String> include, List<String> exclude) {

    private static final Logger LOG = LoggerFactory.getLogger(MethodSelection.class);
    private static final String ANY = "*";

    /** @param names those of one method, so that the properties still apply after it was renamed */
    boolean has(List<String> names) {
        return names.stream().anyMatch(name -> include.stream().anyMatch(entry -> matches(entry, name)))
                && names.stream().noneMatch(name -> exclude.stream().anyMatch(entry -> matches(entry, name)));
    }

    void warnOfUnused(Set<String> methods) {
        warnOfUnused("include", include, methods);
        warnOfUnused("exclude", exclude, methods);
    }

    private static void warnOfUnused(String property, List<String> entries, Set<String> methods) {
        for (String entry : entries) {
            if (methods.stream().noneMatch(method -> matches(entry, method))) {
                LOG.warn(
                        "inlay.jobs.{} has '{}', which matches no job method (expected: one of {}, or the start of one and *)",
                        property,
                        entry,
                        methods);
            }
        }
    }

    private static boolean matches(String entry, String method) {
        return entry.endsWith(ANY)
                ? method.startsWith(entry.substring(0, entry.length() - ANY.length()))
                : entry.equals(method);
    }
}
