package dev.inlay.internal.job.run;

import dev.inlay.internal.concurrent.RateLimit;
import dev.inlay.internal.job.control.ControlCall;
import dev.inlay.internal.job.store.RetentionRules;
import dev.inlay.internal.support.ErrorMessages;
import dev.inlay.scheduler.JobSchedulerException;
import dev.inlay.time.TimeSource;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.Disposable;
import reactor.core.Disposables;

/** The {@link RetentionRules} of this instance, which it sends to its scheduler. Thread-safe. */
public final class DeclaredRetention {

    private static final Logger LOG = LoggerFactory.getLogger(DeclaredRetention.class);

    private final JobRegistry registry;
    private final TimeSource time;
    private final Map<String, RetentionRules.Rule> ofMethods = new ConcurrentHashMap<>();
    private final RateLimit repeats;
    private final Disposable.Swap sending = Disposables.swap();
    private final AtomicBoolean hasWarned = new AtomicBoolean();
    private volatile RetentionRules.Rule standard = RetentionRules.Rule.FOREVER;

    DeclaredRetention(JobRegistry registry, TimeSource time) {
        this.registry = registry;
        this.time = time;
        this.repeats = new RateLimit(Duration.ofMinutes(1), time.uncontrolled());
    }

    public void setStandard(RetentionRules.Rule rule) {
        standard = rule;
    }

    public void set(String method, RetentionRules.Rule rule) {
        ofMethods.put(method, rule);
    }

    /** Each method is listed, so that an instance without the method cannot shorten its retention. */
    private RetentionRules rules() {
        Map<String, RetentionRules.Rule> methods = new HashMap<>();
        registry.methodNames()
                .forEach(method -> registry.allNamesOf(method)
                        .forEach(name -> methods.put(name, ofMethods.getOrDefault(method, standard))));
        return new RetentionRules(standard, methods);
    }

    void send() {
        RetentionRules rules = rules();
        sending.update(registry.control(ControlCall.SET_RETENTION, rules)
                .retryWhen(SchedulerRetries.whileUnavailable(Long.MAX_VALUE, time))
                .subscribe(null, error -> warn(rules, error)));
    }

    /** An application with only reminders sends its rules now, and so does one whose store has lost them. */
    public void triggerFailed() {
        if (repeats.tryAcquire()) {
            send();
        }
    }

    private void warn(RetentionRules rules, Throwable error) {
        boolean hasNoScheduler = error instanceof JobSchedulerException failure
                && failure.reason() == JobSchedulerException.Reason.DISABLED;
        if (!rules.hasOnlyDefaults() && !hasNoScheduler && !hasWarned.getAndSet(true)) {
            LOG.warn("inlay.jobs.failed-retention and failedRetention have no effect: {}", ErrorMessages.of(error));
        }
    }

    void close() {
        sending.dispose();
    }
}
