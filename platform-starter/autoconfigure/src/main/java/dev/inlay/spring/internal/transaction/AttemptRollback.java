package dev.inlay.spring.internal.transaction;

import dev.inlay.actor.Actor;
import dev.inlay.binding.Binding;
import dev.inlay.internal.call.ReturnStyle;
import dev.inlay.internal.call.SupervisedRun;
import dev.inlay.job.Durable;
import dev.inlay.job.Job;
import dev.inlay.pubsub.DropEventException;
import dev.inlay.pubsub.Topic;
import dev.inlay.spring.internal.inbox.ReactiveInboxRecord;
import java.lang.annotation.Annotation;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.support.AopUtils;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.core.annotation.MergedAnnotations;
import org.springframework.transaction.interceptor.DelegatingTransactionAttribute;
import org.springframework.transaction.interceptor.RuleBasedTransactionAttribute;
import org.springframework.transaction.interceptor.TransactionAspectSupport;
import org.springframework.transaction.interceptor.TransactionAttribute;
import org.springframework.transaction.interceptor.TransactionAttributeSource;
import org.springframework.util.ClassUtils;

/**
 * Lets every exception roll back the transaction of a method that Inlay has called. Spring commits after a checked exception, but Inlay
 * repeats such a call, which would commit again, or find its event in the inbox.
 */
record AttemptRollback(TransactionAttributeSource declared) implements TransactionAttributeSource {

    /** A request of the web server can deliver to these. */
    private static final List<Class<? extends Annotation>> OF_ROUTES = List.of(Topic.class, Binding.class);

    private static final List<Class<? extends Annotation>> OF_BEANS = List.of(Job.class, Durable.class);

    static void addTo(TransactionAspectSupport advice) {
        TransactionAttributeSource source = advice.getTransactionAttributeSource();
        // The aspect of AspectJ outlives its application context.
        if (source != null && !(source instanceof AttemptRollback)) {
            advice.setTransactionAttributeSource(new AttemptRollback(source));
        }
    }

    @Override
    public boolean isCandidateClass(Class<?> targetClass) {
        return declared.isCandidateClass(targetClass);
    }

    @Override
    public @Nullable TransactionAttribute getTransactionAttribute(Method method, @Nullable Class<?> targetClass) {
        TransactionAttribute attribute = declared.getTransactionAttribute(method, targetClass);
        return attribute == null
                ? null
                : new DelegatingTransactionAttribute(attribute) {
                    /** The name that Spring would choose, in an object of its own: see {@link ReactiveInboxRecord}. */
                    private final String name = new String(Objects.requireNonNullElseGet(
                            attribute.getName(), () -> ClassUtils.getQualifiedMethodName(method, targetClass)));

                    @Override
                    public String getName() {
                        return name;
                    }

                    @Override
                    public boolean rollbackOn(Throwable failure) {
                        if (failsAttempt(method, targetClass, failure) || attribute.rollbackOn(failure)) {
                            return true;
                        }
                        protectInbox(attribute, name, failure);
                        return false;
                    }
                };
    }

    private static boolean failsAttempt(Method method, @Nullable Class<?> targetClass, Throwable failure) {
        SupervisedRun run = SupervisedRun.current();
        boolean isOfRun =
                run != null && run.transactions().noteFailure(ClassUtils.getQualifiedMethodName(method, targetClass));
        // The event is acknowledged, so the method's own rules decide.
        if (failure instanceof DropEventException) {
            return false;
        }
        Method called = AopUtils.getMostSpecificMethod(method, targetClass);
        if (isRoute(called) || (targetClass != null && AnnotatedElementUtils.hasAnnotation(targetClass, Actor.class))) {
            return true;
        }
        // A direct call keeps the rules of the method. But no thread shows who has subscribed to a reactive method.
        return hasAny(called, OF_BEANS) && (isOfRun || ReturnStyle.of(called).isReactive());
    }

    /**
     * Keeps a service from committing its record in the inbox after a checked exception, because the next delivery would skip the event.
     * The commit fails with an unchecked exception, since a caller that catches the checked one relies on that commit.
     */
    private static void protectInbox(TransactionAttribute attribute, String name, Throwable failure) {
        if (attribute instanceof RuleBasedTransactionAttribute rules
                && rules.getRollbackRules().stream().anyMatch(rule -> rule.getDepth(failure) >= 0)) {
            return;
        }
        if (ReactiveInboxRecord.of(name) instanceof ReactiveInboxRecord record) {
            record.refuseCommit(refusal(failure));
        } else if (ThreadTransaction.current() instanceof ThreadTransaction transaction
                && transaction.hasInboxRecord()
                && TransactionAspectSupport.currentTransactionStatus().isNewTransaction()) {
            transaction.refuseCommit(refusal(failure));
        }
    }

    private static IllegalStateException refusal(Throwable failure) {
        return new IllegalStateException(
                "the transaction is rolled back, because it has recorded an event in the inbox and has ended with "
                        + failure
                        + " (cure: list that exception in rollbackFor; or in noRollbackFor, if the event counts as handled)",
                failure);
    }

    static boolean isRoute(Method method) {
        return hasAny(method, OF_ROUTES);
    }

    private static boolean hasAny(Method method, List<Class<? extends Annotation>> annotations) {
        MergedAnnotations found = MergedAnnotations.from(method, MergedAnnotations.SearchStrategy.TYPE_HIERARCHY);
        return annotations.stream().anyMatch(found::isPresent);
    }
}
