package dev.inlay.internal.job.store;

import dev.inlay.internal.call.AnnotationReader;
import dev.inlay.internal.job.model.DocumentStore;
import dev.inlay.internal.job.model.JobKeys;
import dev.inlay.internal.job.model.SchedulerDocuments;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;

/**
 * For how long the failed triggers of an application are kept. The rules are stored, because the process that deletes failed triggers may be
 * the control plane, or an instance without the method.
 *
 * @param standard for reminders, and for the methods that are not listed
 */
public record RetentionRules(Rule standard, Map<String, Rule> methods) {

    public static final RetentionRules DEFAULT = new RetentionRules(Rule.FOREVER, Map.of());

    /**
     * @param maxAge null for no limit
     * @param hasSizeLimit in stored rules, marks a rule that the application has not chosen. Such a rule is read as {@link #FOREVER}
     */
    public record Rule(@Nullable Duration maxAge, boolean hasSizeLimit) {

        public static final Rule FOREVER = new Rule(null, false);

        private static final Duration LONGEST = Duration.ofDays(36_500);

        public Rule {
            maxAge = hasSizeLimit ? null : maxAge;
            hasSizeLimit = false;
        }

        /**
         * Reads a duration or {@code forever}.
         *
         * @throws IllegalArgumentException if the text is invalid; the message says why
         */
        public static Rule parse(String setting, String text) {
            if (text.strip().equalsIgnoreCase("forever")) {
                return FOREVER;
            }
            String problem = setting + " is '" + text
                    + "' (expected: forever, or a duration with its unit of at most 100 years, as 30d)";
            Duration maxAge;
            try {
                maxAge = AnnotationReader.positive(setting, text.strip());
            } catch (IllegalArgumentException e) {
                throw new IllegalArgumentException(problem, e);
            }
            // A number alone would mean milliseconds, and delete what its author wants to keep for days.
            if (maxAge.compareTo(LONGEST) > 0 || text.strip().matches("\\+?\\d+")) {
                throw new IllegalArgumentException(problem);
            }
            return new Rule(maxAge, false);
        }
    }

    public Rule of(String method) {
        return methods.getOrDefault(method, standard);
    }

    /** Not named like a getter, which would become a field of the stored JSON. */
    public boolean hasOnlyDefaults() {
        return standard.equals(Rule.FOREVER) && methods.values().stream().allMatch(Rule.FOREVER::equals);
    }

    private static String key(String prefix) {
        return SchedulerDocuments.RETENTION + JobKeys.targetOfFailed(prefix);
    }

    /** @param prefix see {@link JobKeys#failedOf} */
    public static Mono<RetentionRules> read(DocumentStore documents, String prefix) {
        return documents
                .get(key(prefix))
                .map(content -> decode(prefix, content))
                .defaultIfEmpty(DEFAULT);
    }

    private static RetentionRules decode(String prefix, String content) {
        return content.isEmpty() ? DEFAULT : SchedulerDocuments.decode(key(prefix), content, RetentionRules.class);
    }

    /** Adds these rules to the stored ones, and returns the result. */
    public Mono<RetentionRules> mergeInto(DocumentStore documents, String prefix) {
        return SchedulerDocuments.untilWritten(documents
                .get(key(prefix))
                .defaultIfEmpty("")
                .flatMap(content -> {
                    RetentionRules stored = decode(prefix, content);
                    Map<String, Rule> all = new TreeMap<>(stored.methods);
                    all.putAll(methods);
                    RetentionRules merged = new RetentionRules(standard, all);
                    return merged.equals(stored)
                            ? Mono.just(merged)
                            : SchedulerDocuments.replace(documents, key(prefix), content, merged)
                                    .map(written -> merged);
                }));
    }
}
