package dev.inlay.job.internal.store;

import dev.inlay.internal.call.AnnotationReader;
import dev.inlay.internal.schedule.Retention;
import dev.inlay.job.internal.trigger.JobKeys;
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

    public static final RetentionRules DEFAULT = new RetentionRules(Rule.DEFAULT, Map.of());

    /**
     * @param maxAge null for no limit
     * @param hasSizeLimit whether the oldest failed triggers of a method also give way to its later ones
     */
    public record Rule(@Nullable Duration maxAge, boolean hasSizeLimit) {

        public static final Rule DEFAULT = new Rule(Retention.MAX_AGE, true);
        public static final Rule FOREVER = new Rule(null, false);

        private static final Duration LONGEST = Duration.ofDays(36_500);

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

        /** Nobody has chosen the default, so it must not delete what was kept by choice, as it would after a rollback. */
        private Rule replacing(Rule stored) {
            boolean isLonger = stored.maxAge == null || stored.maxAge.compareTo(Retention.MAX_AGE) >= 0;
            return equals(DEFAULT) && isLonger ? stored : this;
        }
    }

    public Rule of(String method) {
        return methods.getOrDefault(method, standard);
    }

    /** Not named like a getter, which would become a field of the stored JSON. */
    public boolean hasOnlyDefaults() {
        return standard.equals(Rule.DEFAULT) && methods.values().stream().allMatch(Rule.DEFAULT::equals);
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
        return SchedulerDocuments.untilWritten(
                documents.get(key(prefix)).defaultIfEmpty("").flatMap(content -> {
                    RetentionRules stored = decode(prefix, content);
                    Map<String, Rule> all = new TreeMap<>(stored.methods);
                    methods.forEach((method, rule) -> all.put(method, rule.replacing(stored.of(method))));
                    RetentionRules merged = new RetentionRules(standard.replacing(stored.standard), all);
                    return merged.equals(stored)
                            ? Mono.just(merged)
                            : SchedulerDocuments.replace(documents, key(prefix), content, merged)
                                    .map(written -> merged);
                }));
    }
}
